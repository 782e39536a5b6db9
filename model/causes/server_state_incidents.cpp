#include "model/causes/server_state_incidents.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/observations/quorum.h"
#include "model/base/observations/zookeeper.h"
#include "model/causes/invariant_sets.h"

namespace odradek::kafka::explain {

void ServerStateIncidents::see(check::Fact const& fact)
{
    auto const host = [&](auto const& event) {
        hosted_[event.broker].insert(event.partition);
        failed_[event.broker].erase(event.partition);
    };
    if (auto const* recovery = get_if<LogRecovered>(&fact.is))
        host(*recovery);
    else if (auto const* follower = get_if<BecameFollower>(&fact.is))
        host(*follower);
    else if (auto const* leader = get_if<BecameLeader>(&fact.is))
        host(*leader);
    else if (auto const* deletion = get_if<ReplicaDeleted>(&fact.is))
        hosted_[deletion->broker].erase(deletion->partition);
    else if (auto const* failure = get_if<LogDirectoryFailed>(&fact.is))
        failed_[failure->broker].insert(failure->replicas.begin(), failure->replicas.end());
    else if (auto const* loaded = get_if<CoordinatorLoaded>(&fact.is))
        on_coordinator(fact.time, *loaded);
    see_zookeeper(fact);
    see_quorum(fact);
}

// TransactionStateManager.loadTransactionMetadata only logs a warning if it finds no log.
void ServerStateIncidents::on_coordinator(sim::Instant time, CoordinatorLoaded const& loaded)
{
    if (loaded.entries != 0 || !failed_[loaded.broker].contains(loaded.partition))
        return;
    evidence_.incidents.push_back(
        {.cause = Cause{Cause::Kind::known_bug, "coordinator-loads-failed-log",
                        "A coordinator whose log directory fails before it has loaded the log "
                        "starts with an empty state, and treats its clients as unknown. Simulated "
                        "only; not confirmed on real brokers."},
         .evidence = fmt::format(
             "broker-{} loaded nothing from {} at {}, after its log directory had failed",
             loaded.broker.value, names_.partition(loaded.partition), to_string(time)),
         .time = time,
         .invariants = names_.topic(loaded.partition.topic) == transaction_state_topic_name
                           ? "fenced-for-a-reason fenced-is-told"
                           : std::string{broken_by_stale_offset}});
}

void ServerStateIncidents::see_zookeeper(check::Fact const& fact)
{
    if (auto const* commit = get_if<ZnodesCommitted>(&fact.is))
        committed_zxid_ = commit->zxid;
    auto const* const leader = get_if<EnsembleLeaderEstablished>(&fact.is);
    if (leader == nullptr || leader->after != 0 || !leader->history.empty() || committed_zxid_ == 0)
        return;
    Incident incident{
        .cause = Cause{Cause::Kind::design, "zookeeper-data-lost",
                       "Only ZooKeeper stores the metadata and the ID of the cluster. Brokers "
                       "cannot restore them after a majority of its servers has lost its data."},
        .evidence = fmt::format("{} became the ZooKeeper leader at {} without any data",
                                *fact.process, to_string(fact.time)),
        .time = fact.time,
        .invariants =
            fmt::format("{} lost-write znodes-committed-kept znodes-one-order znodes-never-older "
                        "controller-epoch-once deposed-controller-fenced broker-epoch-monotonic "
                        "partition-state-forward",
                        broken_by_stale_metadata)};
    add_for_every_partition(std::move(incident));
}

void ServerStateIncidents::see_quorum(check::Fact const& fact)
{
    if (auto const* commit = get_if<MetadataHighWatermarkAdvanced>(&fact.is)) {
        nodes_with_metadata_.insert(commit->node.id);
        emptied_voters_.erase(commit->node.id);
        if (commit->as_leader)
            voters_.clear();
        for (ReplicaKey const& voter : commit->voters)
            voters_.insert(voter.id);
    }
    auto const* const start = get_if<QuorumNodeStarted>(&fact.is);
    if (start == nullptr || start->log_end > Offset{0} || start->epoch > Epoch{0} ||
        !voters_.contains(start->node.id) || nodes_with_metadata_.erase(start->node.id) == 0)
        return;
    emptied_voters_.insert(start->node.id);
    if (2 * emptied_voters_.size() < voters_.size())
        return;
    // The cluster forgets its topics and reuses its epochs, which can violate any invariant.
    std::string invariants;
    for (Law const& invariant : laws)
        invariants += fmt::format("{} ", invariant.name);
    add_for_every_partition(
        {.cause = Cause{Cause::Kind::design, "metadata-quorum-data-lost",
                        "Only the controllers' quorum stores the metadata of the cluster. It "
                        "cannot recover unless a majority of its voters has kept its data."},
         .evidence = fmt::format("{} started with an empty metadata log at {}; {} of {} voters "
                                 "had then lost theirs",
                                 *fact.process, to_string(fact.time), emptied_voters_.size(),
                                 voters_.size()),
         .time = fact.time,
         .invariants = invariants});
}

void ServerStateIncidents::add_for_every_partition(Incident incident)
{
    evidence_.incidents.push_back(incident);
    for (auto const& [broker, partitions] : hosted_)
        for (TopicPartition const id : partitions) {
            incident.partition = id;
            evidence_.incidents.push_back(incident);
        }
}

void ServerStateIncidents::finish(check::ClusterEnd const& end)
{
    if (end.znodes == nullptr)
        return;
    for (check::PartitionEnd const& last : end.partitions)
        for (BrokerId const broker : last.replicas) {
            if (end.replica(last.partition, broker) != nullptr)
                continue;
            std::string const name = names_.partition(last.partition);
            for (TopicPartition const stray : hosted_[broker])
                if (stray != last.partition && names_.partition(stray) == name)
                    evidence_.incidents.push_back(
                        {.cause =
                             Cause{Cause::Kind::design, "stray-replica-blocks-topic",
                                   "With ZooKeeper, a broker that missed the deletion of a replica "
                                   "keeps its log. It rejects a new topic of that name with "
                                   "INCONSISTENT_TOPIC_ID until an operator removes the directory.",
                                   "KIP-516"},
                         .evidence = fmt::format("broker-{} still has the log of the deleted {}",
                                                 broker.value, name),
                         .time = {},
                         .invariants = "replicas-identical-after-settle led-when-possible",
                         .partition = last.partition});
        }
}

}  // namespace odradek::kafka::explain
