// A child process that removes the programs' temporary files if Odradek ends abruptly, as after a
// second Ctrl-C. A signal handler cannot do that, because the workers are still using them.
#pragma once

#include "sim/storage/posix_directory.h"

namespace odradek::cli {

// Create it before any thread. If the child cannot start, the next test removes the files.
class ScratchCleaner {
public:
    ScratchCleaner();
    ~ScratchCleaner();
    ScratchCleaner(ScratchCleaner const&) = delete;
    ScratchCleaner& operator=(ScratchCleaner const&) = delete;

private:
    int child_{-1};
    sim::Descriptor pipe_;  // The workers inherit it, so it closes when the last one has ended.
};

}  // namespace odradek::cli
