#include "tools/cli/commands/replay/checkpoints.h"

#include <algorithm>
#include <iterator>

namespace odradek::cli {

Checkpoints::Checkpoints(SimulationState const& start) { add(start); }

void Checkpoints::add(SimulationState const& state)
{
    std::uint64_t const position = state.cluster().events_handled();
    copies_[position] = std::make_unique<SimulationState const>(state);
    // A copy of a large cluster takes more memory and time.
    if (copies_.size() > std::clamp<std::size_t>(600 / state.cluster().node_count(), 3, 12))
        drop_one(position);
}

void Checkpoints::plan(SimulationState const& state, std::uint64_t events)
{
    std::uint64_t const least = 1024 + 64 * state.cluster().node_count();
    next_ = state.cluster().events_handled() + std::max(events, least);
}

bool Checkpoints::is_due(SimulationState const& state) const
{
    return !state.cluster().over() && state.cluster().events_handled() >= next_;
}

// The least useful copy has close neighbors, and is far from the position.
void Checkpoints::drop_one(std::uint64_t position)
{
    auto const gap = [](auto at) { return std::next(at)->first - std::prev(at)->first; };
    auto const distance = [position](auto at) {
        return 1 + std::max(at->first, position) - std::min(at->first, position);
    };
    auto least = std::next(copies_.begin());
    for (auto at = std::next(least); std::next(at) != copies_.end(); ++at)
        if (gap(at) * distance(least) < gap(least) * distance(at))
            least = at;
    copies_.erase(least);
}

void Checkpoints::forget_after(std::uint64_t position)
{
    copies_.erase(copies_.upper_bound(position), copies_.end());
}

SimulationState const& Checkpoints::before(std::uint64_t position) const
{
    auto const later = copies_.lower_bound(position);
    return *(later == copies_.begin() ? later : std::prev(later))->second;
}

SimulationState const& Checkpoints::before(sim::Instant time) const
{
    auto at = copies_.begin();
    while (std::next(at) != copies_.end() && std::next(at)->second->cluster().now() < time)
        ++at;
    return *at->second;
}

}  // namespace odradek::cli
