// A program that runs in real time under a guardian process (see guardian.h). The program and its
// descendants end when this object is destroyed or Odradek exits.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "tools/cli/host/child_process.h"
#include "tools/programs/run/output_stream.h"
#include "tools/programs/supervisor/supervisor.h"

namespace odradek::cli {

class GuardedProcess {
public:
    // Starts the program, or throws a UserError (exit code 74). It has an empty stdin, and writes
    // to read(). With `streams`, it is a foreground job (see guardian::Plan), and has those
    // descriptors as stdin (-1: empty), stdout and stderr.
    explicit GuardedProcess(supervisor::Launch launch,
                            std::optional<std::array<int, 3>> streams = std::nullopt);
    ~GuardedProcess() { kill(); }
    GuardedProcess(GuardedProcess const&) = delete;
    GuardedProcess& operator=(GuardedProcess const&) = delete;

    // SIGSTOP and SIGCONT go to all its processes, and other signals to the first process.
    void signal(int number);
    void kill();  // Waits for all its processes. Their output remains readable.

    // These two do not block.
    std::string read(OutputStream stream);
    std::optional<int> exit_status();  // The exit code, or the negated number of a signal.

    void wait_for_output_or_exit(int timeout_ms);

private:
    int receive_reply();

    ChildProcess guardian_;
    sim::Descriptor control_;
    std::array<sim::Descriptor, 2> outputs_;  // By OutputStream.
    std::optional<int> status_;
};

}  // namespace odradek::cli
