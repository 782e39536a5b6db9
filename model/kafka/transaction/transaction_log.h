// The records of __transaction_state: a transactional id, and its transaction as it stands. Source:
// kafka.coordinator.transaction.TransactionLog; TransactionLogKey.json, TransactionLogValue.json.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/observations/transactions.h"
#include "model/kafka/coordinator/coordinator_record.h"

namespace odradek::kafka {

class TransactionLogValue final : public CoordinatorValue {
public:
    // `names`: of the topics of its partitions, as the file has them. `flexible`: with the fields
    // of transaction.version 1 (version 1 of the record).
    TransactionLogValue(TransactionSnapshot snapshot,
                        std::vector<std::pair<TopicId, std::string>> topic_names, bool flexible,
                        bool producer_ids = true)
        : names(std::move(topic_names)), flexible_(flexible), producer_ids_(producer_ids)
    {
        is = kept_of(std::move(snapshot));
    }
    // What a reader finds of such a state when it is written in this form.
    TransactionSnapshot kept_of(TransactionSnapshot state) const;

    TransactionSnapshot is;
    std::vector<std::pair<TopicId, std::string>> names;

    std::string bytes() const override;

private:
    std::string name_of(TopicId topic) const;

    bool flexible_;
    bool producer_ids_;  // That before and the next one.
};

std::string transaction_log_key(std::string const& transactional_id);
// Null: a tombstone.
TransactionLogValue const* transaction_of(CoordinatorRecord const& record);

}  // namespace odradek::kafka
