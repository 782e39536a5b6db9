// Tests quota arithmetic and the names of quota entities.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "model/base/protocol/client_quota_entity.h"
#include "model/kafka/replica/sampled_sum.h"

namespace odradek::tests::client_quotas_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;
using sim::Duration;
using sim::Instant;

namespace {

// 500 bytes a second, in Kafka's eleven windows of a second.
struct Quota {
    SampledSum used{11, 1_s};
    Instant now{Instant{} + 1000_s};

    Duration record(std::int64_t bytes)
    {
        used.record(now, bytes);
        return used.time_over(now, 500);
    }
};

}  // namespace

TEST_CASE("an idle client may send a burst of ten windows' quota")
{
    Quota quota;
    CHECK(quota.record(5'000) == Duration{});
    CHECK(quota.record(50) == 100_ms);
}

// The numbers of Kafka's own ClientQuotaManagerTest.
TEST_CASE("a client beyond its quota waits until the rate of the windows is down to it")
{
    Quota quota;
    for (int second = 0; second < 10; ++second) {
        CHECK(quota.record(400) == Duration{});
        quota.now = quota.now + 1_s;
    }
    quota.now = quota.now + 500_ms;
    // 4000 + 2300 bytes in 10.5 s are 600 per second, which is 20% over the quota.
    CHECK(quota.record(2'300) == 2'100_ms);
    quota.now = quota.now + 12_s;
    CHECK(quota.record(0) == Duration{});
}

TEST_CASE("the entity of a quota is read back from its name, in the log and in ZooKeeper")
{
    std::vector<std::pair<ClientQuotaEntity, std::string>> const rows{
        {{"", "greedy"}, "client-id greedy"},
        {{"alice", ""}, "user alice"},
        {{"alice", "greedy"}, "user alice client-id greedy"},
        {{"<default>", "<default>"}, "user <default> client-id <default>"},
        {{"O=a/b c", "50%"}, "user O%3Da%2Fb%20c client-id 50%25"},
    };
    for (auto const& row : rows) {
        auto const& [entity, text] = row;
        CAPTURE(row.second);
        CHECK(resource_of(entity) == text);
        CHECK(is_quota_resource(text));
        CHECK(quota_entity_of(text) == entity);
        CHECK(quota_entity_in_zk(zk_entity_of(entity)) == entity);
    }
    CHECK(zk_entity_of({"alice", "<default>"}) == "users/alice/clients/<default>");
    for (char const* const other : {"topic orders", "group users", "broker 1", "broker "})
        CHECK_FALSE(is_quota_resource(other));
    CHECK(quota_entity_in_zk("topics/orders").empty());
}

}  // namespace odradek::tests::client_quotas_test
