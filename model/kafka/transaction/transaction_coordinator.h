// The transaction coordinator of a broker: of every transactional id whose partition of
// __transaction_state the broker leads. What it decides is written to that partition first and
// counts when it is replicated; who leads next reads it there, and completes what was about to end.
//
// InitProducerId     | a new epoch, or a new id; an open transaction of before is aborted first
// AddPartitionsToTxn | partitions become part of the transaction; or is one (brokers ask)?
// AddOffsetsToTxn    | the same of the partition where a group commits
// EndTxn             | Prepare* is written, the client answered, markers sent, Complete* written
//
// Source: kafka.coordinator.transaction.{TransactionCoordinator, TransactionStateManager}; KIP-98,
// KIP-360, KIP-588, KIP-890.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/observations/transactions.h"
#include "model/kafka/coordinator/coordinator.h"
#include "model/kafka/transaction/add_partitions_calls.h"
#include "model/kafka/transaction/transaction_markers.h"
#include "model/kafka/transaction/transaction_metadata.h"
#include "model/kafka/transaction/transaction_rules.h"

namespace odradek::kafka {

// What a broker knows of the transactional ids of one partition of __transaction_state.
struct TransactionShard {
    std::map<std::string, TransactionMetadata> transactions;

    void replay(CoordinatorRecord const& record);
};

class TransactionCoordinator final : public CoordinatorOf<Coordinator, TransactionShard> {
public:
    explicit TransactionCoordinator(Duration request_timeout);
    void on_metadata(CoordinatorContext const& at,
                     std::vector<TopicPartition> const& changed) override;

    // -- Requests -------------------------------------------------------------------------------
    void on_init_producer_id(CoordinatorContext const& at, RequestId request,
                             TransactionalInit const& message);
    void on_request(CoordinatorContext const& at, RequestId request,
                    Message const& message) override;
    void on_add_partitions(CoordinatorContext const& at, RequestId request,
                           AddPartitionsToTxnRequest const& message);
    void on_add_offsets(CoordinatorContext const& at, RequestId request,
                        AddOffsetsToTxnRequest const& message);
    void on_end_txn(CoordinatorContext const& at, RequestId request, EndTxnRequest const& message);

    // -- What it waits for ----------------------------------------------------------------------
    void on_connected(CoordinatorContext const& at, Peer peer);
    void on_disconnected(CoordinatorContext const& at, Peer peer);
    void on_response(CoordinatorContext const& at, Peer peer, std::int32_t correlation,
                     Message const& message);
    void on_timer(CoordinatorContext const& at, Timer timer) override;
    TransactionMarkers const& markers() const { return markers_; }

private:
    // -- What becomes of an append.
    struct InitReply {
        RequestId request;
    };
    using AddReply = AddPartitionsCalls::Part;
    struct AddOffsetsReply {
        RequestId request;
    };
    struct EndReply {
        std::optional<RequestId> end;   // Of a client's EndTxn.
        std::optional<RequestId> init;  // Of an InitProducerId that had to abort first.
        bool epoch_taken{false};        // Before it was written: see fence.
    };
    struct Completion {};
    struct Expiration {};
    using Then =
        std::variant<InitReply, AddReply, AddOffsetsReply, EndReply, Completion, Expiration>;
    struct Step {
        std::string transactional_id;
        TransactionSnapshot next;
        Then then;
    };
    // A completion whose append must be tried again.
    struct Again {
        std::int32_t partition{0};
        Epoch epoch;
        Step step;
    };
    struct Found {
        Entry* entry{nullptr};
        TransactionMetadata* transaction{nullptr};  // Null when the id is not known.
        Error error{Error::none};
    };

    void on_elected(CoordinatorContext const& at, CoordinatedPartition& to) override;
    void on_resigning(CoordinatorContext const& at, CoordinatedPartition& from) override;
    void replay(CoordinatorContext const& at, CoordinatedPartition& to,
                std::vector<BatchRef> log) override;
    std::size_t entries(CoordinatedPartition const& of) const override;
    void on_loaded(CoordinatorContext const& at, CoordinatedPartition& now) override;
    void on_written(CoordinatorContext const& at, Append const& append, CoordinatedPartition* in,
                    Error error) override;

    static TransactionVersion version_in(MetadataImage const& image);  // Finalized.
    Found find_transaction(CoordinatorContext const& at, std::string const& transactional_id);
    void append(CoordinatorContext const& at, Entry const& entry, TransactionMetadata& transaction,
                TransactionSnapshot next, Then then);
    void finish(CoordinatorContext const& at, Append const& append, Step const& step, Error error);
    void apply(CoordinatorContext const& at, Entry const& entry, TransactionMetadata& transaction,
               TransactionSnapshot const& next);
    void tell_state(CoordinatorContext const& at, Entry const& entry,
                    TransactionMetadata const& transaction, TransactionState to,
                    TransactionSnapshot const& next);
    void add_partitions(CoordinatorContext const& at, AddPartitionsToTxnTransaction const& asked,
                        AddReply reply);
    // Whoever ends its transaction, an exception is all that comes of it (KAFKA-20090).
    bool has_no_epoch_left(CoordinatorContext const& at,
                           TransactionMetadata const& transaction) const;
    void end_transaction(CoordinatorContext const& at, Entry& entry,
                         TransactionMetadata& transaction, TransactionEnd end, EndReply reply);
    void fence(CoordinatorContext const& at, Entry& entry, TransactionMetadata& transaction,
               bool bump, std::optional<RequestId> init);
    void begin_completion(CoordinatorContext const& at, Entry& entry,
                          TransactionMetadata& transaction);
    void work_off_markers(CoordinatorContext const& at);
    void abort_timed_out(CoordinatorContext const& at);
    void expire_ids(CoordinatorContext const& at);
    void retry_appends(CoordinatorContext const& at);
    void arm_retry(CoordinatorContext const& at);

    TransactionMarkers markers_;
    AddPartitionsCalls calls_;
    std::vector<Again> again_;
    bool timers_armed_{false};
    bool retry_armed_{false};
};

}  // namespace odradek::kafka
