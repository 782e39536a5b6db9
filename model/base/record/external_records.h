// The contents of a batch from an external client, and the rules that a log applies to its records.
// Source: LogValidator.validateKey and validateTimestamp.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/record/key_table.h"
#include "model/base/record/record.h"

namespace odradek::kafka {

inline constexpr std::int64_t no_record_timestamp = -1;

// A client can send any int64. The limit (the year 2255) keeps differences of Instants in range.
constexpr sim::Instant clamped_timestamp(std::int64_t ms)
{
    return {std::clamp<std::int64_t>(ms, no_record_timestamp, 9'000'000'000'000) * 1'000'000};
}

// The bytes of a batch. model/base/record_bytes implements it.
class BatchPayload : public sim::Shared {
public:
    virtual void write(RecordBatch const& batch, std::string& bytes) const = 0;
    // Re-encodes `batch` with its current codec and delete horizon, without the records at the
    // `dropped` places (ascending). A place is a record's index in the batch.
    virtual BatchRef rewrite(RecordBatch const& batch,
                             std::vector<std::int32_t> const& dropped) const = 0;
};

// Unlike other contents, these are replaced when compaction removes records. Read the records
// through RecordBatch, compaction_key() or decode_records(), not through record() and key().
class ExternalRecords final : public BatchContents {
public:
    ~ExternalRecords() override;

    std::uint64_t size() const override { return uncompressed_bytes; }
    std::optional<std::string> key_at(std::int32_t place) const
    {
        return keys ? keys->key(place) : std::nullopt;
    }
    std::int32_t key_size_at(std::int32_t place) const;

    std::uint32_t checksum{0};
    std::uint32_t uncompressed_bytes{0};
    std::int64_t max_timestamp_ms{no_record_timestamp};
    bool sent_with_append_time{false};  // The client set the LogAppendTime attribute.
    sim::Ref<KeyTable> keys;            // Empty if there are no keys and no tombstones.
    sim::Ref<BatchPayload> payload;     // Empty after without_payload().
    mutable BatchRef stripped;          // Caches the last result of without_payload().
};

inline ExternalRecords const& external_records_of(RecordBatch const& batch)
{
    return static_cast<ExternalRecords const&>(*batch.contents);
}

// The batch must be external, and must not come from without_payload().
BatchPayload const& external_payload_of(RecordBatch const& batch);

struct RecordRules {
    bool compacted{false};
    TimestampType timestamp_type{TimestampType::create_time};
    std::int64_t now_ms{0};
    std::int64_t before_max_ms{INT64_MAX};
    std::int64_t after_max_ms{INT64_MAX};

    bool accepts_timestamp(std::int64_t ms) const;
    // For one record, or all records, of an external batch: none, invalid_record (no key) or
    // invalid_timestamp.
    Error check(RecordBatch const& batch, std::int32_t place) const;
    Error check(RecordBatch const& batch) const;
};

}  // namespace odradek::kafka
