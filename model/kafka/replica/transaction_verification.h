// Delays Produce requests and coordinator appends that would open a transaction in a partition,
// until the transaction coordinator has verified them. Source: ReplicaManager
// (maybeSendPartitionsToTransactionCoordinator, handleProduceAppend); KIP-890.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/kafka/replica/partition_table.h"
#include "model/kafka/replica/pending_transactions.h"

namespace odradek::kafka {

class TransactionVerification {
public:
    // Starts verifying a Produce request, or a coordinator's append if `ticket` is set. Returns
    // false if no verification is needed. `errors` then has the final error of each partition, or
    // is empty.
    bool begin(ReplicaContext const& at, PartitionTable& partitions, RequestId request,
               ProduceRequest const& message, std::vector<Error>& errors,
               std::optional<AppendTicket> ticket = std::nullopt);
    // Verifies a coordinator's append. The result appears in take_vouched(), possibly at once.
    void verify(ReplicaContext const& at, PartitionTable& partitions,
                AddPartitionsToTxnTransaction const& transaction, AppendTicket ticket);
    // Returns the request that can proceed after this response, if any.
    std::optional<WaitingProduce> on_verified(ReplicaContext const& at, std::uint64_t number,
                                              std::vector<AddedPartition> const& results);
    // Retries the verifications whose backoff after CONCURRENT_TRANSACTIONS has ended.
    void ask_again(ReplicaContext const& at, PartitionTable& partitions);

    // The results of the verifications of coordinator appends.
    bool any_vouched() const { return !results_.empty(); }
    std::vector<Vouched> take_vouched() { return std::exchange(results_, {}); }
    // The AddPartitionsToTxn requests that the broker must send.
    bool any_wishes() const { return !requests_.empty(); }
    std::vector<VerificationWish> take_wishes() { return std::exchange(requests_, {}); }

private:
    // Updates each partition's guard and error. Returns false if none needs verification.
    static bool open(ReplicaContext const& at, PartitionTable& partitions, WaitingProduce& waiting);
    void request_verification(WaitingProduce const& waiting);
    void arm(ReplicaContext const& at) const;

    std::vector<VerificationWish> requests_;
    std::vector<WaitingProduce> waiting_;  // Sorted by number.
    std::vector<Vouched> results_;
    std::uint64_t last_number_{0};
};

}  // namespace odradek::kafka
