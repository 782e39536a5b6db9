// What a process knows of its connections: who is at the other end, which request it has to answer,
// and how far one is that its server has parked. What happens to them is in sim/network/network.h.
#pragma once

#include <cstdint>

#include "sim/id.h"
#include "sim/time.h"

namespace odradek::sim {

// A connection as the process at one end names it: the process at the other end, and which of the
// connections between the two. The client chooses the channel number.
struct Peer {
    NodeId node;
    std::uint16_t channel{0};

    auto operator<=>(Peer const&) const = default;
};

// One request a server has been given and must answer with Out::reply or Out::finish, once.
struct RequestId {
    std::uint32_t connection{0};
    std::uint32_t generation{0};
    std::int32_t correlation{0};  // The client's number for the request.
    NodeId client;

    auto operator<=>(RequestId const&) const = default;
};

enum class DisconnectReason : std::uint8_t {
    refused,    // Nobody listens there: the process is down, the host is up.
    closed,     // The other end closed in order, or its process died.
    reset,      // The connection was reset (fault, or the other host came back without it).
    timed_out,  // TCP gave up retransmitting.
};
char const* to_string(DisconnectReason reason);

// Rounds of question and empty answer that are reckoned instead of made. The request's time is up:
// it would be answered now, come again, and be answered again `wait` after it came. Sizes are those
// of the request and its answer, in bytes.
struct Parking {
    Duration wait;
    std::uint64_t request_bytes{0};
    std::uint64_t answer_bytes{0};
};

// How far the rounds of a parked request have come, on the world's clock.
struct ParkedRound {
    static constexpr Duration not_yet{-1};

    enum class At : std::uint8_t {
        server,             // Waits to be answered.
        answer_under_way,   // Unparked: the server is to name that answer.
        request_under_way,  // Unparked: the client is to name that request.
    } at{};
    // So long ago; not_yet: not since it was parked.
    Duration since_answer;   // The server answered the last time.
    Duration since_sent;     // The client sent the request again.
    Duration since_arrival;  // It came to the server.
    Duration until_answer;   // At the server: when it will answer.
};

}  // namespace odradek::sim
