// Creates the first process of a program. It cannot use cli::ChildProcess, which returns only after
// execve(): this child must wait until its parent has attached to it, and then stops in that call.
// From then on, the supervisor consumes all of its wait statuses.
#pragma once

#include <vector>

#include <linux/filter.h>

#include "tools/programs/supervisor/host/tracee.h"

namespace odradek::supervisor {

struct StandardStreams {
    int input{-1};  // -1: /dev/null.
    int output{-1};
    int errors{-1};
};

// The process is traced, and stopped at its call of execve(). Throws an Error.
Tracee spawn_traced(Launch const& launch, std::vector<sock_filter> const& filter,
                    StandardStreams streams);

}  // namespace odradek::supervisor
