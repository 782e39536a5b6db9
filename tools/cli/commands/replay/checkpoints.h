// A few copies of a simulation along its run, most of them near its current position.
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "tools/library/simulation_state.h"

namespace odradek::cli {

using SimulationState = LibraryAccess::State;

// A position is the number of events that have been handled.
class Checkpoints {
public:
    explicit Checkpoints(SimulationState const& start);

    void add(SimulationState const& state);
    // The next copy is due after that many events, or somewhat later.
    void plan(SimulationState const& state, std::uint64_t events);
    bool is_due(SimulationState const& state) const;
    void forget_after(std::uint64_t position);

    // The last copy before that point, or the start.
    SimulationState const& before(std::uint64_t position) const;
    SimulationState const& before(sim::Instant time) const;

private:
    void drop_one(std::uint64_t position);

    std::map<std::uint64_t, std::unique_ptr<SimulationState const>> copies_;  // By position.
    std::uint64_t next_{0};
};

}  // namespace odradek::cli
