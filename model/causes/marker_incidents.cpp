#include "model/causes/marker_incidents.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/groups.h"
#include "model/check/batch_words.h"
#include "model/check/offset_ranges.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka::explain {

struct MarkerIncidents::Transaction {
    std::map<TopicPartition, check::OffsetRanges> inputs;
    std::map<TopicPartition, std::vector<BatchRef>> batches;  // As leaders appended them.
    std::set<std::pair<TopicPartition, Offset>> group_offsets;
    sim::Instant next_began{sim::Instant::never()};

    static Transaction& get_or_create(std::shared_ptr<Transaction>& slot)
    {
        if (!slot)
            slot = std::make_shared<Transaction>();
        return *slot;
    }

    std::shared_ptr<Transaction> with_only(TopicPartition partition, BatchRef const& batch) const
    {
        auto part = std::make_shared<Transaction>();
        part->inputs = inputs;
        part->batches[partition].push_back(batch);
        return part;
    }

    static bool is_batch_of(check::Violation const& violation, RecordBatch const& batch)
    {
        // If the open records were deleted, the checker knows neither producer nor offset.
        if (lists_name("hanging-transaction one-open-transaction", violation.name))
            return violation.subject.producer == no_producer ||
                   violation.subject.offset == batch.base_offset;
        for (std::int32_t place = 0; place < batch.record_count; ++place)
            if (std::ranges::count(violation.records, batch.record(place)) != 0)
                return true;
        return false;
    }

    bool is_subject_of(check::Violation const& violation) const
    {
        TopicPartition const partition = violation.partition;
        Offset const offset = violation.subject.offset.value_or(no_offset);
        if (violation.name == "fenced-is-told")
            return violation.time <= next_began;
        if (lists_name("lost-processing double-processing", violation.name))
            return inputs.contains(partition) && inputs.at(partition).has(offset.value);
        if (violation.name == "txn-atomic" && violation.records.empty())
            return group_offsets.contains({partition, offset});
        return batches.contains(partition) &&
               std::ranges::any_of(batches.at(partition), [&](BatchRef const& batch) {
                   return is_batch_of(violation, *batch);
               });
    }
};

void MarkerIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        auto const id = id_of_producer_.find(append->batch->producer_id);
        if (!append->as_leader || id == id_of_producer_.end())
            return;
        if (append->batch->control)
            on_marker(fact.time, id->second, *append);
        else
            on_data(fact.time, id->second, *append);
    } else if (auto const* acknowledgement = get_if<RecordsAcknowledged>(&fact.is)) {
        on_send_completed(acknowledgement->client);
        on_acknowledgement(fact.time, *acknowledgement);
    } else if (auto const* failure = get_if<RecordsFailed>(&fact.is)) {
        on_send_completed(failure->client);
        on_failure(*failure);
    } else if (auto const* input = get_if<RecordsTransformed>(&fact.is)) {
        Transaction& transaction = Transaction::get_or_create(unfinished_[input->client]);
        transaction.inputs[input->partition].add(input->from.value, input->to.value);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        on_begin(fact.time, *began);
    } else if (auto const* ending = get_if<TransactionEnding>(&fact.is)) {
        ids_[id_of_client_[ending->client]].commit_requested = ending->commit;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        unfinished_.erase(ended->client);
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        unfinished_.erase(ready->client);  // It may have crashed in a transaction.
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        on_state(fact.time, *change);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        deleted_.insert(topic->topic);
    }
}

void MarkerIncidents::on_begin(sim::Instant time, TransactionBegan const& began)
{
    id_of_client_[began.client] = began.transactional_id;
    TransactionalId& owner = ids_[began.transactional_id];
    if (owner.current)
        owner.current->next_began = time;
    Transaction::get_or_create(unfinished_[began.client]);
    owner.current = unfinished_[began.client];
    owner.commit_requested.reset();
    owner.early_end.reset();
}

void MarkerIncidents::add(std::string const& id, Transactions const& damaged,
                          std::optional<TopicPartition> partition, Incident incident)
{
    incident.affects = [=](CoordinatorScope const& scope, check::Violation const& violation) {
        // Only these invariants compare the partitions of a transaction with each other.
        if (partition && partition != violation.partition &&
            !lists_name("txn-atomic lost-processing double-processing", violation.name))
            return false;
        return scope.transaction_affects(id, violation) &&
               std::ranges::any_of(damaged, [&](auto const& transaction) {
                   return transaction && transaction->is_subject_of(violation);
               });
    };
    evidence_.incidents.push_back(std::move(incident));
}

void MarkerIncidents::on_state(sim::Instant time, TransactionStateChanged const& change)
{
    TransactionalId& owner = ids_[change.transactional_id];
    id_of_producer_[change.producer_id] = change.transactional_id;
    bool const commits = change.to == TransactionState::prepare_commit;
    // A timeout, a fencing and transaction.version 2 all bump the epoch.
    if ((commits || change.to == TransactionState::prepare_abort) &&
        owner.state.to == TransactionState::ongoing &&
        change.producer_epoch == owner.state.producer_epoch) {
        owner.keeps_epoch = true;
        Incident incident{
            named_cause("late-end-without-epochs"),
            fmt::format("broker-{} {} a transaction of {} at {}, which its producer had "
                        "not requested",
                        change.broker.value, commits ? "committed" : "aborted",
                        change.transactional_id, to_string(time)),
            time, fmt::format("{} fenced-is-told", broken_by_wrong_marker)};
        if (owner.commit_requested != commits)
            add(change.transactional_id, {owner.current}, std::nullopt, std::move(incident));
        else if (!owner.early_end)
            owner.early_end = std::move(incident);
    }
    if (change.producer_epoch != owner.state.producer_epoch)
        owner.failed.clear();
    owner.state = change;
}

