// Formats the comparison of a real run with simulated runs: verdicts, violations and metrics.
// Metrics outside the simulated range are marked.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/host/exit_code.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/real/measurement/seed_range.h"
#include "tools/cli/real/real_run.h"

namespace odradek::cli {

struct RealComparison {
    std::shared_ptr<kafka::Scenario const> scenario;
    std::string release;                  // The real Kafka release: "4.4.0".
    std::vector<SimulatedRun> simulated;  // The first one is shown next to the real run.
    RealRun real;
    // The commands that repeat the two runs.
    std::string repeat_simulated;
    std::string repeat_real;
};

// The exit code for the real run, by the same rules as for a simulated run.
ExitCode code_of(RealComparison const& comparison);

std::string comparison_text(RealComparison const& comparison, bool verbose, Paint const& paint);

}  // namespace odradek::cli
