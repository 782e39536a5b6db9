// The exceptions with which a scripted client's calls fail. They have the names of Java's classes.
// Source: org.apache.kafka.common.protocol.Errors; KIP-1050.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/protocol/errors.h"

namespace odradek::kafka {

struct CallError {
    // What the application can do about it.
    enum class Kind : std::uint8_t {
        other,      // Correct the call. The client stays usable.
        retriable,  // Repeat the call.
        abortable,  // Abort the transaction.
        fatal,      // Close the client.
    };

    std::string name;  // "ProducerFencedException"
    std::string message;
    Kind kind{Kind::other};
    std::string cause{};  // The name of the exception that it wraps.
};

// The outcome of the calls that a client had not completed when its process died.
inline constexpr std::string_view client_killed_name = "ClientKilled";
CallError client_killed();

std::string exception_name(Error error);
CallError exception_of(Error error);
CallError illegal_state(std::string message);
CallError call_timeout(std::string message);

}  // namespace odradek::kafka
