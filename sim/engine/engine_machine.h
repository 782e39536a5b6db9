// The engine's support for processes whose work takes time; part of engine_impl.h.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "sim/engine/engine.h"

namespace odradek::sim {

template <class Model>
void Engine<Model>::set_machine(NodeId id, Machine machine)
{
    ENSURE(!running(id), "a process must be stopped when it is assigned a machine");
    Node& node = nodes_[id.value];
    if (node.work == no_work) {
        node.work = static_cast<std::uint32_t>(works_.size());
        works_.emplace_back(std::move(machine));
        network_.process_computes(id);
    } else {
        works_[node.work].machine = std::move(machine);
    }
}

template <class Model>
void Engine<Model>::share_cores(std::vector<NodeId> const& nodes)
{
    for (NodeId const node : nodes)
        for (NodeId const other : nodes)
            if (node != other)
                works_[nodes_[node.value].work].core_sharers.push_back(nodes_[other.value].work);
}

// Tells a machine how many threads of other processes compete for its cores.
template <class Model>
void Engine<Model>::look_beside(Work<Machine, Input>& work)
{
    if constexpr (requires { work.machine.set_competing_threads(work.machine.busy(now())); }) {
        if (work.core_sharers.empty())
            return;
        std::size_t threads = 0;
        for (std::uint32_t const other : work.core_sharers)
            threads += works_[other].machine.busy(now());
        work.machine.set_competing_threads(threads);
    }
}

// Calls the handler, or schedules the call for the time when the machine has done the work.
template <class Model>
void Engine<Model>::work_on(NodeId id, Input const& input)
{
    if constexpr (has_machines) {
        std::uint32_t const work_index = nodes_[id.value].work;
        if (work_index != no_work && input.kind != Input::Kind::start) {
            Work<Machine, Input>& work = works_[work_index];
            Arriving<Message> const arrival = arriving(id, input);
            look_beside(work);
            Instant done = std::max(now(), work.machine.takes(now(), arrival));
            if (input.kind == Input::Kind::network && input.network.end == End::client)
                done = work.in_peer_order(arrival.peer, done);
            else if (arrival.kind == InputKind::flushed || arrival.kind == InputKind::read ||
                     arrival.kind == InputKind::disk_error)
                done = work.in_disk_order(done);
            if (done > now()) {
                schedule_work(id, work.add(input, done));
                return;
            }
        }
    }
    handle(nodes_[id.value], input);
}

template <class Model>
Arriving<typename Model::Message> Engine<Model>::arriving(NodeId id, Input const& input) const
{
    Arriving<Message> arrival;
    arrival.file = input.file;
    switch (input.kind) {
    case Input::Kind::timer:
        arrival.kind = InputKind::timer;
        arrival.timer = nodes_[id.value].timers[input.timer].timer;
        break;
    case Input::Kind::flushed:
        arrival.kind = InputKind::flushed;
        break;
    case Input::Kind::read:
        arrival.kind = InputKind::read;
        break;
    case Input::Kind::disk_error:
        arrival.kind = InputKind::disk_error;
        break;
    case Input::Kind::start:
    case Input::Kind::shutdown:
        arrival.kind = InputKind::shutdown;
        break;
    case Input::Kind::network: {
        NetworkInput const& in = input.network;
        arrival.peer = in.peer;
        arrival.request = in.request;
        arrival.kind = in.kind == NetworkInput::Kind::request        ? InputKind::request
                       : in.kind == NetworkInput::Kind::response     ? InputKind::response
                       : in.kind == NetworkInput::Kind::disconnected ? InputKind::disconnected
                                                                     : InputKind::connected;
        if (arrival.kind == InputKind::request || arrival.kind == InputKind::response) {
            arrival.message = &messages_[in.handle];
            arrival.bytes = Model::wire_size(*arrival.message);
            arrival.begun = in.begun;
        }
        break;
    }
    }
    return arrival;
}

// The thread time spent on the request's connection since the previous call.
template <class Model>
Duration Engine<Model>::take_worked(Node const& node, RequestId request)
{
    if constexpr (requires(Machine machine) { machine.worked(request); })
        return works_[node.work].machine.worked(request);
    return {};
}

template <class Model>
void Engine<Model>::schedule_work(NodeId id, std::uint32_t task)
{
    Node const& node = nodes_[id.value];
    agenda_.schedule(works_[node.work][task].done, EventKind::process,
                     static_cast<std::uint8_t>(ProcessEvent::worked), id,
                     std::uint64_t{task} << 32 | node.incarnation);
}

// Called when a task is due to complete.
template <class Model>
void Engine<Model>::on_worked(NodeId id, std::uint32_t task)
{
    Node& node = nodes_[id.value];
    auto& work = works_[node.work];
    if (work[task].is_forgotten)
        work.take(task);
    else if (node.state == ProcessState::paused)
        work[task].is_overdue = true;
    else if (now() < work[task].done)
        schedule_work(id, task);  // A pause has delayed the task.
    else
        handle(node, work.take(task).input);
}

// Delays all work in progress by the length of the pause that has ended.
template <class Model>
void Engine<Model>::go_on_working(NodeId id)
{
    auto& work = works_[nodes_[id.value].work];
    work.delay(now() - work.paused_at, [&](std::uint32_t task) { schedule_work(id, task); });
    if constexpr (requires { work.machine.paused(now(), now()); })
        work.machine.paused(work.paused_at, now());
}

// Tells the machine that a thread blocks on the disk until `until`.
template <class Model>
void Engine<Model>::stand(NodeId id, Wish const& wish, Instant until)
{
    Machine* const own_machine = machine(id);
    bool const in_background = last_.event.kind == static_cast<std::uint8_t>(EventKind::timer);
    if (own_machine == nullptr || in_background)
        return;
    if (wish.kind == WishKind::load) {
        if constexpr (requires { own_machine->loads(now(), until); })
            own_machine->loads(now(), until);
    } else {
        if constexpr (requires { own_machine->blocks(now(), wish.file, until); })
            own_machine->blocks(now(), wish.file, until);
    }
}

// The departure time of a message: `ready` plus the time that the machine needs to send it.
template <class Model>
Instant Engine<Model>::leaves(Node const& node, Wish const& wish, Message const& message,
                              std::uint64_t bytes, Instant ready)
{
    if constexpr (has_machines) {
        bool const is_response = wish.kind != WishKind::send;
        look_beside(works_[node.work]);
        Instant const sent = works_[node.work].machine.sends(
            now(), Sending<Message>{is_response, wish.peer, wish.request, message, bytes});
        return ready + std::max(sent - now(), Duration{});
    }
    return ready;
}

}  // namespace odradek::sim
