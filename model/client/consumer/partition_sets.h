// Partitions as a consumer compares them: what it has, what it is to have. Ascending lists.
#pragma once

#include <algorithm>
#include <iterator>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka {

// What is in the first and not in the second.
inline std::vector<TopicPartition> without(std::vector<TopicPartition> const& one,
                                           std::vector<TopicPartition> const& two)
{
    std::vector<TopicPartition> rest;
    std::set_difference(one.begin(), one.end(), two.begin(), two.end(), std::back_inserter(rest));
    return rest;
}

// What is in either.
inline std::vector<TopicPartition> united(std::vector<TopicPartition> const& one,
                                          std::vector<TopicPartition> const& two)
{
    std::vector<TopicPartition> all;
    std::set_union(one.begin(), one.end(), two.begin(), two.end(), std::back_inserter(all));
    return all;
}

}  // namespace odradek::kafka
