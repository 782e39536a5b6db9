// The user's scenario without its own faults, and a record of everything that was removed.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/cluster/findings/finding.h"
#include "tools/assess/explore/space/faults.h"

namespace odradek::cli::explore {

// Our choice: the run without faults lasts this long after all clients have started. That exceeds
// a default failover.
inline constexpr sim::Duration fault_free_time{30'000'000'000};

struct Baseline {
    kafka::Scenario scenario;
    sim::Instant start;                // Faults can begin here: all clients are running.
    std::vector<std::string> changes;  // Differences from the file that permit a pass.
    std::vector<std::string> gaps;     // Differences that do not.
    kafka::Scenario original;
};

// With reduced traffic, segments must roll by time instead of by size.
enum class Traffic : std::uint8_t { reduced, full };

Baseline make_baseline(kafka::Scenario scenario, Traffic traffic = Traffic::reduced);

bool reconfigures_cluster(kafka::Action const& action);
// The indices of the steps that change only the set of brokers and the placement of replicas.
std::set<std::uint32_t> operation_steps(kafka::Scenario const& scenario);

// Turns on the invariants of one kind, whatever the scenario selects. Returns how many were off.
std::size_t select_invariants(kafka::Scenario& scenario, kafka::FindingKind kind);
bool is_loss_invariant(std::string const& name);

// Zero if `expect.metrics` limits no outage, and `expect.never` has no deadline.
sim::Duration longest_outage_bound(kafka::Scenario const& scenario);

// The longest times until a fault is noticed.
struct DetectionTimes {
    sim::Duration session;
    sim::Duration partial_cut;  // A follower leaves the ISR, or a produce request times out.
};
DetectionTimes detection_times(kafka::Scenario const& scenario);

}  // namespace odradek::cli::explore
