#include "model/causes/incidents.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/words/consumer.h"
#include "model/base/words/transaction.h"
#include "model/causes/invariant_sets.h"

namespace odradek::kafka::explain {

namespace {

std::set<std::string> auto_committing_groups(Scenario const& scenario)
{
    std::set<std::string> groups;
    for (Workload const& workload : scenario.workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (reader == nullptr || !reader->group ||
            reader->group->commit != GroupSpec::Commit::automatic)
            continue;
        auto const protocol = reader->config.find("group.protocol");
        if (protocol == reader->config.end() || protocol->second != "consumer")
            groups.insert(reader->group->group);
    }
    return groups;
}

Cause shared_epoch_cause()
{
    return {Cause::Kind::known_bug, "late-end-without-epochs",
            "Below transaction.version 2, consecutive transactions share a producer epoch, so a "
            "delayed EndTxn request or marker ends the wrong one.",
            "KAFKA-17754", "4.0 with transaction.version 2"};
}

template <class Words>
bool is_note_of(sim::Note const& note)
{
    return note.gist.fact == sim::number_of_type<Words>();
}

template <class Words>
bool reads_like(sim::Note const& note, Words const& words)
{
    return note.line == words_of(words, *sim::nobody_known()).line;
}

}  // namespace

void ClientIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        on_append(fact.time, *append);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        id_of_client_[began->client] = began->transactional_id;
        transactions_[began->transactional_id].commit_requested.reset();
    } else if (auto const* ending = get_if<TransactionEnding>(&fact.is)) {
        transactions_[id_of_client_[ending->client]].commit_requested = ending->commit;
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        on_state(fact.time, *change);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        deleted_.insert(topic->topic);
    } else {
        see_groups(fact);
    }
}

void ClientIncidents::see_groups(check::Fact const& fact)
{
    auto const member = [&](std::uint32_t client) -> Member& {
        return members_[names_.client(client)];
    };
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        member(assigned->client).group = assigned->group;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        member(ended->client).busy_since.reset();
    } else if (auto const* done = get_if<OffsetsAcknowledged>(&fact.is)) {
        member(done->client).busy_since.reset();
    } else if (auto const* ack = get_if<RecordsAcknowledged>(&fact.is)) {
        for (TopicPartition const input : member(ack->client).inputs)
            evidence_.outputs[input].insert(ack->partition);
    } else if (auto const* transformed = get_if<RecordsTransformed>(&fact.is)) {
        member(transformed->client).inputs.insert(transformed->partition);
        member(transformed->client).busy_since = fact.time;
    } else if (auto const* commit = get_if<OffsetCommitted>(&fact.is)) {
        committed_[{commit->group, commit->partition}] = commit->offset;
    } else if (auto const* position = get_if<PositionFromCommitted>(&fact.is)) {
        auto const known = committed_.find({position->group, position->partition});
        evidence_.stale_offset_fetched |=
            known != committed_.end() && position->offset < known->second;
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        std::pair const key{member(reset->client).group, reset->partition};
        bool const uncommitted = reset->reason == words::ResetReason::nothing_committed;
        evidence_.stale_offset_fetched |= uncommitted && committed_.contains(key);
    }
}

void ClientIncidents::on_state(sim::Instant time, TransactionStateChanged const& change)
{
    Transaction& transaction = transactions_[change.transactional_id];
    id_of_producer_[change.producer_id] = change.transactional_id;
    bool const commits = change.to == TransactionState::prepare_commit;
    // A timeout, a fencing and transaction.version 2 all bump the epoch.
    if ((commits || change.to == TransactionState::prepare_abort) &&
        transaction.state.to == TransactionState::ongoing &&
        change.producer_epoch == transaction.state.producer_epoch) {
        transaction.keeps_epoch = true;
        if (transaction.commit_requested != commits)
            evidence_.incidents.push_back(
                {shared_epoch_cause(),
                 fmt::format("broker-{} {} a transaction of {} at {}, which its application had "
                             "not requested",
                             change.broker.value, commits ? "committed" : "aborted",
                             change.transactional_id, to_string(time)),
                 time, fmt::format("{} fenced-is-told", broken_by_wrong_marker)});
    }
    transaction.state = change;
}

void ClientIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    RecordBatch const& batch = *append.batch;
    auto const id = id_of_producer_.find(batch.producer_id);
    if (!append.as_leader || id == id_of_producer_.end())
        return;
    Transaction& transaction = transactions_[id->second];
    evidence_.transactional.insert(append.partition);
    if (auto const skip = transaction.skipped.extract(append.partition); skip && !batch.control)
        add_skipped_marker(id->second, append.partition, skip.mapped());
    if (!batch.control)
        transaction.unmarked.insert(append.partition);
    else if (transaction.unmarked.erase(append.partition) != 0 && transaction.keeps_epoch &&
             !transaction.commit_requested && transaction.state.to == TransactionState::ongoing &&
             transaction.state.producer_epoch == batch.producer_epoch)
        evidence_.incidents.push_back(
            {shared_epoch_cause(),
             fmt::format(
                 "a marker ended a transaction of {} in {} at {}, while it was still ongoing",
                 id->second, names_.partition(append.partition), to_string(time)),
             time, std::string{broken_by_wrong_marker}});
}

void ClientIncidents::see(sim::Instant time, std::string const& process, sim::Note const& note)
{
    if (is_note_of<words::CommitFailed>(note)) {
        if (note.line.ends_with(to_string(Error::unknown_topic_or_partition)))
            members_[process].commit_rejected = time;
    } else if (is_note_of<words::MarkerMissing>(note)) {
        for (auto& [id, transaction] : transactions_)
            if (reads_like(note, words::MarkerMissing{id, {}}))
                for (TopicPartition const partition : transaction.unmarked)
                    transaction.skipped.try_emplace(partition, time);
    }
}

// The note of a skipped marker names no partition. It was this one if no marker followed.
void ClientIncidents::add_skipped_marker(std::string const& id, TopicPartition partition,
                                         sim::Instant time)
{
    if (!deleted_.contains(partition.topic))
        evidence_.incidents.push_back(
            {Cause{Cause::Kind::known_bug, "marker-skipped-without-metadata",
                   "A broker can become a transaction coordinator before its metadata cache is "
                   "filled. It treats unknown partitions as deleted and skips their markers. "
                   "Simulated only; not confirmed on real brokers."},
             fmt::format("the coordinator of {} skipped the marker for {} at {}, although the "
                         "partition existed",
                         id, names_.partition(partition), to_string(time)),
             time, std::string{broken_by_wrong_marker}});
}

bool ClientIncidents::uses_deleted_topic(Scenario const& scenario,
                                         std::string const& pipeline) const
{
    std::set<std::string> used;
    for (Workload const& workload : scenario.workloads)
        if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
            transform != nullptr && transform->group == pipeline) {
            used.insert(transform->topics.begin(), transform->topics.end());
            used.insert(transform->to.begin(), transform->to.end());
        }
    return std::any_of(deleted_.begin(), deleted_.end(),
                       [&](TopicId topic) { return used.contains(names_.topic(topic)); });
}

void ClientIncidents::finish(check::ClusterEnd const& end, Scenario const& scenario)
{
    for (auto const& [id, transaction] : transactions_)
        for (auto const& [partition, time] : transaction.skipped)
            add_skipped_marker(id, partition, time);
    constexpr sim::Duration still_retrying{5'000'000'000};
    Cause const blocked{Cause::Kind::design, "member-blocked-on-deleted-topic",
                        "A call that waits for a deleted topic keeps a member from polling, and a "
                        "rebalance waits for that member for up to max.poll.interval.ms."};
    Cause const retried{Cause::Kind::known_bug, "auto-commit-retries-deleted-topic",
                        "Before it rejoins, a classic consumer retries the auto-commit of a "
                        "deleted topic until the rebalance times out.",
                        "KAFKA-16235"};
    for (auto const& [process, member] : members_) {
        Incident incident{.cause = blocked,
                          .evidence = {},
                          .time = {},
                          .invariants = "group-rebalance-ends group-owns-all",
                          .group = member.group};
        if (member.commit_rejected && !deleted_.empty() &&
            end.time - *member.commit_rejected < still_retrying) {
            if (auto_committing_groups(scenario).contains(member.group))
                incident.cause = retried;
            incident.evidence = fmt::format(
                "the offset commit of {} still failed with UNKNOWN_TOPIC_OR_PARTITION at {}",
                process, to_string(*member.commit_rejected));
        } else if (member.busy_since && uses_deleted_topic(scenario, member.group)) {
            incident.evidence = fmt::format(
                "{} uses a deleted topic, and has not finished the records that it polled at {}",
                process, to_string(*member.busy_since));
        }
        if (!member.group.empty() && !incident.evidence.empty())
            evidence_.incidents.push_back(std::move(incident));
    }
}

}  // namespace odradek::kafka::explain
