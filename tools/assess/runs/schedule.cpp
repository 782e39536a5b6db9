#include "tools/assess/runs/schedule.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/base/observations/any.h"
#include "model/cluster/cluster.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/selection.h"
#include "model/scenario/json.h"
#include "model/scenario/selector.h"
#include "model/scenario/units.h"
#include "sim/random/chance.h"
#include "tools/assess/explore/space/faults.h"
#include "tools/assess/findings/fault_times.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

// These are our choices.
constexpr sim::Duration start_range = 10_s;     // Longer than the default heartbeats and commits.
constexpr sim::Duration restart_margin = 10_s;  // For each server of a roll, beyond its session.
constexpr sim::Duration replacement_margin = 20_s;    // A pod must also copy its replicas.
constexpr sim::Duration traffic_after_faults = 15_s;  // While the cluster recovers.
constexpr sim::Duration longest_idle_time = 4 * light_send_interval;  // Of a target with work.

// A write was acknowledged, or a consumer received records.
struct ClientWork {
    sim::Instant time;
    std::uint32_t client{0};
    kafka::TopicPartition partition;
    bool is_write{false};
};

std::optional<ClientWork> work_in(kafka::check::Fact const& fact)
{
    if (auto const* const write = get_if<kafka::RecordsAcknowledged>(&fact.is))
        return ClientWork{fact.time, write->client, write->partition, true};
    if (auto const* const read = get_if<kafka::RecordsConsumed>(&fact.is);
        read != nullptr && !read->batches.empty())
        return ClientWork{fact.time, read->client, read->partition};
    if (auto const* const share = get_if<kafka::ShareConsumerEvent>(&fact.is);
        share != nullptr && share->kind == kafka::ShareConsumerEvent::Kind::delivered)
        return ClientWork{fact.time, share->client, share->partition};
    return {};
}

bool is_work_of(Target const& target, ClientWork const& work, kafka::Cluster const& cluster)
{
    switch (target.kind) {
    case TargetKind::cluster:
    case TargetKind::rack:
        return work.is_write;
    case TargetKind::leader:
    case TargetKind::replicated_leader:
        return work.is_write && cluster.names().topic(work.partition.topic) == target.name;
    default:
        auto const& clients = cluster.situation().roster.plans();
        return work.client < clients.size() &&
               cluster.scenario().workloads[clients[work.client].workload].name == target.name;
    }
}

kafka::SelectorTerm aimed_term(Target const& target, ClientWork const& work,
                               kafka::Cluster const& cluster)
{
    kafka::SelectorTerm term = target.term;
    if (term.kind == kafka::SelectorKind::leader ||
        term.kind == kafka::SelectorKind::share_coordinator) {
        term.name = cluster.names().topic(work.partition.topic);
        term.first = term.last = work.partition.partition;
    } else if (target.kind == TargetKind::consumer || target.kind == TargetKind::producer) {
        auto const& clients = cluster.situation().roster.plans();
        term.first = term.last = static_cast<std::int32_t>(
            std::count_if(clients.begin(), clients.begin() + work.client, [&](auto const& earlier) {
                return earlier.workload == clients[work.client].workload;
            }));
    }
    return term;
}

// A rolling restart in which each pod starts with an empty disk.
std::string pod_replacements(kafka::ClusterSpec const& cluster, sim::Duration each)
{
    std::vector<std::string> steps;
    for (std::int32_t i = 0; i < cluster.brokers.initial_count(); ++i)
        steps.push_back(fmt::format(
            R"({{"at": "$start+{0}ms", "do": "shutdown", "target": "broker:{1}"}},
               {{"at": "$start+{0}ms+5s", "do": "disk-wipe", "target": "broker:{1}"}})",
            (each * i).ms(), cluster.brokers.first_id + i));
    return fmt::format("[{}]", fmt::join(steps, ","));
}

// "broker:2" for the first broker that a selector names now, or else the selector.
std::string fixed_broker(std::string const& selector, kafka::Cluster const& cluster)
{
    sim::Chance unused(0);
    if (auto const term = kafka::parse_selector_term(selector).value)
        for (kafka::NodeId const node :
             kafka::Selection().resolve({{*term}}, cluster.situation(), unused))
            if (cluster.broker_id(node) != kafka::no_broker)
                return fmt::format("broker:{}", cluster.broker_id(node).value);
    return selector;
}

}  // namespace

