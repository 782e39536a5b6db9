// The options of `odradek shrink`.
#pragma once

#include <string>

#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/options/program_options.h"

namespace odradek::cli {

struct ShrinkArguments : ScenarioArguments {
    std::string violation;  // A number from 1, or the name of an invariant, bound or end state.
    std::string output;
    std::string doctest;  // The file for a generated C++ regression test.
    // Only writes the run's faults as explicit steps, without shrinking.
    bool as_it_was{false};
    std::string budget;  // Wall-clock time.
    ProgramArguments programs;
};

}  // namespace odradek::cli
