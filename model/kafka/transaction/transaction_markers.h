// The markers of transactions that have ended: sent to the leaders of their partitions, one request
// per broker under way, and again until each has answered; to wherever the partition is led by
// then. What has no leader waits. Source: kafka.coordinator.transaction.
// {TransactionMarkerChannelManager, TransactionMarkerRequestCompletionHandler}.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/network/batched_sender.h"
#include "model/base/process/out.h"
#include "model/kafka/coordinator/coordinator_context.h"

namespace odradek::kafka {

class TransactionMarkers {
public:
    explicit TransactionMarkers(Duration request_timeout);

    // A transaction whose end is written. `marker.partitions`: all it has.
    void add(CoordinatorContext const& at, std::string const& transactional_id,
             std::int32_t state_partition, TxnMarker marker);
    // Its broker coordinates that partition no more: what is under way for it is nobody's business.
    void forget(std::int32_t state_partition);
    // Leaders are known that were not, or a while has passed.
    void retry_unknown(CoordinatorContext const& at);
    bool any_unknown() const { return !unknown_.empty(); }
    // A transaction of which every partition has its marker.
    struct Completed {
        std::string transactional_id;
        std::int32_t coordinator_epoch{0};
        // The last two answers came together: two threads of Kafka's may find that it is complete.
        bool twice{false};
    };
    std::vector<Completed> take_completed() { return std::exchange(completed_, {}); }  // New ones.
    bool any_completed() const { return !completed_.empty(); }
    // The transactional IDs whose markers are not all written.
    std::vector<std::string> pending_ids() const;

    void on_connected(CoordinatorContext const& at, Peer peer);
    void on_disconnected(CoordinatorContext const& at, Peer peer);
    void on_response(CoordinatorContext const& at, Peer peer, std::int32_t correlation,
                     WriteTxnMarkersResponse const& response);
    // Timer network_client with index Channel::txn_markers.
    void on_client_timer(CoordinatorContext const& at);

private:
    // A transaction whose partitions have not all answered.
    struct Pending {
        std::int32_t state_partition{0};
        std::int32_t coordinator_epoch{0};
        std::vector<TopicPartition> remaining;
        Instant answered;  // When the last answer came, and the one before.
        Instant answered_before;
    };
    struct Queued {
        std::string transactional_id;
        TxnMarker marker;
    };
    Pending* find(Queued const& queued);
    void enqueue(CoordinatorContext const& at, Queued queued);
    void send(CoordinatorContext const& at);
    void again(CoordinatorContext const& at, std::vector<Queued> markers);
    void answered(std::string const& transactional_id, TopicPartition partition);
    void maybe_complete(std::string const& transactional_id);

    BatchedSender<Queued> sender_;
    std::map<std::string, Pending> pending_;
    std::vector<Queued> unknown_;  // No leader is known.
    std::vector<Completed> completed_;
};

}  // namespace odradek::kafka
