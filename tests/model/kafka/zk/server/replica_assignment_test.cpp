// Examples are those of Kafka's own page on org.apache.kafka.admin.AdminUtils.
#include <doctest/doctest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "model/kafka/server/replica_assignment.h"

namespace odradek::tests::replica_assignment_test {

using namespace odradek::kafka;

namespace {

std::uint64_t first(std::uint64_t /*of*/) { return 0; }

std::string assign(std::vector<BrokerMetadata> const& brokers, std::int32_t partitions,
                   Draw const& draw = first, ExistingAssignment before = {})
{
    std::string text;
    for (auto const& replicas : assign_replicas_to_brokers(brokers, partitions, 3, draw, before)) {
        text += text.empty() ? "" : " ";
        for (BrokerId const broker : replicas)
            text += std::to_string(broker.value);
    }
    return text;
}

std::vector<BrokerMetadata> without_racks(std::int32_t count)
{
    std::vector<BrokerMetadata> brokers;
    for (std::int32_t i = 0; i < count; ++i)
        brokers.push_back({BrokerId{i}, ""});
    return brokers;
}

}  // namespace

TEST_CASE("zookeeper: assignment is round-robin, and followers shift by one in each round")
{
    CHECK(assign(without_racks(5), 10) == "012 123 234 340 401 023 134 240 301 412");
}

TEST_CASE("zookeeper: each replica is in a rack of its own as far as there are racks")
{
    std::vector<BrokerMetadata> const brokers = {{BrokerId{0}, "rack1"}, {BrokerId{1}, "rack3"},
                                                 {BrokerId{2}, "rack3"}, {BrokerId{3}, "rack2"},
                                                 {BrokerId{4}, "rack2"}, {BrokerId{5}, "rack1"}};
    CHECK(assign(brokers, 7) == "031 315 154 542 420 203 042");
}

TEST_CASE("zookeeper: added partitions keep the topic's start index and follower shift")
{
    CHECK(assign(without_racks(5), 4, {}, {0, 6}) == "123 234 340 401");
}

}  // namespace odradek::tests::replica_assignment_test
