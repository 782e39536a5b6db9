#include "model/client/share/fetch_buffer.h"

#include <algorithm>

#include "model/base/observations/clients.h"

namespace odradek::kafka::share_client {

void FetchBuffer::add(NodeId node, ShareFetchPartitionResponse const& response)
{
    Offset next = no_offset;
    for (AcquiredRecords const& acquired : response.acquired) {
        next = std::max(next, acquired.first_offset);
        auto const add_until = [&](Offset end, RecordBatch const* batch) {
            end = std::min(end, acquired.last_offset + 1);
            if (end <= next)
                return;
            Entry entry{{node, response.partition, next, end - 1, acquired.delivery_count, no_epoch,
                         AcknowledgeType::gap},
                        no_offset};
            if (batch != nullptr) {
                entry.batch = batch->base_offset;
                entry.range.batch_epoch = batch->leader_epoch;
                entry.range.type =
                    batch->damaged ? AcknowledgeType::reject : AcknowledgeType::accept;
            }
            entries_.push_back(entry);
            next = end;
        };
        for (BatchRef const& batch : response.batches) {
            if (batch->base_offset > acquired.last_offset)
                break;
            if (batch->control || batch->end_offset() <= next)
                continue;
            std::int32_t const step = batch->kept ? 1 : batch->record_count;
            for (std::int32_t index = 0; index < batch->record_count; index += step) {
                add_until(batch->offset(index), nullptr);
                add_until(batch->offset(index) + step, &*batch);
            }
        }
        add_until(acquired.last_offset + 1, nullptr);
    }
}

RecordRanges FetchBuffer::collect(Context const& context, RecordRanges& acknowledged)
{
    RecordRanges records;
    std::int64_t room = context.config().max_poll_records;
    Offset batch = no_offset;
    for (; !entries_.empty(); entries_.pop_front()) {
        Entry const& entry = entries_.front();
        if (entry.range.type == AcknowledgeType::accept) {
            if (room <= 0 &&
                (entry.batch != batch || entry.range.partition != records.back().partition))
                break;
            batch = entry.batch;
            room -= entry.range.size();
            append_range(records, entry.range);
            continue;
        }
        acknowledged.push_back(entry.range);
        if (entry.range.type == AcknowledgeType::reject) {
            context.report(ShareConsumerEvent::Kind::acknowledged, entry.range);
            context.out.observe(
                ClientError{context.setup.client, "poll", to_string(Error::corrupt_message)});
        }
    }
    return records;
}

}  // namespace odradek::kafka::share_client
