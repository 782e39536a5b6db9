// The parts of `odradek run` that `odradek serve` shares.
#pragma once

#include <cstdint>
#include <string>

#include "model/scenario/reader.h"
#include "tools/cli/runner/runs/all_runs.h"
#include "tools/cli/runner/runs/arguments.h"

namespace odradek::cli {

// The only randomness outside a run. Print the seed, so that the run can be repeated.
std::uint64_t random_seed();

// Prints a scenario's errors in the requested format, or else its warnings.
void print_load_diagnostics(std::string const& file, kafka::ReadResult const& read,
                            ScenarioArguments const& arguments);

// Prints the result in the requested format, and reports incomplete files on stderr.
void print_run_result(Report const& report, RunArguments const& arguments);

}  // namespace odradek::cli
