#include "model/serving/restore/restored_log.h"

#include "model/base/observations/any.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::restore {

namespace {

bool has_offset_gaps(RestoredLog const& log)
{
    Offset end = log.segments.front();
    for (BatchRef const& batch : log.batches)
        end += batch->record_count;
    return end != log.end;
}

std::vector<check::Fate> restored_fates(RestoredLog const& log)
{
    check::ReplicaEnd replica;
    replica.high_watermark = log.end;
    for (BatchRef const& batch : log.batches)
        replica.batches.push_back(batch);
    return check::fates_by_place(replica);
}

// The log does not show which batches of different partitions shared a transaction, so each
// transactional batch gets its own, with the known outcome.
void report_restored_send(TopicPartition id, BatchRef const& batch, check::Fate fate,
                          InitialState::Observe const& observe)
{
    std::uint32_t const client = batch->client;
    if (batch->record_count == 0)
        return observe(RecordsSent{client, id, batch});
    if (batch->transactional)
        observe(TransactionBegan{client, batch->first_number, {}});
    observe(RecordsSent{client, id, batch});
    observe(RecordsAcknowledged{client, id, batch, batch->base_offset});
    if (!batch->transactional)
        return;
    bool const committed = fate == check::Fate::committed;
    if (fate != check::Fate::open)
        observe(TransactionEnding{client, batch->first_number, committed});
    observe(TransactionEnded{client, batch->first_number,
                             fate == check::Fate::open ? TransactionOutcome::unknown
                             : committed               ? TransactionOutcome::committed
                                                       : TransactionOutcome::aborted});
}

void report_restored_log(RestoredLog const& log, std::uint32_t client,
                         InitialState::Observe const& observe)
{
    std::vector<check::Fate> const fates = restored_fates(log);
    for (std::size_t i = 0; i < log.batches.size(); ++i) {
        BatchRef const batch = without_payload(log.batches[i]);
        for (BrokerId const broker : log.replicas)
            observe(RecordsAppended{broker, log.id, false, batch});
        if (batch->from_producer())
            report_restored_send(log.id, batch, fates[i], observe);
    }
    BrokerId const leader = log.replicas.front();
    if (!log.batches.empty())
        observe(HighWatermarkAdvanced{leader, log.id, true, log.batches.back()->leader_epoch,
                                      Offset{0}, log.batches.back()->end_offset()});
    if (log.start == Offset{0})
        return;
    observe(DeletionAsked{client, log.id, log.start});
    observe(LogStartRaised{leader, log.id, no_epoch, LogStartReason::client_record_deletion,
                           Offset{0}, log.start, log.end});
    observe(RecordsDeleted{client, log.id, log.start});
}

}  // namespace

void report_restored_logs(std::vector<RestoredLog> const& logs, std::uint32_t client,
                          InitialState::Observe const& observe)
{
    // An empty compaction tells the checkers to accept the log's existing offset gaps. It precedes
    // all records, so it cannot excuse a later loss.
    Offset const zero{0};
    for (RestoredLog const& log : logs)
        if (has_offset_gaps(log))
            observe(LogCompacted{log.replicas.front(), log.id, zero, zero, {}, zero, zero, {}});
    for (RestoredLog const& log : logs)
        report_restored_log(log, client, observe);
}

}  // namespace odradek::kafka::restore
