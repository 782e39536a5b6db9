// Checks the outputs that a flow (see flow_checker.h) has produced: their number, their order,
// their encoding, and that each has an input.
#pragma once

#include "model/serving/application/flows/flow_check_context.h"

namespace odradek::kafka::serving {

// An ID that occurs in n inputs may have n outputs.
void check_duplicated_outputs(FlowCheckContext& context);
void check_duplicated_dead_letters(FlowCheckContext& context);
// Only the first output of each ID counts, so redelivery is allowed. Inputs are ordered only within
// a partition, or among the lines of one instance.
void check_output_order(FlowCheckContext& context);
void check_undecodable_outputs(FlowCheckContext& context);
void check_outputs_without_input(FlowCheckContext& context);

}  // namespace odradek::kafka::serving
