// Detects transactional data that gets the marker of another transaction or none, and adds it to
// the Evidence (incidents.h). Such an incident explains only the violations about that data.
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
    // The Java producer keeps its epoch if a batch fails while the transaction is ending.
    struct FailedBatch {
        TopicPartition partition;
        RecordId first_record;
        std::shared_ptr<Transaction> transaction;
    };
    struct TransactionalId {
        TransactionStateChanged state;
        std::shared_ptr<Transaction> current;
        std::optional<bool> commit_requested;  // Empty until the application ends the transaction.
        bool keeps_epoch{false};               // transaction.version is below 2.
        std::map<TopicPartition, Transactions> unmarked;  // Their data has no marker after it.
        // An end that the application has requested. It is an incident if the producer turns out
        // to be still flushing, because it sends EndTxn only afterwards.
        std::optional<Incident> early_end;
        std::vector<FailedBatch> failed;  // In the current epoch.
    };

    TransactionalId* active_id(std::uint32_t client);
    void on_begin(sim::Instant time, TransactionBegan const& began);
    void on_state(sim::Instant time, TransactionStateChanged const& change);
    void on_send_completed(std::uint32_t client);
    void on_failure(RecordsFailed const& failure);
    void on_acknowledgement(sim::Instant time, RecordsAcknowledged const& acknowledgement);
    void on_data(sim::Instant time, std::string const& id, RecordsAppended const& append);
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