Schedule::Schedule(Setup const& setup, Plan const& plan, RunKey const& key)
    : case_(plan.case_of(key))
{
    // One fault has the same length in the file and in its controls, so their delays compare.
    // Several faults need an order of events, which follows from each cluster's own timeouts.
    FaultTimes const own = fault_times(setup);
    FaultTimes const times =
        plan.rows[key.row].failure->severity <= Severity::no_failover ? plan.times : own;
    constexpr sim::Site site("assess.timing");
    sim::Chance chance(plan.seed_of(key));
    auto const up_to = [&](sim::Duration most) {
        return sim::Duration{1000} * static_cast<std::int64_t>(chance.below(
                                         site, key.row, static_cast<std::uint64_t>(most.us()) + 1));
    };
    // Half of the faults end before the cluster has noticed them.
    auto const length = [&] {
        return explore::shortest_fault + up_to(chance.one_in(site, key.row, 2)
                                                   ? times.session
                                                   : times.longest - explore::shortest_fault);
    };
    kafka::ClusterSpec const& cluster = setup.scenario.cluster;
    std::int32_t const voters =
        cluster.zookeeper ? cluster.zookeeper->count : cluster.controllers.count;
    std::int32_t const brokers =
        setup.scenario.timeline.empty() ? cluster.brokers.initial_count() : cluster.brokers.count;
    times_ = {{"$start", setup.start + up_to(start_range)},
              {"$again", length()},
              {"$gap", up_to(times.session)},
              {"$time", key.repetition % 2 == 0 ? times.longest : length()},
              {"$backlog", std::max(case_.target.backlog, times.longest)},
              {"$failover", times.failover},
              {"$lag", times.lag},
              {"$brokerRoll", (own.session + restart_margin) * brokers},
              {"$voterRoll", (own.session + restart_margin) * voters}};
    times_["$cut"] =
        std::max(times_.at("$time"), key.repetition % 2 == 0 ? times.lag + timeout_margin : 0_s);
    if (case_.variant != nullptr)
        steps_ = plan.has_ephemeral_brokers && case_.variant->replaces_broker_pods
                     ? pod_replacements(cluster, setup.session + replacement_margin)
                     : std::string{case_.variant->steps};
    selectors_ = {{"$voters", cluster.zookeeper ? "zookeepers" : "controllers"},
                  {"$voter", cluster.zookeeper ? "zk:leader" : "controller:active"}};
}

sim::Duration Schedule::sum(std::string_view terms) const
{
    sim::Duration total;
    for (std::string_view const term : kafka::split(terms, '+'))
        if (!term.empty())
            total += term.starts_with('$') ? times_.at(std::string{term})
                                           : kafka::parse_duration(term).value.value();
    return total;
}

std::string Schedule::selector(std::string text) const
{
    for (auto const& [name, value] : selectors_)
        if (std::size_t const at = text.find(name); at != std::string::npos)
            return text.replace(at, name.size(), value);
    return text;
}

std::string Schedule::expanded(std::string_view json) const
{
    std::function<void(kafka::Node&)> const expand = [&](kafka::Node& node) {
        node.text = selector(node.text);
        std::ranges::for_each(node.items, expand);
        for (kafka::Member& member : node.members)
            if (member.name == "at" || member.name == "for" || member.name == "from")
                member.value.text = kafka::duration_text(sum(member.value.text));
            else
                expand(member.value);
    };
    kafka::Node root = kafka::node_of(json);
    expand(root);
    return kafka::to_json_text(root);
}

sim::Duration Schedule::run_duration() const
{
    sim::Duration end = times_.at("$start") + sum(case_.variant->length);
    for (kafka::Node const& step : kafka::node_of(steps_).items)
        if (kafka::Member const* const length = step.member("for"))
            end = std::max(end, sum(step.member("at")->value.text) + sum(length->value.text));
    return 1_s * ((end + traffic_after_faults) / 1_s);
}

sim::Instant Schedule::delays_from() const
{
    return sim::Instant{} + sum(case_.variant == nullptr ? "" : case_.variant->delays_from);
}

std::string Schedule::chaos() const { return expanded(case_.variant->chaos); }

std::optional<std::string> Schedule::aim(kafka::Cluster& cluster)
{
    std::optional<ClientWork> last;
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        if (auto const work = work_in(fact); work && is_work_of(case_.target, *work, cluster))
            last = work;
    });
    while ((cluster.now().ns == 0 || cluster.next_event_time() < start()) && cluster.step()) {
    }
    cluster.listen_to_facts({});
    // Clients never stop, so the next record follows about as soon after the start of the fault.
    if (!last || start() - last->time > std::max(times_.at("$time"), longest_idle_time))
        return {};
    selectors_["$partition"] = cluster.names().partition(last->partition);
    selectors_["$target"] = to_string(aimed_term(case_.target, *last, cluster));
    selectors_["$broker"] = fixed_broker(selectors_["$target"], cluster);
    selectors_["$neighbor"] = fixed_broker(selector("follower:$partition"), cluster);
    return expanded(steps_);
}

}  // namespace odradek::cli::assess
