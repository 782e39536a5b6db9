#include "model/base/observations/any.h"

namespace odradek::kafka {

sim::Kind const& Observation::kind(std::uint32_t id) { return AllObservations::find(id); }

}  // namespace odradek::kafka
