#include "tools/cli/explore/search/failover_race.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "model/base/observations/any.h"
#include "tools/cli/explore/search/confirmation.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

std::size_t leader_index(Subject const& subject, FaultSpace const& space)
{
    return static_cast<std::size_t>(
        std::ranges::find(space.servers, subject.replicas.front(), &Server::broker) -
        space.servers.begin());
}

bool is_replicated_user_class(PartitionClass const& group)
{
    return !group.is_internal() && group.full.replicas.size() > 1;
}

// A replicated partition whose leader is the controller. If there is none, this tries other seeds,
// which elect other controllers.
std::optional<Subject> partition_on_controller(Exploration const& all)
{
    std::optional<Subject> other;
    for (PartitionClass const& group : all.classes) {
        if (!is_replicated_user_class(group))
            continue;
        if (all.placement.controller == leader_index(group.full, all.context.space))
            return group.full;
        if (!other)
            other = with_fixed_placement(group.full, all.placement);
    }
    for (std::uint64_t seed = 1; other && seed <= max_candidate_seeds; ++seed) {
        other->scenario.run.seed = seed;
        if (initial_controller(*other, all.context) == leader_index(*other, all.context.space))
            return other;
    }
    return {};
}

// The duration after which the broker is seen to register just when its old session expires.
// `fault` must outlast that session.
std::optional<sim::Duration> duration_until_expiry(Fault const& fault, Subject const& subject,
                                                   Context const& context)
{
    auto const scenario = std::make_shared<kafka::Scenario const>(
        with_faults(subject.scenario, {fault}, context.space));
    kafka::Cluster cluster{scenario, *scenario->run.seed};
    std::optional<sim::Instant> expiry;
    std::optional<sim::Instant> registration;
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        // Without a controller, the expiry is the first change in ZooKeeper.
        if (!expiry && fact.time > fault.at + 1_s &&
            holds_alternative<kafka::ZnodesCommitted>(fact.is))
            expiry = fact.time;
        if (auto const* const broker = get_if<kafka::BrokerRegistered>(&fact.is);
            broker != nullptr && fact.time > fault.end() &&
            broker->broker.value == subject.replicas.front())
            registration = fact.time;
    });
    while (!registration && cluster.step())
        context.check_budget();
    ++context.cost->runs;
    context.cost->events += cluster.events_handled();
    if (!expiry || !registration || *expiry >= fault.end())
        return {};
    return (*expiry - fault.at) - (*registration - fault.end());
}

}  // namespace

void search_failover_race(Exploration& all)
{
    Context const& context = all.context;
    FaultSpace const& space = context.space;
    // A lost disk also loses flushed records, so it is preferred.
    FaultKind const kind = std::ranges::count(space.kinds, FaultKind::lost_disk) != 0
                               ? FaultKind::lost_disk
                               : FaultKind::power_loss;
    if (!all.baseline.scenario.cluster.zookeeper || std::ranges::count(space.kinds, kind) == 0 ||
        std::ranges::none_of(all.classes, is_replicated_user_class) ||
        (std::ranges::any_of(all.findings, &Finding::is_failure) && !context.keep_going))
        return;
    PhaseProgress const phase = context.begin_phase("restarting a broker during a failover");
    std::optional<Subject> const subject = partition_on_controller(all);
    if (!subject) {
        all.gaps.emplace_back("no seed lets the controller lead a partition, so its failover was "
                              "not searched");
        return;
    }
    std::size_t const server = leader_index(*subject, space);
    Fault fault{.kind = kind,
                .targets = {server},
                .cut_from = {},
                .target_text = space.servers[server].selector +
                               " (leader and controller; it returns before the next controller)",
                .moment = {Moment::Kind::steady},
                .at = subject->start,
                .duration = std::max(space.duration, space.longest_duration)};
    std::optional<sim::Duration> const duration = duration_until_expiry(fault, *subject, context);
    if (!duration || *duration <= 0_s)  // The faults or the session are too short for this race.
        return;
    // A controller sees a registration a few round trips after ZooKeeper has stored it. That delay
    // and the window both grow with the latency, so the delays grow by a factor.
    for (sim::Duration delay = 2_ms; delay < 2_s; delay = delay * 3 / 2) {
        fault.duration = 1_ms * duration->ms() + delay;
        Reproduction const result =
            reproduce(*subject, with_faults(subject->scenario, {fault}, space), context);
        all.add_failures(result, {fault});
        if (result.run.result.records && result.run.result.records->lost != 0)
            return;
    }
}

}  // namespace odradek::cli::explore
