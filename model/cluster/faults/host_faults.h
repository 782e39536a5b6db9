// Injects and removes disk and clock faults.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster/situation.h"
#include "model/cluster/story.h"

namespace odradek::kafka {

// A failure or degradation of a whole disk, or of one directory.
struct DiskFault {
    NodeId node;
    std::uint32_t number{0};  // The ID that the disk assigned to the fault.
};
// `action`: disk, disk-full or disk-fail.
std::vector<DiskFault> add_disk_faults(Engine& engine, Action const& action, NodeId node,
                                       sim::Instant planned_end, Situation const& cluster);

struct ClockFault {
    enum class Kind : std::uint8_t { skew, drift, frozen } kind{};
    NodeId node;
    std::int64_t amount{0};  // Nanoseconds, or parts per million.
};
std::vector<ClockFault> add_clock_faults(Engine& engine, ClockDetails const& details, NodeId node);
void end_fault(Engine& engine, ClockFault const& fault);

// Empties the targeted directories of a host without power, or else all its disks.
std::vector<words::DiskReplaced> wipe_disks(Engine& engine, Action const& action, NodeId node,
                                            Situation const& cluster);

// Permanently flips bits on a disk, and returns their locations.
std::vector<words::BitFlipped> corrupt_disk(Engine& engine, Action const& action, NodeId node,
                                            Situation const& cluster);

// Whether a log directory selector matches a directory of this broker.
bool is_directory_of(SelectorTerm const& term, BrokerId broker);

}  // namespace odradek::kafka
