// Refuses changes to a recorded run of the user's programs. A recording cannot show how they would
// react, but `odradek test` can.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/loading/named_run.h"

namespace odradek::cli {

// Throws a UserError with the `odradek test` command that applies --set and --seed (`choice`) and
// the new timeline steps to a saved run. `at` is the time of steps without a trigger.
[[noreturn]] void refuse_change_of_program_run(NamedRun const& run, RunChoice const& choice,
                                               std::vector<std::string> const& steps,
                                               sim::Instant at);

}  // namespace odradek::cli
