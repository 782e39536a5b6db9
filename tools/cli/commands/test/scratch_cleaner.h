// A child process that removes the programs' temporary files if Odradek ends abruptly, as after a
// second Ctrl-C. A signal handler cannot do that, because the workers are still using them.
#pragma once

#include "tools/cli/host/child_process.h"

namespace odradek::cli {

// Create it before any thread. If the child cannot start, the next test removes the files.
class ScratchCleaner {
public:
    ScratchCleaner();

private:
    sim::Descriptor pipe_;  // The workers inherit it, so it closes when the last one has ended.
    ChildProcess child_;    // It is killed before the pipe closes.
};

}  // namespace odradek::cli
