#include "model/cluster/scaling/reassignment_plan.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <utility>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka {

namespace {

using ReplicaCounts = std::map<BrokerId, std::int64_t>;

ReplicaCounts count_planned_replicas(std::span<PlannedPartition const> partitions)
{
    ReplicaCounts counts;
    for (PlannedPartition const& partition : partitions)
        for (BrokerId const broker : partition.to)
            ++counts[broker];
    return counts;
}

// The replicas in the rack of `broker`, apart from `ignored`.
std::ptrdiff_t replicas_in_rack_of(BrokerId broker, std::vector<BrokerId> const& replicas,
                                   BrokerId ignored, BrokerRacks const& racks)
{
    return std::ranges::count_if(replicas, [&](BrokerId other) {
        return other != ignored && racks.contains(other) && racks.at(other) == racks.at(broker);
    });
}

struct ScaleOutPlanner {
    BrokerRacks const& racks;
    std::set<BrokerId> const& joining;
    ReplicaCounts totals;
    ReplicaCounts of_topic{};

    void balance_topic(std::span<PlannedPartition> topic)
    {
        of_topic = count_planned_replicas(topic);
        for (bool has_moved = true; has_moved;) {
            has_moved = false;
            for (PlannedPartition& partition : topic)
                has_moved = move_replica(partition.to) || has_moved;
        }
    }

    // Makes the move that reduces the imbalance most, if any does.
    bool move_replica(std::vector<BrokerId>& replicas)
    {
        std::pair<std::int64_t, std::int64_t> widest_gap{1, 1};
        std::optional<std::pair<BrokerId, BrokerId>> best;
        for (BrokerId const from : replicas)
            for (BrokerId const to : joining) {
                if (joining.contains(from) || !racks.contains(from) || contains(replicas, to))
                    continue;
                std::pair const gap{of_topic[from] - of_topic[to], totals[from] - totals[to]};
                if (gap > widest_gap && replicas_in_rack_of(to, replicas, from, racks) <=
                                            replicas_in_rack_of(from, replicas, from, racks)) {
                    widest_gap = gap;
                    best = {from, to};
                }
            }
        if (!best)
            return false;
        std::ranges::replace(replicas, best->first, best->second);
        for (ReplicaCounts* const counts : {&of_topic, &totals}) {
            --(*counts)[best->first];
            ++(*counts)[best->second];
        }
        return true;
    }
};

// Reorders only the partitions that move anyway.
void balance_preferred_leaders(std::vector<PlannedPartition>& partitions)
{
    ReplicaCounts preferred;
    for (PlannedPartition const& partition : partitions)
        ++preferred[partition.to.front()];
    for (PlannedPartition& partition : partitions) {
        if (partition.to == partition.from)
            continue;
        --preferred[partition.to.front()];
        std::iter_swap(
            partition.to.begin(),
            std::ranges::min_element(partition.to, {}, [&](BrokerId id) { return preferred[id]; }));
        ++preferred[partition.to.front()];
    }
}

}  // namespace

void plan_scale_out(std::vector<PlannedPartition>& partitions, BrokerRacks const& brokers,
                    std::set<BrokerId> const& joining)
{
    std::vector<std::span<PlannedPartition>> topics;
    for (auto first = partitions.begin(); first != partitions.end();) {
        auto const end =
            std::find_if(first, partitions.end(), [&](PlannedPartition const& partition) {
                return partition.id.topic != first->id.topic;
            });
        topics.emplace_back(std::exchange(first, end), end);
    }
    // Small topics come last, because they can even out the totals.
    std::ranges::stable_sort(topics, std::greater{}, [](auto topic) { return topic.size(); });
    ScaleOutPlanner planner{brokers, joining, count_planned_replicas(partitions)};
    for (std::span<PlannedPartition> const topic : topics)
        planner.balance_topic(topic);
    balance_preferred_leaders(partitions);
}

void plan_removal(std::vector<PlannedPartition>& partitions, BrokerRacks const& brokers,
                  std::set<BrokerId> const& leaving)
{
    ReplicaCounts totals = count_planned_replicas(partitions);
    for (PlannedPartition& partition : partitions)
        for (BrokerId& replica : partition.to) {
            if (!leaving.contains(replica))
                continue;
            std::optional<std::tuple<std::ptrdiff_t, std::int64_t, BrokerId>> best;
            for (auto const& [broker, rack] : brokers) {
                std::tuple const cost{replicas_in_rack_of(broker, partition.to, replica, brokers),
                                      totals[broker], broker};
                if (!contains(partition.to, broker) && (!best || cost < *best))
                    best = cost;
            }
            if (best) {
                replica = std::get<BrokerId>(*best);
                ++totals[replica];
            }
        }
}

}  // namespace odradek::kafka
