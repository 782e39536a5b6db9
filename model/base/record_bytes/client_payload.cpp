#include "model/base/record_bytes/client_payload.h"

#include <algorithm>
#include <utility>

#include "model/base/record_bytes/batch_layout.h"
#include "model/base/record_bytes/batch_writer.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/compression.h"
#include "model/base/record_bytes/crc32c.h"
#include "model/base/record_bytes/record_cursor.h"
#include "sim/ensure.h"
#include "sim/random/words.h"

namespace odradek::kafka {

namespace {

template <class Number>
void overwrite_number(std::string& bytes, std::size_t at, Number number)
{
    std::string encoded;
    put_bytes(encoded, static_cast<std::uint64_t>(number), sizeof number);
    encoded.copy(&bytes[at], encoded.size());
}

void update_batch_checksum(std::string& bytes, std::size_t begin)
{
    overwrite_number(bytes, begin + crc_at,
                     crc32c(std::string_view(bytes).substr(begin + attributes_at)));
}

std::uint64_t hash_with_field(std::uint64_t hash, std::optional<std::string_view> const& field)
{
    return sim::mix64(hash +
                      (field ? std::uint64_t{field->size()} << 32 | crc32c(*field) : UINT64_MAX));
}

class ClientPayload final : public BatchPayload {
public:
    explicit ClientPayload(std::string bytes) : bytes_(std::move(bytes)) {}

