// Observations of tiered storage (KIP-405), from brokers and from the remote store.
#pragma once

#include <cstdint>
#include <vector>

#include "model/base/observations/replicas.h"

namespace odradek::kafka {

// Identifies one upload attempt. Kafka draws a UUID; this is the broker, its incarnation and a
// counter.
using RemoteSegmentId = sim::Id<struct RemoteSegmentTag, std::uint64_t>;

// The values are Kafka's (RemoteLogSegmentState).
enum class RemoteSegmentState : std::uint8_t {
    copy_started,
    copy_finished,
    delete_started,
    delete_finished,
};

// The immutable part of Kafka's RemoteLogSegmentMetadata.
struct RemoteSegment : sim::Shared {
    RemoteSegmentId id;
    TopicPartition partition;
    Offset from;
    Offset to;  // Exclusive.
    std::uint64_t bytes{0};
    sim::Instant largest_timestamp;
    std::vector<EpochStart> epochs;  // Ascending, and never empty.
    bool has_aborted{false};         // Its transaction index has entries.
};
template <class Visit>
constexpr void describe_fields(RemoteSegment const& segment, Visit&& visit)
{
    visit("id", segment.id);
    visit("from", segment.from);
    visit("to", segment.to);
    visit("bytes", segment.bytes);
    visit("epochs", segment.epochs);
}
using RemoteSegmentRef = sim::Ref<RemoteSegment>;

enum class RemoteDeletionReason : std::uint8_t {
    time,
    size,
    log_start,
    unreferenced_epochs,  // All its epochs precede the leader's epoch cache.
    unfinished,           // An earlier deletion did not finish.
    failed_copy,
    disabled,
    topic_deleted,
};

constexpr char const* to_string(RemoteDeletionReason reason)
{
    switch (reason) {
    case RemoteDeletionReason::time:
        return "retention.ms";
    case RemoteDeletionReason::size:
        return "retention.bytes";
    case RemoteDeletionReason::log_start:
        return "log start offset";
    case RemoteDeletionReason::unreferenced_epochs:
        return "unreferenced epochs";
    case RemoteDeletionReason::unfinished:
        return "unfinished deletion";
    case RemoteDeletionReason::failed_copy:
        return "failed upload";
    case RemoteDeletionReason::disabled:
        return "tiering disabled";
    case RemoteDeletionReason::topic_deleted:
        break;
    }
    return "topic deleted";
}

struct RemoteSegmentChanged {
    enum class Step : std::uint8_t {
        copy_started,   // A leader has chosen the segment.
        stored,         // The store has the objects.
        copy_failed,    // The attempt ended with an error, or was interrupted.
        expired,        // A broker decided to delete it. Precedes any LogStartRaised.
        removed,        // The store has deleted the objects.
        delete_failed,  // The attempt ended with an error, or was interrupted.
        applied,        // A broker's metadata cache has a new `state`; repeated by each replay.
    };
    BrokerId broker;  // For the store's steps, the requesting broker.
    TopicPartition partition;
    Step step{};
    RemoteSegmentRef segment;
    RemoteSegmentState state{};       // applied
    RemoteDeletionReason reason{};    // expired
    std::vector<BatchRef> batches{};  // stored
    // The broker's state, for copy_started and expired, if it still has the replica.
    Epoch leader_epoch{no_epoch};
    Offset last_stable_offset{no_offset};
    Offset highest_remote{no_offset};
    sim::Instant wall{};
    sim::Duration retention{};
    std::int64_t retention_bytes{-1};
};
DESCRIBE(RemoteSegmentChanged, broker, partition, step, segment, state, reason, batches,
         leader_epoch, last_stable_offset, highest_remote, wall, retention, retention_bytes)

// A change of a tiered replica, with the replica's state after it.
struct TieredLogChanged {
    enum class Kind : std::uint8_t {
        local_segment_deleted,  // Replaces SegmentDeleted if the log start offset is below `to`.
        highest_remote_offset,  // `from` is the previous value.
        rebuild_started,        // Follows the LogTruncated that emptied the log.
        rebuild_failed,         // Before or after rebuild_started.
        rebuild_finished,
        leads,     // It leads in a new epoch, or tiering was enabled while it leads.
        disabled,  // The broker has learned that tiering is off.
    };
    BrokerId broker;
    TopicPartition partition;
    Kind kind{};
    Offset log_start;
    Offset local_start;
    Offset highest_remote;  // Inclusive; -1 if unknown.
    Offset high_watermark;
    Offset log_end;
    std::vector<EpochStart> epochs{};  // The leader epoch cache.
    Offset from{no_offset};
    Offset to{no_offset};
    std::uint64_t bytes{0};
};
DESCRIBE(TieredLogChanged, broker, partition, kind, log_start, local_start, highest_remote,
         high_watermark, log_end, epochs, from, to, bytes)

struct RemoteAbort {
    ProducerId producer_id;
    Offset first_offset;
};
DESCRIBE(RemoteAbort, producer_id, first_offset)

// The outcome of a client's remote read, or of its offset lookup on a tiered partition.
struct RemoteRead {
    enum class Kind : std::uint8_t {
        served,
        timed_out,
        failed,
        not_ready,
        rejected,  // The reader pool's queue is full.
        throttled,
        out_of_range,   // For an offset that was at or above the log start offset on arrival.
        offset_lookup,  // `offset` is the result, or -1.
    };
    BrokerId broker;
    TopicPartition partition;
    Kind kind{};
    Offset offset;
    // The replica's current offsets; for offset_lookup, those at the request's arrival.
    Offset log_start{no_offset};
    Offset high_watermark{no_offset};
    std::uint64_t bytes{0};
    sim::Duration duration{};
    bool read_committed{false};
    std::vector<BatchRef> batches{};
    std::vector<RemoteAbort> aborted{};
    std::int64_t timestamp{0};  // offset_lookup: the requested time in ms, or -3 (MAX_TIMESTAMP).
};
DESCRIBE(RemoteRead, broker, partition, kind, offset, log_start, high_watermark, bytes, duration,
         read_committed, batches, aborted, timestamp)

}  // namespace odradek::kafka
