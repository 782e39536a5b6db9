// `odradek shrink` for a run with programs. Requires the `test` component.
#pragma once

#include <cstdint>

#include "tools/exit_code.h"
#include "tools/run/named_run.h"
#include "tools/shrink/arguments.h"
#include "tools/shrink/shrinking.h"

namespace odradek::cli {

// Without a recording, it shrinks the first failure within `seeds` seeds.
ExitCode shrink_programs(NamedRun const& run, std::uint64_t seeds, ShrinkArguments const& arguments,
                         Shrinking::Plan const& plan);

}  // namespace odradek::cli
