#include "model/cluster/faults/chaos_budget.h"

#include <algorithm>

#include "model/base/config/server_config.h"
#include "model/cluster/process.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

void ChaosBudget::ended(Impact const& impact, sim::Instant now, Roster const& roster)
{
    for (NodeId const node : impact.touched) {
        if (roster.is_in_quorum(node))
            last_controller_fault_end_ = now;
        if (roster.is_broker(node))
            last_fault_end_[node.value] = now;
    }
}

bool ServerHealth::is_running(NodeId server) const { return layout.engine.running(server); }

bool ServerHealth::acts_as_controller(NodeId server) const
{
    return layout.controllers().considers_itself_active(server);
}

// A failed disk stays offline after its fault has ended, until the broker restarts.
bool ServerHealth::has_lost_disk(NodeId broker) const
{
    return !layout.scenario.storage.directories.empty() &&
           layout.engine.process(broker).as<Broker>()->replicas().directories().any_offline();
}

// With auto-join, the voters are not the scenario's controllers: some have yet to join, and one
// with a new disk no longer matches its entry.
static bool keeps_joined_majority(Verb verb, Impact const& impact,
                                  std::vector<ActiveFault> const& active, Situation const& cluster)
{
    auto const raft_client_of = [&](NodeId node) {
        return cluster.engine.process(node).as<RaftClient>();
    };
    auto const has = [](std::vector<NodeId> const& nodes, NodeId node) {
        return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
    };
    bool const removes = verb == Verb::remove_controller;
    std::vector<NodeId> const& hit = removes ? impact.touched : impact.impaired;
    bool uses_auto_join = false;
    bool hits_controller = false;
    for (NodeId const node : cluster.roster.controllers()) {
        uses_auto_join = uses_auto_join || (raft_client_of(node) != nullptr &&
                                            raft_client_of(node)->config().auto_join);
        hits_controller = hits_controller || has(hit, node);
    }
    if (!uses_auto_join || !hits_controller)
        return true;
    std::optional<NodeId> const leader = cluster.controllers().active();
    if (!leader)
        return false;
    int margin = 0;
    for (Voter const& voter : raft_client_of(*leader)->voters().list()) {
        if (removes && has(hit, voter.node))
            continue;
        bool works = !has(hit, voter.node) && cluster.engine.running(voter.node) &&
                     raft_client_of(voter.node)->key() == voter.key;
        for (ActiveFault const& fault : active)
            works = works && !has(fault.impact.impaired, voter.node);
        margin += works ? 1 : -1;
    }
    return margin > 0;
}

// The limit that is exceeded while these servers are down, or an empty string.
static std::string_view exceeded_server_limit(std::vector<NodeId> const& down,
                                              Situation const& cluster)
{
    Budget const& budget = cluster.scenario.chaos->budget;
    std::int32_t brokers = 0;
    std::int32_t controllers = 0;
    for (NodeId const node : down) {
        brokers += cluster.roster.is_broker(node) ? 1 : 0;
        controllers += cluster.roster.is_in_quorum(node) ? 1 : 0;
    }
    if (brokers > budget.brokers_down.value_or(brokers))
        return "brokersDown";
    if (controllers > budget.controllers_down.value_or(controllers))
        return "controllersDown";
    if (budget.keep_quorum &&
        static_cast<std::size_t>(controllers) > cluster.controllers().tolerated_failures())
        return "keepQuorum";
    return {};
}

std::string_view forbidding_limit(Verb verb, Impact const& impact, Situation const& cluster)
{
    if (cluster.scenario.chaos->budget.keep_in_sync && verb_row(verb).has(VerbRow::loses_data) &&
        std::ranges::any_of(impact.touched, [&](NodeId node) {
            return cluster.roster.is_broker(node) && cluster.roster.is_in_quorum(node);
        }))
        return "keepInSync";
    return exceeded_server_limit(impact.impaired, cluster);
}

bool ChaosBudget::allows(Verb verb, Impact const& impact, std::vector<ActiveFault> const& active,
                         ServerHealth const& health) const
{
    Situation const& cluster = health.layout;
    Budget const& budget = cluster.scenario.chaos->budget;
    if (budget.keep_in_sync && !keeps_in_sync(verb, impact, active, health))
        return false;
    if (budget.keep_quorum && !keeps_joined_majority(verb, impact, active, cluster))
        return false;
    if (impact.impaired.empty())
        return true;
    std::vector<NodeId> nodes = impact.impaired;
    for (ActiveFault const& fault : active)
        nodes.insert(nodes.end(), fault.impact.impaired.begin(), fault.impact.impaired.end());
    for (NodeId const node : cluster.present_brokers())
        if (!health.is_running(node) || health.has_lost_disk(node))  // For any reason.
            nodes.push_back(node);
    if (cluster.scenario.cluster.supervisor)
        for (NodeId const node : cluster.roster.quorum())
            if (!health.is_running(node))
                nodes.push_back(node);
    std::sort(nodes.begin(), nodes.end());
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    std::vector<BrokerId> down;  // Sorted, because broker IDs ascend with node IDs.
    for (NodeId const node : nodes)
        if (cluster.roster.is_broker(node))
            down.push_back(cluster.roster.broker_id(node));
    if (!exceeded_server_limit(nodes, cluster).empty())
        return false;
    bool within_budget = true;
    if (budget.replicas_down_per_partition)
        health.image().for_each_partition(
            [&](TopicPartition, PartitionRegistration const& partition) {
                auto const hit = std::count_if(
                    partition.replicas.begin(), partition.replicas.end(),
                    [&](BrokerId id) { return std::binary_search(down.begin(), down.end(), id); });
                within_budget = within_budget && hit <= *budget.replicas_down_per_partition;
            });
    return within_budget;
}

