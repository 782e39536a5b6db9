#include "model/check/storage/deletion.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::check {

namespace {

// A transaction can stay open after its records were deleted. Only the last stable offset shows it.
void check_deleted_transactions(ReplicaEnd const& leader, ClusterEnd const& end, Names const& names,
                                Verdicts& verdicts)
{
    if (!leader.running || leader.last_stable_offset > leader.log_start ||
        leader.last_stable_offset >= leader.high_watermark ||
        leader.high_watermark < leader.log_end)
        return;
    for (auto const& [batch, fate] : fates_of(leader))
        if (batch->transactional && fate == Fate::open)
            return;  // OpenTransactionLaws checks the transactions that are still in the log.
    verdicts.exercised(law("hanging-transaction"));
    for (TransactionEnd const& transaction : end.transactions)
        if (std::binary_search(transaction.is.partitions.begin(), transaction.is.partitions.end(),
                               leader.partition))
            return;
    verdicts.violated(
        law("hanging-transaction"),
        violation_of(leader.partition, {end.time, 0}, 1,
                     fmt::format("{}: a transaction whose records were deleted is still open on "
                                 "broker-{} and blocks read_committed consumers at last stable "
                                 "offset {} (high watermark {}): no coordinator tracks it",
                                 names.partition(leader.partition), leader.broker.value,
                                 leader.last_stable_offset.value, leader.high_watermark.value)));
}

}  // namespace

void DeletionLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    if (auto const* moved = get_if<LogStartRaised>(&fact.is)) {
        raised(fact, *moved, names, verdicts);
    } else if (auto const* asked = get_if<DeletionAsked>(&fact.is)) {
        Partition& partition = partitions_[asked->partition];
        partition.explained = std::max(partition.explained, asked->offset);
        partition.all_asked |= asked->offset < Offset{0};
    } else if (auto const* deleted = get_if<RecordsDeleted>(&fact.is)) {
        Partition& partition = partitions_[deleted->partition];
        if (deleted->low_watermark > partition.deleted_to) {
            partition.deleted_to = deleted->low_watermark;
            partition.told = fact.time;
            partition.event = fact.event;
        }
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        Offset& explained = partitions_[segment->partition].explained;
        explained = std::max(explained, segment->to);
    }
}

void DeletionLaws::raised(Fact const& fact, LogStartRaised const& raised, Names const& names,
                          Verdicts& verdicts)
{
    Partition& partition = partitions_[raised.partition];
    if (partition.all_asked && raised.reason == LogStartReason::client_record_deletion)
        partition.explained = std::max(partition.explained, raised.high_watermark);
    // The invariant tiered-log-start covers the other reasons.
    if (raised.reason != LogStartReason::client_record_deletion &&
        raised.reason != LogStartReason::leader_offset_incremented)
        partition.explained = std::max(partition.explained, raised.to);
    // The share coordinator prunes its own log, which share-state-replay checks.
    if (raised.reason == LogStartReason::client_record_deletion &&
        names.topic(raised.partition.topic) == "__share_group_state")
        partition.explained = std::max(partition.explained, raised.to);
    verdicts.exercised(law("log-start-asked"));
    if (raised.to <= partition.explained && raised.to <= raised.high_watermark)
        return;
    verdicts.violated(
        law("log-start-asked"),
        violation_at(
            fact, raised.partition,
            fmt::format("{}: broker-{} advanced its log start offset to {} ({}), but {}",
                        names.partition(raised.partition), raised.broker.value, raised.to.value,
                        to_string(raised.reason),
                        raised.to > raised.high_watermark
                            ? fmt::format("its high watermark is {}", raised.high_watermark.value)
                            : fmt::format("deletion was requested only below offset {}",
                                          partition.explained.value))));
}

void DeletionLaws::finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                          Verdicts& verdicts)
{
    for (PartitionEnd const& partition : end.partitions) {
        Partition const& known = partitions_[partition.partition];
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader != nullptr && leader->log_start > Offset{0})
            check_deleted_transactions(*leader, end, names, verdicts);
        if (known.deleted_to == Offset{0} || leader == nullptr)
            continue;
        verdicts.exercised(law("deleted-stays-deleted"));
        std::uint64_t back = 0;
        for (BatchRef const& batch : leader->batches.one_by_one())
            for (std::int32_t place = 0; place < batch->record_count; ++place)
                if (Offset const offset = batch->offset(place); offset >= leader->log_start &&
                                                                offset < known.deleted_to &&
                                                                offset < leader->high_watermark)
                    ++back;
        if (back == 0)
            continue;
        std::vector<Proof> proofs{{{known.told, known.event}, "DeleteRecords succeeds"}};
        // The first of the final leader's consecutive terms.
        LeaderEra const* elected = nullptr;
        for (LeaderEra const& era : ledger.of(partition.partition).eras)
            if (era.broker != leader->broker)
                elected = nullptr;
            else if (elected == nullptr && era.begun.time > known.told)
                elected = &era;
        if (elected != nullptr)
            proofs.push_back(
                {elected->begun, fmt::format("broker-{} becomes the leader in epoch {}",
                                             leader->broker.value, elected->epoch.value)});
        verdicts.violated(
            law("deleted-stays-deleted"),
            violation_with_life(
                partition.partition, {end.time, 0}, back,
                fmt::format("{}: broker-{} has log start offset {}, but a DeleteRecords response "
                            "at {} confirmed that all records below offset {} were deleted",
                            names.partition(partition.partition), leader->broker.value,
                            leader->log_start.value, to_string(known.told), known.deleted_to.value),
                std::move(proofs)));
    }
}

}  // namespace odradek::kafka::check
