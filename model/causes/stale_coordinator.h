// Detects a producer that fails because a replaced transaction coordinator responded from its
// outdated cache. Adds each case to the Evidence (incidents.h).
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
    explicit StaleCoordinatorIncidents(Evidence& evidence) : evidence_(evidence) {}
    void see(check::Fact const& fact);
    void see(LocatedHit const& hit);

private:
    struct Transaction {
        TransactionStateChanged latest;           // From the coordinator with the highest epoch.
        std::map<Error, std::string> rejections;  // By stale coordinators, in this transaction.
        // Applies if the transaction commits although the application was told that it failed.
        std::optional<Incident> if_committed;
    };

    void on_ended(sim::Instant time, TransactionEnded const& ended);
    void resolve(Transaction& transaction);

    Evidence& evidence_;
    std::map<std::string, Transaction> transactions_;  // By transactional id.
    std::map<std::uint32_t, std::string> id_of_client_;
};

}  // namespace odradek::kafka::explain
