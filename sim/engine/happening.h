// The engine's last step, for code that does not include the engine.
#pragma once

#include <string>

#include "sim/engine/event.h"
#include "sim/id.h"

namespace odradek::sim {

// What the last step was about, for stories, judges and reports. Texts are made only for listeners.
struct Happening {
    Event event;
    bool to_process{false};  // A process was given an input.
    NodeId node;             // Which.
    bool is_message{false};  // It was a request or an answer to one.
    std::string what;        // "fetch request from broker 2", when listening.
    // Set for a message, after Outbox::track_coverage().
    NodeId sender;
    char const* message_name{""};
};

}  // namespace odradek::sim
