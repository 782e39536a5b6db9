#include "model/causes/stale_coordinator.h"

#include <utility>

#include <fmt/format.h>

namespace odradek::kafka::explain {

void StaleCoordinatorIncidents::see(check::Fact const& fact)
{
    if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        Transaction& transaction = transactions_[change->transactional_id];
        if (change->coordinator_epoch >= transaction.latest.coordinator_epoch)
            transaction.latest = *change;
        resolve(transaction);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        id_of_client_[began->client] = began->transactional_id;
        transactions_[began->transactional_id].rejections.clear();
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        on_ended(fact.time, *ended);
    }
}

void StaleCoordinatorIncidents::see(LocatedHit const& hit)
{
    Error const error = hit.subject.error;
    if (hit.bug != "stale-coordinator-rejects-commit" ||
        (error != Error::invalid_txn_state && error != Error::producer_fenced &&
         error != Error::invalid_producer_id_mapping))
        return;
    Transaction& transaction = transactions_[hit.subject.transactional_id];
    TransactionStateChanged const& latest = transaction.latest;
    if (hit.subject.epoch.value >= latest.coordinator_epoch)
        transaction.rejections.erase(error);  // The current coordinator agrees.
    else
        transaction.rejections[error] =
            fmt::format("{} returned {} for {} at {} as the coordinator of epoch {}, after "
                        "broker-{} had changed that transaction's state in epoch {}",
                        hit.process, to_string(error), latest.transactional_id, to_string(hit.time),
                        hit.subject.epoch.value, latest.broker.value, latest.coordinator_epoch);
}

void StaleCoordinatorIncidents::on_ended(sim::Instant time, TransactionEnded const& ended)
{
    Transaction& transaction = transactions_[id_of_client_[ended.client]];
    auto const rejection = transaction.rejections.find(ended.error);
    if (rejection == transaction.rejections.end())
        return;
    Incident incident{.cause = named_cause("stale-coordinator-rejects-commit"),
                      .evidence = rejection->second,
                      .time = time,
                      .invariants = {}};
    if (ended.error == Error::invalid_txn_state) {
        incident.invariants = "G1a";
        incident.client = ended.client;
        transaction.if_committed = std::move(incident);
        resolve(transaction);
    } else {
        incident.invariants = "fenced-for-a-reason";
        incident.until = time;
        evidence_.incidents.push_back(std::move(incident));
    }
}

// A rejected commit explains G1a only if the current coordinator commits that transaction.
void StaleCoordinatorIncidents::resolve(Transaction& transaction)
{
    TransactionState const state = transaction.latest.to;
    if (!transaction.if_committed || state == TransactionState::ongoing)
        return;
    if (state == TransactionState::prepare_commit || state == TransactionState::complete_commit)
        evidence_.incidents.push_back(*transaction.if_committed);
    transaction.if_committed.reset();
}

}  // namespace odradek::kafka::explain
