#include "tools/cli/serving/cluster/cluster_health.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/analysis/view/nodes.h"
#include "model/analysis/view/replicas.h"
#include "model/cluster/actions/sequencer.h"
#include "model/cluster/group_view.h"
#include "model/cluster/situation.h"

namespace odradek::cli {

namespace {

// Describes a fault that is still in effect, if any. The metadata shows a fault only after a
// timeout, so it alone would report health too early.
std::string unfinished_fault(kafka::TimelineState const& timeline)
{
    for (kafka::ActiveFault const& fault : timeline.active_faults)
        if (kafka::Action const& action = timeline.script.action(fault.due.step);
            action.lasts && !fault.impact.impaired.empty())
            return fmt::format("the {} step has not ended", to_string(action.verb));
    for (kafka::Restarts::Round const& round : timeline.restarts.rounds())
        if (!round.left.empty())
            return "a restart is in progress";
    return {};
}

std::string partition_health_problem(kafka::Cluster const& cluster, kafka::TopicPartition id,
                                     kafka::PartitionRegistration const& partition,
                                     std::vector<sim::NodeId> const& brokers)
{
    auto const leader = kafka::view::replica(cluster, partition.leader, id);
    if (!leader || !leader->is_leader)
        return "has no leader";
    if (partition.reassigning())
        return "is being reassigned";
    if (partition.isr.size() < partition.replicas.size())
        return "is under-replicated";
    for (sim::NodeId const node : brokers) {
        auto const* const known = kafka::view::server(cluster, node).broker->image->partition(id);
        if (known == nullptr || known->leader != partition.leader ||
            known->isr.size() != partition.isr.size())
            return "has stale metadata on " + cluster.situation().name(node);
    }
    return {};
}

sim::Duration longest_boot(kafka::Scenario const& scenario)
{
    sim::Duration limit = std::min(sim::Duration{30'000'000'000}, scenario.run.duration / 2);
    for (kafka::Step const& step : scenario.timeline)
        if (auto const* const once = std::get_if<kafka::At>(&step.trigger))
            limit = std::min(limit, once->at);
    return limit;
}

}  // namespace

std::string_view server_state(kafka::Cluster const& cluster, sim::NodeId node)
{
    if (!cluster.running(node))
        return "down";
    if (cluster.paused(node))
        return "paused";
    if (cluster.timeline().processes[node].stopping)
        return "stopping";
    auto const broker = kafka::view::server(cluster, node).broker;
    return !broker || broker->accepts_clients ? "running" : "starting";
}

std::string health_problem(kafka::Cluster const& cluster)
{
    kafka::Situation const layout = cluster.situation();
    for (sim::NodeId const node : layout.roster.servers())
        if (std::string_view const state = server_state(cluster, node);
            state != "running" && !cluster.timeline().processes[node].excluded)
            return fmt::format("{} is {}", layout.name(node), state);
    if (!layout.controllers().has_working_controller())
        return "there is no active controller";
    kafka::MetadataImage const& image = cluster.image();
    std::vector<sim::NodeId> const brokers = layout.present_brokers();
    for (sim::NodeId const node : brokers) {
        kafka::BrokerId const id = cluster.broker_id(node);
        if (!image.is_active(id))
            return layout.name(node) + " is fenced or not registered";
        for (sim::NodeId const other : brokers)
            if (!kafka::view::server(cluster, other).broker->image->is_active(id))
                return layout.name(other) + " has stale metadata";
    }
    for (kafka::TopicView const& topic : image.topics())
        for (std::int32_t i = 0; i < topic.partition_count(); ++i)
            if (auto const problem =
                    partition_health_problem(cluster, {topic.id(), i}, topic.partition(i), brokers);
                !problem.empty())
                return fmt::format("{}-{} {}", topic.name(), i, problem);
    if (kafka::view::client(cluster, layout.roster.admin()).pending_admin_requests != 0)
        return "an administrative request is in progress";
    if (kafka::Scaling const* const step = cluster.timeline().scalings.current())
        return fmt::format("{} is in progress", to_string(step->verb));
    return unfinished_fault(cluster.timeline());
}

bool is_ready_for_clients(kafka::Cluster const& cluster)
{
    return cluster.incarnation(cluster.situation().roster.admin()) != 0 &&
           cluster.admin_results().size() >= cluster.scenario().topics.size() &&
           health_problem(cluster).empty();
}

sim::Instant measure_boot(kafka::Cluster& cluster, std::function<void()> const& on_progress)
{
    constexpr sim::Duration interval{10'000'000};
    sim::Instant const limit = sim::Instant{} + longest_boot(cluster.scenario());
    sim::Instant reached;
    while (reached + interval < limit && !is_ready_for_clients(cluster)) {
        cluster.run_until(reached + interval);
        if (cluster.over() || !cluster.deeds().empty())
            break;
        reached = cluster.now();
        on_progress();
    }
    return reached;
}

std::map<std::string, ServedGroup> current_groups(kafka::Cluster const& cluster)
{
    std::map<std::string, ServedGroup> groups;
    for (auto const& [id, group] : kafka::view::groups(cluster))
        if (!cluster.paused(*cluster.broker_node(group.coordinator)))
            groups[id] = {group.state, group.members.size(), group.coordinator};
    return groups;
}

}  // namespace odradek::cli
