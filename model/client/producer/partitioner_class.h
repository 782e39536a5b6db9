// Where a record goes when its producer has a partitioner.class, or its scenario says it. Source:
// org.apache.kafka.clients.producer.{RoundRobinPartitioner, UniformStickyPartitioner},
// internals.{DefaultPartitioner, StickyPartitionCache} (KIP-480), KafkaProducer.doSend.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/process/out.h"
#include "model/client/producer/arrivals.h"
#include "model/client/producer/librdkafka_partitioner.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class ChosenPartitioner {
public:
    struct Topic {
        std::uint32_t index{0};
        std::vector<std::int32_t> available;  // Partitions with a leader.
        std::int32_t partitions{1};
        RecordShape const* shape{nullptr};  // Supplies the bytes of keys.
        Instant at{};                       // The time of the send() call.
    };

    ChosenPartitioner() = default;
    // `asked_once`: KAFKA-9965.
    ChosenPartitioner(ProducerConfig const& config, PartitionerSpec spec, bool asked_once);

    // There is none: the producer's own partitioner decides.
    bool built_in() const { return class_ == PartitionerClass::built_in && spec_.empty(); }
    // For the next record; the same again until it is appended, or the partitioner asked again.
    std::int32_t partition(Env const& env, Topic const& topic, Arrivals::Record const& record);
    // The record needs a new batch there (onNewBatch). True: now it may be another partition.
    bool asked_again(Env const& env, Topic const& topic, Arrivals::Record const& record);
    void appended();

private:
    std::int32_t choose(Env const& env, Topic const& topic, Arrivals::Record const& record);
    std::int32_t by_spec(Env const& env, Topic const& topic, Arrivals::Record const& record) const;
    std::int32_t& sticky(Env const& env, Topic const& topic);
    static std::int32_t another(Env const& env, Topic const& topic, std::int32_t than);

    PartitionerClass class_{PartitionerClass::built_in};
    PartitionerSpec spec_;
    bool asked_once_{true};
    std::optional<std::int32_t> chosen_;    // For the next record.
    bool again_{false};                     // ... which the partitioner was asked for twice.
    std::vector<std::uint32_t> counters_;   // Round robin, by topic.
    std::vector<std::int32_t> stuck_with_;  // Sticky, by topic; -1: nothing yet.
    std::vector<LibrdkafkaPartitioner> librdkafka_;  // By topic.
};

}  // namespace odradek::kafka
