// Who waits for whom in a cluster that stands still, from what it has come to: partitions for
// replicas, brokers for a controller, a controller for a majority, readers for transactions,
// transactions for markers, groups for members.
#pragma once

#include <string>
#include <vector>

#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

struct Wait {
    std::string who;
    std::string whom;  // Empty: for nobody who has a name here.
    std::string why;
};

// As it is now. Nothing: nobody waits for longer than a cluster that is well does.
std::vector<Wait> waits_in(Cluster const& cluster);

}  // namespace odradek::kafka::explain
