// Formats partitions with their topic names. Lists are resolved only if the trace is recorded.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/base/words/partition.h"

namespace odradek::kafka::words {

class TopicNames {
public:
    // Returns "?" for an unknown topic.
    virtual std::string_view topic_name(TopicId id) const = 0;

protected:
    ~TopicNames() = default;
};

struct Partitions {
    std::vector<TopicPartition> const& ids;
    TopicNames const& topics;
};
// "orders-0, orders-1", or "no partitions".
std::string names(Partitions const& partitions);
// "orders-0, orders-1 and orders-2". A list longer than `limit` is abbreviated.
std::string listed(Partitions const& partitions, std::size_t limit = 6);

}  // namespace odradek::kafka::words
