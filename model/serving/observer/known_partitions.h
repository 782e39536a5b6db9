// The partitions that exist or have existed. A client can name any partition, but the checkers
// index arrays by partition number, so observations may mention only these.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka::serving {

class KnownPartitions {
public:
    void observe(Observation const& observation);

    bool contains(TopicPartition id) const { return initial_ends_.contains(id); }
    // Looks in the topic that has this name now.
    std::optional<TopicPartition> find(std::string const& topic, std::int32_t partition) const;
    // The records below this offset were written before the run.
    Offset initial_end(TopicPartition id) const;

private:
    std::map<std::string, TopicId> topics_;
    std::map<TopicPartition, std::optional<Offset>> initial_ends_;
};

}  // namespace odradek::kafka::serving
