// The timers of a ZooKeeper server.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::zookeeper {

enum class ServerTimer : std::uint32_t {
    expiry,     // The next session expiry.
    election,   // Finalizes an election or resends its notifications.
    pings,      // The leader responds to pings.
    quorum,     // The leader checks its quorum.
    reconnect,  // A follower retries its connection to the leader.
    leader,     // A follower checks whether the leader has timed out.
    touches,    // A follower reports its clients' session activity.
};
constexpr kafka::Timer server_timer(ServerTimer which)
{
    return kafka::timer(kafka::TimerKind::zookeeper_server, static_cast<std::uint32_t>(which));
}

}  // namespace odradek::zookeeper
