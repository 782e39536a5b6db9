// Formats the comparison of a real run with simulated runs: verdicts, violations and metrics.
// Metrics outside the simulated range are marked.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/host/exit_code.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/real/comparison/seed_range.h"
#include "tools/cli/real/real_run.h"

namespace odradek::cli {

struct RealComparison {
    std::shared_ptr<kafka::Scenario const> scenario;
    std::string release;                  // Of the real Kafka: "4.4.0".
    std::vector<SimulatedRun> simulated;  // The first one stands beside the real run.
    RealRun real;
    // The commands that do it again: the simulated run, and the real one.
    std::string repeat_simulated;
    std::string repeat_real;
};

// The real run's verdict, as `run` has it for a simulated one.
ExitCode code_of(RealComparison const& sides);

std::string comparison_text(RealComparison const& sides, bool verbose, Paint const& paint);

}  // namespace odradek::cli
