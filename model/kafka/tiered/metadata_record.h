// The records of __remote_log_metadata. Sources: RemoteLogSegmentMetadataRecord,
// RemoteLogSegmentMetadataUpdateRecord, RemoteLogMetadataSerde.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/tiered.h"
#include "model/base/record/record.h"

namespace odradek::kafka::tiered {

// In Kafka's format, only the record for COPY_SEGMENT_STARTED carries the full segment metadata.
// The others carry only the segment's ID.
struct MetadataRecord {
    RemoteSegmentRef segment;
    RemoteSegmentState state{};
    BrokerId broker;
    sim::Instant time;
    std::string topic;
};

class MetadataRecords final : public BatchContents {
public:
    explicit MetadataRecords(std::vector<MetadataRecord> all) : records(std::move(all)) {}
    std::uint64_t size() const override;
    KeyAndValue record(std::int32_t offset_delta) const override;

    std::vector<MetadataRecord> records;
};

DirectoryId segment_uuid(RemoteSegmentId id);

}  // namespace odradek::kafka::tiered
