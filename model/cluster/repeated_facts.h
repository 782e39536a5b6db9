// A controller that is elected in a cluster with ZooKeeper states all that it has loaded: its
// predecessor may have written some of it and not lived to say so. Who hears it the second time is
// told here.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/base/observations/observation.h"

namespace odradek::kafka {

class RepeatedFacts {
public:
    // It was stated before, of what is still so.
    bool has(Observation const& fact);

private:
    std::set<TopicId> topics_;
    std::map<TopicPartition, std::pair<Epoch, PartitionEpoch>> partitions_;
    std::map<BrokerId, BrokerEpoch> brokers_;
};

}  // namespace odradek::kafka
