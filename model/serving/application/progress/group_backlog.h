// The readable records that the programs' groups have not committed, and group-stuck.
//
// Lag alone is no violation: a correct consumer may commit rarely, or lose its last commit and get
// no further records. A stuck group also fails to fetch, repeats itself, has stopped committing,
// or has lost a member that stopped polling.
#pragma once

#include <string>
#include <vector>

#include "model/serving/application/progress/consumption.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

// Of one group in one partition. The pointers are valid until the Consumption changes.
struct GroupBacklog {
    std::string const* name{nullptr};
    ConsumingGroup const* group{nullptr};
    TopicPartition partition;
    ReadableRecords::Selection uncommitted{};
    ReadableRecords::Selection unfetched{};  // Beyond the position of every running consumer.
    // Never while a running process consumes the partition; otherwise when the last one left the
    // group, or 0 if none of them is running.
    sim::Instant consumed_until{};
    sim::Instant last_progress{};
    sim::Instant last_write{};        // By its consumers.
    sim::Duration commit_interval{};  // The mean.
    sim::Instant left{};              // When a member whose process still runs last left the group.
    sim::Instant oldest_heartbeat{};  // Of the running members that have not left.
    bool has_members{false};
    bool commits_have_stopped{false};

    bool is_consumed() const { return consumed_until == sim::Instant::never(); }
};

std::vector<GroupBacklog> group_backlogs(Consumption const& consumption);

struct FlowProgress {
    sim::Instant last_output_line{};
    bool is_complete{false};
};

// At the end of the drain phase. If a stall has no provable cause, returns why that leaves the run
// inconclusive.
std::string check_stuck_groups(Consumption const& consumption, sim::Instant drain_start,
                               FlowProgress flows, ObserverContext const& context,
                               Findings& findings);

}  // namespace odradek::kafka::serving
