// Detects transactions that get a wrong marker or none, and adds them to the Evidence
// (incidents.h). Such an incident explains only the contents of those transactions.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class MarkerIncidents {
public:
    MarkerIncidents(Names const& names, Evidence& evidence) : names_(names), evidence_(evidence) {}
    void see(check::Fact const& fact);
    void see(LocatedHit const& hit);

private:
    // A transaction as the application sees it. It can still grow after an incident.
    struct Transaction;
    using Transactions = std::vector<std::shared_ptr<Transaction>>;
    struct TransactionalId {
        TransactionStateChanged state;
        std::shared_ptr<Transaction> current;
        std::optional<bool> commit_requested;  // Empty until the application ends the transaction.
        bool keeps_epoch{false};               // transaction.version is below 2.
        std::map<TopicPartition, Transactions> unmarked;  // Their data has no marker after it.
    };

    void on_begin(sim::Instant time, TransactionBegan const& began);
    void on_state(sim::Instant time, TransactionStateChanged const& change);
    void on_data(TransactionalId& owner, RecordsAppended const& append);
    void on_marker(sim::Instant time, std::string const& id, RecordsAppended const& append);
    // `partition` is empty if the markers of all partitions are wrong.
    void add(std::string const& id, Transactions const& damaged,
             std::optional<TopicPartition> partition, Incident incident);

    Names const& names_;
    Evidence& evidence_;
    std::map<std::string, TransactionalId> ids_;
    // By client. A pipeline reports its first input before it begins the transaction.
    std::map<std::uint32_t, std::shared_ptr<Transaction>> unfinished_;
    std::map<std::uint32_t, std::string> id_of_client_;
    std::map<ProducerId, std::string> id_of_producer_;
    std::set<TopicId> deleted_;
};

}  // namespace odradek::kafka::explain
