// What may be asked of a transaction as it stands: rules only. Source:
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

// Which of these partitions are part of it goes into `result`.
Error verify(TransactionMetadata const& transaction, AddPartitionsToTxnTransaction const& asked,
             AddPartitionsToTxnResult& result);

// What keeps partitions from being added; none: they are part of it already.
std::optional<Error> refuse_add(ProtocolSwitches const& switches,
                                TransactionMetadata const& transaction, ProducerId id,
                                std::int16_t epoch, std::vector<TopicPartition> const& partitions);

struct TransactionEnd {
    ProducerId producer_id;
    std::int16_t producer_epoch{0};
    bool commit{false};
    TransactionVersion client{TransactionVersion::tv0};
    bool fencing{false};  // By the coordinator itself.
    bool takes_epoch{false};
};
// What an end comes to, and whether it is to be written: with no error and nothing to write it has
// ended so before.
std::pair<Error, bool> judge_end(ProtocolSwitches const& switches,
                                 TransactionMetadata const& transaction, TransactionEnd const& end);

}  // namespace odradek::kafka
