// The outcome of each input of a flow (see flow_checker.h) or an HTTP workload. The outcomes are
// summed up in a check::Account, and show whether the programs work again after the faults.
// Recovery inputs are the extra inputs that are sent to test this once the faults have ended.
//
// A route is the partition of a record, or the instance that received a call. Each route must
// recover, because a healthy instance would otherwise hide a broken one.
//
// Without `standbys`, an instance is a standby if its first response was 3xx, 421 or 503, and it
// had no success before the first fault.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/external/setup.h"
#include "model/check/records/account.h"
#include "model/cluster/faults/fault_periods.h"

namespace odradek::kafka::serving {

struct InputResult {
    check::InputOutcome outcome{};
    // Whether assess_inputs() uses this input to decide if the programs work. False if the input
    // may still be pending, or if another invariant reports it.
    bool is_evidence{true};
    sim::Instant begin{};
    sim::Instant end{};
    std::string route{};  // "orders-1" or "app[0]"; empty if it has none.
    std::uint32_t sender{0};
    std::optional<std::string> key{};
    std::string error{};         // "HTTP 500"
    bool may_be_standby{false};  // The error tells the caller to try another instance.
    bool is_deliberate{false};   // A redirect, or the refusal of this input: HTTP 3xx or 4xx.

    bool has_succeeded() const
    {
        return outcome == check::InputOutcome::done || outcome == check::InputOutcome::repeated;
    }
};

struct InputHistory {
    check::Account::Kind kind{};
    std::string name;
    std::vector<InputResult> inputs{};  // In the order of their beginning.
    std::int32_t standbys{0};  // The number of standby instances that the called program declares.

    check::OutcomeCounts counts() const;
    void discard_evidence();
};

struct InputAssessment {
    check::Account account;
    bool has_recovery_inputs{false};
    // All recovery inputs have failed, overall or on one route.
    bool is_failing{false};
    // A route has had no recovery input, or the failure rate is not clear yet.
    bool needs_more_inputs{false};
    // The last inputs failed, but too few of them were recovery inputs for a violation.
    bool ends_in_doubt{false};
    // Either of these two makes more inputs necessary, because the program may have recovered only
    // in part.
    bool has_recent_failure{false};
    bool may_be_degraded{false};
    bool lacks_baseline{false};  // Some inputs keep failing, and too few preceded the faults.
    // "app[1] (HTTP 503)": an instance that serves no calls, and is not known to be a standby.
    std::string idle_instance{};
};

// The inputs from `recovery_start` on are recovery inputs.
InputAssessment assess_inputs(InputHistory const& history, FaultPeriods const& faults,
                              sim::Instant recovery_start, ProgramRules rules);

}  // namespace odradek::kafka::serving
