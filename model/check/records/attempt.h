// One attempt at some work, with the facts that decide whether a fault can have made it fail.
#pragma once

#include <cstdint>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/check/records/account.h"
#include "sim/time.h"

namespace odradek::kafka::check {

// The send of a batch, or one delivery of records to a share group.
struct Attempt {
    std::uint32_t client{0};         // For a send.
    std::string_view share_group{};  // For a delivery.
    TopicPartition partition{};      // Negative if send() failed before it had chosen one.
    sim::Instant begin{};
    sim::Instant end{};
    InputOutcome outcome{};
    Error error{Error::none};  // For an aborted record: the first failed send of its transaction.
};

}  // namespace odradek::kafka::check
