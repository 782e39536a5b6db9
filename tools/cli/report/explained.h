// What `explain` has found out, for the report of its run.
#pragma once

#include <vector>

#include "tools/cli/report/explanation/report.h"
#include "tools/cli/report/recording.h"

namespace odradek::report {

// Nothing, if nothing went wrong.
std::vector<FoundOut> found_out_by(cli::ExplainReport const& explained);

}  // namespace odradek::report
