// A small metadata image for tests, in which broker 2 leads every partition.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/kafka/metadata/image.h"

namespace odradek::kafka::test {

inline constexpr BrokerId only_broker{2};

class SmallImage {
public:
    SmallImage()
    {
        RegisterBrokerRecord broker;
        broker.broker = only_broker;
        broker.broker_epoch = BrokerEpoch{1};
        broker.node = sim::NodeId{2};
        broker.fenced = false;
        add({broker});
    }
    void add(std::vector<MetadataRecord> records)
    {
        is.apply(*make_metadata_batch(std::move(records), {})->stamped(is.end_offset(), Epoch{1}));
    }
    void add_topic(std::string name, TopicId id, std::int32_t partitions)
    {
        std::vector<MetadataRecord> records;
        // Topic IDs are consecutive, so fill a gap with deleted topics.
        for (TopicId gone = is.next_topic_id(); gone < id; ++gone.value) {
            records.emplace_back(TopicRecord{"gone", gone});
            records.emplace_back(RemoveTopicRecord{gone});
        }
        records.emplace_back(TopicRecord{std::move(name), id});
        for (std::int32_t i = 0; i < partitions; ++i) {
            PartitionRecord partition;
            partition.partition = {id, i};
            partition.replicas = partition.isr = {only_broker};
            partition.leader = only_broker;
            records.emplace_back(std::move(partition));
        }
        add(std::move(records));
    }

    MetadataImage is;
};

}  // namespace odradek::kafka::test
