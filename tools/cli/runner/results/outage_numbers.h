// For how long partitions had no leader, too few replicas in sync, or took no write: as text, by
// what was done to the cluster, and as JSON.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// Empty when there was nothing of it. `verbose`: also by partition.
std::string outages_text(std::vector<RunRecord const*> const& runs, bool verbose);

nlohmann::ordered_json outages_json(kafka::AvailabilityResult const& availability);

}  // namespace odradek::cli