// Whether the controller knows the broker's current incarnation. A new registration removes the
// broker from the ISRs that its previous incarnation was in.
bool ServerHealth::is_registered(NodeId broker) const
{
    Broker const* const process = layout.engine.process(broker).as<Broker>();
    if (!is_running(broker) || process->epoch() == no_broker_epoch)
        return false;
    BrokerRegistration const* const registration = image().broker(process->id());
    return registration != nullptr && registration->epoch >= process->epoch();
}

sim::Duration broker_session_timeout_of(Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    return cluster.zookeeper
               ? resolve_broker_config(scenario.run.kafka, cluster.config).zookeeper_session_timeout
               : resolve_controller_config(scenario.run.kafka, cluster.config_of_controller(0))
                     .broker_session_timeout;
}

// The budget's other limits ignore future timeline steps. A scheduled power loss or disk wipe can
// lose acknowledged records if a random fault overlaps it.
bool overlaps_timeline_data_loss(Impact const& impact, sim::Instant end, ServerHealth const& health)
{
    Situation const& cluster = health.layout;
    if (!cluster.scenario.chaos->budget.avoid_timeline_data_loss ||
        std::ranges::none_of(impact.touched,
                             [&](NodeId node) { return cluster.roster.is_server(node); }))
        return false;
    return std::ranges::any_of(cluster.scenario.timeline, [&](Step const& step) {
        auto const* const fixed = std::get_if<At>(&step.trigger);
        if (fixed == nullptr ||
            (step.action.verb != Verb::power_loss && step.action.verb != Verb::disk_wipe))
            return false;
        // After this time, the victim has left the ISRs and counts as down until it returns.
        sim::Duration const margin = broker_session_timeout_of(cluster.scenario) * 2;
        return end - sim::Instant{} > fixed->at - margin &&
               health.now() < sim::Instant{} + fixed->at + margin;
    });
}

// A partition survives power losses if the controller's ISR has replicas that kept their data and
// are able to lead. Replicas that lost data remain in the ISR until they register again. The
// controllers must also stay healthy meanwhile: a new controller fences the brokers that miss their
// heartbeats one by one, and the last one remains as the whole ISR, even if it has lost data.
bool ChaosBudget::keeps_in_sync(Verb verb, Impact const& impact,
                                std::vector<ActiveFault> const& active,
                                ServerHealth const& health) const
{
    Situation const& cluster = health.layout;
    Roster const& roster = cluster.roster;
    sim::Instant const now = health.now();
    auto const includes = [](auto const& list, auto const& value) {
        return std::find(list.begin(), list.end(), value) != list.end();
    };
    std::vector<NodeId> affected = impact.touched;
    bool const loses_data = verb == Verb::power_loss || verb == Verb::disk_wipe;
    std::vector<BrokerId> with_data_loss;
    for (NodeId const node : cluster.present_brokers())
        if ((has_lost_power_[node.value] && !health.is_registered(node)) ||
            (loses_data && includes(affected, node)))
            with_data_loss.push_back(roster.broker_id(node));
    if (with_data_loss.empty())
        return true;
    for (ActiveFault const& fault : active)
        affected.insert(affected.end(), fault.impact.touched.begin(), fault.impact.touched.end());
    sim::Duration const session = broker_session_timeout_of(cluster.scenario);
    // A recently disconnected broker can still be fenced for up to one session timeout.
    for (NodeId const node : cluster.present_brokers()) {
        BrokerRegistration const* const registration =
            health.image().broker(roster.broker_id(node));
        std::optional<sim::Instant> const healed = last_fault_end_[node.value];
        if (!health.is_registered(node) || registration->fenced ||
            (healed && now - *healed < session))
            affected.push_back(node);
    }
    if (std::any_of(affected.begin(), affected.end(), [&](NodeId node) {
            return roster.is_in_quorum(node) || health.acts_as_controller(node);
        }))
        return false;
    // A new controller grants every broker a full session, during which unreachable brokers count
    // as in sync. The second session timeout allows for the election.
    if (last_controller_fault_end_ && now - *last_controller_fault_end_ < session * 2)
        return false;
    std::vector<BrokerId> ineligible = with_data_loss;
    for (NodeId const node : affected)
        if (roster.is_broker(node))
            ineligible.push_back(roster.broker_id(node));
    bool keeps_enough = true;
    health.image().for_each_partition([&](TopicPartition, PartitionRegistration const& partition) {
        bool at_risk = false;
        std::int32_t remaining = 0;
        for (BrokerId const id : partition.isr) {
            at_risk = at_risk || includes(with_data_loss, id);
            remaining += includes(ineligible, id) ? 0 : 1;
        }
        keeps_enough =
            keeps_enough && (!at_risk || remaining >= *cluster.scenario.chaos->budget.keep_in_sync);
    });
    return keeps_enough;
}

}  // namespace odradek::kafka
