// Reduces a recorded run to a size that the page can display. It keeps the most eventful
// partitions, and a subset of a group's assignment changes.
#pragma once

#include <cstddef>

#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// Also removes the references to omitted partitions, and notes the omission in the summary.
void keep_partitions(RecordedRun& run, std::size_t limit);

// Limits the total number of owner entries. Each change stores the complete assignment.
void thin_out_owners(RecordedGroup& group, std::size_t limit);

}  // namespace odradek::report
