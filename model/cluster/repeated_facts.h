// Detects duplicate observations in ZooKeeper mode. A new controller reports all the state that it
// loads, because its predecessor may have crashed between writing and reporting a change.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/base/observations/observation.h"

namespace odradek::kafka {

class DuplicateObservations {
public:
    // Records the observation, and returns true if it repeats the known state.
    bool is_duplicate(Observation const& observation);

private:
    std::set<TopicId> topics_;
    std::map<TopicPartition, std::pair<Epoch, PartitionEpoch>> partitions_;
    std::map<BrokerId, BrokerEpoch> brokers_;
};

}  // namespace odradek::kafka
