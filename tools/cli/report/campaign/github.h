// What GitHub Actions shows of a sweep beside its log, when it runs there.
#pragma once

#include "tools/cli/runner/campaign/result.h"

namespace odradek::cli {

// Where GITHUB_ACTIONS is "true": a line for each failure on stderr that becomes an annotation, and
// the result as a table in the summary of the step (GITHUB_STEP_SUMMARY). Elsewhere nothing.
void tell_github(CampaignResult const& result);
// Adds only to the summary of the step.
void add_github_summary(std::string const& markdown);

}  // namespace odradek::cli
