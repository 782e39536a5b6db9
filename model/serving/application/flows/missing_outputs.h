// output-missing: an input has no output, and more time would not have helped.
#pragma once

#include "model/serving/application/flows/flow_review.h"

namespace odradek::kafka::serving {

// The latest inputs of a source that never stops may still be in flight at the final SIGTERM. This
// bounds their age, as does half the length of the drain phase.
inline constexpr sim::Duration flow_in_flight_time{45'000'000'000};

void check_missing_outputs(FlowReview& review);

}  // namespace odradek::kafka::serving
