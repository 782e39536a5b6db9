// The settings behind a loss, and the losses that only the final state of a partition shows.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/protocol/share_state.h"
#include "model/base/protocol/transaction_state.h"
#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

void Evidence::add_for_coordinator(TopicPartition log, Names const& names, Incident incident)
{
    incident.partition.reset();
    if (names.topic(log.topic) == transaction_state_topic_name)
        incident.affects = [log](CoordinatorScope const& all, check::Violation const& violation) {
            return all.transaction_log_affects(log, violation);
        };
    else if (names.topic(log.topic) == consumer_offsets_topic_name)
        incident.affects = [log](CoordinatorScope const& all, check::Violation const& violation) {
            return all.group_log_affects(log, violation);
        };
    else if (names.topic(log.topic) == share_state_topic_name)
        incident.affects = [log](CoordinatorScope const& all, check::Violation const& violation) {
            return all.share_log_affects(log, violation);
        };
    incidents.push_back(std::move(incident));
}

Incident const* Evidence::first_loss(std::string const& topic, std::string const& group) const
{
    for (Incident const& incident : incidents)
        if (incident.lossy_topic == topic && incident.cause &&
            (group.empty() || (incident.partition && scope.stores(*incident.partition, group))))
            return &incident;
    return nullptr;
}

void Evidence::blame_setting(std::string const& topic, Incident& consequence) const
{
    Incident const* const loss = first_loss(topic, consequence.group);
    if (loss == nullptr || loss->time > consequence.time || !loss->cause ||
        loss->cause->kind != Cause::Kind::setting)
        return;
    consequence.cause = loss->cause;
    consequence.evidence = loss->evidence + "; " + consequence.evidence;
}

Cause LogIncidents::Partition::election_cause() const
{
    return last_known_elected ? named_cause("last-known-leader-lacks-records")
                              : named_cause("unclean-election");
}

bool LogIncidents::may_elect_uncleanly(TopicPartition id) const
{
    std::string const topic = names_.topic(id.topic);
    auto const enables = [](ConfigMap const& config) {
        auto const set = config.find("unclean.leader.election.enable");
        return set != config.end() && set->second != "false";
    };
    auto const node_enables = [&](auto const& node) { return enables(node.second); };
    auto const topic_enables = [&](auto const& declared) {
        return declared.name == topic && enables(declared.config);
    };
    auto const applies = [&](std::string const& resource) {
        return resource == "topic " + topic || resource.starts_with("broker ");
    };
    auto const requests = [](auto const& step) {
        auto const* const election = std::get_if<ElectLeadersDetails>(&step.action.with);
        return election != nullptr && election->unclean;
    };
    ClusterSpec const& cluster = scenario_.cluster;
    return scenario_.external || enables(cluster.config) ||
           std::ranges::any_of(cluster.broker_config, node_enables) ||
           std::ranges::any_of(cluster.controller_config, node_enables) ||
           std::ranges::any_of(scenario_.topics, topic_enables) ||
           std::ranges::any_of(unclean_resources_, applies) ||
           std::ranges::any_of(scenario_.timeline, requests) ||
           (scenario_.chaos && std::ranges::any_of(scenario_.chaos->faults, requests));
}

bool LogIncidents::has_min_isr_1(TopicPartition id)
{
    if (!scenario_.cluster.zookeeper)
        return partitions_[id].state.min_isr == 1;
    // A ZooKeeper controller does not know the value.
    std::string const topic = names_.topic(id.topic);
    bool const is_state = topic == transaction_state_topic_name;
    std::string value = is_state ? "2" : "1";
    auto const apply = [&](auto const& config, std::string const& key) {
        if (auto const set = config.find(key); set != config.end() && !set->second.empty())
            value = set->second;
    };
    apply(scenario_.cluster.config,
          is_state ? "transaction.state.log.min.isr" : "min.insync.replicas");
    if (!is_state)
        apply(min_isr_, "broker ");
    for (auto const& declared : scenario_.topics)
        if (declared.name == topic)
            apply(declared.config, "min.insync.replicas");
    apply(min_isr_, "topic " + topic);
    return value == "1";
}

