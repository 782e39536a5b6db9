// Detects a producer that fails because a replaced transaction coordinator responded from its
// outdated cache.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/base/observations/transactions.h"
#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class StaleCoordinatorIncidents {
public:
    StaleCoordinatorIncidents(Names const& names, Evidence& evidence)
        : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    // A rejected AddPartitionsToTxn request has no observation, so rejections are read from notes.
    void see(sim::Instant time, std::string const& process, sim::Note const& note);

private:
    struct Transaction {
        TransactionStateChanged latest;           // By the coordinator with the highest epoch.
        std::map<Error, std::string> rejections;  // By stale coordinators, in this transaction.
        std::optional<Incident> if_committed;     // The application was told that it failed.
    };

    void on_ended(sim::Instant time, TransactionEnded const& ended);
    void resolve(Transaction& transaction);
    bool is_state_partition(TopicPartition partition) const;

    Names const& names_;
    Evidence& evidence_;
    // The epochs in which brokers act as coordinators, by process and state partition.
    std::map<std::string, std::map<std::int32_t, Epoch>> coordinators_;
    std::map<std::string, Transaction> transactions_;  // By transactional id.
    std::map<std::uint32_t, std::string> id_of_client_;
};

}  // namespace odradek::kafka::explain
