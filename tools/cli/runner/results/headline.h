// What a run came to, in a sentence for somebody who has never seen this program.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/results/complaint.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::report {

// The headline, and more sentences that add to it.
std::vector<std::string> summary_of(cli::RunRecord const& record,
                                    std::vector<cli::Complaint> const& complaints);

// For a terminal. Empty if the run has no verdict and lost nothing.
std::string headline_of(cli::RunRecord const& record);

// The one that the headline speaks of comes first: what users lose by it, the worst first.
void sort_by_harm(std::vector<cli::Complaint>& complaints);

}  // namespace odradek::report
