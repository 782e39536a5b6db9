#include "model/cluster/figures/receipts.h"

#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka {

Receipts::Received& Receipts::of(std::uint32_t client, TopicPartition partition)
{
    return received_.of_client(client)[partition];
}

void Receipts::begins(std::uint32_t client, TopicPartition partition, std::int64_t at,
                      ReceiptResult::Why why)
{
    Received& received = of(client, partition);
    received.had_position = true;
    if (at <= received.furthest)
        return;
    received.skipped.push_back({received.furthest, at, why});
    received.furthest = at;
}

void Receipts::see(Observation const& fact)
{
    using Why = ReceiptResult::Why;
    if (auto const* consumed = get_if<RecordsConsumed>(&fact)) {
        Received& received = of(consumed->client, consumed->partition);
        for (BatchRef const& batch : consumed->batches)
            check::add_records(received.offsets, *batch, consumed->from, consumed->to);
        received.had_position = true;
        received.furthest = std::max(received.furthest, consumed->to.value);
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact)) {
        received_.join(assigned->client, assigned->group);
    } else if (auto const* reset = get_if<OffsetReset>(&fact)) {
        Why why = Why::reset;
        if (reset->reason == words::ResetReason::seeks_there) {
            why = Why::passed;
        } else if (of(reset->client, reset->partition).had_position) {
            begins(reset->client, reset->partition,
                   std::min(log_starts_[reset->partition], reset->to.value), Why::deleted);
            why = Why::skipped;
        }
        begins(reset->client, reset->partition, reset->to.value, why);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact)) {
        std::int64_t& start = log_starts_[segment->partition];
        start = std::max(start, segment->to.value);
    } else if (auto const* raised = get_if<LogStartRaised>(&fact)) {
        std::int64_t& start = log_starts_[raised->partition];
        start = std::max(start, raised->to.value);
    } else if (auto const* committed = get_if<PositionFromCommitted>(&fact)) {
        begins(committed->client, committed->partition, committed->offset.value, Why::passed);
    } else if (auto const* moved = get_if<PositionMoved>(&fact)) {
        begins(moved->client, moved->partition, moved->to.value, Why::passed);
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
                                                   std::int64_t offset, Now now) const
{
    using Why = ReceiptResult::Why;
    Received const* const known = find(reader, partition);
    if (known != nullptr && known->offsets.has(offset))
        return std::nullopt;
    if (known != nullptr)
        for (Skipped const& skipped : known->skipped)
            if (offset >= skipped.from && offset < skipped.to)
                return skipped.why;
    return now == Now::deleted     ? Why::deleted
           : now == Now::compacted ? Why::compacted
                                   : Why::not_yet;
}

}  // namespace odradek::kafka
