// Produce requests that would open a transaction, and appends of coordinators, that wait until the
// coordinator of the transaction has vouched for them. Source: ReplicaManager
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
    // False: nothing has to be asked. `errors`: of those that are refused for good, by partition;
    // or none.
    bool begin(ReplicaContext const& at, PartitionTable& partitions, RequestId request,
               ProduceRequest const& message, std::vector<Error>& errors,
               std::optional<AppendTicket> asker = std::nullopt);
    // For a coordinator, which is told by take_vouched(), maybe at once.
    void verify(ReplicaContext const& at, PartitionTable& partitions,
                AddPartitionsToTxnTransaction const& asked, AppendTicket ticket);
    // The request that goes on now, if that was the answer it waited for.
    std::optional<WaitingProduce> on_verified(ReplicaContext const& at, std::uint64_t number,
                                              std::vector<AddedPartition> const& said);
    void ask_again(ReplicaContext const& at, PartitionTable& partitions);

    bool any_vouched() const { return !vouched_.empty(); }
    std::vector<Vouched> take_vouched() { return std::exchange(vouched_, {}); }
    bool any_wishes() const { return !wishes_.empty(); }
    std::vector<VerificationWish> take_wishes() { return std::exchange(wishes_, {}); }

private:
    // Guards and errors of each partition, as things stand. False: there is nothing to ask.
    static bool open(ReplicaContext const& at, PartitionTable& partitions, WaitingProduce& waiting);
    void ask(WaitingProduce const& waiting);
    void arm(ReplicaContext const& at) const;

    std::vector<VerificationWish> wishes_;
    std::vector<WaitingProduce> waiting_;  // By number.
    std::vector<Vouched> vouched_;
    std::uint64_t last_number_{0};
};

}  // namespace odradek::kafka
