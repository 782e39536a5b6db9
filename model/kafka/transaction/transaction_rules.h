// Validates requests against the current state of a transaction, without changing it. Source:
// kafka.coordinator.transaction.TransactionCoordinator (handleAddPartitionsToTransaction,
// handleVerifyPartitionsInTransaction, endTransaction); KIP-890, KAFKA-18660, KAFKA-20785.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/switches/switches.h"
#include "model/kafka/transaction/transaction_metadata.h"

namespace odradek::kafka {

// Records in `result` which of the partitions belong to the transaction.
Error verify(TransactionMetadata const& transaction, AddPartitionsToTxnTransaction const& requested,
             AddPartitionsToTxnResult& result);

// Returns nullopt if the partitions must be added, Error::none if they already belong to the
// transaction, and otherwise the error.
std::optional<Error> refuse_add(ProtocolSwitches const& switches,
                                TransactionMetadata const& transaction, ProducerId id,
                                std::int16_t epoch, std::vector<TopicPartition> const& partitions);

struct TransactionEnd {
    ProducerId producer_id;
    std::int16_t producer_epoch{0};
    bool commit{false};
    TransactionVersion client{TransactionVersion::tv0};
    bool fencing{false};      // The coordinator itself aborts to fence the producer.
    bool takes_epoch{false};  // The end bumps the producer epoch, as with transaction version 2.
};
// Validates an EndTxn. Returns the error, and whether a transition must be written. {Error::none,
// false} means that the transaction has already ended with this result.
std::pair<Error, bool> judge_end(ProtocolSwitches const& switches,
                                 TransactionMetadata const& transaction, TransactionEnd const& end);

}  // namespace odradek::kafka
