#include "model/causes/late_offset_incidents.h"

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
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
            late_[{key->group, input}] = {client, offset, offset < position};
        else
            late_.erase({key->group, input});
        pipeline.offsets_log = append.partition;
        pipeline.pending.insert(commit);
    });
}

void LateOffsetIncidents::on_commit(sim::Instant time, OffsetCommitted const& commit)
{
    auto const found = late_.find({commit.group, commit.partition});
    if (!commit.transactional || found == late_.end() || found->second.offset != commit.offset)
        return;
    LateOffset const& late = found->second;
    auto const concerns_offsets = [group = commit.group](CoordinatorScope const& scope,
                                                         check::Violation const& violation) {
        return violation.subject.producer == no_producer &&
               scope.group_of(violation.subject) == group;
    };
    evidence_.incidents.push_back(
        {.cause = named_cause("late-offsets-without-epochs"),
         .evidence = fmt::format("a transaction of {} committed offset {} of {} at {}, which an "
                                 "earlier transaction had sent",
                                 names_.client(late.client), commit.offset.value,
                                 names_.partition(commit.partition), to_string(time)),
         .time = time,
         .invariants = fmt::format("{} txn-atomic {}", broken_by_stale_offset,
                                   late.is_behind ? "" : "lost-processing"),
         .partition = commit.partition,
         .affects = concerns_offsets});
}

}  // namespace odradek::kafka::explain
