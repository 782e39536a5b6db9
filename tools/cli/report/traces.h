// A run as other programs read it: traces for ui.perfetto.dev, logs for ShiViz.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// Perfetto's own format (TrackEvent): a process for each process, in which its steps, the times
// when it was down and the messages that it got stand; causes are flows; figures are counters.
std::string perfetto_trace(RecordedRun const& run);

// Two lines for each step, the second with its vector clock; runs behind each other, as ShiViz
// compares them. To be opened there as a file. https://bestchai.bitbucket.io/shiviz
std::string shiviz_log(std::vector<RecordedRun> const& runs);

}  // namespace odradek::report
