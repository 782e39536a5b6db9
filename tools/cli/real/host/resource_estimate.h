// Estimates the memory and time that a real run needs, and checks the memory before it starts.
#pragma once

#include <cstdint>
#include <string>

#include "model/scenario/scenario.h"

namespace odradek::cli {

struct ResourceEstimate {
    std::int32_t servers{0};
    std::int64_t memory_mb{0};
    sim::Duration start{};  // Until the cluster serves, by this machine's cores.
    sim::Duration run{};    // What the scenario itself takes, at most.
};

ResourceEstimate estimate_resources(kafka::Scenario const& scenario);

// "4 servers and their clients, each a process of its own: some 1.6 GB of memory; 15 s until they
// serve, then 1 min 30 s".
std::string to_string(ResourceEstimate const& estimate);

// What can still be had, in the system or in the container we are in; nothing is known: no limit.
std::int64_t free_memory_mb();

// UserError (71) if the machine has not got the memory.
void check_memory(ResourceEstimate const& estimate, std::int64_t free_mb);

}  // namespace odradek::cli
