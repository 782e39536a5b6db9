// The checks of the outputs that exist: their number, their order and their inputs.
#pragma once

#include "model/serving/application/flows/flow_review.h"

namespace odradek::kafka::serving {

// An ID that occurs in n inputs may have n outputs.
void check_duplicated_outputs(FlowReview& review);
// Only the first output of each ID counts, so redelivery is allowed. Inputs are ordered only within
// a partition, or among the lines of one instance.
void check_duplicated_dead_letters(FlowReview& review);
void check_output_order(FlowReview& review);
void check_undecodable_outputs(FlowReview& review);
void check_outputs_without_input(FlowReview& review);

}  // namespace odradek::kafka::serving
