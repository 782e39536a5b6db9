// Converts a scenario's disk and link settings to the engine's speed and reliability parameters.
#pragma once

#include <cstdint>
#include <map>

#include "model/scenario/scenario.h"
#include "sim/disk/disk.h"
#include "sim/network/network.h"

namespace odradek::kafka {

// `overrides` contains the overrides by node number. A `machine` already accounts for writes to the
// page cache, so the default write latency then becomes zero.
sim::DiskQuality disk_quality(Scenario const& scenario,
                              std::map<std::int32_t, DiskSettings> const& overrides,
                              std::int32_t id, MachineSpec const* machine = nullptr);
// Adds the separate disks of storage.directories.
void mount_directories(sim::Disk& disk, Scenario const& scenario, std::int32_t broker);
// Unset fields keep their values from `base`.
sim::LinkQuality link_quality(LinkSettings const& settings, sim::LinkQuality const& base = {});
sim::LinkFault link_fault(LinkSettings const& settings);
sim::DiskFault disk_fault(DiskDetails const& details);
sim::PowerLoss power_loss(PowerLoss model);

}  // namespace odradek::kafka
