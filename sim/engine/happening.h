// The engine's last step, for code that does not include the engine.
#pragma once

#include <string>

#include "sim/engine/event.h"
#include "sim/id.h"

namespace odradek::sim {

// Describes the last step for traces, checkers and reports. Text is built only when "listening",
// that is, while the trace is on.
struct Happening {
    Event event;
    bool to_process{false};  // A process was given an input.
    NodeId node;             // The process that received the input.
    bool is_message{false};  // The input was a request or a response.
    std::string what;        // "fetch request from broker 2", when listening.
    // Set for a message, when listening or after Outbox::track_coverage().
    NodeId sender;
    char const* message_name{""};
};

}  // namespace odradek::sim
