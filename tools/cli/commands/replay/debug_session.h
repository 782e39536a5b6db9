// A run that somebody goes through step by step: the commands of `odradek debug`, as text in and
// text out.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/replay/applied_faults.h"
#include "tools/cli/commands/replay/run_cursor.h"
#include "tools/cli/runner/loading/named_run.h"

namespace odradek::cli {

class DebugSession {
public:
    DebugSession(NamedRun const& run, sim::Telling telling);

    // What a command has to say. UserError for one that cannot be understood or carried out.
    std::string perform(std::string const& line);
    // `skip N`, `move N TIME` or steps; see run_change.h.
    std::string change(std::string const& text);
    // The words that can follow this beginning of a line.
    std::vector<std::string> completions(std::string const& before);
    bool ended() const { return ended_; }
    // Goes to just before an event, stops the debugger that is attached, and handles the event.
    // Without a debugger: says how to start one.
    std::string break_at(std::uint64_t event);

private:
    struct Command;
    // What `undo` returns to.
    struct Edit {
        AppliedSteps before;
        std::uint64_t position{0};
        sim::Instant time;
        std::string command;
    };
    static std::vector<Command> const& commands();

    std::string help(std::string const& rest);
    std::string step(std::string const& rest);
    std::string next(std::string const& rest);
    std::string event(std::string const& rest);
    std::string run(std::string const& rest);
    std::string back(std::string const& rest);
    std::string why(std::string const& rest);
    std::string show(std::string const& rest);
    std::string gdb(std::string const& rest);
    std::string quit(std::string const& rest);

    // -- debug_branches.cpp
    std::string add_step(std::string const& rest);
    std::string skip(std::string const& rest);
    std::string move(std::string const& rest);
    std::string undo(std::string const& rest);
    std::string save(std::string const& rest);
    void restart(AppliedSteps const& steps);
    void require_own_clients(std::string_view command) const;
    kafka::Cluster const& ending();
    AppliedFaults faults();

    std::string run_to_violation();
    std::string back_to(std::string const& wanted);
    // On until `enough` says so after an event, or the run is over.
    void go_on(std::function<bool()> const& enough);
    void go_to_event(std::uint64_t number);
    // With a `condition`, it lists the events that match it, even if the event has a trace.
    std::string what_happened(kafka::Condition const* condition = nullptr);
    std::string gdb_command(std::uint64_t event) const;

    std::string given_;
    std::string settings_;  // What was said over the run's name.
    sim::Telling telling_;
    std::unique_ptr<RunCursor> cursor_;
    std::vector<std::shared_ptr<kafka::Condition const>> conditions_;
    std::vector<Edit> edits_;
    bool ended_{false};
};

}  // namespace odradek::cli