// Null unless the client is simulated, and in the latest transaction of its transactional ID.
MarkerIncidents::TransactionalId* MarkerIncidents::active_id(std::uint32_t client)
{
    if (names_.is_external(client) || !id_of_client_.contains(client) ||
        !unfinished_.contains(client))
        return nullptr;
    TransactionalId& owner = ids_[id_of_client_.at(client)];
    return owner.current == unfinished_.at(client) ? &owner : nullptr;
}

void MarkerIncidents::on_send_completed(std::uint32_t client)
{
    if (TransactionalId* const owner = active_id(client); owner != nullptr && owner->early_end)
        add(id_of_client_[client], {owner->current}, std::nullopt,
            *std::exchange(owner->early_end, std::nullopt));
}

void MarkerIncidents::on_failure(RecordsFailed const& failure)
{
    if (TransactionalId* const owner = active_id(failure.client);
        owner != nullptr && owner->commit_requested.has_value())
        owner->failed.push_back(
            {failure.partition, check::first_record(*failure.batch), owner->current});
}

// The next batch can reuse the failed one's sequence numbers, and count as its duplicate.
void MarkerIncidents::on_acknowledgement(sim::Instant time,
                                         RecordsAcknowledged const& acknowledgement)
{
    TransactionalId const* const owner = active_id(acknowledgement.client);
    if (owner == nullptr)
        return;
    TopicPartition const partition = acknowledgement.partition;
    std::string const& id = id_of_client_[acknowledgement.client];
    for (FailedBatch const& failed : owner->failed)
        for (BatchRef const& stored : failed.transaction->batches[partition])
            if (stored->base_offset == acknowledgement.base_offset &&
                check::first_record(*stored) == failed.first_record)
                add(id, {owner->current->with_only(partition, acknowledgement.batch)}, partition,
                    {named_cause("late-batch-without-epochs"),
                     fmt::format("a batch of {} was acknowledged at {} with offset {} of {}, which "
                                 "holds a failed batch of the same epoch",
                                 id, to_string(time), stored->base_offset.value,
                                 names_.partition(partition)),
                     time, "lost-write unseen inconsistent-offsets txn-atomic lost-processing"});
}

void MarkerIncidents::on_data(sim::Instant time, std::string const& id,
                              RecordsAppended const& append)
{
    TransactionalId& owner = ids_[id];
    for (FailedBatch const& failed : owner.failed) {
        if (failed.transaction == owner.current || failed.partition != append.partition ||
            failed.first_record != check::first_record(*append.batch))
            continue;
        failed.transaction->batches[append.partition].push_back(append.batch);
        add(id, {failed.transaction->with_only(append.partition, append.batch)}, append.partition,
            {named_cause("late-batch-without-epochs"),
             fmt::format("a failed batch of {} was appended to {} at {}, during a later "
                         "transaction with the same epoch",
                         id, names_.partition(append.partition), to_string(time)),
             time, "G1a double-processing"});
        // The aborted transaction is now partially visible, which concerns its other contents.
        Incident partial = evidence_.incidents.back();
        partial.invariants = "txn-atomic";
        add(id, {failed.transaction}, append.partition, std::move(partial));
    }
    Transaction& transaction = Transaction::get_or_create(owner.current);
    transaction.batches[append.partition].push_back(append.batch);
    for_each_coordinator_record(*append.batch, [&](CoordinatorRecord const& record) {
        auto const key = offset_key_of(record);
        if (OffsetCommitValue const* const value = offset_of(record); key && value != nullptr)
            for (TopicId const topic : names_.topic_ids(key->topic))
                transaction.group_offsets.insert({{topic, key->partition}, value->is.offset});
    });
    Transactions& unmarked = owner.unmarked[append.partition];
    if (unmarked.empty() || unmarked.back() != owner.current)
        unmarked.push_back(owner.current);
}

// Detects a late marker of an earlier transaction: it ends the data of an ongoing transaction with
// the same epoch, which the application has not ended.
void MarkerIncidents::on_marker(sim::Instant time, std::string const& id,
                                RecordsAppended const& append)
{
    TransactionalId& owner = ids_[id];
    auto const ended = owner.unmarked.extract(append.partition);
    if (ended && owner.keeps_epoch && !owner.commit_requested &&
        owner.state.to == TransactionState::ongoing &&
        owner.state.producer_epoch == append.batch->producer_epoch)
        add(id, ended.mapped(), append.partition,
            {named_cause("late-end-without-epochs"),
             fmt::format(
                 "a marker ended a transaction of {} in {} at {}, while it was still ongoing", id,
                 names_.partition(append.partition), to_string(time)),
             time, std::string{broken_by_wrong_marker}});
}

void MarkerIncidents::see(LocatedHit const& hit)
{
    if (hit.bug != "marker-skipped-without-metadata")
        return;
    std::string const& id = hit.subject.transactional_id;
    TopicPartition const partition = *hit.subject.partition;
    auto const& unmarked = ids_[id].unmarked;
    if (!deleted_.contains(partition.topic) && unmarked.contains(partition))
        add(id, unmarked.at(partition), partition,
            {named_cause(hit.bug),
             fmt::format("the coordinator of {} skipped the marker for {} at {}, although the "
                         "partition existed",
                         id, names_.partition(partition), to_string(hit.time)),
             hit.time, std::string{broken_by_wrong_marker}});
}

}  // namespace odradek::kafka::explain
