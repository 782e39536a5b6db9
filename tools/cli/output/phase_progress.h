// The progress line of work that cannot print one itself. A thread shows the phase, the elapsed
// time, and the virtual time of the run in progress.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>

#include "tools/cli/output/terminal.h"

namespace odradek::cli {

class PhaseProgress {
public:
    PhaseProgress(bool enabled, std::string phase);
    ~PhaseProgress();  // Clears the line.
    PhaseProgress(PhaseProgress const&) = delete;
    PhaseProgress& operator=(PhaseProgress const&) = delete;

    // An empty phase suspends the line, so that something else can print.
    void set_phase(std::string phase);

private:
    void print_until_ended();

    std::mutex mutex_;
    std::condition_variable ended_;
    bool has_ended_{false};
    std::string phase_;
    ProgressLine line_;
    Stopwatch clock_;
    std::thread thread_;
};

}  // namespace odradek::cli
