// The state of the messages between two processes, for reports.
#pragma once

#include <cstdint>

namespace odradek::sim {

struct Transit {
    // In ascending order of precedence. The last four are limits that have a queue.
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
    std::uint64_t limit{0};         // Bytes, or bytes per second.
};

}  // namespace odradek::sim
