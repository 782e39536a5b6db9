// How fast and how reliable disks and links are: what a scenario says of it, as the simulation has
// it.
#pragma once

#include <cstdint>
#include <map>

#include "model/scenario/scenario.h"
#include "sim/disk/disk.h"
#include "sim/network/network.h"

namespace odradek::kafka {

// `own`: of those that are not like the others, by number. `machine`: of the process that uses it,
// whose time to write into the page cache is known otherwise.
sim::DiskQuality disk_quality(Scenario const& scenario,
                              std::map<std::int32_t, DiskSettings> const& own, std::int32_t id,
                              MachineSpec const* machine = nullptr);
// Adds the separate disks of storage.directories.
void mount_directories(sim::Disk& disk, Scenario const& scenario, std::int32_t broker);
// What is not said is as in `base`.
sim::LinkQuality link_quality(LinkSettings const& settings, sim::LinkQuality const& base = {});
sim::LinkFault link_fault(LinkSettings const& settings);
sim::DiskFault disk_fault(DiskDetails const& details);
sim::PowerLoss power_loss(PowerLoss model);

}  // namespace odradek::kafka
