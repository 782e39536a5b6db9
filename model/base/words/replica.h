// What a broker says of its replicas: whom they follow, who is in sync, and how they are copied.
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

// `partition` is its name everywhere: "orders-0".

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
    BrokerId leader;  // Nobody: there is none.
    Epoch epoch;
    Offset log_end;
    Offset high_watermark;
};
struct StopsFollowing {
    enum class Why : std::uint8_t {
        newer_epoch,
        log_starts_later,
        batch_begins_before,
        told_to_stop,
        shuts_down,
    };
    std::string const& partition;
    BrokerId leader;
    Epoch epoch;
    Why why;
};

// -- The in-sync replicas, as their leader keeps them
struct FellBehind {
    std::string const& partition;
    BrokerId broker;
    bool is_replica{true};
    std::optional<sim::Duration> caught_up_ago{};  // Nothing: never in this epoch.
    sim::Duration lag_max;
    Offset its_end{};
    Offset log_end;
};
struct ProposesIsr {
    std::string const& partition;
    std::vector<BrokerId> const& from;
    std::vector<BrokerId> const& to;
    BrokerId joins{no_broker};
    Offset its_end{};
    Offset high_watermark{};
    Offset epoch_start{};
};
struct MayNotJoinIsr {
    std::string const& partition;
    BrokerId broker;
    Offset its_end;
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
struct IsrChangeTaken {
    std::string const& partition;
    std::vector<BrokerId> const& isr;
    PartitionEpoch partition_epoch;
};
struct IsrWithdrawn {
    std::string const& partition;
};
struct IsrNotTaken {
    Error error;
    sim::Duration again_in;
};

// -- Copying
struct HighWatermarkMoves {
    std::string const& partition;
    Offset from;
    Offset to;
    std::optional<Offset> leaders{};  // On a follower.
    Offset log_end;
};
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
struct FromLaterEpoch {
    std::string const& partition;
    Offset at;
    Epoch epoch;
    Epoch own;
};
struct LogsPart {
    std::string const& partition;
    EpochAndOffset leaders;
    EpochAndOffset own;
};
struct AheadOfLeader {
    std::string const& partition;
    Offset log_end;
    Offset leaders;
};
struct NoAnswerToFetch {
    BrokerId leader;
    sim::Duration again_in;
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
struct LeaderRefuses {
    enum class Asked : std::uint8_t { records, end_of_epoch };
    std::string const& partition;
    BrokerId leader;
    Error error;
    Asked asked;
    Epoch epoch;  // In which it was asked, or about which.
    sim::Duration again_in;
};
struct AnswerOfOldEpoch {
    std::string const& partition;
    Epoch about;
    Epoch asked_in;
    Epoch now;
};

// -- Where replicas are
struct NewReplica {
    std::string const& partition;
    std::string_view directory;  // Empty: there is one.
};
struct ReplicaOffline {  // Maybe: where it should be is not known.
    std::string const& partition;
};
struct ReplicaOfOldTopic {
    std::string const& partition;
    Offset log_end;
};
struct ReplicaGone {
    std::string const& partition;
    Offset log_end;
};
struct ReplicaTwice {
    std::string const& partition;
    std::string const& directory;  // Of the other one.
    Offset log_end;                // Of that.
};

sim::Note words_of(Leads const& is, sim::Who const& who);
sim::Note words_of(Follows const& is, sim::Who const& who);
sim::Note words_of(StopsFollowing const& is, sim::Who const& who);
sim::Note words_of(FellBehind const& is, sim::Who const& who);
sim::Note words_of(ProposesIsr const& is, sim::Who const& who);
sim::Note words_of(MayNotJoinIsr const& is, sim::Who const& who);
sim::Note words_of(IsrChangeRefused const& is, sim::Who const& who);
sim::Note words_of(IsrChangeTaken const& is, sim::Who const& who);
sim::Note words_of(IsrWithdrawn const& is, sim::Who const& who);
sim::Note words_of(IsrNotTaken const& is, sim::Who const& who);
sim::Note words_of(HighWatermarkMoves const& is, sim::Who const& who);
sim::Note words_of(TakesLogStart const& is, sim::Who const& who);
sim::Note words_of(CorruptFromLeader const& is, sim::Who const& who);
sim::Note words_of(FromLaterEpoch const& is, sim::Who const& who);
sim::Note words_of(LogsPart const& is, sim::Who const& who);
sim::Note words_of(AheadOfLeader const& is, sim::Who const& who);
sim::Note words_of(NoAnswerToFetch const& is, sim::Who const& who);
sim::Note words_of(FetchSessionLost const& is, sim::Who const& who);
sim::Note words_of(OutOfRange const& is, sim::Who const& who);
sim::Note words_of(LeaderRefuses const& is, sim::Who const& who);
sim::Note words_of(AnswerOfOldEpoch const& is, sim::Who const& who);
sim::Note words_of(NewReplica const& is, sim::Who const& who);
sim::Note words_of(ReplicaOffline const& is, sim::Who const& who);
sim::Note words_of(ReplicaOfOldTopic const& is, sim::Who const& who);
sim::Note words_of(ReplicaGone const& is, sim::Who const& who);
sim::Note words_of(ReplicaTwice const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
