// Lists the invariants, metrics and `expect.final` checks that do not fully apply to real
// (external) clients.
#pragma once

#include <cstdint>

#include "model/cluster/result.h"

namespace odradek::kafka::serving {

// Clients that connect to `odradek serve`, or programs that `odradek test` starts.
enum class ExternalKind : std::uint8_t { served_clients, programs };

// Adds the list to the result, and a notice that summarizes it.
void add_coverage_limits(ExternalResult& external, kafka::Findings& notices, ExternalKind kind);
// Adds the further limits of a run in which an external client has used a share group.
void add_share_coverage_limits(ExternalResult& external, kafka::Findings& notices);

}  // namespace odradek::kafka::serving
