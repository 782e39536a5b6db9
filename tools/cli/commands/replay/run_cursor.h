// A position in a simulation that can also move backwards, by resuming from an earlier copy.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/replay/checkpoints.h"
#include "tools/cli/runner/runs/causes.h"

namespace odradek::cli {

// Ctrl-C ends any of the moves early.
class RunCursor {
public:
    // Starts before the first event of the run that has these steps.
    RunCursor(AppliedSteps const& steps, std::uint64_t seed, sim::Telling telling);

    SimulationState& simulation() const { return *state_; }
    kafka::Cluster& cluster() const { return state_->cluster(); }
    std::uint64_t position() const { return cluster().events_handled(); }
    bool over() const { return cluster().over(); }
    std::uint64_t last_event() const { return cluster().last().event.seq; }
    Hearing const& trace() const { return hearing_; }  // Of the last event.
    std::vector<sim::StoryEvent> full_trace() const;   // The same with its routine notes.

    bool step();  // False when the run is over.
    void go_to(std::uint64_t target);
    void go_to(sim::Instant time);  // To the last traced event in its microsecond, if any.
    // Steps that stay in the run, also after a move back; see AppliedSteps::add_timeline().
    std::size_t add_steps(std::string const& given, std::string_view option);

    // -- These return 0 if there is no such position.
    std::uint64_t last_traced_before(std::uint64_t end) const;
    // Repeats the run so far on another cluster, for which `test_of` makes the test of each event.
    using Test = std::function<bool()>;
    std::uint64_t last_position_where(std::function<Test(kafka::Cluster&)> const& test_of) const;

    // Empty if no move has reached that event yet.
    std::optional<std::uint64_t> position_of(std::uint64_t event) const
    {
        return journal_.position_of(event);
    }
    // The last `count` links of an event's chain of causes, which ends with the event itself.
    struct Causes {
        std::vector<sim::StoryEvent> events;
        bool is_complete{true};
    };
    Causes causes_of(std::uint64_t event, std::size_t count) const;
    // The cluster at the end of the run, or at an internal error. Null after an interrupt.
    kafka::Cluster const* ending();

private:
    std::unique_ptr<SimulationState> copy_of(SimulationState const& checkpoint) const;
    void resume(SimulationState const& checkpoint);
    void skip_to(std::uint64_t target);
    std::uint64_t last_traced_since(sim::Instant time) const;

    sim::Telling telling_;
    std::unique_ptr<SimulationState> state_;
    Checkpoints checkpoints_;
    Hearing hearing_;
    EventJournal journal_;
    std::vector<bool> is_traced_{false};  // For each position that has been reached.
    std::unique_ptr<SimulationState> ending_;
};

}  // namespace odradek::cli
