// Detects a failed batch that reaches the log in the epoch of a later transaction, and adds it to
// the Evidence (incidents.h). The Java producer keeps its epoch if a batch fails while the
// transaction is ending.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/causes/transaction_contents.h"

namespace odradek::kafka::explain {

class LateBatchIncidents {
public:
    LateBatchIncidents(Names const& names, TransactionTracker const& transactions,
                       Evidence& evidence)
        : names_(names), transactions_(transactions), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);

private:
    struct FailedBatch {
        TopicPartition partition;
        RecordId first_record;
        TransactionContents::Ref transaction;
    };
    struct EpochFailures {
        std::int16_t producer_epoch{0};
        std::vector<FailedBatch> batches{};
    };

    void on_append(sim::Instant time, RecordsAppended const& append);
    void on_acknowledgement(sim::Instant time, RecordsAcknowledged const& acknowledgement);

    Names const& names_;
    TransactionTracker const& transactions_;
    Evidence& evidence_;
    std::map<std::string, EpochFailures> failures_;  // By transactional ID.
};

}  // namespace odradek::kafka::explain
