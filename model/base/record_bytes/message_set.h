// Converts between record batches and the message sets (magic 0 and 1) that Kafka before 4.0
// accepts in Produce v0-2 and returns in Fetch v0-3. Source: LegacyRecord,
// AbstractLegacyRecordBatch, RecordsUtil.downConvert.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "model/base/record/record.h"
#include "model/base/record_bytes/client_batch.h"

namespace odradek::kafka {

// Accepts any bytes, and converts all messages to one batch. See parse_client_batch().
ClientBatch parse_message_set(std::string_view bytes, std::uint64_t& decompression_budget);

// Appends the records from offset `from` on, without their headers. A compressed batch is written
// whole, and a control batch is skipped. Message sets cannot use zstd, so the caller must refuse
// it.
void write_message_set(RecordBatch const& batch, int magic, Offset from, std::string& bytes);

}  // namespace odradek::kafka
