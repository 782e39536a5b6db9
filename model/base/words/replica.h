// Trace events of a broker's replicas: roles, ISR changes and replication.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// In all events, `partition` is a name such as "orders-0".

// -- Roles
struct Leads {
    std::string const& partition;
    Epoch epoch;
    Offset log_end;
    Offset high_watermark;
    std::vector<BrokerId> const& replicas;
    std::vector<BrokerId> const& in_sync;
};
struct Follows {
    std::string const& partition;
    bool has_led{false};
    BrokerId leader;  // no_broker if there is no leader.
    Epoch epoch;
    Offset log_end;
    Offset high_watermark;
};
struct StopsFollowing {
    enum class Why : std::uint8_t {
        newer_epoch,
        log_starts_later,     // The leader's log starts above the local high watermark.
        batch_begins_before,  // The leader's batch starts before the local log end offset.
        told_to_stop,
        shuts_down,
    };
    std::string const& partition;
    BrokerId leader;
    Epoch epoch;
    Why why;
};

// -- ISR changes on the leader

// The leader finds that a follower must leave the ISR.
struct FellBehind {
    std::string const& partition;
    BrokerId broker;
    bool is_replica{true};  // False if the broker is no longer an assigned replica.
    std::optional<sim::Duration> caught_up_ago{};  // Empty if it never caught up in this epoch.
    sim::Duration lag_max;
    Offset its_end{};  // The follower's log end offset.
    Offset log_end;
};
struct ProposesIsr {
    std::string const& partition;
    std::vector<BrokerId> const& from;
    std::vector<BrokerId> const& to;
    BrokerId joins{no_broker};  // The added follower; no_broker if the ISR shrinks.
    Offset its_end{};           // Its log end offset.
    Offset high_watermark{};
    Offset epoch_start{};
};
struct MayNotJoinIsr {
    std::string const& partition;
    BrokerId broker;
    Offset its_end;  // The follower's log end offset.
    char const* why;
};
struct IsrChangeRefused {
    enum class Then : std::uint8_t { stays, waits_for_metadata, proposes_again };
    std::string const& partition;
    std::vector<BrokerId> isr;
    PartitionEpoch partition_epoch;
    Error error;
    Then then;
};
// The controller has accepted the proposed ISR.
struct IsrChangeTaken {
    std::string const& partition;
    std::vector<BrokerId> const& isr;
    PartitionEpoch partition_epoch;
};
// A proposal is withdrawn, because an earlier one is still in flight.
struct IsrWithdrawn {
    std::string const& partition;
};
// The whole AlterPartition request has failed.
struct IsrNotTaken {
    Error error;
    sim::Duration again_in;  // The retry backoff.
};

// -- Replication
struct HighWatermarkMoves {
    std::string const& partition;
    Offset from;
    Offset to;
    std::optional<Offset> leaders{};  // On a follower, the leader's high watermark.
    Offset log_end;
};
// A follower advances its log start offset to the leader's.
struct TakesLogStart {
    std::string const& partition;
    Offset from;
    Offset to;
};
struct CorruptFromLeader {
    std::string const& partition;
    Offset at;
    BrokerId leader;
};
// A follower does not append a batch whose epoch is newer than its own (KAFKA-18723).
struct FromLaterEpoch {
    std::string const& partition;
    Offset at;
    Epoch epoch;
    Epoch own;
};
// A follower's log diverges from the leader's.
struct LogsPart {
    std::string const& partition;
    EpochAndOffset leaders;  // The leader's diverging epoch and its end offset.
    EpochAndOffset own;      // The follower's last epoch and log end offset.
};
struct AheadOfLeader {
    std::string const& partition;
    Offset log_end;
    Offset leaders;  // The leader's log end offset.
};
struct NoAnswerToFetch {
    BrokerId leader;
    sim::Duration again_in;  // The retry backoff.
};
struct FetchSessionLost {
    BrokerId leader;
    Error error;
};
struct OutOfRange {
    std::string const& partition;
    Offset offset;
    BrokerId leader;
};
// The leader returns an error for a Fetch or an OffsetForLeaderEpoch request.
struct LeaderRefuses {
    enum class Asked : std::uint8_t { records, end_of_epoch };
    std::string const& partition;
    BrokerId leader;
    Error error;
    Asked asked;
    Epoch epoch;  // The request's leader epoch, or the epoch that it queried.
    sim::Duration again_in;
};
// An OffsetForLeaderEpoch response is stale, because the leader epoch has changed.
struct AnswerOfOldEpoch {
    std::string const& partition;
    Epoch about;     // The epoch whose end offset was requested.
    Epoch asked_in;  // The leader epoch at the time of the request.
    Epoch now;       // The current leader epoch.
};

// -- Replica placement
struct NewReplica {
    std::string const& partition;
    std::string_view directory;  // Empty if the broker has only one.
};
struct ReplicaOffline {  // The replica may be in an offline log directory.
    std::string const& partition;
};
struct ReplicaOfOldTopic {
    std::string const& partition;
    Offset log_end;
};
// A replica is deleted, because it is no longer assigned to this broker.
struct ReplicaGone {
    std::string const& partition;
    Offset log_end;
};
// Two log directories contain the same replica.
struct ReplicaTwice {
    std::string const& partition;
    std::string const& directory;  // The directory of the copy that stays in use.
    Offset log_end;                // The log end offset of that copy.
};

sim::Note words_of(Leads const& event, sim::Who const& node_names);
sim::Note words_of(Follows const& event, sim::Who const& node_names);
sim::Note words_of(StopsFollowing const& event, sim::Who const& node_names);
sim::Note words_of(FellBehind const& event, sim::Who const& node_names);
sim::Note words_of(ProposesIsr const& event, sim::Who const& node_names);
sim::Note words_of(MayNotJoinIsr const& event, sim::Who const& node_names);
sim::Note words_of(IsrChangeRefused const& event, sim::Who const& node_names);
sim::Note words_of(IsrChangeTaken const& event, sim::Who const& node_names);
sim::Note words_of(IsrWithdrawn const& event, sim::Who const& node_names);
sim::Note words_of(IsrNotTaken const& event, sim::Who const& node_names);
sim::Note words_of(HighWatermarkMoves const& event, sim::Who const& node_names);
sim::Note words_of(TakesLogStart const& event, sim::Who const& node_names);
sim::Note words_of(CorruptFromLeader const& event, sim::Who const& node_names);
sim::Note words_of(FromLaterEpoch const& event, sim::Who const& node_names);
sim::Note words_of(LogsPart const& event, sim::Who const& node_names);
sim::Note words_of(AheadOfLeader const& event, sim::Who const& node_names);
sim::Note words_of(NoAnswerToFetch const& event, sim::Who const& node_names);
sim::Note words_of(FetchSessionLost const& event, sim::Who const& node_names);
sim::Note words_of(OutOfRange const& event, sim::Who const& node_names);
sim::Note words_of(LeaderRefuses const& event, sim::Who const& node_names);
sim::Note words_of(AnswerOfOldEpoch const& event, sim::Who const& node_names);
sim::Note words_of(NewReplica const& event, sim::Who const& node_names);
sim::Note words_of(ReplicaOffline const& event, sim::Who const& node_names);
sim::Note words_of(ReplicaOfOldTopic const& event, sim::Who const& node_names);
sim::Note words_of(ReplicaGone const& event, sim::Who const& node_names);
sim::Note words_of(ReplicaTwice const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
