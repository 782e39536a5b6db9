// Kafka's tiered storage runs on threads that block. Here each is a state machine, which the
// RemoteLogManager polls after every response and at the earliest time that any of them waits for.
#pragma once

#include <algorithm>
#include <cstdint>

#include "model/kafka/broker/broker_service.h"

namespace odradek::kafka::tiered {

enum class Progress : std::uint8_t { pending, done, failed };

struct PollContext : ServiceContext {
    Instant& next_poll;

    // Whether the time has come. If not, another poll is scheduled for that time.
    bool reached(Instant time) const
    {
        if (time > env.now)
            next_poll = std::min(next_poll, time);
        return time <= env.now;
    }
    bool is_version_at_least(int major, int minor) const
    {
        return version >= KafkaVersion{major, minor};
    }
};

}  // namespace odradek::kafka::tiered
