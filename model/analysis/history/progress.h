// How far the readers of a history were, and how often they were given the same: worth to know, and
// never an error.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/check/history/operations.h"

namespace odradek::kafka::history {

// When a poll began, the end of what its process had seen of a key had for so long not been the end
// of the log. At least: a message is known to exist from the first moment on at which a client was
// told of it, or of one behind it.
struct Lag {
    std::int64_t time{0};  // When that poll was invoked.
    std::uint32_t process{0};
    KeyId key;
    std::int64_t lag{0};  // ns
};
// Nothing: no poll lagged behind.
std::optional<Lag> worst_realtime_lag(History const& history);

// How often a process was given a message while it was subscribed, in operations that are ok. Who
// processes what it reads exactly once is given everything once.
struct ConsumeCounts {
    struct Again {
        std::uint32_t process{0};
        MessageId message;
        std::uint32_t count{0};
    };
    std::map<std::uint32_t, std::uint64_t> distribution;  // Of so many times: how many messages.
    std::vector<Again> again;                             // Those of more than once.
};
ConsumeCounts count_consumed(History const& history);

}  // namespace odradek::kafka::history
