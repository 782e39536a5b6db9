// Why a consumer's position is set anew.
#pragma once

#include <cstdint>

namespace odradek::kafka::words {

// By auto.offset.reset, or as the application says.
enum class ResetReason : std::uint8_t {
    no_position,
    begins_there,
    seeks_there,
    out_of_range,
    nothing_committed,
    log_truncated,
};
// "position out of range", also for a scenario's `where`.
char const* to_string(ResetReason reason);

}  // namespace odradek::kafka::words
