#include "model/cluster/scaling/scaling_steps.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/cluster/scaling/scaling_report.h"
#include "model/cluster/ticks.h"

namespace odradek::kafka {

namespace {

std::vector<PlannedPartition> current_assignment(MetadataImage const& image)
{
    std::vector<PlannedPartition> partitions;
    image.for_each_partition([&](TopicPartition id, PartitionRegistration const& partition) {
        if (!partition.replicas.empty())
            partitions.push_back(
                {id, image.topic(id.topic)->name(), partition.replicas, partition.replicas});
    });
    return partitions;
}

// Returns the first entry that names no partition, or an empty string.
std::string apply_given_plan(std::vector<ReassignDetails::Partition> const& plan,
                             MetadataImage const& image, std::vector<PlannedPartition>& partitions)
{
    for (ReassignDetails::Partition const& entry : plan) {
        auto const topic = image.topic(std::string_view{entry.topic});
        TopicPartition const id{topic ? topic->id() : TopicId{}, entry.partition};
        auto const found = std::ranges::lower_bound(partitions, id, {}, &PlannedPartition::id);
        if (!topic || found == partitions.end() || found->id != id)
            return fmt::format("{}-{}", entry.topic, entry.partition);
        found->to.clear();
        for (std::int32_t const broker : entry.replicas)
            found->to.push_back(BrokerId{broker});
    }
    return {};
}

// Sets the throttle of a step, or removes it.
std::vector<Action> throttle_changes(Scaling const& step, bool removes)
{
    std::vector<Action> actions;
    auto const add = [&](ConfigDetails details) {
        if (removes)
            for (auto const& [key, value] : std::exchange(details.set, {}))
                details.remove.push_back(key);
        actions.push_back({.verb = Verb::config, .with = std::move(details)});
    };
    if (!step.details.throttle)
        return actions;
    std::map<std::string, ConfigMap> topics;
    for (PlannedPartition const& move : step.moves) {
        auto const list = [&](char const* key, BrokerId broker) {
            std::string& replicas = topics[move.topic][key];
            replicas += fmt::format("{}{}:{}", replicas.empty() ? "" : ",", move.id.partition,
                                    broker.value);
        };
        for (BrokerId const broker : move.from)
            list("leader.replication.throttled.replicas", broker);
        for (BrokerId const broker : move.to)
            if (!contains(move.from, broker))
                list("follower.replication.throttled.replicas", broker);
    }
    for (auto& [topic, lists] : topics)
        add({.topic = topic, .set = std::move(lists)});
    std::string const rate = std::to_string(step.details.throttle->bits_per_second / 8);
    for (BrokerId const broker : step.throttled_brokers)
        add({.broker = broker.value,
             .set = {{"leader.replication.throttled.rate", rate},
                     {"follower.replication.throttled.rate", rate}}});
    return actions;
}

void add_reassignments(std::vector<PlannedPartition> const& moves, std::vector<Action>& actions)
{
    constexpr std::size_t max_partitions = 5'000;  // The controller limits the size of a request.
    for (std::size_t i = 0; i < moves.size(); ++i) {
        if (i % max_partitions == 0)
            actions.push_back({.verb = Verb::reassign, .with = ReassignDetails{}});
        auto& listed = std::get<ReassignDetails>(actions.back().with).partitions;
        listed.push_back({moves[i].topic, moves[i].id.partition, {}});
        for (BrokerId const broker : moves[i].to)
            listed.back().replicas.push_back(broker.value);
    }
}

}  // namespace

void ScalingSteps::begin(Action const& action, std::vector<NodeId> const& targets, Asked origin)
{
    Scaling step{origin, action.verb, std::get<ScalingDetails>(action.with), {}};
    for (NodeId const node : targets)
        if (layout.roster.is_broker(node))
            step.brokers.insert(layout.roster.broker_id(node));
    if (action.target.empty())
        for (std::int32_t const id : layout.scenario.cluster.brokers.spare)
            step.brokers.insert(BrokerId{id});
    if (scalings.current() == nullptr)
        schedule(agenda, agenda.now(), TickKind::scaling);
    scalings.add(std::move(step));
}

void ScalingSteps::poll()
{
    Scaling& step = *scalings.current();
    if (driver.has_requests_in_flight())
        step.last_request = agenda.now();
    else
        advance(step);
    if (scalings.current() != nullptr)
        schedule(agenda, agenda.now() + Restarts::poll_interval, TickKind::scaling);
}

void ScalingSteps::advance(Scaling& step)
{
    using enum Scaling::Phase;
    MetadataImage const& image = metadata.image();
    switch (step.phase) {
    case queued:
        return start(step);
    case starting:
        if (std::ranges::all_of(step.brokers, [&](BrokerId id) { return image.is_active(id); }))
            enter(step, planning);
        return;
    case planning:
        if (!image.brokers().empty() && image.reassigning().empty())
            plan(step);
        return;
    case copying:
        return await_copies(step);
    case cleaning_up:
        if (step.verb == Verb::add_broker)
            return finish(step);
        // A topic may have been created meanwhile, or the reassignment may have been changed.
        find_stranded(step, current_assignment(image));
        if (!step.stranded.empty() && !step.details.force)
            return refuse(step, stranding_text(step));
        return enter(step, stopping);
    case stopping:
        return stop_brokers(step);
    default:
        return finish(step);
    }
}

void ScalingSteps::start(Scaling& step)
{
    bool const adds = step.verb == Verb::add_broker;
    std::erase_if(step.brokers, [&](BrokerId id) { return states[node_of(id)].excluded != adds; });
    if (step.brokers.empty())
        return refuse(step, adds ? "none of its brokers is spare; see cluster.brokers.spare"
                                 : "none of its brokers is in the cluster");
    for (BrokerId const id : step.brokers)
        if (layout.roster.number_of(Roster::Role::controller, node_of(id)))
            return refuse(step, layout.name(node_of(id)) + " is also a controller");
    if (!adds)
        return enter(step, Scaling::Phase::planning);
    processes.before_change();
    driver.announce(step.by, "starts " + broker_list_text(step.brokers));
    for (BrokerId const id : step.brokers) {
        processes.set_excluded(node_of(id), false);
        processes.start(node_of(id));
    }
    enter(step, Scaling::Phase::starting);
}

void ScalingSteps::plan(Scaling& step)
{
    MetadataImage const& image = metadata.image();
    bool const adds = step.verb == Verb::add_broker;
    std::vector<PlannedPartition> partitions = current_assignment(image);
    BrokerRacks racks;
    for (NodeId const node : layout.roster.brokers())
        if (BrokerId const id = layout.roster.broker_id(node);
            !states[node].excluded && (adds || !step.brokers.contains(id)))
            racks[id] = layout.scenario.cluster.rack_of_broker(id.value);
    if (!step.details.partitions.empty()) {
        if (std::string const unknown =
                apply_given_plan(step.details.partitions, image, partitions);
            !unknown.empty())
            return refuse(step, "partition " + unknown + " of its plan does not exist");
    } else if (step.details.reassign) {
        (adds ? plan_scale_out : plan_removal)(partitions, racks, step.brokers);
    }
    if (!adds)
        find_stranded(step, partitions);
    if (!step.stranded.empty() && !step.details.force)
        return refuse(step, stranding_text(step));
    std::erase_if(partitions,
                  [](PlannedPartition const& partition) { return partition.to == partition.from; });
    step.moves = std::move(partitions);
    step.moves_left = step.moves.size();
    if (step.moves.empty())
        return enter(step, Scaling::Phase::cleaning_up);
    for (PlannedPartition const& move : step.moves) {
        step.throttled_brokers.insert(move.from.begin(), move.from.end());
        step.throttled_brokers.insert(move.to.begin(), move.to.end());
        for (BrokerId const broker : move.to)
            if (!contains(move.from, broker))
                step.new_replicas.emplace(move.id, broker);
    }
    std::erase_if(step.throttled_brokers, [&](BrokerId id) { return !image.is_active(id); });
    std::vector<Action> requests = throttle_changes(step, false);
    add_reassignments(step.moves, requests);
    step.copy_start = agenda.now();
    driver.announce(step.by, "reassigns " + moves_text(step));
    enter(step, Scaling::Phase::copying, requests);
}

void ScalingSteps::find_stranded(Scaling& step, std::vector<PlannedPartition> const& partitions)
{
    step.stranded.clear();
    for (PlannedPartition partition : partitions) {
        partition.from = partition.to;
        if (std::erase_if(partition.to, [&](BrokerId id) { return step.brokers.contains(id); }) !=
            0)
            step.stranded.push_back(std::move(partition));
    }
}

void ScalingSteps::await_copies(Scaling& step)
{
    // A real cluster's metadata are seen a moment after the response.
    constexpr sim::Duration metadata_delay{2'000'000'000};
    MetadataImage const& image = metadata.image();
    bool const may_be_stale = agenda.now() - step.last_request < metadata_delay;
    step.moves_left = std::ranges::count_if(step.moves, [&](PlannedPartition const& move) {
        PartitionRegistration const* const partition = image.partition(move.id);
        return partition != nullptr &&
               (partition->reassigning() || (may_be_stale && partition->replicas != move.to));
    });
    if (step.moves_left != 0)
        return;
    step.copy_end = agenda.now();
    driver.announce(step.by, "the reassignment has ended");
    std::erase_if(step.throttled_brokers, [&](BrokerId id) { return !image.is_active(id); });
    std::vector<Action> requests = throttle_changes(step, true);
    std::erase_if(requests, [&](Action const& request) {
        std::string_view const topic = std::get<ConfigDetails>(request.with).topic;
        return !topic.empty() && !image.topic(topic);
    });
    enter(step, Scaling::Phase::cleaning_up, requests);
}

// One at a time, so that each can hand over its leaderships.
void ScalingSteps::stop_brokers(Scaling& step)
{
    std::vector<Action> requests;
    for (BrokerId const id : step.brokers) {
        NodeId const node = node_of(id);
        if (!states[node].excluded) {
            driver.announce(step.by, "shuts down " + layout.name(node));
            processes.before_change();
            processes.set_excluded(node, true);
            processes.shut_down(node);
        }
        if (processes.is_running(node))
            return;
        if (!layout.scenario.cluster.zookeeper && metadata.image().broker(id) != nullptr)
            requests.push_back(
                {.verb = Verb::unregister_broker, .with = UnregisterBrokerDetails{id.value}});
    }
    enter(step, Scaling::Phase::unregistering, requests);
}

void ScalingSteps::enter(Scaling& step, Scaling::Phase phase, std::vector<Action> const& requests)
{
    step.phase = phase;
    step.last_request = agenda.now();
    if (!requests.empty())
        driver.submit(step.by, requests);
}

// Steps that wait for a refused one do not run.
void ScalingSteps::refuse(Scaling& step, std::string const& reason)
{
    driver.rejected(step.by, reason);
    scalings.end_current(Scaling::Phase::refused, agenda.now());
}

void ScalingSteps::finish(Scaling& step)
{
    driver.announce(step.by, "has finished");
    scalings.end_current(Scaling::Phase::finished, agenda.now());
    script.timeline().finished(agenda, random, step.by.step);
}

}  // namespace odradek::kafka
