// Events that the application of a share consumer (KIP-932) can observe. Simulated and real runs
// both report them.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct ShareConsumerEvent {
    enum class Kind : std::uint8_t {
        started,    // A new consumer instance subscribed. The client's previous instance is gone.
        assigned,   // The partition was added to the assignment.
        delivered,  // poll() returned the records, all with the same delivery count.
        acknowledged,  // The application acknowledged the records, explicitly or implicitly.
        completed,     // The acknowledgement has an outcome: `error`.
        crashed,       // The record at `first` crashes the application.
        closed,        // close() returned.
    };
    // The values are those of Kafka's protocol.
    enum class Type : std::uint8_t { gap, accept, release, reject, renew };

    Kind kind{Kind::started};
    std::uint32_t client{0};
    std::string group;
    TopicPartition partition{};
    Offset first{no_offset};  // Every offset from `first` to `last`, inclusive, has a record.
    Offset last{no_offset};
    std::int32_t delivery_count{0};
    Type type{Type::accept};
    Error error{Error::none};
    Epoch batch_epoch{no_epoch};  // For delivered records: ConsumerRecord.leaderEpoch().
};
DESCRIBE(ShareConsumerEvent, kind, client, group, partition, first, last, delivery_count, type,
         error, batch_epoch)

}  // namespace odradek::kafka
