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

// The --set value that adds faults to a scenario without any, which would otherwise show no risk.
// Throws a UserError if the scenario writes no records.
std::vector<std::string> risk_settings(kafka::Scenario const& scenario);

}  // namespace odradek::cli
