// What a server of an ensemble waits for.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::zookeeper {

enum class ServerTimer : std::uint32_t {
    expiry,    // The next session that nobody has heard from.
    election,  // Quiet after a majority agrees; or nobody answers.
    pings,     // A leader answers its followers' pings,
    quorum,    // and looks how many it has.
    meeting,   // A follower tries to reach its leader again,
    leader,    // has not heard from it,
    touches,   // and tells it of its clients.
};
constexpr kafka::Timer server_timer(ServerTimer which)
{
    return kafka::timer(kafka::TimerKind::zookeeper_server, static_cast<std::uint32_t>(which));
}

}  // namespace odradek::zookeeper
