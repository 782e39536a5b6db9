// The parts of `odradek sweep` that `odradek test` shares.
#pragma once

#include <memory>

#include "tools/cli/runner/campaign/arguments.h"
#include "tools/cli/runner/campaign/run_executor.h"
#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

void add_run_selection(Options& options, SweepArguments& a);  // --seeds, --variant, --set, ...
void add_sweep_control(Options& options, SweepArguments& a);  // --keep-going, --shard, ...
SweepOptions read_sweep_options(SweepArguments const& arguments);

// Reads the scenarios and prints their diagnostics. If one is invalid, returns null and marks any
// earlier sweep in --out as stale.
std::unique_ptr<Campaign> read_or_refuse(SweepArguments const& arguments);

// Executes the runs, then prints and saves the result.
ExitCode run_campaign(Campaign const& campaign, SweepArguments const& arguments,
                      SweepOptions const& options, RunExecutor const& executor);

}  // namespace odradek::cli
