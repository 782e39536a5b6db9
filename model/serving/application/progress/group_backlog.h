// Measures the lag of the programs' consumer groups, and checks the invariant group-stuck.
//
// Lag alone is no violation: a correct consumer may commit rarely, or lose its last commit and get
// no further records. A stuck group also fails to fetch, repeats itself, has stopped committing,
// or has lost a member that stopped polling.
//
// A partition with uncommitted records is stalled if the group has neither fetched nor committed
// new ones for half of the drain phase, and for at least 45 s and two commit intervals. After a
// member has stopped polling, 45 s suffice. Work on another partition's backlog counts as progress.
#pragma once

#include <string>
#include <vector>

#include "model/serving/application/progress/consumption.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

// The lag of one group in one partition. The pointers are valid until the Consumption changes.
struct GroupBacklog {
    std::string const* name{nullptr};
    ConsumingGroup const* group{nullptr};
    TopicPartition partition;
    ReadableRecords::Selection uncommitted{};
    ReadableRecords::Selection unfetched{};  // Beyond the position of every running consumer.
    // When the last consumer of the partition left the group. It is never() while a running process
    // consumes the partition, and 0 if no consumer is running.
    sim::Instant consumed_until{};
    sim::Instant last_progress{};
    sim::Instant last_write{};        // The latest write by one of its consumers.
    sim::Duration commit_interval{};  // The mean time between commits.
    sim::Instant left{};              // When a member whose process still runs last left the group.
    sim::Instant oldest_heartbeat{};  // Of the running members that have not left.
    bool has_members{false};
    bool commits_have_stopped{false};

    bool is_consumed() const { return consumed_until == sim::Instant::never(); }
};

std::vector<GroupBacklog> group_backlogs(Consumption const& consumption);

// The progress of the outputs that the scenario requires (see FlowChecker).
struct FlowProgress {
    sim::Instant last_output_line{};
    bool is_complete{false};
};

// Call at the end of the drain phase, the time that programs get to catch up after the faults. If a
// stall has no provable cause, returns why that leaves the run inconclusive.
std::string check_stuck_groups(Consumption const& consumption, sim::Instant drain_start,
                               FlowProgress flows, ObserverContext const& context,
                               Findings& findings);

}  // namespace odradek::kafka::serving
