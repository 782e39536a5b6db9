// The request that is being observed, and the destination of the observations.
#pragma once

#include <cstdint>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/process/names.h"
#include "model/serving/wire/origin.h"
#include "sim/time.h"

namespace odradek::kafka::serving {

class SchemaRegistry;

struct ObserverContext {
    Origin const& origin;
    sim::Instant now;
    Names& names;
    std::vector<Observation>& observations;
    std::uint64_t event{0};
    SchemaRegistry const* registry{nullptr};  // The built-in one, wherever records are observed.
};

}  // namespace odradek::kafka::serving
