// What records change, for whoever follows an image from batch to batch.
#include <algorithm>
#include <vector>

#include "model/metadata/image.h"
#include "model/metadata/records.h"

namespace odradek::kafka {

namespace {

template <class T>
void insert_sorted(std::vector<T>& list, T const& value)
{
    auto const at = std::lower_bound(list.begin(), list.end(), value);
    if (at == list.end() || *at != value)
        list.insert(at, value);
}

}  // namespace

bool MetadataDelta::empty() const
{
    return partitions.empty() && brokers.empty() && topics_created.empty() &&
           topics_deleted.empty() && configs.empty() && !features;
}

bool MetadataDelta::changes(TopicPartition partition) const
{
    return std::binary_search(partitions.begin(), partitions.end(), partition);
}

void MetadataDelta::add(TopicPartition partition)
{
    if (gathers)
        partitions.push_back(partition);
    else
        insert_sorted(partitions, partition);
}

void MetadataDelta::put_in_order()
{
    gathers = false;
    if (!std::is_sorted(partitions.begin(), partitions.end()))
        std::sort(partitions.begin(), partitions.end());
    partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
}

void MetadataDelta::add(RecordBatch const& batch)
{
    if (from == no_offset)
        from = batch.base_offset;
    to = batch.end_offset();
    struct Collect {
        MetadataDelta& delta;
        void operator()(RegisterBrokerRecord const& r) { insert_sorted(delta.brokers, r.broker); }
        void operator()(UnregisterBrokerRecord const& r) { insert_sorted(delta.brokers, r.broker); }
        void operator()(BrokerRegistrationChangeRecord const& r)
        {
            insert_sorted(delta.brokers, r.broker);
        }
        void operator()(TopicRecord const& r) { insert_sorted(delta.topics_created, r.topic); }
        void operator()(RemoveTopicRecord const& r)
        {
            insert_sorted(delta.topics_deleted, r.topic);
        }
        void operator()(PartitionRecord const&) {}  // The batch has them in order.
        void operator()(PartitionChangeRecord const&) {}
        void operator()(ConfigRecord const& r) { insert_sorted(delta.configs, r.resource); }
        void operator()(FeatureLevelRecord const&) { delta.features = true; }
        void operator()(ClearElrRecord const&) {}  // The image knows whose there are.
        void operator()(ProducerIdsRecord const&) {}
        void operator()(ZkMigrationStateRecord const&) { delta.features = true; }
        // Who is told when a transaction ends gets what lies between (MetadataLoader).
        void operator()(BeginTransactionRecord const&) {}
        void operator()(EndTransactionRecord const&) {}
        void operator()(AbortTransactionRecord const&) {}
        void operator()(NoOpRecord const&) {}
        void operator()(LeaderChangeMessage const&) {}
        void operator()(KRaftVersionRecord const&) {}
        void operator()(VotersRecord const&) {}
    };
    MetadataRecords const& contents = metadata_contents_of(batch);
    Collect collect{*this};
    for (std::uint32_t const place : contents.others)
        std::visit(collect, contents.records[place]);
    partitions.insert(partitions.end(), contents.partitions.begin(), contents.partitions.end());
    if (!gathers)
        put_in_order();
}

}  // namespace odradek::kafka
