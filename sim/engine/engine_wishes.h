// Executes the effects (`Wish`) that a handler has requested; part of engine_impl.h.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "sim/engine/engine.h"
#include "sim/engine/engine_stalls.h"

namespace odradek::sim {

template <class Model>
void Engine<Model>::carry_out_wishes(Node& node)
{
    NodeId const id = node.id;
    Instant ready = now();  // The completion time of the disk operations so far.
    bool waits = false;     // Whether a disk stall blocks one of them.
    failed_files_.clear();
    // No handler runs in this loop, so the list is not modified.
    for (Wish const& wish : out_.wishes()) {
        switch (wish.kind) {
        case WishKind::arm:
            arm(node, wish.timer, wish.delay);
            break;
        case WishKind::cancel:
            node.timers.cancel(wish.timer);
            break;
        case WishKind::park:
        case WishKind::unpark:
        case WishKind::unpark_request:
        case WishKind::answer_under_way:
        case WishKind::request_under_way:
            carry_out_parked(id, wish);
            break;
        case WishKind::create:
        case WishKind::append:
        case WishKind::truncate:
        case WishKind::flush:
        case WishKind::replace:
        case WishKind::remove:
        case WishKind::rename:
        case WishKind::read:
        case WishKind::load:
            if (std::find(failed_files_.begin(), failed_files_.end(), wish.file) !=
                failed_files_.end())
                break;  // An earlier operation on this file has failed.
            if (!carry_out_disk(id, wish, ready, waits))
                failed_files_.push_back(wish.file);
            break;
        case WishKind::mute:
            network_.mute(id, wish.request, now() + wish.delay);
            break;
        case WishKind::watch_clients:
            node.client_watch = wish.timer;
            break;
        case WishKind::exit:
            die(id, wish.delay);
            return;
        case WishKind::close_connections:
            network_.close_connections(agenda_, chance_, id);
            on_client_gone(id);
            break;
        case WishKind::send:
        case WishKind::reply:
        case WishKind::tell:
            if (!waits && failed_files_.empty() && stalled_.empty()) {
                send(node, wish, out_.messages()[wish.index], ready);
                break;
            }
            [[fallthrough]];
        case WishKind::connect:
        case WishKind::close:
        case WishKind::finish:
        case WishKind::hang_up:
            carry_out_after_disk(id, wish, ready, waits);
            break;
        }
    }
}

// Executes a network effect, unless a disk error cancels it or a disk stall delays it.
template <class Model>
void Engine<Model>::carry_out_after_disk(NodeId node, Wish wish, Instant ready, bool waits)
{
    bool const has_message =
        wish.kind == WishKind::send || wish.kind == WishKind::reply || wish.kind == WishKind::tell;
    Message* const message = has_message ? &out_.messages()[wish.index] : nullptr;
    if (!failed_files_.empty() && !becomes_error_response(wish, message) &&
        !survives_disk_error(wish))
        return;
    if (waits || (!stalled_.empty() && waits_in_line(node, wish)))
        stall(node, wish, 0, message);
    else
        carry_out_network(node, wish, message, ready);
}

template <class Model>
void Engine<Model>::send(Node const& node, Wish const& wish, Message& message, Instant ready)
{
    auto const [bytes, fingerprint] = measure(message);
    if (node.work != no_work)
        ready = leaves(node, wish, message, bytes, ready);
    std::uint32_t const handle = keep(std::move(message), fingerprint);
    bool accepted = false;
    if (wish.kind == WishKind::send)
        accepted = network_.send(agenda_, chance_, node.id, wish.peer, wish.correlation, handle,
                                 bytes, ready);
    else if (wish.kind == WishKind::reply)
        accepted = network_.reply(agenda_, chance_, node.id, wish.request, handle, bytes, ready);
    else
        accepted = network_.tell(agenda_, chance_, node.id, wish.request, handle, bytes, ready);
    if (accepted)
        return;
    free_message(handle);
    if (wish.kind != WishKind::send)
        on_client_gone(node.id);
}

template <class Model>
void Engine<Model>::on_client_gone(NodeId server)
{
    if (Node& node = nodes_[server.value]; node.client_watch)
        arm(node, *node.client_watch, {});
}

template <class Model>
void Engine<Model>::carry_out_network(NodeId node, Wish const& wish, Message* message,
                                      Instant ready)
{
    switch (wish.kind) {
    case WishKind::connect:
        forget_unread(node, wish);
        network_.connect(agenda_, chance_, node, wish.peer, ready);
        break;
    case WishKind::close:
        forget_unread(node, wish);
        network_.close(agenda_, chance_, node, wish.peer, ready);
        break;
    case WishKind::send:
    case WishKind::reply:
    case WishKind::tell:
        send(nodes_[node.value], wish, *message, ready);
        break;
    case WishKind::finish:
        if (!network_.reply(agenda_, chance_, node, wish.request, Network::no_handle, 0, ready))
            on_client_gone(node);
        break;
    case WishKind::hang_up:
        forget_unread(node, wish);
        network_.hang_up(agenda_, chance_, node, wish.request, ready);
        on_client_gone(node);
        break;
    default:
        break;
    }
}

// Starts or ends the fast-forwarding ("parking") of an idle request, whose empty responses and
// repetitions are skipped. `..._under_way` restores the message that would be in flight at the end.
template <class Model>
void Engine<Model>::carry_out_parked(NodeId node, Wish const& wish)
{
    auto const hand_over = [&](auto accept) {
        Message& message = out_.messages()[wish.index];
        std::uint64_t const fingerprint = measure(message).fingerprint;
        std::uint32_t const handle = keep(std::move(message), fingerprint);
        if (!accept(handle))
            free_message(handle);
    };
    switch (wish.kind) {
    case WishKind::park:
        network_.park(agenda_, chance_, node, wish.request, {wish.delay, wish.extents, wish.index});
        break;
    case WishKind::unpark:
        network_.unpark(agenda_, chance_, node, wish.peer);
        break;
    case WishKind::unpark_request:
        network_.unpark(agenda_, chance_, node, wish.request);
        break;
    case WishKind::answer_under_way:
        hand_over([&](std::uint32_t handle) {
            return network_.answer_under_way(agenda_, node, wish.request, handle);
        });
        break;
    case WishKind::request_under_way:
        hand_over([&](std::uint32_t handle) {
            return network_.request_under_way(agenda_, node, wish.peer, wish.correlation, handle);
        });
        break;
    default:
        break;
    }
}

// Discards the inputs of a connection that the process closes, including those in its backlog and
// those that its machine is processing.
template <class Model>
void Engine<Model>::forget_unread(NodeId id, Wish const& wish)
{
    Node& node = nodes_[id.value];
    auto const discard_if_unread = [&](Input const& input) {
        NetworkInput const& in = input.network;
        bool is_unread = input.kind == Input::Kind::network;
        if (wish.kind == WishKind::hang_up)
            is_unread = is_unread && in.end == End::server &&
                        in.request.connection == wish.request.connection &&
                        in.request.generation == wish.request.generation;
        else
            is_unread = is_unread && in.peer == wish.peer && in.end == End::client;
        if (is_unread)
            forget(input);
        return is_unread;
    };
    if (node.work != no_work)
        works_[node.work].forget_if(discard_if_unread);
    if (node.backlog.empty())
        return;
    Fifo<Input> kept;
    for (; !node.backlog.empty(); node.backlog.pop())
        if (!discard_if_unread(node.backlog.front()))
            kept.push(node.backlog.front());
    node.backlog = std::move(kept);
}

}  // namespace odradek::sim
