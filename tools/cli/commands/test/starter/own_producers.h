// Replaces a program that only generates records with the example, whose records have unique IDs.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/test/starter/starter_search.h"

namespace odradek::cli {

// `probe` had no input. Without an example, the first generated record becomes one. Returns the
// programs that were removed from the draft.
std::vector<std::string> replace_own_producers(ScenarioDraft& draft, Probe const& probe,
                                               StarterExample& example);

}  // namespace odradek::cli
