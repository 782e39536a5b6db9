// Moments as Kafka's tools take them: "2024-01-31T10:30:00.000", in UTC unless they say otherwise
// ("Z", "+02", "+0200", "+02:00").
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/time.h"

namespace odradek::kafka {

// What clocks that are right show when a run begins: 2024-01-01 in UTC.
inline constexpr sim::Instant run_begins{1'704'067'200'000'000'000};

// Milliseconds since 1970; nothing: it is no moment.
std::optional<std::int64_t> datetime_ms(std::string_view text);
// The same moment, in UTC.
std::string datetime_text(std::int64_t ms);

}  // namespace odradek::kafka
