// The guardian is the parent process of a program that runs in real time. It kills the program and
// its descendants when its control socket closes, which also happens if Odradek is killed.
//
// Each byte on that socket is the number of a signal for the program.
//
// ChildProcess starts both processes. The guardian waits for the program by itself, because it also
// adopts and reaps the program's orphans.
#pragma once

#include <cstdint>

#include "tools/cli/host/child_process.h"

namespace odradek::cli::guardian {

// The program to start. It is prepared before fork(), because afterwards another thread's lock may
// block any allocation.
struct Plan {
    ChildProgram program;
    // As in a terminal, each signal goes to the whole process group. After one, the program counts
    // as running until that group is empty, because a shell exits before its children's teardown.
    bool is_foreground;
};

struct Reply {
    enum class Kind : std::int32_t {
        done,    // The start or a signal is done. `value` is 0, or the errno of a failed start.
        exited,  // No descendant is left. `value` is the exit code or the negated signal number.
    };

    Kind kind{};
    std::int32_t value{0};
};

// The main function of the guardian. The program gets its standard streams. Its only other
// descriptor must be the control socket, as ChildSetup::extra.
int run(Plan const& plan);

}  // namespace odradek::cli::guardian
