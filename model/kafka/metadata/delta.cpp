// What records change, for whoever follows an image from batch to batch.
#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

namespace {

template <class T>
void insert_sorted(std::vector<T>& list, T const& value)
{
    if (list.empty() || list.back() < value)
        return list.push_back(value);
    auto const at = std::lower_bound(list.begin(), list.end(), value);
    if (at == list.end() || *at != value)
        list.insert(at, value);
}

// Ascending and each once, in time that grows as they do: a bit for each partition of a topic.
void sort_by_marks(std::vector<TopicPartition>& partitions)
{
    constexpr std::size_t bits = 64;
    std::vector<std::vector<std::uint64_t>> topics;
    for (TopicPartition const id : partitions) {
        auto const number = static_cast<std::size_t>(id.partition);
        if (topics.size() <= id.topic.value)
            topics.resize(id.topic.value + std::size_t{1});
        std::vector<std::uint64_t>& marks = topics[id.topic.value];
        if (marks.size() <= number / bits)
            marks.resize(number / bits + 1);
        marks[number / bits] |= std::uint64_t{1} << number % bits;
    }
    partitions.clear();
    for (std::uint32_t topic = 0; topic < topics.size(); ++topic)
        for (std::size_t word = 0; word < topics[topic].size(); ++word)
            for (std::uint64_t left = topics[topic][word]; left != 0; left &= left - 1)
                partitions.push_back({TopicId{topic}, static_cast<std::int32_t>(word * bits) +
                                                          std::countr_zero(left)});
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
    if (std::exchange(came_in_order, 0) == partitions.size())
        return;
    constexpr std::size_t many = 256;
    if (!std::is_sorted(partitions.begin(), partitions.end())) {
        if (partitions.size() >= many)
            return sort_by_marks(partitions);
        std::sort(partitions.begin(), partitions.end());
    }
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
    if (came_in_order == partitions.size() && (partitions.empty() || contents.partitions.empty() ||
                                               partitions.back() < contents.partitions.front()))
        came_in_order += contents.partitions.size();
    partitions.insert(partitions.end(), contents.partitions.begin(), contents.partitions.end());
    if (!gathers)
        put_in_order();
}

}  // namespace odradek::kafka
