// The state of the messages between two processes, for reports.
#pragma once

#include <cstdint>

namespace odradek::sim {

struct Transit {
    // Where the messages are waiting. If several stages apply, a later one takes precedence. The
    // last four are queues at a size or bandwidth limit; among them, the longest queue wins.
    enum class Stage : std::uint8_t {
        none,
        at_server,
        on_wire,
        retransmission,
        send_buffer,
        receive_buffer,
        link,
        card
    };

    Stage stage{Stage::none};
    bool belongs_to_server{false};  // The buffer or card belongs to the server.
    std::uint64_t limit{0};  // The buffer size in bytes, or the bandwidth in bytes per second.
};

}  // namespace odradek::sim
