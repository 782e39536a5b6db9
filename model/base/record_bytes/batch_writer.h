// Batches as bytes: format v2, exactly as Kafka writes it. Source:
// org.apache.kafka.common.record.DefaultRecordBatch, DefaultRecord, MemoryRecordsBuilder.
#pragma once

#include <string>
#include <vector>

#include "model/base/record/record.h"
#include "model/base/record_bytes/batch_reader.h"

namespace odradek::kafka {

// Appends batch.size_bytes bytes.
void write_batch(RecordBatch const& batch, std::string& bytes);

std::int16_t batch_attributes(RecordBatch const& batch);

// The records of any kind of batch, by place, as a consumer would decode them.
std::vector<RecordInFile> decode_records(RecordBatch const& batch);

}  // namespace odradek::kafka
