// Repeats a run to find its violations, and the incidents that can explain them: patterns that are
// known to break invariants (incidents.h).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/causes/attribution.h"
#include "model/causes/incidents.h"
#include "model/check/verdicts.h"
#include "model/cluster/result.h"

namespace odradek::kafka {
class Cluster;
}

namespace odradek::kafka::explain {

// A violation. A failed `expect.final` check, metric bound or recovery has the same form.
struct LocatedViolation {
    check::Violation violation;
    std::string partition;  // Topic ids can differ in a rerun; names cannot.
    // The single occurrences. The cases of a bound are named after its metric.
    std::vector<check::Violation> cases;
    NamedSubject subject{};
    std::optional<std::size_t> bound{};  // An index into Expect::metrics.
    std::vector<TopicPartition> used{};  // For failed work: the partitions of its workload.
};

// The cases that one incident explains, or without an incident, that none explains.
struct ExplainedCases {
    Incident const* incident{nullptr};
    std::vector<check::Violation const*> cases;
    check::Violation const* example{nullptr};  // If possible, one without another cause.

    bool has_pattern() const { return incident != nullptr && incident->cause; }
};

// The violations of one run, and the evidence of their causes.
struct Detection {
    std::vector<LocatedViolation> violations;
    bool cut_short{false};  // A missing violation then proves nothing.
    Evidence evidence{};
    Names names{};

    // The violation of that invariant with the partition, owner and bound of `like`.
    LocatedViolation const* find(std::string_view invariant, LocatedViolation const& like) const;
    // Groups the cases of `found` by the incidents that explain them. The groups are in the order
    // of their first cases, and the closest incident first.
    std::vector<ExplainedCases> explain(LocatedViolation const& found) const;
};

// Finds the incidents of a run while it proceeds, which saves the replay if the run fails. It
// collects every known bug that is triggered on its thread (hit_log.h), so no other cluster may run
// there before finish().
class IncidentWatch {
public:
    explicit IncidentWatch(Cluster& cluster);  // Before the cluster's first step.
    ~IncidentWatch();

    void see(check::Fact const& fact);
    void after_event();
    Detection finish(RunResult const& result);

private:
    struct Detectors;

    Cluster& cluster_;
    std::unique_ptr<Detectors> detectors_;
};

// The names of the failed `expect.final` checks and metric bounds, and of the notice
// `not-recovered`.
std::vector<std::string> unreached_states(RunResult const& result);

// Both replay the run. The first finds no incidents, and only the first case of each violation.
Detection detect_violations(FailedRun const& run, std::function<bool()> const& interrupted);
Detection detect_incidents(FailedRun const& run, std::function<bool()> const& interrupted);

}  // namespace odradek::kafka::explain
