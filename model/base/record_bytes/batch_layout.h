// Where the fields of a record batch of magic 2 are, in bytes from its start.
// Source: org.apache.kafka.common.record.DefaultRecordBatch.
#pragma once

#include <cstdint>

namespace odradek::kafka {

// Base offset and length, which the length leaves out.
inline constexpr std::uint64_t log_overhead = 12;
inline constexpr std::uint64_t magic_at = 16;
inline constexpr std::uint64_t crc_at = 17;
inline constexpr std::uint64_t attributes_at = 21;  // The checksum guards all from here on.
inline constexpr std::uint64_t max_timestamp_at = 35;

inline constexpr int codec_attribute_mask = 0x07;
inline constexpr int append_time_attribute = 0x08;
inline constexpr int delete_horizon_attribute = 0x40;

// The smallest valid length: that of an empty message with magic 0.
inline constexpr std::int32_t legacy_overhead = 14;

}  // namespace odradek::kafka
