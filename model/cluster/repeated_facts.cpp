#include "model/cluster/repeated_facts.h"

#include <utility>

namespace odradek::kafka {

bool RepeatedFacts::has(Observation const& fact)
{
    if (auto const* const created = get_if<TopicCreated>(&fact))
        return !topics_.insert(created->topic).second;
    if (auto const* const change = get_if<PartitionChanged>(&fact)) {
        // Compare leader epochs first: after a rollback from KRaft, the partition epoch in
        // ZooKeeper may be lower (KIP-866).
        std::pair const now{change->leader_epoch, change->partition_epoch};
        auto const [known, is_new] = partitions_.insert({change->partition, now});
        if (!is_new && now <= known->second)
            return true;
        known->second = now;
    } else if (auto const* const registered = get_if<BrokerRegistered>(&fact)) {
        return std::exchange(brokers_[registered->broker], registered->broker_epoch) ==
               registered->broker_epoch;
    } else if (auto const* const fenced = get_if<BrokerFenced>(&fact)) {
        return !brokers_.contains(fenced->broker);
    } else if (auto const* const gone = get_if<BrokerUnregistered>(&fact)) {
        return brokers_.erase(gone->broker) == 0;
    }
    return false;
}

}  // namespace odradek::kafka
