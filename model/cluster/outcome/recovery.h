// Decides when a run with Run::ends_when_recovered can skip the rest of its settle phase, the time
// that the cluster gets to recover after all faults have ended.
#pragma once

#include <optional>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class RecoveryWatch {
public:
    sim::Duration next_inspection() const { return next_; }  // From the start of the settle phase.
    // True if the cluster is idle (has no PendingWork), was idle at the previous inspection too,
    // and has no preferred leader election due before `end`, the regular end of the run.
    bool inspect(Situation const& cluster, bool is_idle, sim::Instant end);
    // Whether every server has applied the metadata of the previous inspection.
    bool has_metadata_arrived(check::ClusterEnd const& state) const;

private:
    sim::Duration next_{2'000'000'000};
    std::optional<Offset> idle_at_;  // The end of the metadata log at the last inspection.
    Offset due_{0};                  // The metadata offset that every server must have reached.
};

// Whether a trial of the final checks met every expectation, and added no violation to `before`.
bool passes_final_checks(RunResult const& trial, std::vector<check::Violation> const& before);

}  // namespace odradek::kafka
