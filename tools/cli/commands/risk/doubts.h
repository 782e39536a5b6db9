// With which settings a scenario is asked for its risks, and under which faults.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

// The settings that decide what a failure costs, each changed alone: acks, min.insync.replicas,
// replication factor, unclean elections, racks.
Grid usual_doubts(kafka::Scenario const& scenario);

// Where nothing fails there is no risk to be seen: as --set takes it, faults for a file without
// any; empty where it has some.
std::string faults_for(kafka::Scenario const& scenario);

}  // namespace odradek::cli
