// From what was typed behind `odradek sweep` to what is to be run.
#pragma once

#include <memory>
#include <string>

#include "tools/cli/runner/campaign/arguments.h"
#include "tools/cli/runner/campaign/campaign.h"

namespace odradek::cli {

// Reads all scenarios and prints their diagnostics. Returns null if one is invalid. Throws a
// UserError for invalid arguments.
std::unique_ptr<Campaign> plan_campaign(SweepArguments const& arguments);

// From --strategy and --runs; 0 for the random strategy. `saved` is the value of a resumed sweep,
// which supplies the defaults.
std::uint64_t read_runs_per_search(SweepArguments const& arguments, std::uint64_t saved = 0);

// "3/8".
Shard read_shard(std::string const& text);

}  // namespace odradek::cli
