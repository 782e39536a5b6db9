#include "model/cluster/actions/simulated/server_supervisor.h"

#include <algorithm>
#include <utility>

#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/ticks.h"
#include "model/scenario/units.h"

namespace odradek::kafka {

SupervisorSpec const* ServerSupervisor::spec_for(NodeId node) const
{
    auto const& spec = context.cluster.scenario.cluster.supervisor;
    return spec && context.cluster.roster.is_server(node) ? &*spec : nullptr;
}

sim::Instant ServerSupervisor::schedule_deadline(NodeId node, sim::Duration delay)
{
    sim::Instant const at = context.engine.now() + delay;
    schedule(context.engine.agenda(), at, TickKind::supervisor, node.value);
    return at;
}

void ServerSupervisor::started(NodeId node)
{
    states[node].supervision = {.started_at = context.engine.now()};
    begin_probes(node);
}

ProbeSpec const* ServerSupervisor::current_probe(NodeId node) const
{
    SupervisorSpec const* const spec = spec_for(node);
    if (spec == nullptr || !context.cluster.roster.is_broker(node))
        return nullptr;
    if (spec->startup_probe && !states[node].supervision.passed_startup_probe)
        return &*spec->startup_probe;
    return spec->liveness_probe ? &*spec->liveness_probe : nullptr;
}

// Each probe's initial delay counts from the start of the process.
void ServerSupervisor::begin_probes(NodeId node)
{
    Supervision& state = states[node].supervision;
    sim::Duration const uptime = context.engine.now() - state.started_at.value_or(sim::Instant{});
    if (ProbeSpec const* const spec = current_probe(node))
        state.probe_at =
            schedule_deadline(node, std::max(spec->initial_delay - uptime, sim::Duration{}));
}

void ServerSupervisor::probe(NodeId node, ProcessLifecycle& lifecycle, ServerIncidents& incidents)
{
    Supervision& state = states[node].supervision;
    state.probe_at.reset();
    if (!lifecycle.is_running(node) || lifecycle.is_stopping(node))
        return;
    ProbeSpec const& spec = *current_probe(node);
    bool const is_startup = spec_for(node)->startup_probe && !state.passed_startup_probe;
    // A broker binds its port only when it is ready for requests (KAFKA-14658).
    bool const listens = context.engine.process(node).as<Broker>()->accepts_clients();
    bool const hangs = listens && spec.check == ProbeSpec::Check::request &&
                       context.engine.state(node) == sim::ProcessState::paused;
    sim::Instant const now = context.engine.now();
    if (hangs && !state.probe_began) {
        state.probe_began = now;
        state.probe_at = schedule_deadline(node, spec.timeout);
        return;
    }
    sim::Duration const waited = now - std::exchange(state.probe_began, {}).value_or(now);
    state.probe_failures = listens && !hangs ? 0 : state.probe_failures + 1;
    if (listens || state.probe_failures >= spec.failure_threshold)
        states[node].is_in_probe_loop = !listens;
    if (state.probe_failures == 0 && is_startup) {
        state.passed_startup_probe = true;
        return begin_probes(node);
    }
    if (state.probe_failures < spec.failure_threshold) {
        state.probe_at = schedule_deadline(node, std::max(spec.period - waited, sim::Duration{}));
        return;
    }
    std::string const name = is_startup ? "startupProbe" : "livenessProbe";
    std::string const reason =
        listens ? "it did not respond to " + count_text(spec.failure_threshold, "probe")
                : "it was still starting after " +
                      duration_text(now - state.started_at.value_or(sim::Instant{}));
    context.observer.trace(context.cluster.name(node), "supervisor",
                           {"is stopped by its " + name + ": " + reason});
    incidents.failed_probe(node, name,
                           reason + (listens || is_startup
                                         ? "; raise its failureThreshold"
                                         : "; add a startupProbe that allows more"),
                           context.cluster);
    lifecycle.before_change();
    lifecycle.shut_down(node);
    state.stops_for_probe = true;
}

void ServerSupervisor::shutdown_began(NodeId node)
{
    Supervision& state = states[node].supervision;
    if (SupervisorSpec const* const spec = spec_for(node); spec != nullptr && !state.kill_at)
        state.kill_at = schedule_deadline(node, spec->termination_grace_period);
}

std::optional<std::string> ServerSupervisor::exited(NodeId node)
{
    constexpr sim::Duration detection_time{1'000'000'000};  // The kubelet's polling interval.
    SupervisorSpec const* const spec = spec_for(node);
    Supervision& state = states[node].supervision;
    if (spec == nullptr || !spec->restart || state.restart_at ||
        (states[node].stopping && !state.stops_for_probe))
        return std::nullopt;
    if (state.started_at && context.engine.now() - *state.started_at > spec->reset_after)
        state.backoff.reset();
    sim::Duration const delay = state.backoff.value_or(std::min(detection_time, spec->backoff));
    state.restart_at = schedule_deadline(node, delay);
    return "the supervisor will restart " + context.cluster.name(node) + " in " +
           duration_text(delay) + (state.backoff ? " (crash-loop back-off)" : "");
}

void ServerSupervisor::restart(NodeId node, ProcessLifecycle& lifecycle, TimelineState& timeline)
{
    Supervision const before = states[node].supervision;
    states[node].supervision.restart_at.reset();
    lifecycle.start(node);
    if (!lifecycle.is_running(node))
        return;  // A fault keeps it down, and starts it when it ends.
    SupervisorSpec const& spec = *spec_for(node);
    states[node].supervision.backoff =
        before.backoff ? std::min(*before.backoff * 2, spec.max_backoff) : spec.backoff;
    std::vector<NodeId> const& servers = context.cluster.roster.servers();
    if (before.crash && std::none_of(servers.begin(), servers.end(), [&](NodeId other) {
            return states[other].supervision.crash == before.crash;
        }))
        timeline.applied[*before.crash].undone = context.engine.now();
    context.observer.trace(context.cluster.name(node), "supervisor",
                           {std::string("is restarted by the supervisor")});
}

void ServerSupervisor::on_deadline(NodeId node, ProcessLifecycle& lifecycle,
                                   TimelineState& timeline, ServerIncidents& incidents)
{
    Supervision const& state = states[node].supervision;
    if (state.probe_at == context.engine.now())
        return probe(node, lifecycle, incidents);
    if (state.restart_at == context.engine.now())
        return restart(node, lifecycle, timeline);
    if (state.kill_at != context.engine.now() || !lifecycle.is_running(node))
        return;
    std::string const reason =
        "killed by the supervisor, because its shutdown exceeded the termination grace period of " +
        duration_text(spec_for(node)->termination_grace_period);
    context.observer.trace(context.cluster.name(node), "supervisor", {"is " + reason});
    incidents.forget_exit(node);
    incidents.announce_exit(node, reason);
    incidents.stopped(node, context.cluster);
    lifecycle.crash(node);
    lifecycle.release(node);
    if (state.stops_for_probe)
        exited(node);
}

}  // namespace odradek::kafka
