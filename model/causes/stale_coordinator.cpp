#include "model/causes/stale_coordinator.h"

#include <utility>

#include <fmt/format.h>

#include "model/causes/invariant_sets.h"

namespace odradek::kafka::explain {

bool StaleCoordinatorIncidents::is_state_partition(TopicPartition partition) const
{
    return names_.topic(partition.topic) == transaction_state_topic_name;
}

void StaleCoordinatorIncidents::see(check::Fact const& fact)
{
    auto const resign = [&](TopicPartition partition) {
        if (is_state_partition(partition))
            coordinators_[*fact.process].erase(partition.partition);
    };
    if (auto const* loaded = get_if<CoordinatorLoaded>(&fact.is)) {
        if (is_state_partition(loaded->partition))
            coordinators_[*fact.process][loaded->partition.partition] = loaded->coordinator_epoch;
    } else if (auto const* follower = get_if<BecameFollower>(&fact.is)) {
        resign(follower->partition);
    } else if (auto const* deleted = get_if<ReplicaDeleted>(&fact.is)) {
        resign(deleted->partition);
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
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

void StaleCoordinatorIncidents::see(sim::Instant time, std::string const& process,
                                    sim::Note const& note)
{
    auto const epochs = coordinators_.find(process);
    if (epochs == coordinators_.end())
        return;
    for (Error const error :
         {Error::invalid_txn_state, Error::producer_fenced, Error::invalid_producer_id_mapping}) {
        if (!lists_name(note.line, to_string(error)))
            continue;
        for (auto& [id, transaction] : transactions_) {
            TransactionStateChanged const& latest = transaction.latest;
            auto const epoch = epochs->second.find(latest.state_partition);
            if (epoch == epochs->second.end() || !lists_name(note.line, id))
                continue;
            if (epoch->second.value >= latest.coordinator_epoch)
                transaction.rejections.erase(error);  // The current coordinator agrees.
            else
                transaction.rejections[error] = fmt::format(
                    "{} returned {} for {} at {} as the coordinator of epoch {}, after broker-{} "
                    "had changed that transaction's state in epoch {}",
                    process, to_string(error), id, to_string(time), epoch->second.value,
                    latest.broker.value, latest.coordinator_epoch);
        }
    }
}

void StaleCoordinatorIncidents::on_ended(sim::Instant time, TransactionEnded const& ended)
{
    Transaction& transaction = transactions_[id_of_client_[ended.client]];
    auto const rejection = transaction.rejections.find(ended.error);
    if (rejection == transaction.rejections.end())
        return;
    Incident incident{
        .cause = Cause{Cause::Kind::known_bug, "stale-coordinator-rejects-commit",
                       "A transaction coordinator that has been replaced and does not know it "
                       "rejects valid requests with fatal errors, even the retry of a successful "
                       "commit."},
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
