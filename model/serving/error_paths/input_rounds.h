// Sends rounds of inputs between the faults of ErrorPathTester, until the programs work as they did
// without faults. The next fault must wait for that, because a restart could repair the damage.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/serving/programs/recovery_rounds.h"

namespace odradek::kafka::serving {

// The parts of a run that the tester drives, for one call.
struct TestedSystem {
    ProgramContext const& context;
    RecoveryRounds::Instances const& instances;
    std::vector<HttpCaller>& callers;

    bool is_up() const;
    bool is_sending() const;
    void stop_inputs() const;
    std::uint64_t inputs_sent() const;
    // The inputs that were refused, became dead letters, or need no output for another reason.
    std::uint64_t failed_inputs(sim::Instant since) const;
    // True if a flow or an HTTP workload has had inputs, but no success.
    bool is_blocked(sim::Instant since) const;
    // True if each flow and HTTP workload has had inputs, and all have succeeded.
    bool is_working(sim::Instant since) const;
};

class InputRounds {
public:
    enum class State : std::uint8_t { running, recovered, timed_out };

    struct Plan {
        std::uint64_t inputs{0};  // From each sender; 0 for the usual number.
        bool is_burst{false};
        sim::Duration least_wait{2'000'000'000};  // After the last input.
    };

    void send(TestedSystem const& system, std::uint64_t inputs);
    void begin(ProgramContext const& context);
    void begin(ProgramContext const& context, Plan plan);
    std::uint64_t steps() const { return steps_; }         // The inputs from each sender so far.
    State advance(TestedSystem const& system);             // Call once per second, after begin().
    sim::Instant last_sent() const { return last_sent_; }  // Or the last time a program was down.
    // The rounds since begin() had no fault. Later ones must do as well.
    void set_baseline(TestedSystem const& system);
    bool awaits_commit(ProgramContext const& context) const;

private:
    struct Baseline {
        sim::Duration duration;
        bool has_failures{false};
        bool has_lag{false};
    };

    bool has_succeeded(TestedSystem const& system) const;

    std::optional<Baseline> baseline_;
    Plan plan_;
    std::uint64_t rounds_{0};
    std::uint64_t steps_{0};
    bool needs_round_{false};
    sim::Instant begin_;
    sim::Instant round_begin_;
    sim::Instant last_sent_;
    sim::Instant last_query_;
};

}  // namespace odradek::kafka::serving
