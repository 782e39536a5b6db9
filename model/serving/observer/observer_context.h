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
    // The built-in schema registry; set wherever records are observed.
    SchemaRegistry const* registry{nullptr};
};

}  // namespace odradek::kafka::serving
