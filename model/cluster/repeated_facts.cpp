#include "model/cluster/repeated_facts.h"

#include <utility>

namespace odradek::kafka {

bool DuplicateObservations::is_duplicate(Observation const& observation)
{
    if (auto const* const created = get_if<TopicCreated>(&observation))
        return !topics_.insert(created->topic).second;
    if (auto const* const change = get_if<PartitionChanged>(&observation)) {
        // Compare leader epochs first: after a rollback from KRaft, the partition epoch in
        // ZooKeeper may be lower (KIP-866).
        std::pair const epochs{change->leader_epoch, change->partition_epoch};
        auto const [entry, is_new] = partitions_.insert({change->partition, epochs});
        if (!is_new && epochs <= entry->second)
            return true;
        entry->second = epochs;
    } else if (auto const* const registered = get_if<BrokerRegistered>(&observation)) {
        return std::exchange(brokers_[registered->broker], registered->broker_epoch) ==
               registered->broker_epoch;
    } else if (auto const* const fenced = get_if<BrokerFenced>(&observation)) {
        return !brokers_.contains(fenced->broker);
    } else if (auto const* const unregistered = get_if<BrokerUnregistered>(&observation)) {
        return brokers_.erase(unregistered->broker) == 0;
    }
    return false;
}

}  // namespace odradek::kafka
