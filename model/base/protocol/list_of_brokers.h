// Brokers as Kafka lists them: replicas, ISR, ELR. Their order counts, and they are few.
#pragma once

#include <algorithm>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka {

using std::ranges::contains;

// Those of the first list that are not in the second.
inline std::vector<BrokerId> without(std::vector<BrokerId> const& list,
                                     std::vector<BrokerId> const& gone)
{
    std::vector<BrokerId> rest;
    for (BrokerId const broker : list)
        if (!contains(gone, broker))
            rest.push_back(broker);
    return rest;
}

}  // namespace odradek::kafka
