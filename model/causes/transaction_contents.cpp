#include "model/causes/transaction_contents.h"

#include <algorithm>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka::explain {

namespace {

bool is_batch_of(check::Violation const& violation, RecordBatch const& batch)
{
    // If the open records were deleted, the checker knows neither producer nor offset.
    if (has_trait(violation.name, Law::open_transaction))
        return violation.subject.producer == no_producer ||
               violation.subject.offset == batch.base_offset;
    for (std::int32_t place = 0; place < batch.record_count; ++place)
        if (std::ranges::count(violation.records, batch.record(place)) != 0)
            return true;
    return false;
}

}  // namespace

TransactionContents::Ref TransactionContents::with_only(TopicPartition partition,
                                                        BatchRef const& batch) const
{
    std::set<RecordId> outputs;
    for (std::int32_t place = 0; place < batch->record_count; ++place)
        outputs.insert(batch->record(place));
    auto part = std::make_shared<TransactionContents>();
    part->batches[partition].push_back(batch);
    // Each input record produces the output record with the next number.
    for (RecordsTransformed const& step : transformations) {
        check::OffsetRanges records;
        for (BatchRef const& input : step.batches)
            check::add_records(records, *input, step.from, step.to);
        RecordId output{step.client, step.first_number};
        records.for_each(step.from.value, step.to.value, [&](std::int64_t from, std::int64_t to) {
            for (std::int64_t offset = from; offset < to; ++offset, ++output.number)
                if (outputs.contains(output))
                    part->inputs[step.partition].add(offset, offset + 1);
        });
    }
    return part;
}

bool TransactionContents::is_subject_of(check::Violation const& violation) const
{
    TopicPartition const partition = violation.partition;
    Offset const offset = violation.subject.offset.value_or(no_offset);
    if (violation.name == "fenced-is-told")
        return violation.time <= next_began;
    if (has_trait(violation.name, Law::of_processing))
        return inputs.contains(partition) && inputs.at(partition).has(offset.value);
    if (violation.name == "txn-atomic" && violation.records.empty())
        return group_offsets.contains({partition, offset});
    return batches.contains(partition) &&
           std::ranges::any_of(batches.at(partition), [&](BatchRef const& batch) {
               return is_batch_of(violation, *batch);
           });
}

Incident limited_to(std::string const& id, std::vector<TransactionContents::Ref> const& damaged,
                    std::optional<TopicPartition> partition, Incident incident)
{
    incident.affects = [=](CoordinatorScope const& scope, check::Violation const& violation) {
        // Only these invariants compare the partitions of a transaction with each other.
        if (partition && partition != violation.partition &&
            !has_trait(violation.name, Law::spans_partitions))
            return false;
        return scope.transaction_affects(id, violation) &&
               std::ranges::any_of(damaged, [&](auto const& transaction) {
                   return transaction->is_subject_of(violation);
               });
    };
    return incident;
}

void TransactionTracker::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        on_append(*append);
    } else if (auto const* input = get_if<RecordsTransformed>(&fact.is)) {
        if (!input->exactly_once)
            return;
        TransactionContents::Ref const contents = unfinished(input->client);
        contents->transformations.push_back(*input);
        contents->inputs[input->partition].add(input->from.value, input->to.value);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        on_begin(fact.time, *began);
    } else if (auto const* ending = get_if<TransactionEnding>(&fact.is)) {
        latest_[id_of_client_[ending->client]].commit_requested = ending->commit;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        unfinished_.erase(ended->client);
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        unfinished_.erase(ready->client);  // It may have crashed in a transaction.
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        id_of_producer_[change->producer_id] = change->transactional_id;
        latest_[change->transactional_id].id = change->transactional_id;
    }
}

TransactionTracker::Latest const&
TransactionTracker::of(TransactionStateChanged const& change) const
{
    return latest_.at(change.transactional_id);
}

TransactionTracker::Latest const* TransactionTracker::of(RecordsAppended const& append) const
{
    auto const id = id_of_producer_.find(append.batch->producer_id);
    return append.as_leader && id != id_of_producer_.end() ? &latest_.at(id->second) : nullptr;
}

TransactionTracker::Latest const* TransactionTracker::of_client(std::uint32_t client) const
{
    if (names_.is_external(client) || !id_of_client_.contains(client) ||
        !unfinished_.contains(client))
        return nullptr;
    Latest const& latest = latest_.at(id_of_client_.at(client));
    return latest.contents == unfinished_.at(client) ? &latest : nullptr;
}

TransactionContents::Ref TransactionTracker::unfinished(std::uint32_t client)
{
    TransactionContents::Ref& contents = unfinished_[client];
    if (!contents)
        contents = std::make_shared<TransactionContents>();
    return contents;
}

void TransactionTracker::on_begin(sim::Instant time, TransactionBegan const& began)
{
    id_of_client_[began.client] = began.transactional_id;
    Latest& latest = latest_[began.transactional_id];
    latest.contents->next_began = time;
    latest = {began.transactional_id, unfinished(began.client)};
}

void TransactionTracker::on_append(RecordsAppended const& append)
{
    Latest const* const latest = of(append);
    if (latest == nullptr || append.batch->control)
        return;
    TransactionContents& contents = *latest->contents;
    contents.batches[append.partition].push_back(append.batch);
    for_each_coordinator_record(*append.batch, [&](CoordinatorRecord const& record) {
        auto const key = offset_key_of(record);
        if (OffsetCommitValue const* const value = offset_of(record); key && value != nullptr)
            for (TopicId const topic : names_.topic_ids(key->topic))
                contents.group_offsets.insert({{topic, key->partition}, value->is.offset});
    });
}

}  // namespace odradek::kafka::explain
