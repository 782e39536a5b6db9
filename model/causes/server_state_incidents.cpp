#include "model/causes/server_state_incidents.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/quorum.h"
#include "model/base/observations/zookeeper.h"
#include "model/kafka/coordinator/internal_topic.h"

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
    track_zookeeper(fact);
    track_quorum(fact);
}

// TransactionStateManager.loadTransactionMetadata only logs a warning if it finds no log.
void ServerStateIncidents::on_coordinator(sim::Instant time, CoordinatorLoaded const& loaded)
{
    if (loaded.entries != 0 || !failed_[loaded.broker].contains(loaded.partition))
        return;
    bool const of_transactions =
        names_.topic(loaded.partition.topic) == transaction_state_topic_name;
    evidence_.add_for_coordinator(
        loaded.partition, names_,
        {.cause = named_cause("coordinator-loads-failed-log"),
         .evidence = fmt::format(
             "broker-{} loaded nothing from {} at {}, after its log directory had failed",
             loaded.broker.value, names_.partition(loaded.partition), to_string(time)),
         .time = time,
         .invariants = of_transactions ? "fenced-for-a-reason fenced-is-told"
                                       : std::string{broken_by_stale_offset}});
}

void ServerStateIncidents::track_zookeeper(check::Fact const& fact)
{
    if (auto const* commit = get_if<ZnodesCommitted>(&fact.is))
        committed_zxid_ = commit->zxid;
    auto const* const leader = get_if<EnsembleLeaderEstablished>(&fact.is);
    if (leader != nullptr)
        ensemble_elections_.push_back(fact.time);
    if (leader == nullptr || leader->after != 0 || !leader->history.empty() || committed_zxid_ == 0)
        return;
    Incident incident{
        .cause = named_cause("zookeeper-data-lost"),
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

void ServerStateIncidents::check_emptied_observers()
{
    for (auto const& [broker, time] : emptied_observers_) {
        Incident incident{
            .cause = named_cause("broker-forgets-voters"),
            .evidence = fmt::format(
                "broker-{} restarted at {} with an empty metadata log, and never fetched it again",
                broker.value, to_string(time)),
            .time = time,
            .invariants = "metadata-followed replicas-identical-after-settle"};
        evidence_.incidents.push_back(incident);
        for (TopicPartition const id : hosted_[broker]) {
            incident.partition = id;
            evidence_.incidents.push_back(incident);
        }
    }
}

// A server with an empty disk still votes, and for any candidate.
void ServerStateIncidents::check_emptied_zookeepers(std::vector<Deed> const& steps,
                                                    std::vector<check::Violation> const& violations)
{
    auto const loss =
        std::ranges::find(violations, "znodes-committed-kept", &check::Violation::name);
    auto const is_zookeeper = [](SelectorTerm const& term) {
        return term.kind == SelectorKind::zookeeper || term.kind == SelectorKind::zookeepers;
    };
    for (Deed const& step : steps) {
        if (loss == violations.end() || step.action.verb != Verb::disk_wipe ||
            std::ranges::none_of(step.action.target.terms, is_zookeeper))
            continue;
        auto const election =
            std::ranges::lower_bound(ensemble_elections_, step.undone.value_or(step.at));
        if (election != ensemble_elections_.end() && *election == loss->time)
            return record_metadata_loss(
                {.cause = named_cause("zookeeper-data-lost"),
                 .evidence = fmt::format("a ZooKeeper server lost its disk at {}, and the next "
                                         "leader lacked committed transactions",
                                         to_string(step.at)),
                 .time = step.at,
                 .invariants = {}});
    }
}

void ServerStateIncidents::track_quorum(check::Fact const& fact)
{
    if (auto const* commit = get_if<MetadataHighWatermarkAdvanced>(&fact.is)) {
        Offset& stored = stored_metadata_[commit->node.id];
        if (commit->to >= stored)
            if (auto const voter = voters_with_lost_records_.extract(commit->node.id))
                voter_losses_[voter.mapped()].until = fact.time;
        stored = std::max(stored, commit->to);
        emptied_voters_.erase(commit->node.id);
        emptied_observers_.erase(commit->node.id);
        if (commit->as_leader)
            voters_.clear();
        for (ReplicaKey const& voter : commit->voters)
            voters_.insert(voter.id);
    }
    auto const* const start = get_if<QuorumNodeStarted>(&fact.is);
    if (start != nullptr && voters_.size() == 1 && !voters_.contains(start->node.id) &&
        start->log_end <= Offset{0} && start->epoch > Epoch{0})
        emptied_observers_.try_emplace(start->node.id, fact.time);
    if (start == nullptr || !voters_.contains(start->node.id) ||
        start->log_end >= stored_metadata_[start->node.id])
        return;
    if (voters_with_lost_records_.emplace(start->node.id, voter_losses_.size()).second)
        voter_losses_.push_back(
            {.cause = named_cause("metadata-quorum-data-lost"),
             .evidence = fmt::format("{} restarted at {} with a metadata log that ended at offset "
                                     "{}, although it had stored committed records up to {}",
                                     *fact.process, to_string(fact.time), start->log_end.value,
                                     stored_metadata_[start->node.id].value),
             .time = fact.time,
             .invariants = {}});
    if (start->log_end <= Offset{0} && start->epoch <= Epoch{0} &&
        emptied_voters_.insert(start->node.id).second &&
        2 * emptied_voters_.size() >= voters_.size())
        record_metadata_loss(voter_losses_.back());
}

// The cluster forgets its topics and reuses its epochs, which can violate any invariant.
void ServerStateIncidents::record_metadata_loss(Incident loss)
{
    for (Law const& invariant : laws)
        loss.invariants += fmt::format("{} ", invariant.name);
    for (Word const& state : known_final_states())
        loss.invariants += fmt::format("{} ", state.name);
    loss.invariants += "not-recovered";
    loss.until = sim::Instant::never();
    for (Incident& later : evidence_.incidents)
        if (!later.cause && later.time >= loss.time) {
            later.cause = loss.cause;
            later.evidence = loss.evidence;
        }
    add_for_every_partition(std::move(loss));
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

void ServerStateIncidents::finish(check::ClusterEnd const& end,
                                  std::vector<check::Violation> const& violations)
{
    for (Incident const& loss : voter_losses_)
        if (std::ranges::any_of(violations, [&](check::Violation const& v) {
                return has_trait(v.name, Law::of_quorum_election) && loss.time <= v.time &&
                       v.time <= loss.until;
            })) {
            record_metadata_loss(loss);
            break;
        }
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
                        {.cause = named_cause("stray-replica-blocks-topic"),
                         .evidence = fmt::format("broker-{} still has the log of the deleted {}",
                                                 broker.value, name),
                         .time = {},
                         .invariants = "replicas-identical-after-settle led-when-possible",
                         .partition = last.partition});
        }
}

}  // namespace odradek::kafka::explain
