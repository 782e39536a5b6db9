// What a consumer knows of a partition that it has: where it reads on, whom it asks, and whether it
// may. Source: org.apache.kafka.clients.consumer.internals.SubscriptionState (TopicPartitionState,
// FetchStates, FetchPosition); KIP-320, KIP-392, KAFKA-14196.
//
// state             | is fetched | until
// initializing      | no         | its group's committed offset is known
// awaits_reset      | no         | ListOffsets has told where auto.offset.reset puts it
// awaits_validation | no         | the leader has told where the epoch of its last record ended
// fetching          | yes        | another leader, or an offset that is out of range
#pragma once

#include <cstdint>

#include "model/base/messages/fetch.h"
#include "model/base/process/out.h"
#include "model/base/protocol/types.h"
#include "model/base/words/consumer.h"

namespace odradek::kafka {

struct LeaderAndEpoch {
    BrokerId leader{no_broker};
    Epoch epoch{no_epoch};

    bool operator==(LeaderAndEpoch const&) const = default;
};

// The next offset to give out.
struct FetchPosition {
    Offset offset;
    Epoch epoch{no_epoch};  // Of the record before; unknown: nothing can be validated.
    LeaderAndEpoch leader;  // Whom it was last sure with.

    bool operator==(FetchPosition const&) const = default;
};

struct AssignedPartition {
    enum class State : std::uint8_t { initializing, awaits_reset, awaits_validation, fetching };

    TopicPartition id;
    State state{State::initializing};
    FetchPosition position;  // Unless initializing or awaiting a reset.
    words::ResetReason reset_reason{};
    std::int64_t reset_to{0};  // The timestamp that ListOffsets is asked for.
    Instant retry_at;          // Of a request that failed, or waits for its answer.
    // Behind the last record that was given out; unknown: none since it was sought.
    Offset behind_record{no_offset};
    bool paused{false};              // By the application.
    bool pending_revocation{false};  // What is given out now could not be committed any more.
    // Read from there and not from the leader, until then (KIP-392).
    BrokerId preferred{no_broker};
    Instant preferred_until;

    bool has_position() const
    {
        return state == State::fetching || state == State::awaits_validation;
    }
    bool fetchable() const { return state == State::fetching && !paused && !pending_revocation; }

    void await_reset(std::int64_t timestamp, words::ResetReason reason);
    void seek_validated(FetchPosition to);
    // To be validated if it is known of which epoch the record before it is.
    void seek(FetchPosition to, bool validates);
    // Metadata say who leads. Whether the position is to be validated with it.
    bool meet(LeaderAndEpoch now, bool validates);
    void validated();
};

}  // namespace odradek::kafka
