// librdkafka's built-in partitioners and its time-based stickiness for records without a key.
// Source: rd_kafka_msg_partitioner and rd_kafka_msg_sticky_partition in rdkafka_msg.c.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/process/out.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// The state of one producer for one topic.
class LibrdkafkaPartitioner {
public:
    // `available` lists the partitions with a leader, and `at` is the time of the send() call.
    std::int32_t partition(Env const& env, PartitionerSpec const& spec,
                           std::optional<std::string> const& key, std::int32_t partitions,
                           std::vector<std::int32_t> const& available, Instant at);

private:
    std::int32_t sticky_{-1};
    Instant sticky_since_;
};

}  // namespace odradek::kafka
