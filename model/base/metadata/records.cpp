#include "model/base/metadata/records.h"

#include <algorithm>

#include "model/base/metadata/records_bytes.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

std::string to_string(MetadataRecord const& record)
{
    return std::visit(
        [](auto const& r) { return std::string(describe_name(&r)) + " " + sim::print(r); }, record);
}

MetadataRecords::MetadataRecords(std::vector<MetadataRecord> list) : records(std::move(list))
{
    for (std::uint32_t place = 0; place < records.size(); ++place) {
        MetadataRecord const& record = records[place];
        digest.add(record.index());
        std::visit([&](auto const& r) { sim::add_to(digest, r); }, record);
        if (auto const* made = std::get_if<PartitionRecord>(&record))
            partitions.push_back(made->partition);
        else if (auto const* change = std::get_if<PartitionChangeRecord>(&record))
            partitions.push_back(change->partition);
        else
            others.push_back(place);
    }
    std::sort(partitions.begin(), partitions.end());
    partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
}

std::uint64_t MetadataRecords::size() const
{
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; i < records.size(); ++i)
        bytes += record_bytes_of(records[i], static_cast<std::int32_t>(i));
    return bytes;
}

KeyAndValue MetadataRecords::record(std::int32_t place) const
{
    return bytes_of(records[static_cast<std::size_t>(place)]);
}

BatchRef make_metadata_batch(std::vector<MetadataRecord> records, sim::Instant timestamp)
{
    auto* batch = new RecordBatch;
    batch->record_count = static_cast<std::int32_t>(records.size());
    batch->contents = sim::Ref<BatchContents>(new MetadataRecords(std::move(records)));
    batch->size_bytes = static_cast<std::uint32_t>(batch_header_bytes + batch->contents->size());
    auto const& list = metadata_records_of(*batch);
    batch->control = !list.empty() && is_control(list.front());
    batch->base_timestamp = timestamp;
    batch->max_timestamp = timestamp;
    return BatchRef(batch);
}

std::vector<MetadataRecord> const& metadata_records_of(RecordBatch const& batch)
{
    return metadata_contents_of(batch).records;
}

MetadataRecords const& metadata_contents_of(RecordBatch const& batch)
{
    return static_cast<MetadataRecords const&>(*batch.contents);
}

}  // namespace odradek::kafka
