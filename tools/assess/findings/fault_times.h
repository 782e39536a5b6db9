// The times and sizes from which `assess` and `explore` derive their faults and runs.
#pragma once

#include <cstdint>

#include "sim/time.h"

namespace odradek::cli {

inline constexpr sim::Duration one_second{1'000'000'000};

// Every failover takes less. It takes two session timeouts if the controller fails during the
// first. The rest is our choice, for the elections and for the clients' new metadata.
constexpr sim::Duration longest_failover(sim::Duration session)
{
    return 2 * session + 6 * one_second;
}

// Our choice: a fault outlasts a timeout by this much, so that the reaction falls within the fault.
inline constexpr sim::Duration timeout_margin = 10 * one_second;
// Our choice: by then a new cluster has its leaders, and its groups have their assignments.
inline constexpr sim::Duration cluster_startup = 15 * one_second;
// Our choice: by then a new client has connected and found its leaders.
inline constexpr sim::Duration client_startup = 5 * one_second;
// Our choice: an added or reduced producer sends this often, so that every fault longer than that
// meets a record, and runs stay cheap.
inline constexpr sim::Duration light_send_interval = one_second / 2;
// Kafka's default of `segment.bytes`. We assume that no run reaches a limit of this size.
inline constexpr std::int64_t unreachable_bytes = std::int64_t{1} << 30;

}  // namespace odradek::cli