// An internal topic has its own settings, and therefore its own causes.
Cause LogIncidents::durability_cause(TopicPartition id, std::string const& name) const
{
    static std::map<std::string, std::string> const prefixes{
        {"__consumer_offsets", "offsets-"},
        {"__transaction_state", "transaction-state-"},
        {"__share_group_state", "share-state-"},
        {"__remote_log_metadata", "remote-metadata-"}};
    auto const prefix = prefixes.find(names_.topic(id.topic));
    Cause cause = named_cause(prefix != prefixes.end() ? prefix->second + name : name);
    // Before KIP-966, the ISR shrinks to one replica whatever its minimum. That replica is elected
    // again after a power loss, and the others truncate the records that it has lost.
    if (name == "min-insync-replicas-1" && !partitions_.at(id).state.elr_enabled)
        cause.summary +=
            " Without eligible leader replicas, a power loss can also require flush.messages=1.";
    return cause;
}

std::optional<Cause> LogIncidents::unsafe_setting(TopicPartition id)
{
    Partition const& partition = partitions_[id];
    if (partition.state.replicas.size() == 1)
        return durability_cause(id, "replication-factor-1");
    if (partition.committed_alone && has_min_isr_1(id))
        return durability_cause(id, "min-insync-replicas-1");
    return std::nullopt;
}

// Detects a partition that stays offline because its last leader returned with an empty disk. The
// controller holds an election when it unfences the broker, but the replica is then still assigned
// to the old directory (KIP-858).
bool LogIncidents::explain_replaced_disk(check::ClusterEnd const& end,
                                         check::PartitionEnd const& last)
{
    Partition& partition = partitions_[last.partition];
    BrokerId const broker = partition.last_elected;
    check::ReplicaEnd const* const replica = end.replica(last.partition, broker);
    bool const only_candidate =
        last.elr.empty() && (last.isr.empty() || last.isr == std::vector{broker});
    if (end.znodes != nullptr || !only_candidate || replica == nullptr || !replica->running ||
        replica->log_end != Offset{0} ||
        partition.replicas[broker].loaded_at >= registered_at_[broker])
        return false;
    Incident incident{
        .cause = unsafe_setting(last.partition).value_or(named_cause("last-leader-disk-replaced")),
        .evidence = fmt::format("broker-{}, the last leader of {}, registered at {} without its "
                                "log, and no other replica is in the ISR or ELR",
                                broker.value, names_.partition(last.partition),
                                to_string(registered_at_[broker])),
        .time = registered_at_[broker],
        .invariants = "lost-write unseen led-when-possible replicas-identical-after-settle "
                      "hanging-transaction",
        .partition = last.partition};
    evidence_.incidents.push_back(incident);
    // An offline internal partition leaves its groups or transactions without a coordinator.
    if (names_.topic(last.partition.topic) == consumer_offsets_topic_name)
        incident.invariants = "group-owns-all group-rebalance-ends";
    else if (names_.topic(last.partition.topic) == transaction_state_topic_name)
        incident.invariants = "hanging-transaction unseen";
    else
        return true;
    evidence_.add_for_coordinator(last.partition, names_, std::move(incident));
    return true;
}

// The final read uses the controller's choice, even if that broker never learned of its election.
void LogIncidents::explain_unaware_leader(check::ClusterEnd const& end,
                                          check::PartitionEnd const& last)
{
    TopicPartition const id = last.partition;
    check::ReplicaEnd const* const log = end.replica(id, last.leader);
    auto const& loss = partitions_[id].replicas[last.leader].loss;
    if (log != nullptr && !log->leads && loss && log->log_end < partitions_[id].committed)
        add_loss(id, unsafe_setting(id).value_or(named_cause("data-lost-on-disk")),
                 describe(id, last.leader, *loss) + ", and is its leader at the end of the run");
}

void LogIncidents::name_unseen_restarts(check::ClusterEnd const& end)
{
    for (auto const& [index, restart] : restart_of_incident_) {
        Incident& incident = evidence_.incidents[index];
        std::string const general = incident.cause ? incident.cause->name : "";
        if ((general != "data-lost-on-disk" && general != "same-epoch-again") ||
            !restarts_.was_unseen(restart, end))
            continue;
        incident.cause = named_cause("restart-during-controller-failover");
        incident.cause->special_case_of = general;
        incident.evidence += "; no controller saw it fail";
    }
}

