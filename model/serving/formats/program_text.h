// Formats the output and the exit status of a program for messages and the trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/base/text/message_parts.h"

namespace odradek::kafka::serving {

// "exited with status 1" or "was terminated by signal 11".
std::string exit_status_text(std::int32_t status);
// Escapes control characters and invalid UTF-8 as \xNN, joins lines with " | ", and truncates.
std::string printable_line(std::string_view bytes, std::size_t max_bytes);
// "title; detail line | line"
std::string joined_message(MessageParts const& parts);
// Removes ANSI control sequences, such as colours.
std::string without_ansi_sequences(std::string_view line);

}  // namespace odradek::kafka::serving
