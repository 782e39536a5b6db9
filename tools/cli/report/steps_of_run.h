// What was decided in a run and what was done to it, with causes; and what went wrong, with the
// steps that led there.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "model/analysis/explain/chronicle.h"
#include "tools/cli/report/processes_over_time.h"
#include "tools/cli/report/recorded_run.h"
#include "tools/cli/report/recording.h"
#include "tools/cli/runner/results/complaint.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::report {

// How much a step matters to who looks at a run: 0 to 3.
std::uint8_t weight_of(kafka::explain::Step const& step);

// What a chronicle is to be written for, so that it knows why these things went wrong.
kafka::explain::Question question_about(std::vector<cli::Complaint> const& complaints);

// Fills in steps and findings. `elections`: events in which partitions got another leader, which
// everybody wants to see. What others have found out says more of a finding than what is seen
// here.
void add_steps(kafka::explain::Chronicle const& chronicle,
               std::vector<cli::Complaint> const& complaints, cli::RunRecord const& record,
               std::set<std::uint64_t> const& elections, std::vector<FoundOut> const& found_out,
               ProcessesOverTime const& processes, RecordedRun& run);

}  // namespace odradek::report
