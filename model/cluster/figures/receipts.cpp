#include "model/cluster/figures/receipts.h"

#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka {

Receipts::Received& Receipts::received_by(std::uint32_t client, TopicPartition partition)
{
    return received_.of_client(client)[partition];
}

void Receipts::skip_to(std::uint32_t client, TopicPartition partition, std::int64_t position,
                       ReceiptResult::Why reason)
{
    Received& received = received_by(client, partition);
    received.had_position = true;
    if (position <= received.furthest)
        return;
    received.skipped.push_back({received.furthest, position, reason});
    received.furthest = position;
}

void Receipts::observe(Observation const& observation)
{
    using Why = ReceiptResult::Why;
    if (auto const* consumed = get_if<RecordsConsumed>(&observation)) {
        Received& received = received_by(consumed->client, consumed->partition);
        for (BatchRef const& batch : consumed->batches)
            check::add_records(received.offsets, *batch, consumed->from, consumed->to);
        received.had_position = true;
        received.furthest = std::max(received.furthest, consumed->to.value);
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&observation)) {
        received_.join(assigned->client, assigned->group);
    } else if (auto const* reset = get_if<OffsetReset>(&observation)) {
        Why reason = Why::reset;
        if (reset->reason == words::ResetReason::seeks_there) {
            reason = Why::passed;
        } else if (received_by(reset->client, reset->partition).had_position) {
            skip_to(reset->client, reset->partition,
                    std::min(log_starts_[reset->partition], reset->to.value), Why::deleted);
            reason = Why::skipped;
        }
        skip_to(reset->client, reset->partition, reset->to.value, reason);
    } else if (auto const* segment = get_if<SegmentDeleted>(&observation)) {
        std::int64_t& start = log_starts_[segment->partition];
        start = std::max(start, segment->to.value);
    } else if (auto const* raised = get_if<LogStartRaised>(&observation)) {
        std::int64_t& start = log_starts_[raised->partition];
        start = std::max(start, raised->to.value);
    } else if (auto const* committed = get_if<PositionFromCommitted>(&observation)) {
        skip_to(committed->client, committed->partition, committed->offset.value, Why::passed);
    } else if (auto const* moved = get_if<PositionMoved>(&observation)) {
        skip_to(moved->client, moved->partition, moved->to.value, Why::passed);
    }
}

Receipts::Received const* Receipts::find(Reader const& reader, TopicPartition partition) const
{
    auto const* const known = received_.find(reader);
    return known != nullptr ? known->find(partition) : nullptr;
}

std::int64_t Receipts::received(Reader const& reader, TopicPartition partition, std::int64_t from,
                                std::int64_t to) const
{
    Received const* const known = find(reader, partition);
    return known == nullptr ? 0 : known->offsets.count(from, to);
}

std::optional<ReceiptResult::Why> Receipts::missed(Reader const& reader, TopicPartition partition,
                                                   std::int64_t offset, RecordStatus status) const
{
    using Why = ReceiptResult::Why;
    Received const* const known = find(reader, partition);
    if (known != nullptr && known->offsets.has(offset))
        return std::nullopt;
    if (known != nullptr)
        for (Skipped const& skipped : known->skipped)
            if (offset >= skipped.from && offset < skipped.to)
                return skipped.reason;
    return status == RecordStatus::deleted     ? Why::deleted
           : status == RecordStatus::compacted ? Why::compacted
                                               : Why::not_yet;
}

}  // namespace odradek::kafka
