// Trace events of a partition leader as it handles produce, fetch and offset requests.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// In all events, `partition` is a name such as "orders-0".

struct ProducerEpoch {
    ProducerId id;
    std::int16_t epoch{0};
};

// -- Produce
struct NotTheLeader {
    std::string const& partition;
    BrokerId leader;  // no_broker if there is no leader.
    Epoch epoch;
};
// A write with acks=all is rejected, because the ISR is too small.
struct TooFewInSync {
    std::string const& partition;
    std::vector<BrokerId> const& in_sync;
    std::int32_t min_insync_replicas;
};
// A batch is rejected, because its producer is fenced.
struct ProducerReplaced {
    std::string const& partition;
    ProducerEpoch producer;
    Error error;
};
// A rejected batch, or a duplicate if there is no error.
struct NotAppended {
    std::string const& partition;
    ProducerEpoch producer;
    bool is_marker{false};
    Error error{Error::none};
    std::int32_t sequence{0};
    std::int32_t expected{0};  // The expected sequence number.
    std::int64_t bytes{0};
    Offset is_at{};  // For a duplicate: the offset of the original batch.
};
// A produce request that waited for replication is completed with `error`.
struct ProduceOver {
    std::string const& partition;
    Offset end;
    Error error;
    Offset high_watermark;
};
struct NotReplicatedInTime {
    Offset end;
    Error error;
};
struct UnansweredFailure {};  // A produce request with acks=0 has failed.

// -- Transactions
struct TransactionMarked {
    std::string const& partition;
    ProducerEpoch producer;
    bool committed{false};
    std::int32_t coordinator_epoch{0};
    Offset last_stable_offset;
    Offset high_watermark;
};
// A transaction marker that truncation removed is written again.
struct TransactionEndedAgain {
    std::string const& partition;
    ProducerId producer;
};
// The leader asks the transaction coordinator to add or verify the partition.
struct AsksCoordinator {
    std::string const& transactional_id;
    bool adds_partitions{false};
};
// That verification has failed, so the batch is rejected.
struct NotVouchedFor {
    std::string const& transactional_id;
    ProducerEpoch producer;
    Error error;
};

// -- Fetch. `reader` is a follower, or no_broker for a consumer.
struct FetchRefused {
    std::string const& partition;
    BrokerId reader;
    Offset offset;
    Epoch epoch;  // The leader epoch in the request.
    Error error;
    Epoch own_epoch;  // This broker's leader epoch.
    BrokerId leader;
};
// A fetch is rejected, because the follower's broker epoch is not the registered one.
struct FetchOfOldLife {
    std::string const& partition;
    BrokerId reader;
    BrokerEpoch request_broker_epoch;
    BrokerEpoch registered;
};
struct FetchDiverges {
    std::string const& partition;
    BrokerId reader;
    EpochAndOffset its_end;   // The reader's last fetched epoch and fetch offset.
    EpochAndOffset end_here;  // The diverging epoch, and its end offset in the leader's log.
};
// A consumer is redirected to its preferred read replica (KIP-392).
struct SentToReplica {
    std::string const& partition;
    std::string_view rack;
    Offset offset;
    BrokerId to;
    Offset its_end;  // The log end offset of `to`.
};
// A fetch is rejected because of its fetch session.
struct SessionRefused {
    std::int32_t session{0};
    std::int32_t epoch{0};
    Error error;
};
// The simulator fast-forwards an idle fetch: it skips the empty responses and repeated requests.
struct FetchParked {
    BrokerId reader;
};

// -- Offsets

// The response to OffsetForLeaderEpoch.
struct EndOfEpochTold {
    std::string const& partition;
    Epoch asked;            // The requested epoch.
    EpochAndOffset answer;  // The epoch and end offset in the response.
    Offset log_end;
    Epoch epoch;  // The current leader epoch.
};
// ListOffsets cannot return the latest offset, because the high watermark is still below the start
// of the leader's epoch.
struct EndUncertain {
    std::string const& partition;
    Offset high_watermark;
    Offset epoch_start;
    Epoch epoch;
};
// The response to ListOffsets for the timestamp `asked`. With `told`, it has an offset.
struct OffsetByTime {
    enum class Answer : std::uint8_t { told, none, unknown_yet };
    std::string const& partition;
    std::optional<std::int64_t> asked{};  // Empty for the maximum timestamp.
    std::optional<Offset> found{};
    std::int64_t found_time{0};
    Offset high_watermark;
    Answer answer;
};

// -- DeleteRecords
struct DeletionRefused {
    std::string const& partition;
    Offset before;
    Error error;
    bool compacts{false};  // cleanup.policy is compact rather than empty.
    Offset high_watermark;
};
struct RecordsDeleted {
    std::string const& partition;
    Offset before;  // The requested offset.
    Offset was;     // The previous log start offset.
    Offset start;   // The new log start offset.
    Offset high_watermark;
};
struct DeletionWaits {
    std::string const& partition;
    Offset low_watermark;
    // The replicas whose log start offset is still lower, with that offset; -1 if unknown.
    std::vector<std::pair<BrokerId, Offset>> const& for_them;
};
// DeleteRecords times out, because a replica has not reached the log start offset `before`.
struct DeletionLate {
    Offset before;
};

sim::Note words_of(NotTheLeader const& event, sim::Who const& node_names);
sim::Note words_of(TooFewInSync const& event, sim::Who const& node_names);
sim::Note words_of(ProducerReplaced const& event, sim::Who const& node_names);
sim::Note words_of(NotAppended const& event, sim::Who const& node_names);
sim::Note words_of(ProduceOver const& event, sim::Who const& node_names);
sim::Note words_of(NotReplicatedInTime const& event, sim::Who const& node_names);
sim::Note words_of(UnansweredFailure const& event, sim::Who const& node_names);
sim::Note words_of(TransactionMarked const& event, sim::Who const& node_names);
sim::Note words_of(TransactionEndedAgain const& event, sim::Who const& node_names);
sim::Note words_of(AsksCoordinator const& event, sim::Who const& node_names);
sim::Note words_of(NotVouchedFor const& event, sim::Who const& node_names);
sim::Note words_of(FetchRefused const& event, sim::Who const& node_names);
sim::Note words_of(FetchOfOldLife const& event, sim::Who const& node_names);
sim::Note words_of(FetchDiverges const& event, sim::Who const& node_names);
sim::Note words_of(SentToReplica const& event, sim::Who const& node_names);
sim::Note words_of(SessionRefused const& event, sim::Who const& node_names);
sim::Note words_of(FetchParked const& event, sim::Who const& node_names);
sim::Note words_of(EndOfEpochTold const& event, sim::Who const& node_names);
sim::Note words_of(EndUncertain const& event, sim::Who const& node_names);
sim::Note words_of(OffsetByTime const& event, sim::Who const& node_names);
sim::Note words_of(DeletionRefused const& event, sim::Who const& node_names);
sim::Note words_of(RecordsDeleted const& event, sim::Who const& node_names);
sim::Note words_of(DeletionWaits const& event, sim::Who const& node_names);
sim::Note words_of(DeletionLate const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