void LogIncidents::finish(check::ClusterEnd const& end)
{
    name_unseen_restarts(end);
    for (check::PartitionEnd const& last : end.partitions) {
        TopicPartition const id = last.partition;
        Partition const& partition = partitions_[id];
        auto const add = [&](Cause cause, std::string evidence, std::string invariants) {
            evidence_.incidents.push_back(
                {std::move(cause), std::move(evidence), {}, std::move(invariants), id});
        };
        for (auto const& [client, writer] : partition.writers)
            if (writer.acks == 0 && writer.acknowledged > writer.appended)
                add_weak_acks(id, client,
                              fmt::format("{} sent {} records to {}, and leaders appended {}",
                                          names_.client(client), writer.acknowledged,
                                          names_.partition(id), writer.appended));
        explain_unaware_leader(end, last);
        char const* const effects =
            last.leader == no_broker
                ? "lost-write unseen replicas-identical-after-settle hanging-transaction"
                : "replicas-identical-after-settle";
        for (check::NodeEnd const& node : end.nodes)
            if (node.is_absent && contains(last.replicas, node.broker))
                add(named_cause("broker-removed-with-replicas"),
                    fmt::format("{} was removed with a replica of {}", node.name,
                                names_.partition(id)),
                    effects);
            else if (node.is_in_probe_loop && contains(last.replicas, node.broker))
                add(named_cause("probe-restart-loop"),
                    fmt::format("{} has a replica of {}, and its probe keeps restarting it",
                                node.name, names_.partition(id)),
                    effects);
        if (last.leader != no_broker || explain_replaced_disk(end, last) ||
            partition.leader == no_broker)
            continue;
        check::ReplicaEnd const* const replica = end.replica(id, partition.leader);
        bool const runs =
            std::any_of(end.nodes.begin(), end.nodes.end(), [&](check::NodeEnd const& node) {
                return node.broker == partition.leader && node.running;
            });
        if (contains(last.replicas, partition.leader)) {
            if (runs && (replica == nullptr || replica->log_end < partition.committed))
                add(unsafe_setting(id).value_or(named_cause("data-lost-on-disk")),
                    fmt::format("broker-{}, the last leader of {}, no longer has the committed "
                                "records, and no other replica was elected",
                                partition.leader.value, names_.partition(id)),
                    "lost-write unseen led-when-possible replicas-identical-after-settle "
                    "hanging-transaction");
        } else if (end.znodes != nullptr && !last.isr.empty() &&
                   !contains(last.isr, partition.leader)) {
            add(named_cause("leader-moved-away"),
                fmt::format("broker-{}, the last leader of {}, was removed from its replicas",
                            partition.leader.value, names_.partition(id)),
                "led-when-possible unseen replicas-identical-after-settle");
        }
    }
}

// If no replica has the records, the mechanism is the loss itself, not the choice of the leader. A
// replica shows its loss only when it restarts, which can be after the election.
void LogIncidents::count_damaged_replicas(TopicPartition id)
{
    Partition& partition = partitions_[id];
    auto& leader = partition.shortened_leader;
    if (!leader)
        return;
    for (auto const& [broker, replica] : partition.replicas)
        if (replica.loss && replica.loss->from <= leader->log_end &&
            replica.last_epoch < leader->epoch)
            leader->damaged.insert(broker);
    std::vector<BrokerId> const& replicas = partition.state.replicas;
    if (replicas.size() < 2 || !std::ranges::all_of(replicas, [&](BrokerId broker) {
            return leader->damaged.contains(broker);
        }))
        return;
    for (std::size_t i = leader->incidents_begin; i < leader->incidents_end; ++i)
        if (auto& cause = evidence_.incidents[i].cause;
            cause && cause->name == "data-lost-on-disk") {
            cause->title =
                fmt::format("the disks of all {} replicas lost the records", replicas.size());
            cause->summary = fmt::format("The disks of all {} replicas of {} lost the records. {}",
                                         replicas.size(), names_.partition(id), cause->summary);
        }
    leader.reset();
}

}  // namespace odradek::kafka::explain
