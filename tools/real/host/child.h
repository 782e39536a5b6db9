// A command with a log file and optional pipes, in a ChildProcess.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/host/child_process.h"

namespace odradek::cli {

class Child : public ChildProcess {
public:
    struct Plan {
        std::vector<std::string> command;  // The program's name is looked up in PATH.
        std::string log;       // Output is appended to this file, or discarded if it is empty.
        bool piped{false};     // stdin and stdout are pipes; only stderr goes to the log.
        std::string folder{};  // The working directory; inherited if empty.
        bool outlives_parent{false};  // Survives the parent's exit, which closes its stdin.
    };

    // Starts the child in its own process group, so that it does not receive Ctrl-C. Call it on the
    // main thread: the kernel kills a child when the thread that started it exits. Throws UserError
    // (74) on failure.
    explicit Child(Plan const& plan);
    ~Child() { kill(); }  // Before its stdin closes, which it could take for a request to stop.
    Child(Child&&) = default;
    Child& operator=(Child&&) = default;

    // With Plan::piped, the pipes to the child's stdin and from its stdout.
    int in() const { return in_.number(); }
    int out() const { return out_.number(); }
    void close_in() { in_ = {}; }  // The child reads end of file.

private:
    sim::Descriptor in_;
    sim::Descriptor out_;
};

}  // namespace odradek::cli
