// The exception for an error in one line of a history.
#pragma once

#include <cstddef>
#include <string>

namespace odradek::kafka::history {

struct Malformed {
    std::size_t at{0};         // Bytes from the start of the line.
    std::string message{};     // The problem, without a full stop.
    std::string suggestion{};  // The remedy; may be empty.
    bool at_end{false};        // The line ends too early, as in a truncated file.
};

}  // namespace odradek::kafka::history
