// Selects the printed lines and the faults that a report shows for programs.
#pragma once

#include <atomic>

#include "tools/cli/report/recording.h"

namespace odradek::report {

// Replays the run. Of too many lines, it keeps those nearest to the findings and faults of
// `recorded`.
RecordedOutput record_program_output(RunToRecord const& run, RecordedRun const& recorded,
                                     std::atomic<bool> const& interrupted);

// Gives each violation of an application invariant the nearest faults as its steps. The cluster's
// causal chain cannot explain it, because that does not extend into programs.
void attach_nearest_faults(RecordedRun& recorded);

}  // namespace odradek::report
