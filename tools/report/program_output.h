// Selects the printed lines of a run's programs for its report.
#pragma once

#include <atomic>

#include "tools/report/recording.h"

namespace odradek::report {

// Replays the run. Of too many lines, it keeps those nearest to the findings and faults of
// `recorded`.
RecordedOutput record_program_output(RunToRecord const& run, RecordedRun const& recorded,
                                     std::atomic<bool> const& interrupted);

}  // namespace odradek::report
