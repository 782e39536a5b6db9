#include "model/kafka/broker/share/dead_letter_batch.h"

#include <cstddef>
#include <utility>

#include "model/base/record_bytes/record_writer.h"

namespace odradek::kafka::share {

bool DeadLetterRecords::add(KeyAndValue record, std::vector<RecordHeader> headers,
                            std::int64_t max_bytes)
{
    std::string encoded;
    write_record(static_cast<std::int32_t>(records_.size()), 0, record.key, record.value, headers,
                 encoded);
    if (!records_.empty() &&
        std::cmp_greater(batch_header_bytes + bytes_ + encoded.size(), max_bytes))
        return false;
    bytes_ += encoded.size();
    records_.push_back(std::move(record));
    headers_.push_back(std::move(headers));
    return true;
}

BatchRef DeadLetterRecords::to_batch(sim::Instant timestamp) const
{
    BatchRef result;
    RecordBatch& batch = sim::own(result);
    batch.record_count = static_cast<std::int32_t>(records_.size());
    batch.base_timestamp = batch.max_timestamp = timestamp;
    batch.size_bytes = static_cast<std::uint32_t>(batch_header_bytes + bytes_);
    batch.contents = sim::share<DeadLetterRecords>(*this);
    return result;
}

KeyAndValue DeadLetterRecords::record(std::int32_t offset_delta) const
{
    return records_.at(static_cast<std::size_t>(offset_delta));
}

std::vector<RecordHeader> DeadLetterRecords::headers(std::int32_t offset_delta) const
{
    return headers_.at(static_cast<std::size_t>(offset_delta));
}

}  // namespace odradek::kafka::share
