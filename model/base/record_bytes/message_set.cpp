#include "model/base/record_bytes/message_set.h"

#include <utility>

#include "model/base/record_bytes/batch_layout.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/client_payload.h"
#include "model/base/record_bytes/compression.h"
#include "model/base/record_bytes/crc32c.h"
#include "model/base/record_bytes/record_cursor.h"
#include "model/base/record_bytes/record_writer.h"

namespace odradek::kafka {

namespace {

struct LegacyMessage {
    int magic{0};
    int attributes{0};
    std::int64_t timestamp{no_record_timestamp};
    std::optional<std::string_view> key{};
    std::optional<std::string_view> value{};

    Codec codec() const { return static_cast<Codec>(attributes & codec_attribute_mask); }
};

class LegacyMessageReader {
public:
    explicit LegacyMessageReader(std::string_view bytes) : in_(bytes) {}

    // Empty at the end, at an incomplete message and at a corrupt one.
    std::optional<LegacyMessage> next();
    bool corrupt() const { return corrupt_; }

private:
    ByteReader in_;
    bool corrupt_{false};
};

std::optional<LegacyMessage> LegacyMessageReader::next()
{
    in_.i64();  // The offset is assigned by the broker.
    std::int32_t const size = in_.i32();
    corrupt_ = in_.good() && size < legacy_overhead;
    std::string_view const bytes = in_.take(static_cast<std::uint32_t>(size), "a message");
    if (corrupt_ || !in_.good())
        return std::nullopt;
    ByteReader body(bytes);
    std::uint32_t const checksum = body.u32();
    LegacyMessage message{body.i8(), body.i8()};
    if (message.magic == 1)
        message.timestamp = body.i64();
    for (auto* const field : {&message.key, &message.value})
        if (std::int32_t const length = body.i32(); length >= 0)
            *field = body.take(static_cast<std::uint64_t>(length), "a key or value");
    corrupt_ = !body.good() || checksum != crc32_ieee(bytes.substr(sizeof checksum));
    return corrupt_ ? std::nullopt : std::optional(message);
}

void append_legacy_message(std::int64_t offset, LegacyMessage const& message, std::string& bytes)
{
    std::string body{static_cast<char>(message.magic), static_cast<char>(message.attributes)};
    if (message.magic == 1)
        put_i64(body, message.timestamp);
    for (auto const& field : {message.key, message.value}) {
        put_i32(body, field ? static_cast<std::int32_t>(field->size()) : -1);
        body += field.value_or("");
    }
    put_i64(bytes, offset);
    put_i32(bytes, static_cast<std::int32_t>(sizeof(std::uint32_t) + body.size()));
    put_u32(bytes, crc32_ieee(body));
    bytes += body;
}

// KIP-57: with magic 0, the LZ4 header checksum wrongly includes the magic number, and the broker
// ignores it. liblz4 does not, so the descriptor is replaced with one for the largest block size.
std::string with_valid_lz4_descriptor(std::string frame)
{
    if (frame.size() <= lz4_flags_at)
        return frame;
    bool const block_checksums = (frame[lz4_flags_at] & 0x10) != 0;
    bool const content_size = (frame[lz4_flags_at] & 0x08) != 0;
    frame.replace(lz4_flags_at, content_size ? 11 : 3,
                  block_checksums ? "\x70\x70\x72" : "\x60\x70\x73");
    return frame;
}

// That wrong checksum, for the descriptor that lz4_by_library() writes.
constexpr char legacy_lz4_header_checksum = 0x1a;

// `bytes` must contain only uncompressed messages with the given magic.
ClientBatch convert_legacy_messages(std::string_view bytes, int magic, Codec codec)
{
    BatchInFile header;
    std::string records;
    LegacyMessageReader reader(bytes);
    while (std::optional<LegacyMessage> const message = reader.next()) {
        if (message->magic != magic || message->codec() != Codec::none)
            return ClientBatch::log_error(Error::invalid_record);
        if (message->timestamp < no_record_timestamp)
            return ClientBatch::log_error(Error::unknown_server_error);
        if (header.count == 0)
            header.base_timestamp = message->timestamp;
        write_record(header.count++, wrapping_difference(message->timestamp, header.base_timestamp),
                     std::optional<std::string>(message->key),
                     std::optional<std::string>(message->value), {}, records);
    }
    if (reader.corrupt())
        return ClientBatch::log_error(Error::corrupt_message);
    if (header.count == 0)
        return ClientBatch::log_error(Error::invalid_record);
    header.attributes = static_cast<std::int16_t>(codec);
    header.last_offset_delta = header.count - 1;
    return {.batch = encode_client_batch(header, records)};
}

}  // namespace

ClientBatch parse_message_set(std::string_view bytes, std::uint64_t& decompression_budget)
{
    if (bytes.size() > decompressed_bytes_max)
        return ClientBatch::log_error(Error::message_too_large);
    LegacyMessageReader reader(bytes);
    std::optional<LegacyMessage> const first = reader.next();
    if (!first)
        return ClientBatch::log_error(Error::corrupt_message);
    Codec const codec = first->codec();
    if (codec == Codec::none)
        return convert_legacy_messages(bytes, first->magic, codec);

    // A compressed set is a single wrapper whose value contains the messages.
    bool const has_more = reader.next().has_value();
    if (reader.corrupt())
        return ClientBatch::log_error(Error::corrupt_message);
    if (codec > Codec::zstd)
        return ClientBatch::log_error(Error::unknown_server_error);
    if (has_more || codec == Codec::zstd || !first->value)
        return ClientBatch::log_error(Error::invalid_record);
    std::string compressed(*first->value);
    if (codec == Codec::lz4 && first->magic == 0)
        compressed = with_valid_lz4_descriptor(std::move(compressed));
    std::string inner;
    if (auto rejection = decompress_client_records(codec, compressed, decompression_budget, inner))
        return std::move(*rejection);
    return convert_legacy_messages(inner, first->magic, codec);
}

void write_message_set(RecordBatch const& batch, int magic, Offset from, std::string& bytes)
{
    if (batch.control || batch.record_count == 0)
        return;
    std::string encoded;
    batch.write_to(encoded);
    std::string const records = uncompressed_records(valid_batch_header(encoded));
    bool const compressed = batch.codec != Codec::none;
    bool const append_time = magic == 1 && batch.timestamp_type == TimestampType::log_append_time;
    int const attributes = append_time ? append_time_attribute : 0;
    // KIP-31: with magic 1, the offsets inside a wrapper are relative.
    Offset const base = compressed && magic == 1 ? batch.offset(0) : Offset{0};

    std::string inner;
    RecordCursor cursor(records);
    RecordView record;
    for (std::int32_t place = 0; cursor.next(record); ++place)
        if (compressed || batch.offset(place) >= from)
            append_legacy_message(
                batch.offset(place) - base,
                {magic, attributes, batch.timestamp_ms(place), record.key, record.value},
                compressed ? inner : bytes);
    if (!compressed)
        return;
    std::string value = compress(batch.codec, inner);
    if (batch.codec == Codec::lz4 && magic == 0)
        value[lz4_flags_at + 2] = legacy_lz4_header_checksum;
    append_legacy_message(
        batch.offset(batch.record_count - 1).value,
        {magic, attributes | static_cast<int>(batch.codec), batch.max_timestamp_ms(), {}, value},
        bytes);
}

}  // namespace odradek::kafka
