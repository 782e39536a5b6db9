// Tests whether the user's programs work again after the faults. In the drain phase, HTTP callers
// and simulated producers send rounds of a few more inputs (recovery inputs), until they succeed or
// the time is up.
//
// A round waits for the outputs of all earlier inputs. It thus neither overloads a slow program,
// nor wakes one that would have left an input unfinished.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/serving/programs/http_caller.h"
#include "model/serving/programs/program_instance.h"

namespace odradek::kafka::serving {

class RecoveryRounds {
public:
    using Instances = std::map<std::uint32_t, ProgramInstance>;  // By client.

    void on_drain(ProgramContext const& context, FaultPeriods faults);
    // Call regularly in the drain phase.
    void advance(ProgramContext const& context, Instances const& instances,
                 std::vector<HttpCaller>& callers);

    // Adds notices for the recoveries that were not tested. Returns a reason if the run is
    // inconclusive.
    std::string describe(std::vector<InputAssessment> const& assessments,
                         kafka::Findings& notices) const;
    bool is_active() const { return is_active_; }
    InputAssessment assess(InputHistory const& history, FaultPeriods const& faults) const
    {
        return assess_inputs(history, faults, start_, rules_);
    }

private:
    bool needs_round(ProgramContext const& context, std::vector<HttpCaller> const& callers) const;
    void begin_round(ProgramContext const& context, Instances const& instances,
                     std::vector<HttpCaller>& callers);

    ProgramRules rules_{ProgramRules::original};  // Known from the drain phase on.
    FaultPeriods faults_;
    bool is_required_{false};
    bool tests_instances_{false};  // Each instance is tested, even in a run without faults.
    bool is_active_{false};
    bool awaits_outputs_{false};
    std::uint64_t rounds_{0};
    sim::Instant start_{sim::Instant::never()};  // The start of the first round.
    sim::Instant last_sent_;
    sim::Instant drain_end_;
    sim::Duration reserve_{};  // The end of the drain phase, which is left for the last outputs.
};

// The inputs per sender and round. All senders send the same number, so that a program can still
// join their inputs.
std::uint64_t recovery_round_size(Scenario const& scenario);
// These return false if there is no such sender. `rate` replaces the senders' own.
bool resume_producers(ProgramContext const& context, RecoveryRounds::Instances const& instances,
                      std::uint64_t round_size, std::optional<Rate> rate = {});
bool resume_callers(ProgramContext const& context, std::vector<HttpCaller>& callers,
                    std::uint64_t round_size, std::uint64_t round, std::optional<Rate> rate = {});
bool any_simulated_producer_runs(Situation const& cluster);

}  // namespace odradek::kafka::serving
