// Lists the invariants, metrics and final states that do not fully apply to real (external)
// clients.
#pragma once

#include <cstdint>

#include "model/cluster/result.h"

namespace odradek::kafka::serving {

enum class ExternalKind : std::uint8_t { served_clients, programs };

// Adds the list to the result, and a notice that summarizes it.
void add_coverage_limits(ExternalResult& external, std::vector<Notice>& notices, ExternalKind kind);
// Adds the further limits of a run in which an external client has used a share group.
void add_share_coverage_limits(ExternalResult& external, std::vector<Notice>& notices);

}  // namespace odradek::kafka::serving
