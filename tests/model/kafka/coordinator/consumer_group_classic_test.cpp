// Tests classic members in KIP-848 groups, and the conversion of groups between the protocols. The
// cases restate rules from Kafka's GroupMetadataManagerTest.
#include <doctest/doctest.h>

#include "tests/model/kafka/coordinator/consumer_group_bench.h"

#include "model/base/switches/rules/open.h"

namespace odradek::tests::consumer_group_classic_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::of;
using test::wish_of;
using Members = test::ConsumerGroupBench;
using Response = ConsumerGroupHeartbeatResponse;

TEST_CASE("a classic group is upgraded when the first KIP-848 member joins")
{
    Members members;
    auto const [leader, follower] = members.GroupBench::two_stable();
    SUBCASE("if the migration policy allows it")
    {
        members.config.group_consumer_upgrade = false;
        CHECK(members.join("c").error == Error::group_id_not_found);
        CHECK(members.is_classic());
        return;
    }
    auto const joined = members.join("c");
    CHECK(joined.error == Error::none);
    CHECK(joined.member_epoch == 2);
    CHECK_FALSE(members.is_classic());
    CHECK(members.group().classic_members() == 2);

    // A classic member must rejoin, and gets its assignment at once, without a group leader.
    CHECK(members.heartbeat(leader, 1) == Error::rebalance_in_progress);
    auto again = members.join_of("x", leader);
    again.protocols.front().metadata.owned = members.group().member(leader)->has.assigned;
    std::int32_t const asked = members.ask(again);
    members.replicate();
    auto const rejoined = members.reply<JoinGroupResponse>(asked);
    CHECK(rejoined.error == Error::none);
    CHECK(rejoined.leader.empty());
    std::int32_t const synced = members.sync(leader, rejoined.generation);
    members.replicate();
    CHECK(members.reply<SyncGroupResponse>(synced).error == Error::none);
}

TEST_CASE("an evicted classic member can rejoin while it still owns partitions")
{
    Members members;
    members.join("a");
    auto again = members.join_of("b", "b");
    again.protocols.front().metadata.owned = of({3, 4, 5});
    auto const join = [&] {
        std::int32_t const asked = members.ask(again);
        members.replicate();
        return members.reply<JoinGroupResponse>(asked).error;
    };
    SUBCASE("and may commit offsets")
    {
        CHECK(join() == Error::none);
        std::int32_t const commits = members.commit("b", members.group().member("b")->has.epoch, 7);
        members.replicate();
        CHECK(members.reply<OffsetCommitResponse>(commits).partitions.at(0).error == Error::none);
    }
    SUBCASE("unless a switch requires it to revoke them first")
    {
        members.switches[rule::forgotten_member_owns_nothing] = true;
        CHECK(join() == Error::unknown_member_id);
        again.protocols.front().metadata.owned.clear();
        CHECK(join() == Error::none);
    }
}

TEST_CASE("a classic heartbeat response waits until the group state is replicated")
{
    Members members;
    members.join("a");
    auto const [b, joins] = members.GroupBench::join("b");
    members.replicate();
    std::int32_t const epoch = members.reply<JoinGroupResponse>(joins).generation;
    members.ask(members.joining("c"));
    std::int32_t const beats = members.ask(HeartbeatRequest{"g", epoch, b, ""});
    CHECK_FALSE(members.answered(beats));
    members.replicate();
    CHECK(members.reply<HeartbeatResponse>(beats).error == Error::rebalance_in_progress);
}

TEST_CASE("a group is downgraded to classic when the last KIP-848 member leaves")
{
    Members members;
    auto const [leader, follower] = members.GroupBench::two_stable();
    REQUIRE(members.join("c").error == Error::none);
    SUBCASE("and its members rebalance")
    {
        CHECK(members.beat("c", leave_group_epoch).error == Error::none);
        CHECK(members.find() == nullptr);
        CHECK(members.is_classic());
        CHECK(members.heartbeat(follower, 2) == Error::rebalance_in_progress);
        members.fail_over();
        CHECK(members.find() == nullptr);
        CHECK(members.is_classic());
    }
    SUBCASE("unless the migration policy forbids it")
    {
        members.config.group_consumer_downgrade = false;
        CHECK(members.beat("c", leave_group_epoch).error == Error::none);
        CHECK(members.group().classic_members() == 2);
    }
}

TEST_CASE("since 4.3 a classic member cannot join a KIP-848 group if migration is disabled")
{
    auto const join = [](KafkaVersion version, bool upgrade) {
        Members members;
        members.switches = default_switches(version);
        members.config.group_consumer_upgrade = upgrade;
        members.config.group_consumer_downgrade = false;
        members.join("a");
        std::int32_t const asked = members.ask(members.join_of("b", "b"));
        members.replicate();
        return members.reply<JoinGroupResponse>(asked).error;
    };
    CHECK(join({4, 2}, false) == Error::none);
    CHECK(join({4, 3}, true) == Error::none);
    CHECK(join({4, 3}, false) == Error::inconsistent_group_protocol);
}

TEST_CASE("an empty group adopts the protocol of its first member")
{
    Members members;
    REQUIRE(members.join("a").error == Error::none);
    REQUIRE(members.beat("a", leave_group_epoch).error == Error::none);
    CHECK(members.group().state() == GroupState::empty);
    auto const [b, joins] = members.GroupBench::join("b");
    members.replicate();
    members.pass(4_s);
    CHECK(members.reply<JoinGroupResponse>(joins).error == Error::none);
    CHECK(members.find() == nullptr);
}

}  // namespace odradek::tests::consumer_group_classic_test
