#include "model/base/record_bytes/client_batch.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/record_bytes/batch_layout.h"
#include "model/base/record_bytes/client_payload.h"
#include "model/base/record_bytes/compression.h"
#include "model/base/record_bytes/message_set.h"
#include "model/base/record_bytes/record_cursor.h"

namespace odradek::kafka {

namespace {

constexpr std::int16_t first_produce_version_of_batches = 3;
constexpr std::int16_t first_produce_version_of_zstd = 7;
// Unlike Kafka, which lists all: a small compressed batch can contain millions of records.
constexpr std::size_t listed_record_errors_max = 10'000;

// ByteBufferLogInputStream.nextBatchSize. An incomplete batch is ignored, not corrupt.
bool starts_with_corrupt_batch(std::string_view bytes)
{
    if (bytes.size() < log_overhead)
        return false;
    return ByteReader(bytes.substr(sizeof(std::int64_t))).i32() < legacy_overhead ||
           (bytes.size() > magic_at && static_cast<unsigned char>(bytes[magic_at]) > 2);
}

// The checks of the request handler. `rest` follows the first batch.
Error check_produced_framing(BatchInFile const& header, std::string_view rest, std::int16_t version)
{
    if (header.magic != 2)
        return Error::invalid_record;
    if (header.codec() == Codec::zstd && version >= first_produce_version_of_batches &&
        version < first_produce_version_of_zstd)
        return Error::unsupported_compression_type;
    if (starts_with_corrupt_batch(rest))
        return Error::corrupt_message;
    return BatchReader(rest).next() ? Error::invalid_record : Error::none;
}

// The checks of the log, in Kafka's order.
Error check_produced_header(BatchInFile const& header)
{
    if (header.base_offset != 0)
        return Error::invalid_record;
    if (header.bytes.size() > decompressed_bytes_max)
        return Error::message_too_large;
    if (header.problem)
        return Error::corrupt_message;
    if (!header.codec())
        return Error::unknown_server_error;
    if (header.count <= 0 || header.count - 1 != header.last_offset_delta || header.control() ||
        (header.producer_id >= 0 && header.base_sequence < 0))
        return Error::invalid_record;
    return Error::none;
}

std::string with_consecutive_offsets(std::string_view records)
{
    std::string renumbered;
    RecordCursor cursor(records);
    RecordView record;
    for (std::int32_t place = 0; cursor.next(record); ++place)
        append_encoded_record(place, record.timestamp_delta, record.fields, renumbered);
    return renumbered;
}

// `header` refers to `bytes`, which are moved into the batch.
ClientBatch accept_produced_batch(BatchInFile header, std::string& bytes, std::uint64_t& budget)
{
    std::string_view records = header.bytes.substr(batch_header_bytes);
    std::string decompressed;
    if (auto const codec = static_cast<Codec>(header.codec_id()); codec != Codec::none) {
        if (auto rejection = decompress_client_records(codec, records, budget, decompressed))
            return std::move(*rejection);
        records = decompressed;
    }
    std::optional<RecordIndex> index = index_records(header, records);
    if (!index)
        return ClientBatch::log_error(Error::invalid_record);

    std::uint64_t const hash = index->contents_hash;
    bool const append_time = header.timestamp_type() == TimestampType::log_append_time;
    header.attributes &= ~append_time_attribute;
    BatchRef batch;
    if (index->has_valid_offsets(header.last_offset_delta)) {
        bytes.resize(header.bytes.size());
        if (append_time || header.max_timestamp != index->max_timestamp)
            set_max_timestamp(bytes, 0, TimestampType::create_time, index->max_timestamp);
        header.max_timestamp = index->max_timestamp;
        batch = wrap_client_bytes(header, std::move(bytes), std::move(*index));
    } else if (header.codec() != Codec::none) {
        // The offset deltas are invalid. Kafka tries to renumber compressed records, but fails
        // because it has skipped their keys and values.
        return ClientBatch::log_error(Error::unknown_server_error);
    } else {
        // Unlike Kafka, which stores uncompressed records with their invalid offset deltas.
        batch = encode_client_batch(header, with_consecutive_offsets(records));
    }
    if (append_time) {
        auto contents = sim::share<ExternalRecords>(external_records_of(*batch));
        sim::own(contents).sent_with_append_time = true;
        sim::own(batch).contents = std::move(contents);
    }
    return {.batch = std::move(batch), .contents_hash = hash};
}

std::string timestamp_error_message(RecordView const& record, std::int64_t ms,
                                    RecordRules const& rules)
{
    if (!rules.accepts_timestamp(ms))
        return fmt::format("Timestamp {} of message with offset {} is out of range. The timestamp "
                           "should be within [{}, {}]",
                           ms, record.offset_delta,
                           wrapping_difference(rules.now_ms, rules.before_max_ms),
                           wrapping_sum(rules.now_ms, rules.after_max_ms));
    return fmt::format("Invalid timestamp type in message DefaultRecord(offset={}, timestamp={}, "
                       "key={} bytes, value={} bytes). Producer should not set timestamp type to "
                       "LogAppendTime.",
                       record.offset_delta, ms, record.key.value_or("").size(),
                       record.value.value_or("").size());
}

std::string summary_of_record_errors(ClientBatch const& rejected, std::size_t total)
{
    if (rejected.error == Error::invalid_timestamp)
        return "One or more records have been rejected due to invalid timestamp";
    std::string list;
    for (std::size_t i = 0; i < std::min<std::size_t>(total, 3); ++i)
        list += fmt::format("{}RecordError(batchIndex={}, message='{}')", i == 0 ? "" : ", ",
                            rejected.record_errors[i].index, rejected.record_errors[i].message);
    return fmt::format("One or more records have been rejected due to {} record errors in total, "
                       "and only showing the first three errors at most: [{}]",
                       total, list);
}

}  // namespace

std::optional<ClientBatch> decompress_client_records(Codec codec, std::string_view bytes,
                                                     std::uint64_t& budget, std::string& records)
{
    std::uint64_t const limit = std::min(budget, decompressed_bytes_max);
    Decompressed result = limit == 0 ? Decompressed{{}, {}, true} : decompress(codec, bytes, limit);
    budget -= std::min<std::uint64_t>(budget, result.bytes.size());
    if (result.too_large) {
        ClientBatch rejection = ClientBatch::log_error(Error::message_too_large);
        rejection.error_message = "The request exceeds the decompressed size limit of odradek "
                                  "serve; send fewer or smaller records per request.";
        return rejection;
    }
    // Kafka's LZ4 reader supports only independent blocks.
    if (result.wrong ||
        (codec == Codec::lz4 && (bytes[lz4_flags_at] & lz4_independent_blocks) == 0))
        return ClientBatch::log_error(Error::unknown_server_error);
    records = std::move(result.bytes);
    return std::nullopt;
}

ClientBatch parse_client_batch(std::string bytes, std::int16_t produce_version,
                               std::uint64_t& decompression_budget)
{
    if (starts_with_corrupt_batch(bytes))
        return {.error = Error::corrupt_message};
    std::optional<BatchInFile> const header = BatchReader(bytes).next();
    if (!header)
        return {.error = Error::invalid_record};
    if (header->magic < 2 && produce_version < first_produce_version_of_batches)
        return parse_message_set(bytes, decompression_budget);
    std::string_view const rest = std::string_view(bytes).substr(header->bytes.size());
    if (Error const error = check_produced_framing(*header, rest, produce_version);
        error != Error::none)
        return {.error = error};
    if (Error const error = check_produced_header(*header); error != Error::none)
        return ClientBatch::log_error(error);
    return accept_produced_batch(*header, bytes, decompression_budget);
}

ClientBatch describe_rejected_records(RecordBatch const& batch, RecordRules const& rules,
                                      std::string_view partition)
{
    ClientBatch rejected = ClientBatch::log_error(rules.check(batch));
    if (rejected.error == Error::none)
        return {};
    std::string bytes;
    batch.write_to(bytes);
    std::string const records = uncompressed_records(valid_batch_header(bytes));
    std::string const no_key = fmt::format(
        "Compacted topic cannot accept message without key in topic partition {}", partition);
    RecordCursor cursor(records);
    RecordView record;
    std::size_t total = 0;
    for (std::int32_t place = 0; cursor.next(record); ++place) {
        Error const error = rules.check(batch, place);
        if (error == Error::none || ++total > listed_record_errors_max)
            continue;
        rejected.record_errors.push_back(
            {place, error == Error::invalid_record
                        ? no_key
                        : timestamp_error_message(record, batch.create_time_ms(place), rules)});
    }
    rejected.error_message = summary_of_record_errors(rejected, total);
    return rejected;
}

BatchRef restore_client_batch(std::string bytes)
{
    std::optional<BatchInFile> const header = BatchReader(bytes).next();
    if (!header || header->problem || header->bytes.size() != bytes.size() || !header->codec() ||
        header->control() || header->count < 0 || header->last_offset_delta < 0 ||
        header->base_offset < 0 || header->base_offset > INT64_MAX / 2)
        return {};
    Decompressed const records =
        decompress(static_cast<Codec>(header->codec_id()), header->bytes.substr(batch_header_bytes),
                   decompressed_bytes_max);
    std::optional<RecordIndex> index =
        records.wrong ? std::nullopt : index_records(*header, records.bytes);
    if (!index || !index->has_valid_offsets(header->last_offset_delta))
        return {};
    BatchRef batch = wrap_client_bytes(*header, std::move(bytes), std::move(*index));
    sim::own(batch).base_offset = Offset{header->base_offset};
    sim::own(batch).leader_epoch = Epoch{header->leader_epoch};
    return batch;
}

}  // namespace odradek::kafka
