// Detects transactional data that gets the marker of another transaction or none, and adds it to
// the Evidence (incidents.h). Such an incident explains only the violations about that data.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/causes/transaction_contents.h"

namespace odradek::kafka::explain {

class MarkerIncidents {
public:
    MarkerIncidents(Names const& names, TransactionTracker const& transactions, Evidence& evidence)
        : names_(names), transactions_(transactions), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    void see(LocatedHit const& hit);

private:
    struct TransactionalId {
        TransactionStateChanged state;
        bool keeps_epoch{false};  // transaction.version is below 2.
        // The transactions whose data has no marker after it.
        std::map<TopicPartition, std::vector<TransactionContents::Ref>> unmarked;
        // Ends that follow the application's request. They are incidents if the producer turns out
        // to be still flushing, because it sends EndTxn only afterwards.
        std::vector<Incident> early_ends;
    };

    void on_state(sim::Instant time, TransactionStateChanged const& change);
    void on_send_completed(std::uint32_t client);
    void on_append(sim::Instant time, RecordsAppended const& append);

    Names const& names_;
    TransactionTracker const& transactions_;
    Evidence& evidence_;
    std::map<std::string, TransactionalId> ids_;
    std::set<TopicId> deleted_;
};

}  // namespace odradek::kafka::explain
