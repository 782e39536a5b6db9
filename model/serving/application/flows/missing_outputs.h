// Checks the invariant output-missing: an input of a flow (see flow_checker.h) has no output, and
// more time would not have helped.
//
// A late or unreadable input has no excuse if the programs have evidently finished with it, as when
// every group has committed past it, and no queue or changelog can still hold it.
#pragma once

#include "model/serving/application/flows/flow_check_context.h"

namespace odradek::kafka::serving {

// The latest inputs of a source that never stops may still be in flight at the final SIGTERM. They
// are excused for this long, but at most for half of the drain phase.
inline constexpr sim::Duration flow_in_flight_time{45'000'000'000};

void check_missing_outputs(FlowCheckContext& context);

}  // namespace odradek::kafka::serving
