// Describes the faults that the percentages of `odradek risk` refer to.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

struct FaultSummary {
    std::vector<std::string> timeline;  // "crash broker:1 at 30s for 20s"
    std::vector<std::string> chaos;     // "crash broker:*(1)", without repetitions.
    bool random{false};                 // The seed chooses faults, and not only their jitter.
    bool default_chaos{false};          // `risk` added the profile "moderate".
    bool varied{false};                 // --try changes the faults; these are the first row's.
};

FaultSummary summarize_faults(kafka::Scenario const& scenario, Grid const& grid);

// Prepares text from a scenario or a command line for an output format.
using QuoteText = std::string (*)(std::string const&);

// "a; b; c; and 4 more"
std::string abridged_list(std::vector<std::string> const& items, QuoteText quote);

std::string fault_sentences(FaultSummary const& faults, QuoteText quote);

}  // namespace odradek::cli
