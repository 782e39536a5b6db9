#include "model/base/record/record.h"

#include <algorithm>

#include "model/base/record/external_records.h"
#include "model/base/record/stored_records.h"
#include "model/base/record_bytes/batch_writer.h"
#include "model/base/record_bytes/compression_model.h"
#include "sim/ensure.h"
#include "sim/storage/storage.h"

namespace odradek::kafka {

KeyAndValue BatchContents::record(std::int32_t) const { return {}; }

Offset BatchContents::write_snapshot(Offset base, Epoch, sim::Instant, std::string&) const
{
    return base;
}

std::int64_t RecordTimes::at(std::int32_t offset_delta) const
{
    auto const after = std::upper_bound(
        runs.begin(), runs.end(), offset_delta,
        [](std::int32_t delta, TimeRun const& run) { return delta < run.offset_delta; });
    ENSURE(after != runs.begin(), "a batch's first timestamp is that of its first record");
    return (after - 1)->ms;
}

// DefaultRecordBatch.incrementSequence: from 2^31-1 on to 0.
std::int32_t RecordBatch::sequence(std::int32_t place) const
{
    if (base_sequence < 0)
        return -1;
    return static_cast<std::int32_t>((static_cast<std::uint32_t>(base_sequence) +
                                      static_cast<std::uint32_t>(offset_delta(place))) &
                                     0x7fffffff);
}

std::int64_t RecordBatch::create_time_ms(std::int32_t place) const
{
    if (is_stored(*this))
        return stored_time_ms(*this, place);
    return times ? times->at(offset_delta(place)) : base_timestamp.ms();
}

std::int64_t RecordBatch::timestamp_ms(std::int32_t place) const
{
    return timestamp_type == TimestampType::log_append_time ? max_timestamp.ms()
                                                            : create_time_ms(place);
}

std::optional<std::uint64_t> RecordBatch::key(std::int32_t place) const
{
    if (!shape || !shape->keyed())
        return std::nullopt;
    if (shape->has_mixed_keys() && shape->omits_key(record(place).number))
        return std::nullopt;
    if (shape->keys() == RecordShape::Keys::by_number)
        return shape->key_by_number(record(place).number);
    return keys->keys[static_cast<std::size_t>(offset_delta(place))];
}

std::int32_t RecordBatch::key_bytes(std::int32_t place) const
{
    if (external())
        return external_records_of(*this).key_size_at(place);
    return shape ? shape->key_bytes(record(place).number) : null_bytes;
}

std::int32_t RecordBatch::value_bytes(std::int32_t place) const
{
    if (shape)
        return shape->value_bytes(record(place).number);
    return is_stored(*this) ? static_cast<std::int32_t>(stored_record_bytes(*this)) : 0;
}

std::string RecordBatch::key_text(std::int32_t place) const
{
    if (external())
        return external_records_of(*this).key_at(place).value_or("");
    auto const number = key(place);
    if (!number)
        return {};
    GivenRecord const* const given = shape->given_record(record(place).number);
    return given != nullptr ? *given->key : shape->key_text(*number);
}

std::string RecordBatch::value_text(std::int32_t place) const
{
    std::string bytes;
    if (shape)
        shape->write_value(facts(place), bytes);
    return bytes;
}

std::vector<RecordHeader> RecordBatch::headers(std::int32_t place) const
{
    return shape ? shape->headers(facts(place)) : std::vector<RecordHeader>{};
}

std::uint32_t RecordBatch::record_size(std::int32_t place) const
{
    return record_bytes(offset_delta(place), create_time_ms(place) - disk_base_timestamp().ms(),
                        key_bytes(place), value_bytes(place),
                        shape ? shape->header_bytes(record(place).number) : 1);
}

void RecordBatch::compute_size()
{
    std::uint64_t raw = 0;
    std::uint64_t values = 0;
    if (contents) {
        auto const length = [](std::optional<std::string> const& field) {
            return field ? static_cast<std::int32_t>(field->size()) : null_bytes;
        };
        for (std::int32_t place = 0; place < record_count; ++place) {
            KeyAndValue const is = contents->record(offset_delta(place));
            std::vector<RecordHeader> const all = contents->headers(offset_delta(place));
            std::uint32_t header_bytes = varint_bytes(static_cast<std::int64_t>(all.size()));
            for (RecordHeader const& one : all)
                header_bytes += field_bytes(length(one.key)) + field_bytes(length(one.value));
            raw += record_bytes(offset_delta(place),
                                create_time_ms(place) - disk_base_timestamp().ms(), length(is.key),
                                length(is.value), header_bytes);
        }
        size_bytes = static_cast<std::uint32_t>(batch_header_bytes + raw);
        return;
    }
    for (std::int32_t place = 0; place < record_count; ++place) {
        raw += record_size(place);
        values += static_cast<std::uint64_t>(std::max(value_bytes(place), 0));
    }
    Compressible const is = compressible(shape.get(), raw, values, record_count);
    size_bytes = static_cast<std::uint32_t>(batch_header_bytes + compressed_bytes(codec, is));
}

void RecordBatch::write_to(std::string& bytes) const
{
    if (is_stored(*this))
        throw sim::StorageError({}, "stored data has a size, but no bytes that could be read",
                                "choose a later segment, or remove \"stored\" from the topic");
    write_batch(*this, bytes);
}

sim::Ref<RecordBatch> RecordBatch::stamped(Offset base, Epoch epoch,
                                           std::optional<sim::Instant> append_time) const
{
    auto* batch = new RecordBatch(*this);
    batch->base_offset = base;
    batch->leader_epoch = epoch;
    if (append_time) {
        batch->timestamp_type = TimestampType::log_append_time;
        batch->max_timestamp = *append_time;
    }
    return sim::Ref<RecordBatch>(batch);
}

sim::Ref<RecordBatch> RecordBatch::rotten() const
{
    auto* batch = new RecordBatch(*this);
    batch->damaged = true;
    return sim::Ref<RecordBatch>(batch);
}

sim::Ref<RecordBatch> RecordBatch::recompressed(Codec with) const
{
    ENSURE(from_producer(), "only records of producers are compressed");
    auto* batch = new RecordBatch(*this);
    sim::Ref<RecordBatch> made(batch);
    batch->codec = with;
    if (external())
        return external_payload_of(*this).rewrite(*batch, {});
    batch->compute_size();
    return made;
}

// For a checker's copy of an external batch. It has no payload to encode, so its size stays.
static void drop_stripped_records(RecordBatch& batch, std::vector<std::int32_t> const& places)
{
    auto contents = sim::share<ExternalRecords>(external_records_of(batch));
    KeyTable::Builder keys(static_cast<std::size_t>(batch.record_count));
    std::vector<std::int32_t> deltas;
    for (std::int32_t place = 0; place < batch.record_count; ++place)
        if (!std::binary_search(places.begin(), places.end(), place)) {
            keys.add(contents->key_at(place), batch.tombstone(place));
            deltas.push_back(batch.offset_delta(place));
        }
    sim::own(contents).keys = keys.finish();
    batch.contents = std::move(contents);
    batch.kept = sim::share<KeptRecords>(batch.last_offset_delta(), std::move(deltas));
    batch.record_count = static_cast<std::int32_t>(batch.kept->offset_deltas.size());
}

sim::Ref<RecordBatch> RecordBatch::without(std::vector<std::int32_t> const& places,
                                           std::optional<sim::Instant> horizon) const
{
    auto* batch = new RecordBatch(*this);
    sim::Ref<RecordBatch> const made(batch);
    if (places.empty() && (!horizon || delete_horizon))
        return made;
    if (!delete_horizon)
        batch->delete_horizon = horizon;
    if (external() && external_records_of(*this).payload)
        return external_payload_of(*this).rewrite(*batch, places);
    if (external()) {
        drop_stripped_records(*batch, places);
        return made;
    }
    std::vector<std::int32_t> left;
    auto dropped = places.begin();
    std::int64_t max_ms = 0;
    for (std::int32_t place = 0; place < record_count; ++place) {
        if (dropped != places.end() && *dropped == place) {
            ++dropped;
            continue;
        }
        max_ms = left.empty() ? timestamp_ms(place) : std::max(max_ms, timestamp_ms(place));
        left.push_back(offset_delta(place));
    }
    ENSURE(dropped == places.end(), "records are dropped in order, from a batch that has them");
    batch->record_count = static_cast<std::int32_t>(left.size());
    if (left.empty()) {
        // DefaultRecordBatch.writeEmptyHeader: not compressed, no horizon, the maximum stays.
        batch->codec = Codec::none;
        batch->delete_horizon.reset();
        batch->kept = sim::share<KeptRecords>(last_offset_delta(), std::move(left));
        batch->size_bytes = static_cast<std::uint32_t>(batch_header_bytes);
        return made;
    }
    // What is written anew counts from the time of its first record; records that bear the time of
    // the append lose their own.
    if (timestamp_type == TimestampType::log_append_time) {
        batch->base_timestamp = max_timestamp;
        batch->times = {};
    } else {
        if (times)
            batch->base_timestamp = sim::Instant{times->at(left.front()) * std::int64_t{1'000'000}};
        if (max_ms != max_timestamp.ms())
            batch->max_timestamp = sim::Instant{max_ms * std::int64_t{1'000'000}};
    }
    batch->kept = sim::share<KeptRecords>(last_offset_delta(), std::move(left));
    batch->compute_size();
    return made;
}

}  // namespace odradek::kafka
