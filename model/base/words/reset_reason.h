// The reasons for resetting a consumer's position.
#pragma once

#include <cstdint>

namespace odradek::kafka::words {

// A reset follows auto.offset.reset, or is requested by the application.
enum class ResetReason : std::uint8_t {
    no_position,
    begins_there,  // The workload's `from` gives the initial position.
    seeks_there,   // The application has called seek.
    out_of_range,
    nothing_committed,
    log_truncated,
};
// For example, "position out of range". A scenario's `where` matches this text.
char const* to_string(ResetReason reason);

}  // namespace odradek::kafka::words
