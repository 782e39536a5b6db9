// With hundreds of processes each event looks at other memory than the last, and would wait for
// little else. So that memory is asked for some events before; part of engine_impl.h. All of this
// is guessing, and changes no run.
#pragma once

#include <cstdint>
#include <span>
#include <utility>

#include "sim/engine/engine.h"

namespace odradek::sim {

namespace prefetch {

constexpr std::uint32_t most_unseen = 8;
constexpr std::uint32_t stride = 5;  // Events between a step and what needs its memory.
constexpr std::uint32_t reach = most_unseen + 2 * stride;

constexpr bool is_timer(Event const& event)
{
    return event.kind == static_cast<std::uint8_t>(EventKind::timer);
}

}  // namespace prefetch

template <class Model>
void Engine<Model>::keep_ahead()
{
    if (unseen_ == prefetch::most_unseen)
        look_ahead();
    ++unseen_;
}

// Nobody could know to whom a request goes. While its connection comes, there is time to look
// ahead.
template <class Model>
void Engine<Model>::prefetch_for_wishes(NodeId node)
{
    sites_[prefetch::is_timer(last_.event)] = chance_.last_site();
    Wish const& last = out_.wishes().back();
    if (last.kind != WishKind::send)
        return;
    network_.prefetch_for_send(node, last.peer, chance_);
    look_ahead();
}

// In two steps, as one part leads to the other. No branch asks for an event's kind, which cannot be
// guessed.
template <class Model>
void Engine<Model>::look_ahead()
{
    std::span<Event const> const known = agenda_.upcoming(prefetch::reach);
    std::uint32_t const unseen = std::exchange(unseen_, 0);
    if (known.size() < prefetch::reach)
        return;
    for (Event const& far : known.first(prefetch::reach).last(unseen)) {
        nodes_.prefetch(far.node);
        network_.prefetch_first(far);
        chance_.prefetch(sites_[prefetch::is_timer(far)], only_if(far.aux == 0, far.node));

        Event const& near = *(&far - prefetch::stride);
        bool const is_timer = prefetch::is_timer(near);
        Timers const& timers = nodes_[only_if(near.aux == 0, near.node)].timers;
        timers.prefetch(only_if(is_timer, static_cast<std::uint32_t>(near.payload >> 32)) |
                        only_if(!is_timer, timers.likely_next()));
        network_.prefetch_second(near, chance_);
    }
}

}  // namespace odradek::sim
