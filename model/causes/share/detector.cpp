#include "model/causes/share/detector.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/switches/rules/share_coordinator.h"

namespace odradek::kafka::explain {

void ShareDetector::see(check::Fact const& fact)
{
    now_ = fact.time;
    if (auto const* change = get_if<SharePartitionChanged>(&fact.is))
        on_change(*change);
    else if (auto const* stored = get_if<ShareStateStored>(&fact.is))
        on_stored(*stored);
    else if (auto const* leader = get_if<BecameLeader>(&fact.is))
        on_election(*leader);
    else if (auto const* decision = get_if<ShareGroupEvent>(&fact.is);
             decision && decision->kind == ShareGroupEvent::Kind::deleting)
        for (TopicPartition const id : decision->partitions) {
            partitions_[{decision->group, id}].deletion_requested = true;
            partitions_[{decision->group, id}].deletion_overtaken = false;
        }
    else if (auto const* event = get_if<ShareConsumerEvent>(&fact.is))
        on_consumer(*event);
    else if (auto const* error = get_if<ClientError>(&fact.is); error && error->fatal)
        on_fatal_error(*error);
    else if (auto const* refresh = get_if<MetadataRefreshed>(&fact.is))
        consumers_[refresh->client].metadata_at = now_;
    else if (auto const* unfenced = get_if<BrokerUnfenced>(&fact.is))
        unfenced_at_[unfenced->broker] = now_;
}

void ShareDetector::finish()
{
    for (auto& [key, partition] : partitions_)
        if (partition.compacted.contains(partition.start))
            add_lasting(
                key, "share-compaction-blocks-start", "share-group-drains",
                fmt::format("group {} still started at offset {}, which compaction had removed",
                            key.group, partition.start.value));
    for (auto const& [client, consumer] : consumers_)
        explain_lost_group(client, consumer);
    if (scenario_.run.kafka < KafkaVersion{4, 4})
        for (auto const& [client, consumer] : consumers_)
            explain_pending(client, consumer);
}

Incident& ShareDetector::add(SharePartitionKey const& key, std::string_view cause,
                             char const* invariants, std::string const& evidence)
{
    record_hit(cause, {key.partition, key.group});
    return evidence_.incidents.emplace_back(
        Incident{.cause = named_cause(cause),
                 .evidence = fmt::format("in {} at {}, {}", names_.partition(key.partition),
                                         to_string(now_), evidence),
                 .time = now_,
                 .invariants = invariants,
                 .partition = key.partition,
                 .group = key.group,
                 .until = now_});
}

void ShareDetector::add_lasting(SharePartitionKey const& key, std::string_view cause,
                                char const* invariants, std::string const& evidence)
{
    add(key, cause, invariants, evidence).until = sim::Instant::never();
}

void ShareDetector::on_change(SharePartitionChanged const& change)
{
    Partition& partition = partitions_[{change.group, change.partition}];
    if (change.change == ShareChange::acquired)
        partition.last_source = change.broker;
    on_archived(change);
    on_last_attempt(change, partition);
    if (change.change == ShareChange::log_start)
        partition.log_start = change.start_offset;
    if (change.change == ShareChange::start_moved && change.start_offset < partition.log_start &&
        change.start_offset == change.end_offset)
        add({change.group, change.partition}, "share-start-survives-clearing", "share-start-offset",
            fmt::format("broker-{} cleared its tracked records below the log start offset {}",
                        change.broker.value, partition.log_start.value));
    if (change.leader_epoch < partition.leader_epoch || change.change == ShareChange::unloaded)
        return;
    partition.leader_epoch = change.leader_epoch;
    partition.end = std::max(partition.end, change.end_offset);
    if (change.change == ShareChange::loaded)
        on_load(change, partition);
    if (change.change == ShareChange::loaded || change.change == ShareChange::start_moved)
        partition.start = change.start_offset;
    partition.filter_failed |= change.change == ShareChange::read_failed && change.read_committed &&
                               change.error == Error::unknown_server_error;
    if (change.change != ShareChange::compacted)
        return;
    partition.compacted.insert(change.offset);
    for (ShareStateBatch const& range : change.ranges)
        partition.compacted.insert(range.first);
}

void ShareDetector::on_load(SharePartitionChanged const& load, Partition& partition)
{
    partition.deleted_since_load = false;
    if (load.offset == no_offset && partition.start != no_offset &&
        load.start_offset > partition.start)
        add({load.group, load.partition}, "share-start-persisted", "share-record-skipped",
            fmt::format("broker-{} found no stored start offset and chose {}, although the group "
                        "had started at {}",
                        load.broker.value, load.start_offset.value, partition.start.value));
}

void ShareDetector::on_last_attempt(SharePartitionChanged const& change, Partition const& partition)
{
    auto const range = std::find_if(change.ranges.begin(), change.ranges.end(),
                                    [&](ShareStateBatch const& candidate) {
                                        return candidate.state >= RecordState::archiving &&
                                               candidate.delivery_count >= change.delivery_limit;
                                    });
    if (range == change.ranges.end() || change.change == ShareChange::loaded)
        return;
    add({change.group, change.partition},
        partition.filter_failed ? "share-aborted-batch-spans-start"
                                : "share-attempts-without-delivery",
        "share-record-skipped",
        fmt::format("broker-{} archived offset {} after {} acquisitions", change.broker.value,
                    range->first.value, range->delivery_count));
}

void ShareDetector::on_archived(SharePartitionChanged const& change)
{
    if (!change.has_dead_letter_topic || change.error == Error::none)
        return;
    if (change.change == ShareChange::dead_lettered || change.change == ShareChange::rolled_back)
        add({change.group, change.partition}, "share-dead-letters-retried",
            "share-dead-letter-written",
            fmt::format("the write to {} failed with {}",
                        change.change == ShareChange::dead_lettered ? "the dead-letter topic"
                                                                    : "the share coordinator",
                        to_string(change.error)));
}

void ShareDetector::on_stored(ShareStateStored const& stored)
{
    Partition& partition = partitions_[{stored.group, stored.partition}];
    if (stored.kind == ShareStateStored::Kind::initialized)
        partition.deletion_overtaken = partition.deletion_requested;
    if (stored.kind == ShareStateStored::Kind::deleted && partition.deletion_overtaken) {
        add_lasting({stored.group, stored.partition}, "share-late-deletion", "share-group-drains",
                    fmt::format("broker-{} deleted a state that was initialized after the request",
                                stored.broker.value));
        // A leader that has already loaded the state delivers records, but cannot store outcomes.
        Incident failed_work = evidence_.incidents.back();
        failed_work.invariants = "work-mostly-fails";
        failed_work.partition.reset();
        failed_work.group.clear();  // That violation has the group's name as its workload.
        failed_work.affects = [group = stored.group](auto const&, check::Violation const& one) {
            return one.subject.workload == group;
        };
        evidence_.incidents.push_back(std::move(failed_work));
    }
    partition.deleted_since_load |= stored.kind == ShareStateStored::Kind::deleted;
    if (stored.kind == ShareStateStored::Kind::written &&
        std::exchange(partition.deleted_since_load, false)) {
        add_lasting(
            {stored.group, stored.partition}, "share-deleted-group-overwrites",
            "share-state-epoch share-record-skipped",
            fmt::format("broker-{} applied a write although no leader had loaded the new state",
                        stored.broker.value));
    }
    auto const last = std::exchange(partition.stored, stored);
    if (last && stored.kind == ShareStateStored::Kind::written &&
        stored.state.start < last->state.start &&
        !scenario_.protocol[rule::share_stored_start_never_falls])
        add({stored.group, stored.partition}, "share-stored-start-never-falls",
            "share-start-offset",
            fmt::format("broker-{} applied a write with the old start offset {}",
                        stored.broker.value, stored.state.start.value));
    if (last)
        explain_retried_initialization(*last, stored);
    // Detects a second initialization with the same state epoch, of a state that has been written
    // since the first.
    if (!last || stored.initialized_at <= last->initialized_at ||
        last->kind == ShareStateStored::Kind::deleted ||
        stored.state.state_epoch != last->state.state_epoch ||
        last->record_offset == last->initialized_at)
        return;
    add_lasting(
        {stored.group, stored.partition}, "share-initialization-idempotent",
        "share-start-offset share-delivery-count share-acknowledged-final share-record-skipped",
        fmt::format("broker-{} initialized the state again with state epoch {}",
                    stored.broker.value, stored.state.state_epoch));
}

void ShareDetector::explain_retried_initialization(ShareStateStored const& last,
                                                   ShareStateStored const& stored)
{
    if (stored.initialized_at > last.initialized_at && last.record_offset == last.initialized_at &&
        last.state.start == Offset{0} && stored.state.start == no_offset)
        add({stored.group, stored.partition}, "share-initialization-changes-start",
            "share-start-offset",
            fmt::format("broker-{} initialized an unused state again with state epoch {}",
                        stored.broker.value, stored.state.state_epoch));
}

void ShareDetector::on_election(BecameLeader const& leader)
{
    for (auto const& [key, partition] : partitions_) {
        if (key.partition != leader.partition || leader.leader_epoch <= partition.leader_epoch ||
            leader.log_end >= partition.end)
            continue;
        add_lasting(
            key, "share-truncation-resets-start", "share-record-skipped share-group-drains",
            fmt::format(
                "broker-{} became leader with log end offset {}, after group {} had reached {}",
                leader.broker.value, leader.log_end.value, key.group, partition.end.value));
    }
}

}  // namespace odradek::kafka::explain
