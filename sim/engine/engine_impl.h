// The engine's longer functions; included once, by the file that instantiates the engine for a
// model.
#pragma once

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/engine/engine.h"
#include "sim/engine/engine_disk.h"
#include "sim/engine/engine_life.h"
#include "sim/engine/engine_machine.h"
#include "sim/engine/engine_stalls.h"
#include "sim/engine/engine_wishes.h"

namespace odradek::sim {

template <class Model>
void Engine<Model>::step()
{
    begin_output();
    Event const& next = agenda_.next();
    last_.event = next;
    recent_.add(next);
    Event const event = agenda_.take();
    ++events_handled_;
    digest_.add(static_cast<std::uint64_t>(event.time.ns));
    digest_.add(event.seq ^ std::uint64_t{event.node} << 48 ^ std::uint64_t{event.kind} << 40);
    try {
        switch (static_cast<EventKind>(event.kind)) {
        case EventKind::network:
            on_network(event);
            break;
        case EventKind::timer:
            on_timer_event(event);
            break;
        case EventKind::flushed:
        case EventKind::disk_error:
        case EventKind::read:
            on_disk_event(last_.event);
            break;
        case EventKind::process:
            on_process_event(last_.event);
            break;
        case EventKind::fault:
        case EventKind::tick:
            digest_.add(event.payload);
            break;
        }
    } catch (BrokenLaw const& law) {
        fail(law);
    }
}

template <class Model>
void Engine<Model>::step_with_filter(InputFilter const& filter)
{
    filter_ = &filter;
    try {
        step();
    } catch (...) {
        filter_ = nullptr;
        throw;
    }
    filter_ = nullptr;
}

template <class Model>
void Engine<Model>::fail(BrokenLaw const& law) const
{
    std::vector<std::string> names;
    for (Node const& node : nodes_)
        names.push_back(node.name);
    throw EngineFailure(law, chance_.seed(), now(), recent_.list(), names);
}

// -- Events

template <class Model>
void Engine<Model>::on_network(Event const& event)
{
    Node& node = nodes_[event.node];
    if (!network_.is_read_at_once(event.time, event))
        on_unusual_network(last_.event);
    else if (node.is_ready())
        handle_message(node, network_.read_at_once(event), {});
    else
        give_later(node, {Input::Kind::network, network_.read_at_once(event)});
}

template <class Model>
void Engine<Model>::on_unusual_network(Event const& event)
{
    Input const input{Input::Kind::network, network_.on_event(agenda_, chance_, event)};
    free_dropped();
    // A server gets no input for a client that disconnects.
    bool const servers_end =
        input.network.kind == NetworkInput::Kind::disconnected && input.network.end == End::server;
    if (servers_end)
        on_client_gone(input.network.to);
    else if (input.network.kind != NetworkInput::Kind::none)
        give(nodes_[input.network.to.value], input);
}

template <class Model>
void Engine<Model>::on_timer_event(Event const& event)
{
    NodeId const id{event.node};
    Node& node = nodes_[id.value];
    std::uint32_t const number = static_cast<std::uint32_t>(event.payload >> 32);
    Timers::Slot& slot = node.timers[number];
    if (slot.generation != static_cast<std::uint32_t>(event.payload))
        return;
    slot.pending = false;
    if (!slot.armed)
        return;
    if (monotonic(node) < slot.deadline) {
        schedule_timer(id, number);  // Moved away meanwhile, or the clock is slow.
        return;
    }
    if (node.is_ready())
        return handle_timer(node, number);
    Input input;
    input.kind = Input::Kind::timer;
    input.timer = number;
    give_later(node, input);
}

template <class Model>
void Engine<Model>::on_disk_event(Event const& event)
{
    NodeId const node{event.node};
    if (static_cast<std::uint32_t>(event.payload >> 32) != nodes_[node.value].incarnation)
        return;
    Input input;
    auto const kind = static_cast<EventKind>(event.kind);
    input.kind = kind == EventKind::flushed ? Input::Kind::flushed
                 : kind == EventKind::read  ? Input::Kind::read
                                            : Input::Kind::disk_error;
    input.file = FileId{static_cast<std::uint32_t>(event.payload)};
    input.error = static_cast<DiskError>(event.aux);
    give(nodes_[node.value], input);
}

template <class Model>
void Engine<Model>::on_process_event(Event const& event)
{
    NodeId const id{event.node};
    Node& node = nodes_[id.value];
    bool const is_halt = static_cast<ProcessEvent>(event.aux) == ProcessEvent::halted;
    if (static_cast<std::uint32_t>(event.payload) != node.incarnation ||
        (node.state == ProcessState::down && !is_halt))
        return;
    Input input;
    switch (static_cast<ProcessEvent>(event.aux)) {
    case ProcessEvent::start:
        input.kind = Input::Kind::start;
        give(node, input);
        break;
    case ProcessEvent::shutdown:
        input.kind = Input::Kind::shutdown;
        give(node, input);
        break;
    case ProcessEvent::backlog:
        node.backlog_is_due = false;
        if (node.state != ProcessState::running || node.backlog.empty())
            break;
        input = node.backlog.front();
        node.backlog.pop();
        if (!node.backlog.empty()) {
            node.backlog_is_due = true;
            schedule_process(id, ProcessEvent::backlog);
        }
        work_on(id, input);
        break;
    case ProcessEvent::worked:
        on_worked(id, static_cast<std::uint32_t>(event.payload >> 32));
        break;
    case ProcessEvent::halted:
        close_sockets(node);
        break;
    }
}

// Gives one input to a process, or keeps it while the process is paused or still has older ones
// waiting.
template <class Model>
void Engine<Model>::give(Node& node, Input const& input)
{
    if (node.is_ready())
        handle(node, input);
    else
        give_later(node, input);
}

template <class Model>
void Engine<Model>::give_later(Node& node, Input const& input)
{
    if (node.state == ProcessState::down)
        forget(input);
    else if (node.state == ProcessState::paused || !node.backlog.empty())
        node.backlog.push(input);
    else
        work_on(node.id, input);
}

// Frees what an input carries that nobody will see.
template <class Model>
void Engine<Model>::forget(Input const& input)
{
    if (input.is_message())
        free_message(input.network.handle);
}

// -- Handlers

// Process types that read from no device need no handler for it.
template <class Process, class Out>
void tell_read(Process& process, Env const& env, FileId file, Out& out)
{
    if constexpr (requires { process.on_read(env, file, out); })
        process.on_read(env, file, out);
}

template <class Model>
void Engine<Model>::handle_message(Node& node, NetworkInput const& in, Duration worked)
{
    Env const env = env_of(node, worked);
    bool const is_request = in.kind == NetworkInput::Kind::request;
    digest_.add(std::uint64_t{node.id.value} << 8 |
                static_cast<std::uint64_t>(Input::Kind::network));
    Message& message = messages_[in.handle];  // None comes or goes while a handler runs.
    if constexpr (measures)
        digest_.add(fingerprints_[in.handle]);
    else
        Model::add_to(digest_, message);
    note_input(node.id, [this, handle = in.handle, from = in.peer.node] {
        return fmt::format("{} from {}", Model::name_of(messages_[handle]), name_of_node(from));
    });
    last_.is_message = true;
    if (out_.tracks_coverage() || out_.listening()) {
        last_.sender = in.peer.node;
        // A name that the model builds on demand would not outlive this call.
        if constexpr (std::is_pointer_v<decltype(Model::name_of(message))>)
            last_.message_name = Model::name_of(message);
    }
    bool const is_filtered =
        filter_ != nullptr && (*filter_)(node.process, env, in, &message, out_);
    if (!is_filtered && is_request)
        node.process.on_request(env, in.request, std::move(message), out_);
    else if (!is_filtered)
        node.process.on_response(env, in.peer, in.correlation, std::move(message), out_);
    free_message(in.handle);
    carry_out(node);
}

template <class Model>
void Engine<Model>::handle_timer(Node& node, std::uint32_t number)
{
    Env const env = env_of(node);
    Timers::Slot& slot = node.timers[number];
    if (!slot.armed || env.now < slot.deadline)
        return;  // Cancelled or moved away while it waited.
    slot.armed = false;
    digest_.add(std::uint64_t{node.id.value} << 8 | static_cast<std::uint64_t>(Input::Kind::timer));
    Timer const timer = slot.timer;
    note_input(node.id, [timer] { return fmt::format("timer {}", Model::timer_name(timer)); });
    node.process.on_timer(env, timer, out_);
    carry_out(node);
}

template <class Model>
void Engine<Model>::handle(Node& node, Input const& input)
{
    if (input.is_message()) {
        NetworkInput const& in = input.network;
        bool const has_worked = in.kind == NetworkInput::Kind::request && node.work != no_work;
        return handle_message(node, in, has_worked ? take_worked(node, in.request) : Duration{});
    }
    if (input.kind == Input::Kind::timer)
        return handle_timer(node, input.timer);
    NodeId const id = node.id;
    Env const env = env_of(node);
    digest_.add(std::uint64_t{id.value} << 8 | static_cast<std::uint64_t>(input.kind));
    switch (input.kind) {
    case Input::Kind::start:
        node.has_begun = true;
        note_input(id, [&] { return std::string("start"); });
        node.process.on_start(env, out_);
        break;
    case Input::Kind::network:
        handle_connection(node, env, input.network);
        break;
    case Input::Kind::timer:
        break;
    case Input::Kind::flushed:
        note_input(id, [&] {
            return fmt::format("{} is on disk", hosts_[node.host.value].disk.path(input.file));
        });
        node.process.on_flushed(env, input.file, out_);
        break;
    case Input::Kind::read:
        note_input(id, [&] {
            return fmt::format("{} was read", hosts_[node.host.value].disk.path(input.file));
        });
        tell_read(node.process, env, input.file, out_);
        break;
    case Input::Kind::disk_error:
        note_input(id, [&] {
            return fmt::format("{}: {}", hosts_[node.host.value].disk.path(input.file),
                               to_string(input.error));
        });
        node.process.on_disk_error(env, input.file, input.error, out_);
        break;
    case Input::Kind::shutdown:
        note_input(id, [&] { return std::string("asked to shut down"); });
        node.process.on_shutdown(env, out_);
        break;
    }
    carry_out(node);
}

// Process types that have nothing to do with parked requests need no handlers for them.
template <class Process, class Out>
void tell_parked(Process& process, Env const& env, NetworkInput const& in, Out& out)
{
    if constexpr (requires { process.on_parked(env, in.peer, in.correlation, out); })
        process.on_parked(env, in.peer, in.correlation, out);
}
template <class Process, class Which, class Out>
void tell_unparked(Process& process, Env const& env, Which which, ParkedRound const& round,
                   Out& out)
{
    if constexpr (requires { process.on_unparked(env, which, round, out); })
        process.on_unparked(env, which, round, out);
}

template <class Model>
void Engine<Model>::handle_connection(Node& node, Env const& env, NetworkInput const& in)
{
    NodeId const id = node.id;
    Process& process = node.process;
    if (filter_ != nullptr)
        (*filter_)(process, env, in, nullptr, out_);
    switch (in.kind) {
    case NetworkInput::Kind::none:
    case NetworkInput::Kind::request:
    case NetworkInput::Kind::response:
        break;
    case NetworkInput::Kind::connected:
        note_input(id, [&] { return fmt::format("connected to {}", name_of_node(in.peer.node)); });
        process.on_connected(env, in.peer, out_);
        break;
    case NetworkInput::Kind::disconnected:
        note_input(id, [&] {
            return fmt::format("connection to {} {}", name_of_node(in.peer.node),
                               to_string(in.reason));
        });
        process.on_disconnected(env, in.peer, in.reason, out_);
        break;
    case NetworkInput::Kind::parked:
        note_input(id,
                   [&] { return fmt::format("request parked by {}", name_of_node(in.peer.node)); });
        tell_parked(process, env, in, out_);
        if (env.drifts)  // Its rounds cannot be reckoned on the world's clock.
            out_.unpark(in.peer);
        break;
    case NetworkInput::Kind::unparked: {
        note_input(id, [&] {
            return fmt::format("request {} {} unparked", in.end == End::server ? "of" : "to",
                               name_of_node(in.peer.node));
        });
        std::optional<ParkedRound> const round = env.parked(in.request);
        if (round && in.end == End::server)
            tell_unparked(process, env, in.request, *round, out_);
        else if (round)
            tell_unparked(process, env, in.peer, *round, out_);
        break;
    }
    }
}

template <class Model>
void Engine<Model>::disturb(std::function<void(NodeId)> const& told)
{
    ++disturbances_;
    for (Network::ParkedRequest const& parked : network_.unpark_all(now(), chance_)) {
        NodeId const client = parked.request.client;
        ParkedRound const round = *network_.round(now(), chance_, parked.request);
        call(parked.server, "request unparked", [&](Process& process, Env const& env, Out& out) {
            tell_unparked(process, env, parked.request, round, out);
        });
        told(parked.server);
        call(client, "request unparked", [&](Process& process, Env const& env, Out& out) {
            tell_unparked(process, env, parked.server_peer, round, out);
        });
        told(client);
    }
}

// -- Timers

template <class Model>
void Engine<Model>::arm(Node& node, Timer timer, Duration delay)
{
    std::uint32_t const number = node.timers.slot_of(timer);
    Timers::Slot& slot = node.timers[number];
    slot.armed = true;
    delay = std::max(delay, Duration{});
    slot.deadline = monotonic(node) + delay;
    bool const is_steady = node.has_true_clock || hosts_[node.host.value].clock.is_steady();
    if (is_steady && slot.deadline != Instant::never())
        schedule_timer(node.id, slot, number, now() + delay);
    else
        schedule_timer(node.id, number);
}

// Sees to it that an event looks at an armed timer not later than at its deadline.
template <class Model>
void Engine<Model>::schedule_timer(NodeId id, std::uint32_t number)
{
    Node& node = nodes_[id.value];
    Timers::Slot& slot = node.timers[number];
    schedule_timer(id, slot, number, hosts_[node.host.value].clock.when(now(), slot.deadline));
}

template <class Model>
void Engine<Model>::schedule_timer(NodeId id, Timers::Slot& slot, std::uint32_t number,
                                   Instant when)
{
    if (when == Instant::never())
        return;  // The clock stands still; clock_changed() comes here again.
    if (slot.pending && slot.scheduled <= when)
        return;
    ++slot.generation;
    slot.pending = true;
    slot.scheduled = when;
    agenda_.schedule(when, EventKind::timer, 0, id, std::uint64_t{number} << 32 | slot.generation);
}

template <class Model>
void Engine<Model>::clock_changed(HostId host)
{
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
        Timers& timers = nodes_[i].timers;
        if (nodes_[i].host != host)
            continue;
        for (std::uint32_t number = 0; number < timers.size(); ++number) {
            if (!timers[number].armed)
                continue;
            timers[number].pending = false;  // What is scheduled may be too late now.
            schedule_timer(NodeId{static_cast<std::uint16_t>(i)}, number);
        }
    }
}

// -- Messages

template <class Model>
void Engine<Model>::check_messages() const
{
    std::vector<std::uint32_t> handles(free_messages_.data(), free_messages_.data() + free_count_);
    network_.list_handles(handles);
    auto const list = [&](Input const& input) {
        if (input.is_message())
            handles.push_back(input.network.handle);
    };
    for (Node const& node : nodes_)
        for (std::size_t i = 0; i < node.backlog.size(); ++i)
            list(node.backlog[i]);
    for (Work<Machine, Input> const& work : works_)
        work.for_each(list);
    std::sort(handles.begin(), handles.end());
    ENSURE(handles.size() == messages_.size(), "every message slot must be free or in flight");
    for (std::size_t i = 0; i < handles.size(); ++i)
        ENSURE(handles[i] == i, "each message must have exactly one owner");
}

}  // namespace odradek::sim
