// Tests the timeouts, the size limit and the static members of classic groups.
#include <doctest/doctest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/messages/groups/describe_groups.h"
#include "tests/model/kafka/coordinator/group_bench.h"

namespace odradek::tests::classic_membership_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::GroupBench;

// Two static members that have joined generation 1. Their rebalance timeout is 4 s, and their
// session timeout is 10 s.
struct StaticGroup : GroupBench {
    std::string leader;
    std::string follower;

    StaticGroup()
    {
        std::int32_t const first = join_static("a");
        std::int32_t const second = join_static("b");
        replicate();
        pass(4_s);
        leader = reply<JoinGroupResponse>(first).member_id;
        follower = reply<JoinGroupResponse>(second).member_id;
        REQUIRE(group().is_leader(leader));
    }
    std::int32_t join_static(std::string const& instance, std::string const& member = "",
                             std::vector<std::string> const& assignors = {"range", "sticky"})
    {
        auto request = join_of(instance, member, instance);
        request.rebalance_timeout = 4_s;
        request.protocols.clear();
        for (std::string const& name : assignors)
            request.protocols.push_back({name, {{"orders"}, {}, no_generation, ""}});
        return ask(request);
    }
    void stabilize()
    {
        sync(follower, 1);
        sync(leader, 1);
        replicate();
        REQUIRE(group().is(GroupState::stable));
    }
};

TEST_CASE_FIXTURE(StaticGroup, "a member that does not sync in the rebalance timeout is removed")
{
    sync(leader, 1);
    replicate();
    pass(3900_ms);
    CHECK(heartbeat(follower, 1) == Error::none);
    pass(100_ms);
    CHECK(heartbeat(follower, 1) == Error::unknown_member_id);
    CHECK(heartbeat(leader, 1) == Error::rebalance_in_progress);
}

TEST_CASE_FIXTURE(StaticGroup, "a static leader that misses a rebalance stays as a follower")
{
    stabilize();
    std::int32_t const joining = join_static("b", follower, {"range"});
    pass(4_s);
    CHECK(reply<JoinGroupResponse>(joining).leader == follower);
    CHECK(reply<JoinGroupResponse>(joining).members.size() == 2);
}

TEST_CASE_FIXTURE(StaticGroup, "a rebalance is extended until one of the static members joins")
{
    stabilize();
    ask(LeaveGroupRequest{"g", follower, "b"});
    pass(9_s);
    CHECK(group().is(GroupState::preparing_rebalance));
    CHECK(reply<JoinGroupResponse>(join_static("a", leader)).generation == 2);
}

TEST_CASE_FIXTURE(StaticGroup, "a restarted static member fences its latest pending SyncGroup")
{
    std::int32_t const abandoned = sync(follower, 1);
    std::int32_t const pending = sync(follower, 1);
    CHECK(hung_up == std::vector{abandoned});
    join_static("b");
    CHECK(reply<SyncGroupResponse>(pending).error == Error::fenced_instance_id);
}

TEST_CASE_FIXTURE(StaticGroup, "a static restart rebalances only if it changes the chosen assignor")
{
    stabilize();
    join_static("b", "", {"range", "sticky", "other"});
    replicate();
    CHECK(heartbeat(leader, 1) == Error::none);
    join_static("b", "", {"sticky"});
    CHECK(heartbeat(leader, 1) == Error::rebalance_in_progress);
}

TEST_CASE_FIXTURE(StaticGroup, "a static member keeps its old ID if the new one cannot be written")
{
    stabilize();
    std::int32_t const joining = join_static("b", "", {"range"});
    replicate(Error::not_enough_replicas);
    CHECK(reply<JoinGroupResponse>(joining).error == Error::coordinator_not_available);
    CHECK(group().static_member("b") == follower);
    CHECK(group().members().at(follower).protocols.size() == 2);
}

TEST_CASE_FIXTURE(StaticGroup, "the session of a restarted static member expires")
{
    stabilize();
    pass(2_s);
    join_static("b");
    replicate();
    pass(5_s);
    CHECK(heartbeat(leader, 1) == Error::none);
    pass(4900_ms);
    CHECK(heartbeat(leader, 1) == Error::none);
    pass(100_ms);
    CHECK(heartbeat(leader, 1) == Error::rebalance_in_progress);
    CHECK(group().static_member("b").empty());
}

TEST_CASE_FIXTURE(GroupBench, "a pending JoinGroup fails when its member is removed")
{
    two_stable();
    // A member with long timeouts holds up the rebalance.
    auto slow = join_of("slow", "", "slow");
    slow.session_timeout = slow.rebalance_timeout = 600_s;
    ask(slow);
    pass(10_s);
    auto const [member, joining] = join("c");
    pass(299_s);
    CHECK_FALSE(answered(joining));
    SUBCASE("by LeaveGroup") { ask(LeaveGroupRequest{"g", member, ""}); }
    SUBCASE("by the five-minute limit for new members") { pass(1_s); }
    CHECK(reply<JoinGroupResponse>(joining).error == Error::unknown_member_id);
}

TEST_CASE_FIXTURE(GroupBench, "a full classic group admits the first members of a rebalance")
{
    config.group_max_size = 2;
    auto const [leader, follower] = two_stable();
    CHECK(reply<JoinGroupResponse>(ask(join_of("c"))).error == Error::group_max_size_reached);
    CHECK_FALSE(answered(ask(join_of("a", leader))));
    CHECK_FALSE(answered(join("c").second));
    CHECK(reply<JoinGroupResponse>(ask(join_of("b", follower))).error ==
          Error::group_max_size_reached);
    CHECK_FALSE(group().has_member(follower));
}

TEST_CASE_FIXTURE(GroupBench, "a loaded group rebalances if it exceeds group.max.size")
{
    std::string const leader = two_stable().first;
    for (int const limit : {2, 1}) {
        config.group_max_size = limit;
        fail_over();
        CHECK(heartbeat(leader, 1) == (limit == 2 ? Error::none : Error::rebalance_in_progress));
    }
}

TEST_CASE_FIXTURE(GroupBench, "a loading legacy coordinator rejects SyncGroup with a rebalance")
{
    coordinator.on_resignation(at(), 0);
    coordinator.on_election(at(), 0, Epoch{4});
    SyncGroupRequest const request{.group = "g"};
    CHECK(reply<SyncGroupResponse>(ask(request)).error == Error::coordinator_load_in_progress);
    release = KafkaVersion{3, 9};
    config = resolve_broker_config(release, {});
    CHECK(reply<SyncGroupResponse>(ask(request)).error == Error::rebalance_in_progress);
}

TEST_CASE_FIXTURE(GroupBench, "ListGroups reports that a partition is still loading")
{
    CHECK(reply<ListGroupsResponse>(ask(ListGroupsRequest{})).error == Error::none);
    coordinator.on_resignation(at(), 0);
    coordinator.on_election(at(), 0, Epoch{4});
    CHECK(reply<ListGroupsResponse>(ask(ListGroupsRequest{})).error ==
          Error::coordinator_load_in_progress);
}

}  // namespace odradek::tests::classic_membership_test
