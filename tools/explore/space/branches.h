// Enumerates the faults that can begin in a state, and recognizes equivalent states.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/explore/space/reduction.h"

namespace odradek::cli::explore {

// The partition and the controller at a moment at which a fault can begin.
struct State {
    Replicas replicas;
    std::int32_t leader{-1};
    Replicas isr{};
    Replicas elr{};
    std::optional<std::size_t> controller{};
    Moment moment{};
    sim::Instant at{};
};

// Every fault that can follow `earlier`, including symmetric ones.
Faults next_faults(State const& state, Faults const& earlier, FaultSpace const& space);

// Equal for states that differ only in the names of servers and racks, in times and offsets, or in
// faults from which the partition has recovered. This is an approximation.
std::string canonical_form(State const& state, Faults const& faults, FaultSpace const& space);

// The number of in-sync replicas with an undamaged disk. States with few are searched first.
std::size_t intact_copies(State const& state, Faults const& faults, FaultSpace const& space);

}  // namespace odradek::cli::explore
