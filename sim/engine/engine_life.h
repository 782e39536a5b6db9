// Process starts, pauses and crashes, and host power losses; part of engine_impl.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/engine/engine.h"

namespace odradek::sim {

template <class Model>
void Engine<Model>::start(NodeId id)
{
    Node& node = nodes_[id.value];
    if (node.state != ProcessState::down || !has_power(node.host))
        return;
    close_sockets(node);
    ++node.incarnation;
    node.state = ProcessState::running;
    node.process =
        node.incarnation == 1 ? node.blueprint : Model::reborn(node.blueprint, node.process);
    network_.process_started(id);
    if constexpr (has_machines)
        if (node.work != no_work)
            works_[node.work].machine.begin_life(now());
    schedule_process(id, ProcessEvent::start);
}

template <class Model>
void Engine<Model>::crash(NodeId id)
{
    ENSURE(network_.parked_count() == 0,
           "parked requests must be unparked before a process crashes");
    if (running(id))
        die(id);
}

template <class Model>
void Engine<Model>::die(NodeId id, Duration socket_delay)
{
    Node& node = nodes_[id.value];
    ++disturbances_;
    node.state = ProcessState::down;
    node.has_begun = false;
    node.backlog_is_due = false;
    node.timers.forget_all();
    node.client_watch.reset();
    for (; !node.backlog.empty(); node.backlog.pop())
        forget(node.backlog.front());
    if (node.work != no_work) {
        works_[node.work].for_each([&](Input const& input) { forget(input); });
        works_[node.work].clear();
    }
    std::erase_if(stalled_, [&](Stalled const& item) { return item.node == id; });
    node.has_sockets = true;
    if (socket_delay > Duration{}) {
        network_.process_halted(agenda_, chance_, id);
        free_dropped();
        agenda_.schedule(now() + socket_delay, EventKind::process,
                         static_cast<std::uint8_t>(ProcessEvent::halted), id, node.incarnation);
    } else {
        close_sockets(node);
    }
    hosts_[node.host.value].disk.process_died(now());
}

template <class Model>
void Engine<Model>::close_sockets(Node& node)
{
    if (!std::exchange(node.has_sockets, false))
        return;
    network_.process_died(agenda_, chance_, node.id);
    free_dropped();
}

template <class Model>
void Engine<Model>::pause(NodeId id)
{
    ENSURE(network_.parked_count() == 0,
           "parked requests must be unparked before a process is paused");
    if (nodes_[id.value].state != ProcessState::running)
        return;
    nodes_[id.value].state = ProcessState::paused;
    if (nodes_[id.value].work != no_work)
        works_[nodes_[id.value].work].paused_at = now();
    network_.process_paused(id, true);
}

template <class Model>
void Engine<Model>::resume(NodeId id)
{
    Node& node = nodes_[id.value];
    if (node.state != ProcessState::paused)
        return;
    node.state = ProcessState::running;
    network_.process_paused(id, false);
    if (node.work != no_work)
        go_on_working(id);
    if (!node.backlog.empty() && !std::exchange(node.backlog_is_due, true))
        schedule_process(id, ProcessEvent::backlog);
}

template <class Model>
std::vector<LostBytes> Engine<Model>::lose_power(HostId id, std::optional<PowerLoss> model)
{
    Host& host = hosts_[id.value];
    if (host.power_losses++ > 0)
        return {};
    network_.host_lost_power(agenda_, id);
    for (std::size_t i = 0; i < nodes_.size(); ++i)
        if (nodes_[i].host == id)
            crash(NodeId{static_cast<std::uint16_t>(i)});
    free_dropped();
    return host.disk.lose_power(now(), chance_, model);
}

template <class Model>
void Engine<Model>::power_on(HostId id)
{
    Host& host = hosts_[id.value];
    if (host.power_losses == 0 || --host.power_losses > 0)
        return;
    network_.host_has_power(id);
}

}  // namespace odradek::sim
