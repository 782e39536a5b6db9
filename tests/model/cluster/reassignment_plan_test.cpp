#include "model/cluster/scaling/reassignment_plan.h"

#include <doctest/doctest.h>

#include <algorithm>

#include "sim/random/words.h"

namespace odradek::tests::reassignment_plan_test {

using namespace kafka;

namespace {

struct Layout {
    BrokerRacks racks;
    std::vector<PlannedPartition> partitions;
};

// Topics with random replicas on the first `used` brokers.
Layout random_layout(sim::Words& random, std::int32_t used, std::int32_t all)
{
    Layout layout;
    std::uint64_t const racks = 1 + random.below(3);
    for (std::int32_t id = 0; id < all; ++id)
        layout.racks[BrokerId{id}] = std::to_string(id % racks);
    for (std::uint32_t topic = 0; topic < 4; ++topic) {
        std::size_t const factor = 1 + random.below(3);
        for (std::int32_t number = 0, count = 1 + static_cast<std::int32_t>(random.below(12));
             number < count; ++number) {
            std::set<BrokerId> chosen;
            while (chosen.size() < factor)
                chosen.insert(BrokerId{static_cast<std::int32_t>(random.below(used))});
            std::vector const replicas(chosen.begin(), chosen.end());
            layout.partitions.push_back({{TopicId{topic}, number}, "t", replicas, replicas});
        }
    }
    return layout;
}

std::size_t rack_count(std::vector<BrokerId> const& replicas, BrokerRacks const& racks)
{
    std::set<std::string> names;
    for (BrokerId const id : replicas)
        names.insert(racks.at(id));
    return names.size();
}

void check_partition(PlannedPartition const& one, BrokerRacks const& racks)
{
    CHECK(std::set(one.to.begin(), one.to.end()).size() == one.from.size());
    CHECK(rack_count(one.to, racks) >= rack_count(one.from, racks));
}

}  // namespace

TEST_CASE("a scale-out keeps the replication factor and the racks, and copies only to new brokers")
{
    sim::Words random(1);
    for (int round = 0; round < 200; ++round) {
        Layout layout = random_layout(random, 4, 6);
        std::set const joining{BrokerId{4}, BrokerId{5}};
        plan_scale_out(layout.partitions, layout.racks, joining);
        int moved = 0;
        for (PlannedPartition const& one : layout.partitions) {
            check_partition(one, layout.racks);
            for (BrokerId const id : one.to)
                CHECK((std::ranges::count(one.from, id) == 0) == joining.contains(id));
            moved += one.to != one.from ? 1 : 0;
        }
        CHECK(moved > 0);
    }
}

TEST_CASE("a removal keeps the replication factor and the racks, and replaces only its broker")
{
    sim::Words random(2);
    BrokerId const leaving{0};
    for (int round = 0; round < 200; ++round) {
        Layout layout = random_layout(random, 6, 6);
        BrokerRacks remaining = layout.racks;
        remaining.erase(leaving);
        plan_removal(layout.partitions, remaining, {leaving});
        for (PlannedPartition const& one : layout.partitions) {
            check_partition(one, layout.racks);
            for (std::size_t i = 0; i < one.from.size(); ++i)
                CHECK((one.to[i] != one.from[i]) == (one.from[i] == leaving));
        }
    }
}

}  // namespace odradek::tests::reassignment_plan_test
