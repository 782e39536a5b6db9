#include "model/causes/late_offset_incidents.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/kafka/group/group_records.h"

namespace odradek::kafka::explain {

void LateOffsetIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        auto const client = client_of_producer_.find(append->batch->producer_id);
        if (append->as_leader && client != client_of_producer_.end() &&
            pipelines_.contains(client->second))
            on_append(client->second, *append);
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        client_of_producer_[ready->producer_id] = ready->client;
    } else if (auto const* processed = get_if<RecordsTransformed>(&fact.is)) {
        pipelines_[processed->client].positions[processed->partition] = processed->to;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        if (ended->outcome == TransactionOutcome::aborted && pipelines_.contains(ended->client))
            pipelines_[ended->client].positions.clear();
    } else if (auto const* commit = get_if<OffsetCommitted>(&fact.is)) {
        on_commit(fact.time, *commit);
    }
}

// The request's retry succeeded, so the same offset is already in the log with the same epoch.
void LateOffsetIncidents::on_append(std::uint32_t client, RecordsAppended const& append)
{
    RecordBatch const& batch = *append.batch;
    Pipeline& pipeline = pipelines_[client];
    if (batch.control && append.partition == pipeline.offsets_log)
        pipeline.decided.merge(std::exchange(pipeline.pending, {}));
    for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
        auto const key = offset_key_of(record);
        OffsetCommitValue const* const value = offset_of(record);
        if (!key || value == nullptr)
            return;
        auto const topics = names_.topic_ids(key->topic);  // The topic may have been recreated.
        if (topics.empty())
            return;
        TopicPartition const input{topics.back(), key->partition};
        Offset const offset = value->is.offset;
        Offset const position = pipeline.positions.try_emplace(input, no_offset).first->second;
        Commit const commit{batch.producer_id, batch.producer_epoch, input, offset};
        if (pipeline.decided.contains(commit) && offset != position)
            groups_[{key->group, input}].late = LateOffset{client, offset, position};
        else
            groups_[{key->group, input}].late.reset();
        pipeline.offsets_log = append.partition;
        pipeline.pending.insert(commit);
    });
}

void LateOffsetIncidents::on_commit(sim::Instant time, OffsetCommitted const& commit)
{
    Progress& progress = groups_[{commit.group, commit.partition}];
    Offset const previous = std::exchange(progress.committed, commit.offset);
    if (!commit.transactional || !progress.late || progress.late->offset != commit.offset) {
        std::erase_if(progress.disorders, [&](Disorder const& disorder) {
            if (commit.offset < disorder.end)
                return false;
            evidence_.incidents[disorder.incident].until = time;
            return true;
        });
        return;
    }
    // The input between the late offset and the correct one is repeated or skipped.
    Offset const correct = std::max(previous, progress.late->position);
    Offset const begin = std::min(commit.offset, correct);
    Offset const end = std::max(commit.offset, correct);
    if (begin == end)
        return;
    Incident incident{
        .cause = named_cause("late-offsets-without-epochs"),
        .evidence = fmt::format("a transaction of {} committed offset {} of {} at {}, which an "
                                "earlier transaction had sent",
                                names_.client(progress.late->client), commit.offset.value,
                                names_.partition(commit.partition), to_string(time)),
        .time = time,
        .invariants = "committed-offset-monotonic",
        .partition = commit.partition};
    progress.disorders.push_back({end, evidence_.incidents.size()});
    evidence_.incidents.emplace_back(incident).group = commit.group;

    incident.invariants =
        commit.offset < correct ? "double-processing txn-atomic" : "lost-processing";
    incident.affects = [=](CoordinatorScope const& scope, check::Violation const& violation) {
        check::Subject const& subject = violation.subject;
        if (!subject.offset || violation.partition != commit.partition ||
            scope.group_of(subject) != commit.group)
            return false;
        // txn-atomic names a committed offset, which follows the input.
        Offset const input{subject.offset->value - (violation.name == "txn-atomic" ? 1 : 0)};
        return begin <= input && input < end;
    };
    evidence_.incidents.push_back(std::move(incident));
}

}  // namespace odradek::kafka::explain
