// Finds the configurations that the faults did not tell apart from the first one, and says so.
#pragma once

#include <cstdint>
#include <string>

#include "tools/cli/commands/risk/answer.h"

namespace odradek::cli {

// The number of seeds after which ties are reported on stderr.
std::uint64_t seeds_before_warning(FaultSummary const& faults);

struct TieWarning {
    std::string text;     // Empty if there is no tie.
    std::string command;  // Explores the first tied configuration.
};

TieWarning tie_warning(Risks const& risks, QuoteText quote);

}  // namespace odradek::cli
