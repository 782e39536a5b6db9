#include "model/cluster/actions/simulated/processes.h"

namespace odradek::kafka {

// A fast-forwarding producer must catch up before a crash, a pause or a clock change.
void SimulatedProcesses::send_overdue_records(NodeId node)
{
    Producer const* const producer = engine_.process(node).as<Producer>();
    if (producer == nullptr ||
        !producer->is_behind(engine_.clock(engine_.host_of(node)).monotonic(engine_.now())))
        return;
    if (engine_.call(node, "send", [](Process& process, Env const& env, Out& out) {
            process.as<Producer>()->take_overdue(env, out);
        }))
        context_.observer.process_called();
}

void SimulatedProcesses::before_clock_change(NodeId node)
{
    send_overdue_records(node);
    Producer const* const producer = engine_.process(node).as<Producer>();
    if (producer != nullptr && producer->looks_ahead())
        engine_.call(node, "clock", [](Process& process, Env const& env, Out& out) {
            process.as<Producer>()->look_again(env, out);
        });
}

void SimulatedProcesses::start(NodeId node)
{
    engine_.start(node);
    supervisor().started(node);
    context_.observer.process_changed(WorldEvent::Kind::process_started, node);
}

void SimulatedProcesses::crash(NodeId node)
{
    send_overdue_records(node);
    if (!is_running(node))
        return;
    engine_.crash(node);
    ++crashes_;
    context_.note(words::ProcessKilled{node});
    context_.observer.process_changed(WorldEvent::Kind::process_crashed, node);
}

void SimulatedProcesses::shut_down(NodeId node)
{
    engine_.shut_down(node);
    supervisor().shutdown_began(node);
}

void SimulatedProcesses::left_down(NodeId node)
{
    if (auto const line = supervisor().exited(node))
        context_.notes.emplace_back(*line);
}

void SimulatedProcesses::restart(NodeId node)
{
    if (is_running(node)) {
        engine_.crash(node);
        ++crashes_;
        context_.note(words::ProcessKilled{node, true});
        context_.observer.process_changed(WorldEvent::Kind::process_crashed, node);
    }
    while (!has_power(node))
        engine_.power_on(engine_.host_of(node));
    states_[node].down_faults = 0;
    states_[node].stopping = false;
    start(node);
}

void SimulatedProcesses::pause(NodeId node)
{
    send_overdue_records(node);
    if (context_.cluster.roster.is_broker(node))
        engine_.call(node, "pause", [](Process& process, Env const& env, Out& out) {
            process.as<Broker>()->before_pause(env, out);
        });
    engine_.pause(node);
    context_.observer.pause_changed();
}

void SimulatedProcesses::pause_ended(NodeId node)
{
    if (states_[node].pauses == 0)
        engine_.resume(node);
    if (engine_.state(node) != sim::ProcessState::running)
        return;
    context_.observer.pause_changed();
    clients_.send_queued(node);  // Its next event may be far in the future.
}

bool SimulatedProcesses::has_offline_directory(NodeId node) const
{
    Broker const* const broker = engine_.process(node).as<Broker>();
    return broker != nullptr && broker->replicas().directories().any_offline();
}

bool SimulatedProcesses::any_needs_repair()
{
    for (std::size_t i = 0; i < engine_.node_count(); ++i) {
        NodeId const node{static_cast<std::uint16_t>(i)};
        if (!has_power(node) || engine_.state(node) == sim::ProcessState::paused ||
            (context_.cluster.roster.is_server(node) && !is_running(node) &&
             !context_.cluster.is_absent(node)) ||
            has_offline_directory(node))
            return true;
    }
    return false;
}

void SimulatedProcesses::repair(NodeId node)
{
    while (!has_power(node))
        engine_.power_on(engine_.host_of(node));
    if (engine_.state(node) == sim::ProcessState::paused)
        pause_ended(node);
    // A broker uses a repaired log directory only after a restart.
    if (is_running(node) && has_offline_directory(node))
        engine_.crash(node);
}

}  // namespace odradek::kafka
