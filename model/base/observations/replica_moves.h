// Observations of replicas that move between the log directories of a broker (KIP-113).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka {

enum class MoveState : std::uint8_t {
    started,
    resumed,   // After a restart.
    queued,    // The future log has caught up, and the controller is being told.
    accepted,  // The controller has recorded the new directory.
    completed,
    recovered,  // Completed at startup, without comparing the logs (KAFKA-16082).
    cancelled,
    failed,  // One of the two directories is offline.
};
constexpr char const* to_string(MoveState state)
{
    constexpr char const* names[] = {"Started",   "Resumed",   "Queued",    "Accepted",
                                     "Completed", "Recovered", "Cancelled", "Failed"};
    return names[static_cast<std::uint8_t>(state)];
}

struct ReplicaMoveChanged {
    BrokerId broker;
    TopicPartition partition;
    MoveState state{MoveState::started};
    std::string from;  // Empty if the source log was not found at startup.
    std::string to;
    std::uint64_t bytes{0};  // In the future log.
    // Only for MoveState::completed: the replaced log, then the promoted log.
    std::vector<LogRecovered> logs{};
};
DESCRIBE(ReplicaMoveChanged, broker, partition, state, from, to, bytes, logs)

// The log that a replica has after a startup or a move; null for other observations.
inline LogRecovered const* loaded_log(Observation const& observation)
{
    auto const* const moved = get_if<ReplicaMoveChanged>(&observation);
    return moved != nullptr && moved->state == MoveState::completed
               ? &moved->logs.back()
               : get_if<LogRecovered>(&observation);
}

}  // namespace odradek::kafka
