// The default settings and faults that `odradek risk` tries.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

// Varies the durability settings one at a time: acks, min.insync.replicas, replication factor,
// unclean elections and racks.
Grid default_risk_grid(kafka::Scenario const& scenario);

// A --set value that adds faults to a scenario without any, which would otherwise show no risk.
// Empty if the scenario has faults.
std::string default_chaos_setting(kafka::Scenario const& scenario);

}  // namespace odradek::cli
