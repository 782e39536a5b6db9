// Turns the bytes of a v2 batch into an external RecordBatch, and re-encodes them for compaction
// and recompression. Source: DefaultRecordBatch, MemoryRecords.filterTo.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/record/external_records.h"
#include "model/base/record_bytes/batch_reader.h"

namespace odradek::kafka {

// The result of one pass over the records of a batch.
struct RecordIndex {
    sim::Ref<KeyTable> keys;
    std::vector<TimeRun> times;
    std::vector<std::int32_t> offset_deltas;
    std::int64_t max_timestamp{no_record_timestamp};
    std::uint32_t uncompressed_bytes{0};
    std::uint64_t contents_hash{0};  // Covers only the keys and values.

    // Whether the offset deltas ascend strictly within [0, last_offset_delta].
    bool has_valid_offsets(std::int32_t last_offset_delta) const;
};

// `records` are uncompressed. Empty if they are malformed, or do not match the header's count.
std::optional<RecordIndex> index_records(BatchInFile const& header, std::string_view records);

// `bytes` is the whole batch, with valid offsets. `header.bytes` is not used.
BatchRef wrap_client_bytes(BatchInFile const& header, std::string bytes, RecordIndex index);

// Compresses well-formed records, and computes the size, maximum timestamp and checksum.
BatchRef encode_client_batch(BatchInFile header, std::string_view records);

// `fields` is RecordView::fields.
void append_encoded_record(std::int32_t offset_delta, std::int64_t timestamp_delta,
                           std::string_view fields, std::string& records);

// Updates the attribute, the timestamp and the checksum of the batch that extends from `begin` to
// the end of `bytes`.
void set_max_timestamp(std::string& bytes, std::size_t begin, TimestampType type, std::int64_t ms);

// The uncompressed records of a valid batch.
std::string uncompressed_records(BatchInFile const& header);

// The header of a valid batch. It refers to `bytes`.
BatchInFile valid_batch_header(std::string_view bytes);

}  // namespace odradek::kafka
