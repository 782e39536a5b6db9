// Repeats a run to find its violations, and the incidents that can explain them.
#pragma once

#include <string>
#include <vector>

#include "model/causes/attribution.h"
#include "model/causes/incidents.h"
#include "model/check/verdicts.h"
#include "model/cluster/result.h"

namespace odradek::kafka::explain {

struct LocatedViolation {
    check::Violation violation;
    std::string partition;  // Topic ids can differ in a rerun; names cannot.
    std::vector<check::Violation> cases;
};

struct Detection {
    std::vector<LocatedViolation> violations;
    bool cut_short{false};  // A missing violation then proves nothing.
    Evidence evidence{};

    LocatedViolation const* find(std::string_view invariant, std::string const& partition) const;
    // The incidents that can explain the violation, closest first. Each appears once. A null
    // pointer stands for all cases that no incident explains.
    std::vector<Incident const*> incidents_of(LocatedViolation const& found) const;
};

// The names of the failed final states, and of the notice `not-recovered`.
std::vector<std::string> unreached_states(RunResult const& result);

// Finds no incidents, and only the first case of each violation.
Detection detect_violations(FailedRun const& run, std::function<bool()> const& interrupted);
Detection detect_incidents(FailedRun const& run, std::vector<std::string> const& invariants,
                           std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
