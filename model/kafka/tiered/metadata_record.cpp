#include "model/kafka/tiered/metadata_record.h"

#include "model/base/protocol/topic_uuid.h"
#include "model/base/record/record_size.h"
#include "model/base/record_bytes/flexible_fields.h"

namespace odradek::kafka::tiered {

DirectoryId segment_uuid(RemoteSegmentId id)
{
    return {sim::mix64(~id.value) >> 1, sim::mix64(id.value)};
}

static void put_segment_id(std::string& bytes, MetadataRecord const& record)
{
    FieldWriter fields(bytes);
    fields.string(record.topic);
    fields.uuid(uuid_of(record.segment->partition.topic));
    fields.int32(record.segment->partition.partition);
    put_no_tagged_fields(bytes);
    fields.uuid(segment_uuid(record.segment->id));
    put_no_tagged_fields(bytes);
}

static std::string serialize(MetadataRecord const& record)
{
    RemoteSegment const& segment = *record.segment;
    bool const is_update = record.state != RemoteSegmentState::copy_started;
    std::string bytes{'\1', is_update ? '\1' : '\0', '\0'};  // Frame version, type and version.
    put_segment_id(bytes, record);
    FieldWriter fields(bytes);
    if (is_update) {
        fields.int32(record.broker.value);
        fields.int64(record.time.ms());
    } else {
        fields.int64(segment.from.value);
        fields.int64(segment.to.value - 1);
        fields.int32(record.broker.value);
        fields.int64(segment.largest_timestamp.ms());
        fields.int64(record.time.ms());
        fields.array(segment.epochs, [&](EpochStart const& entry) {
            fields.int32(entry.epoch.value);
            fields.int64(entry.start.value);
            put_no_tagged_fields(bytes);
        });
        fields.int32(static_cast<std::int32_t>(segment.bytes));
    }
    fields.null();  // Custom metadata.
    fields.int8(static_cast<std::int8_t>(record.state));
    TaggedFields tagged;
    if (!is_update && !segment.has_aborted)
        tagged.add(0, [](FieldWriter& field) { field.boolean(true); });
    tagged.write_to(bytes);
    return bytes;
}

KeyAndValue MetadataRecords::record(std::int32_t offset_delta) const
{
    return {std::nullopt, serialize(records[static_cast<std::size_t>(offset_delta)])};
}

std::uint64_t MetadataRecords::size() const
{
    std::uint64_t bytes = 0;
    std::int32_t offset_delta = 0;
    for (MetadataRecord const& record : records)
        bytes += record_bytes(offset_delta++, 0, -1,
                              static_cast<std::int32_t>(serialize(record).size()));
    return bytes;
}

}  // namespace odradek::kafka::tiered