    void write(RecordBatch const& batch, std::string& bytes) const override;
    BatchRef rewrite(RecordBatch const& batch,
                     std::vector<std::int32_t> const& dropped) const override;

private:
    std::string bytes_;
};

void ClientPayload::write(RecordBatch const& batch, std::string& bytes) const
{
    std::size_t const begin = bytes.size();
    bytes += bytes_;
    overwrite_number<std::int64_t>(bytes, begin, batch.base_offset.value);
    overwrite_number<std::int32_t>(bytes, begin + log_overhead, batch.leader_epoch.value);
    if (batch.timestamp_type == TimestampType::log_append_time)
        set_max_timestamp(bytes, begin, batch.timestamp_type, batch.max_timestamp_ms());
    if (batch.damaged)
        bytes[begin + crc_at] ^= 1;
}

BatchRef ClientPayload::rewrite(RecordBatch const& batch,
                                std::vector<std::int32_t> const& dropped) const
{
    BatchInFile header = valid_batch_header(bytes_);
    std::string const source = uncompressed_records(header);
    header.count = 0;
    header.base_timestamp = no_record_timestamp;
    header.max_timestamp = batch.max_timestamp_ms();

    std::string records;
    RecordCursor cursor(source);
    RecordView record;
    for (std::int32_t place = 0; cursor.next(record); ++place) {
        if (std::binary_search(dropped.begin(), dropped.end(), place))
            continue;
        std::int64_t const ms = batch.timestamp_ms(place);
        if (header.count++ == 0)
            header.base_timestamp = batch.delete_horizon ? batch.delete_horizon->ms() : ms;
        append_encoded_record(record.offset_delta, wrapping_difference(ms, header.base_timestamp),
                              record.fields, records);
    }
    header.attributes = batch_attributes(batch);
    if (header.count == 0)
        header.attributes &= ~(codec_attribute_mask | delete_horizon_attribute);

    BatchRef result = encode_client_batch(header, records);
    RecordBatch& rewritten = sim::own(result);
    rewritten.base_offset = batch.base_offset;
    rewritten.leader_epoch = batch.leader_epoch;
    rewritten.damaged = batch.damaged;
    rewritten.client = batch.client;
    rewritten.first_number = batch.first_number;
    return result;
}

}  // namespace

bool RecordIndex::has_valid_offsets(std::int32_t last_offset_delta) const
{
    std::int32_t previous = -1;
    for (std::int32_t const delta : offset_deltas)
        if (delta <= std::exchange(previous, delta))
            return false;
    return previous <= last_offset_delta;
}

// Every produced record passes through this loop.
[[gnu::flatten]] std::optional<RecordIndex> index_records(BatchInFile const& header,
                                                          std::string_view records)
{
    RecordIndex index;
    std::size_t const expected =
        std::min(static_cast<std::size_t>(header.count), records.size() / record_bytes(0, 0, 0, 0));
    index.offset_deltas.reserve(expected);
    KeyTable::Builder keys(expected);
    RecordCursor cursor(records);
    RecordView record;
    for (std::int32_t place = 0; place < header.count; ++place) {
        if (!cursor.next(record))
            return std::nullopt;
        keys.add(record.key, !record.value);
        index.contents_hash =
            hash_with_field(hash_with_field(index.contents_hash, record.key), record.value);
        index.offset_deltas.push_back(record.offset_delta);
        std::int64_t const ms = wrapping_sum(header.base_timestamp, record.timestamp_delta);
        if (place == 0 || ms != index.times.back().ms) {
            index.times.push_back({place == 0 ? 0 : record.offset_delta, ms});
            index.max_timestamp = std::max(index.max_timestamp, ms);
        }
    }
    if (!cursor.at_end())
        return std::nullopt;
    index.keys = keys.finish();
    index.times.shrink_to_fit();
    index.uncompressed_bytes = static_cast<std::uint32_t>(records.size());
    return index;
}

BatchRef wrap_client_bytes(BatchInFile const& header, std::string bytes, RecordIndex index)
{
    BatchRef result;
    RecordBatch& batch = sim::own(result);
    batch.record_count = header.count;
    if (header.count - 1 != header.last_offset_delta)
        batch.kept =
            sim::share<KeptRecords>(header.last_offset_delta, std::move(index.offset_deltas));
    batch.size_bytes = static_cast<std::uint32_t>(bytes.size());
    // Kafka ignores the other three fields unless there is a producer ID.
    if (header.producer_id >= 0) {
        batch.producer_id = ProducerId{header.producer_id};
        batch.producer_epoch = header.producer_epoch;
        batch.base_sequence = header.base_sequence;
        batch.transactional = header.transactional();
    }
    batch.codec = static_cast<Codec>(header.codec_id());
    batch.timestamp_type = header.timestamp_type();
    std::int64_t const first_ms = index.times.empty() ? no_record_timestamp : index.times[0].ms;
    batch.base_timestamp = clamped_timestamp(first_ms);
    batch.max_timestamp = clamped_timestamp(header.max_timestamp);
    if (header.has_delete_horizon())
        batch.delete_horizon = clamped_timestamp(header.base_timestamp);
    if (index.times.size() > 1 || batch.base_timestamp.ms() != first_ms)
        batch.times = sim::share<RecordTimes>(std::move(index.times));

    sim::Ref<ExternalRecords> contents;
    ExternalRecords& records = sim::own(contents);
    records.checksum = ByteReader(std::string_view(bytes).substr(crc_at)).u32();
    records.uncompressed_bytes = index.uncompressed_bytes;
    records.max_timestamp_ms = header.max_timestamp;
    records.keys = std::move(index.keys);
    bytes.shrink_to_fit();
    records.payload = sim::share<ClientPayload>(std::move(bytes));
    batch.contents = std::move(contents);
    batch.has_external_records = true;
    return result;
}

BatchRef encode_client_batch(BatchInFile header, std::string_view records)
{
    std::optional<RecordIndex> index = index_records(header, records);
    ENSURE(index, "re-encoded records must be well-formed");
    if (header.count != 0)
        header.max_timestamp = index->max_timestamp;
    std::string const body = compress(static_cast<Codec>(header.codec_id()), records);
    std::string bytes;
    bytes.reserve(batch_header_bytes + body.size());
    put_i64(bytes, 0);
    put_i32(bytes, static_cast<std::int32_t>(batch_header_bytes - log_overhead + body.size()));
    put_i32(bytes, header.leader_epoch);
    put_i8(bytes, header.magic);
    put_u32(bytes, 0);
    put_i16(bytes, header.attributes);
    put_i32(bytes, header.last_offset_delta);
    put_i64(bytes, header.base_timestamp);
    put_i64(bytes, header.max_timestamp);
    put_i64(bytes, header.producer_id);
    put_i16(bytes, header.producer_epoch);
    put_i32(bytes, header.base_sequence);
    put_i32(bytes, header.count);
    bytes += body;
    update_batch_checksum(bytes, 0);
    return wrap_client_bytes(header, std::move(bytes), std::move(*index));
}

void append_encoded_record(std::int32_t offset_delta, std::int64_t timestamp_delta,
                           std::string_view fields, std::string& records)
{
    put_varint(records, static_cast<std::int64_t>(1 + varint_bytes(timestamp_delta) +
                                                  varint_bytes(offset_delta) + fields.size()));
    put_i8(records, 0);
    put_varint(records, timestamp_delta);
    put_varint(records, offset_delta);
    records += fields;
}

void set_max_timestamp(std::string& bytes, std::size_t begin, TimestampType type, std::int64_t ms)
{
    char& attributes = bytes[begin + attributes_at + 1];
    attributes = static_cast<char>(type == TimestampType::log_append_time
                                       ? attributes | append_time_attribute
                                       : attributes & ~append_time_attribute);
    overwrite_number(bytes, begin + max_timestamp_at, ms);
    update_batch_checksum(bytes, begin);
}

std::string uncompressed_records(BatchInFile const& header)
{
    Decompressed result = decompress(static_cast<Codec>(header.codec_id()),
                                     header.bytes.substr(batch_header_bytes), UINT32_MAX);
    ENSURE(!result.wrong, "a validated batch must decompress");
    return std::move(result.bytes);
}

BatchInFile valid_batch_header(std::string_view bytes)
{
    std::optional<BatchInFile> header = BatchReader(bytes).next();
    ENSURE(header, "a validated batch must have a header");
    return std::move(*header);
}

}  // namespace odradek::kafka
