#include "model/base/record/external_records.h"

#include <tuple>

#include "sim/ensure.h"

namespace odradek::kafka {

// Once the payload is gone only checkers refer to the keys, and they rarely read them.
ExternalRecords::~ExternalRecords()
{
    stripped = {};
    if (payload && keys && !keys.sole())
        keys->spill();
}

std::int32_t ExternalRecords::key_size_at(std::int32_t place) const
{
    std::optional<std::string> const bytes = key_at(place);
    return bytes ? static_cast<std::int32_t>(bytes->size()) : null_bytes;
}

BatchPayload const& external_payload_of(RecordBatch const& batch)
{
    sim::Ref<BatchPayload> const& payload = external_records_of(batch).payload;
    ENSURE(payload, "an external batch must have its payload to be encoded");
    return *payload;
}

std::uint32_t RecordBatch::external_checksum() const { return external_records_of(*this).checksum; }

std::int64_t RecordBatch::external_max_timestamp_ms() const
{
    return timestamp_type == TimestampType::log_append_time
               ? max_timestamp.ms()
               : external_records_of(*this).max_timestamp_ms;
}

bool RecordBatch::external_tombstone(std::int32_t place) const
{
    sim::Ref<KeyTable> const& table = external_records_of(*this).keys;
    return table && table->tombstone(place);
}

BatchRef external_without_payload(RecordBatch const& batch)
{
    ExternalRecords const& records = external_records_of(batch);
    if (!records.payload)
        return BatchRef(&batch);
    // Batches that share their contents differ only in these fields.
    auto const stamp = [](RecordBatch const& stamped) {
        return std::tie(stamped.base_offset, stamped.leader_epoch, stamped.timestamp_type,
                        stamped.max_timestamp, stamped.damaged, stamped.client,
                        stamped.first_number);
    };
    if (records.stripped && stamp(*records.stripped) == stamp(batch))
        return records.stripped;
    BatchRef copy = sim::share<RecordBatch>(batch);
    if (records.stripped) {
        sim::own(copy).contents = records.stripped->contents;
    } else {
        auto contents = sim::share<ExternalRecords>(records);
        sim::own(contents).payload = {};
        sim::own(copy).contents = std::move(contents);
    }
    return records.stripped = copy;
}

bool RecordRules::accepts_timestamp(std::int64_t ms) const
{
    if (timestamp_type == TimestampType::log_append_time || ms == no_record_timestamp)
        return true;
    std::uint64_t const distance = static_cast<std::uint64_t>(std::max(ms, now_ms)) -
                                   static_cast<std::uint64_t>(std::min(ms, now_ms));
    return distance <= static_cast<std::uint64_t>(ms < now_ms ? before_max_ms : after_max_ms);
}

Error RecordRules::check(RecordBatch const& batch, std::int32_t place) const
{
    if (compacted && batch.key_bytes(place) == null_bytes)
        return Error::invalid_record;
    std::int64_t const ms = batch.create_time_ms(place);
    bool const wrong_type =
        external_records_of(batch).sent_with_append_time &&
        (timestamp_type == TimestampType::log_append_time || ms == no_record_timestamp);
    return wrong_type || !accepts_timestamp(ms) ? Error::invalid_timestamp : Error::none;
}

Error RecordRules::check(RecordBatch const& batch) const
{
    // Usually only the distinct timestamps need a check.
    auto const accepted = [this](TimeRun const& run) { return accepts_timestamp(run.ms); };
    if (!compacted && !external_records_of(batch).sent_with_append_time &&
        (batch.times ? std::all_of(batch.times->runs.begin(), batch.times->runs.end(), accepted)
                     : accepts_timestamp(batch.base_timestamp.ms())))
        return Error::none;
    Error result = Error::none;
    for (std::int32_t place = 0; place < batch.record_count; ++place) {
        Error const error = check(batch, place);
        if (error == Error::invalid_timestamp)
            return error;
        if (error != Error::none)
            result = error;
    }
    return result;
}

}  // namespace odradek::kafka
