// Finds a scenario's longest timeout, which some of the search's faults must outlast.
#pragma once

#include "model/scenario/scenario.h"

namespace odradek::kafka::guided {

// The longest session, replica lag, request or transaction timeout of a server or client. Timeouts
// above five minutes count as disabled.
sim::Duration longest_timeout(Scenario const& scenario);

}  // namespace odradek::kafka::guided
