// From what was typed behind `odradek sweep` to what is to be run.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/scenario/diagnostics.h"
#include "tools/cli/runner/campaign/arguments.h"
#include "tools/cli/runner/campaign/campaign.h"

namespace odradek::cli {

// Reads all the scenarios. UserError for what makes no sense. `diagnostics` gets what is wrong with
// the scenarios, of all of them; if there are errors among it the answer is null.
std::unique_ptr<Campaign> plan_campaign(SweepArguments const& arguments,
                                        std::vector<kafka::Diagnostic>& diagnostics);

// From --strategy and --runs; 0 for the random strategy. `saved` is the value of a resumed sweep,
// which supplies the defaults.
std::uint64_t read_runs_per_search(SweepArguments const& arguments, std::uint64_t saved = 0);

// "3/8".
Shard read_shard(std::string const& text);

}  // namespace odradek::cli
