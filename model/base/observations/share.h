// Observations of a share partition on its leader (KIP-932).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/share.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

enum class ShareChange : std::uint8_t {
    // `ranges` take these states. A change that must be persisted first is reported afterwards.
    loaded,    // `offset` is the stored start offset, or -1.
    acquired,  // Includes aborted records, for which `aborted` follows immediately.
    renewed,
    accepted,
    rejected,
    gap,
    released,
    session_released,
    lock_expired,
    aborted,
    log_start,      // `offset` is the log start offset; `ranges` may be empty.
    compacted,      // Compaction removed the batch at `offset`; `ranges` is empty in a gap.
    rolled_back,    // The write failed with `error`; the coordinator may still have applied it.
    dead_lettered,  // ARCHIVED after the write to the dead-letter topic ended with `error`.
    // These change no record's state.
    writing,  // `ranges` are frozen until these states are persisted or rolled back.
    start_moved,
    session_ended,  // Precedes the release of the member's records.
    window_full,    // Reported once until records are acquired again.
    read_failed,    // At `offset`, with `error`. Reported once until either changes.
    // `error` is NONE if the group's last session on this broker ended. The instance acquires
    // nothing more, but its lock timers and pending writes still complete.
    unloaded,
};
inline std::string to_string(ShareChange change)
{
    constexpr std::array names{"loaded",        "acquired",      "renewed",     "accepted",
                               "rejected",      "gap",           "released",    "session_released",
                               "lock_expired",  "aborted",       "log_start",   "compacted",
                               "rolled_back",   "dead_lettered", "writing",     "start_moved",
                               "session_ended", "window_full",   "read_failed", "unloaded"};
    return names.at(static_cast<std::size_t>(change));
}

struct SharePartitionChanged {
    std::string group;
    std::string member;
    std::vector<ShareStateBatch> ranges;
    TopicPartition partition;
    BrokerId broker;
    std::uint32_t instance{0};  // Unique within one incarnation of the broker process.
    Epoch leader_epoch{no_epoch};
    std::int32_t state_epoch{0};
    Offset start_offset;  // After the change.
    Offset end_offset;    // Exclusive end of the tracked offsets; at least `start_offset`.
    Offset offset{no_offset};
    sim::Duration lock_duration{};
    std::int32_t delivery_limit{0};
    std::int32_t window_limit{0};
    Error error{Error::none};
    ShareChange change{ShareChange::loaded};
    bool read_committed{false};
    bool has_dead_letter_topic{false};
};
DESCRIBE(SharePartitionChanged, group, member, ranges, partition, broker, instance, leader_epoch,
         state_epoch, start_offset, end_offset, offset, lock_duration, delivery_limit, window_limit,
         error, change, read_committed, has_dead_letter_topic)

}  // namespace odradek::kafka
