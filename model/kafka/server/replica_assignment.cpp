#include "model/kafka/server/replica_assignment.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>

namespace odradek::kafka {

namespace {

// AdminUtils.getRackAlternatedBrokerList: takes one broker from each rack in turn.
std::vector<BrokerMetadata> alternate_racks(std::vector<BrokerMetadata> const& brokers)
{
    std::map<std::string, std::vector<BrokerMetadata>> racks;
    for (BrokerMetadata const& broker : brokers)
        racks[broker.rack].push_back(broker);
    std::vector<BrokerMetadata> order;
    for (std::size_t round = 0; order.size() < brokers.size(); ++round)
        for (auto const& [rack, members] : racks)
            if (round < members.size())
                order.push_back(members[round]);
    return order;
}

std::int32_t replica_index(std::int32_t first, std::int32_t second_shift, std::int32_t index,
                           std::int32_t brokers)
{
    std::int32_t const shift = 1 + (second_shift + index) % std::max(brokers - 1, 1);
    return (first + shift) % brokers;
}

}  // namespace

std::vector<std::vector<BrokerId>>
assign_replicas_to_brokers(std::vector<BrokerMetadata> const& brokers, std::int32_t partitions,
                           std::int32_t replication_factor, Draw const& draw,
                           ExistingAssignment existing)
{
    std::vector<BrokerMetadata> const order = alternate_racks(brokers);
    auto const count = static_cast<std::int32_t>(order.size());
    std::set<std::string> racks;
    for (BrokerMetadata const& broker : order)
        racks.insert(broker.rack);
    auto const drawn = [&] {
        return existing.start >= 0
                   ? existing.start
                   : static_cast<std::int32_t>(draw(static_cast<std::uint64_t>(count)));
    };
    std::int32_t const start = drawn();
    std::int32_t shift = drawn();
    std::int32_t partition = std::max(0, existing.partitions);
    std::vector<std::vector<BrokerId>> assignment;
    for (std::int32_t i = 0; i < partitions; ++i, ++partition) {
        if (partition > 0 && partition % count == 0)
            ++shift;
        std::int32_t const first = (partition + start) % count;
        std::vector<BrokerId> replicas{order[static_cast<std::size_t>(first)].id};
        std::set<std::string> used{order[static_cast<std::size_t>(first)].rack};
        std::int32_t const second_shift =
            racks.size() > 1 ? shift * static_cast<std::int32_t>(racks.size()) : shift;
        for (std::int32_t k = 0; replicas.size() < static_cast<std::size_t>(replication_factor);
             ++k) {
            BrokerMetadata const& next =
                order[static_cast<std::size_t>(replica_index(first, second_shift, k, count))];
            bool const has_replica =
                std::find(replicas.begin(), replicas.end(), next.id) != replicas.end();
            if (has_replica || (used.contains(next.rack) && used.size() < racks.size()))
                continue;
            replicas.push_back(next.id);
            used.insert(next.rack);
        }
        assignment.push_back(std::move(replicas));
    }
    return assignment;
}

}  // namespace odradek::kafka
