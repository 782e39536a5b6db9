#include "model/causes/late_batch_incidents.h"

#include <fmt/format.h>

#include "model/check/batch_words.h"

namespace odradek::kafka::explain {

void LateBatchIncidents::see(check::Fact const& fact)
{
    if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        on_append(fact.time, *append);
    } else if (auto const* acknowledgement = get_if<RecordsAcknowledged>(&fact.is)) {
        on_acknowledgement(fact.time, *acknowledgement);
    } else if (auto const* failure = get_if<RecordsFailed>(&fact.is)) {
        auto const* const latest = transactions_.of_client(failure->client);
        if (latest != nullptr && latest->commit_requested.has_value())
            failures_[latest->id].batches.push_back(
                {failure->partition, check::first_record(*failure->batch), latest->contents});
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        EpochFailures& failures = failures_[change->transactional_id];
        if (failures.producer_epoch != change->producer_epoch)
            failures = {change->producer_epoch};
    }
}

void LateBatchIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    auto const* const latest = transactions_.of(append);
    if (latest == nullptr || append.batch->control)
        return;
    TopicPartition const partition = append.partition;
    for (FailedBatch const& failed : failures_[latest->id].batches) {
        if (failed.transaction == latest->contents || failed.partition != partition ||
            failed.first_record != check::first_record(*append.batch))
            continue;
        failed.transaction->batches[partition].push_back(append.batch);
        Incident incident{named_cause("late-batch-without-epochs"),
                          fmt::format("a failed batch of {} was appended to {} at {}, during a "
                                      "later transaction with the same epoch",
                                      latest->id, names_.partition(partition), to_string(time)),
                          time, "G1a double-processing"};
        evidence_.incidents.push_back(
            limited_to(latest->id, {failed.transaction->with_only(partition, append.batch)},
                       partition, incident));
        // The aborted transaction is now partially visible, which concerns its other contents.
        incident.invariants = "txn-atomic";
        evidence_.incidents.push_back(
            limited_to(latest->id, {failed.transaction}, partition, incident));
    }
}

// The next batch can reuse the failed one's sequence numbers, and count as its duplicate.
void LateBatchIncidents::on_acknowledgement(sim::Instant time,
                                            RecordsAcknowledged const& acknowledgement)
{
    auto const* const latest = transactions_.of_client(acknowledgement.client);
    if (latest == nullptr)
        return;
    TopicPartition const partition = acknowledgement.partition;
    for (FailedBatch const& failed : failures_[latest->id].batches)
        for (BatchRef const& stored : failed.transaction->batches[partition])
            if (stored->base_offset == acknowledgement.base_offset &&
                check::first_record(*stored) == failed.first_record)
                evidence_.incidents.push_back(limited_to(
                    latest->id, {latest->contents->with_only(partition, acknowledgement.batch)},
                    partition,
                    {named_cause("late-batch-without-epochs"),
                     fmt::format("a batch of {} was acknowledged at {} with offset {} of {}, which "
                                 "holds a failed batch of the same epoch",
                                 latest->id, to_string(time), stored->base_offset.value,
                                 names_.partition(partition)),
                     time, "lost-write unseen inconsistent-offsets txn-atomic lost-processing"}));
}

}  // namespace odradek::kafka::explain
