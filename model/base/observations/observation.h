// One fact that a process states while it acts: what judges judge, metrics measure and `when`
// conditions wait for. model/base/observations/any.h lists all facts; a role includes those that it
// states.
#pragma once

#include <cstdint>

#include "sim/containers/one_of.h"

namespace odradek::kafka {

struct Observation : sim::OneOf<Observation, 168> {
    using OneOf::OneOf;

    static sim::Kind const& kind(std::uint32_t id);
};

}  // namespace odradek::kafka
