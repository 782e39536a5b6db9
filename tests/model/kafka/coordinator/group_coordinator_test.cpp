// Rules of GroupMetadataManagerTest and OffsetMetadataManagerTest in our words.
#include <doctest/doctest.h>

#include <utility>

#include "model/base/switches/rules/open.h"
#include "model/base/words/group.h"
#include "tests/model/kafka/coordinator/group_bench.h"

namespace odradek::tests::group_coordinator_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using Groups = odradek::kafka::test::GroupBench;
using odradek::kafka::test::orders;

TEST_CASE("the first members of an empty group are waited for, and one of them leads")
{
    Groups groups;
    auto const [a, join_a] = groups.join("a");
    CHECK(a.starts_with("a-"));
    groups.pass(2_s);
    auto const [b, join_b] = groups.join("b");
    groups.pass(2_s);
    // b came within the first three seconds: three more.
    CHECK_FALSE(groups.answered(join_a));
    groups.pass(2_s);
    auto const first = groups.reply<JoinGroupResponse>(join_a);
    auto const second = groups.reply<JoinGroupResponse>(join_b);
    CHECK(first.generation == 1);
    CHECK(second.generation == 1);
    CHECK(first.leader == a);
    CHECK(first.members.size() == 2);
    CHECK(second.members.empty());
    CHECK(groups.group().is(GroupState::completing_rebalance));
}

TEST_CASE("what a coordinator says of a member names its client, and never its id")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    groups.pass(11_s);
    CHECK(groups.noted(": a joins"));
    CHECK(groups.noted(" sent no heartbeat for 10 s"));
    CHECK_FALSE(groups.noted(leader));
    CHECK_FALSE(groups.noted(follower));
}

TEST_CASE("a rebalance is told in plain words: why, who shares out the partitions, and its end")
{
    Groups groups;
    groups.two_stable();
    CHECK(groups.told("g: a joins, and a rebalance begins: other members can still join"));
    CHECK(groups.told(
        "g: generation 1 begins with 2 members: all members have joined, a is the leader"));
    CHECK(groups.told("g: a has assigned 2 partitions to 2 members in generation 1"));
    CHECK(groups.told("g: every member receives its assignment for generation 1"));
    CHECK_FALSE(groups.told("Rebalance"));
}

TEST_CASE("whoever may not commit any more is named, with the reason in plain words")
{
    Groups groups;
    std::string const leader = groups.two_stable().first;
    groups.commit(leader, 0, 7);
    CHECK(groups.told(
        "in generation 0 cannot commit offsets: its generation or member epoch is stale"));
    groups.commit("nobody", 1, 7);
    CHECK(groups.told("in generation 1 cannot commit offsets: it is no longer a member"));
}

TEST_CASE("the assignment is handed out when it is replicated, and not before")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    CHECK(groups.heartbeat(leader, 1) == Error::none);
    CHECK(groups.heartbeat(follower, 1) == Error::none);
    CHECK(groups.heartbeat(follower, 0) == Error::illegal_generation);
    CHECK(groups.heartbeat("nobody", 1) == Error::unknown_member_id);
}

TEST_CASE("an assignment that cannot be written begins the next rebalance")
{
    Groups groups;
    auto const [a, join_a] = groups.join("a");
    groups.replicate();
    groups.pass(4_s);
    groups.refuses = Error::not_enough_replicas;
    std::int32_t const waits = groups.sync(a, 1, {{a, {{orders, 0}}}});
    groups.replicate(Error::not_enough_replicas);
    CHECK(groups.reply<SyncGroupResponse>(waits).error == Error::coordinator_not_available);
    CHECK(groups.group().is(GroupState::preparing_rebalance));
}

TEST_CASE("a member that is not heard of for a session is removed, and the others rebalance")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    groups.pass(6_s);
    CHECK(groups.heartbeat(leader, 1) == Error::none);
    groups.pass(5_s);
    CHECK(groups.heartbeat(leader, 1) == Error::rebalance_in_progress);
    CHECK(groups.heartbeat(follower, 1) == Error::unknown_member_id);
    std::int32_t const again = groups.ask(groups.join_of("x", leader));
    CHECK(groups.reply<JoinGroupResponse>(again).generation == 2);
}

TEST_CASE("a member that leaves is gone at once")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    std::int32_t const left = groups.ask(LeaveGroupRequest{"g", follower, ""});
    CHECK(groups.reply<LeaveGroupResponse>(left).error == Error::none);
    CHECK(groups.group().is(GroupState::preparing_rebalance));
    CHECK(groups.group().members().size() == 1);
}

TEST_CASE("who does not come back in time for a rebalance is no member any more")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    std::int32_t const joins = groups.ask(groups.join_of("x", leader));
    CHECK_FALSE(groups.answered(joins));
    for (int i = 0; i < 12; ++i) {
        groups.pass(5_s);
        groups.heartbeat(follower, 1);
    }
    CHECK(groups.reply<JoinGroupResponse>(joins).members.size() == 1);
}

TEST_CASE("a session timeout outside the broker's bounds is refused")
{
    Groups groups;
    JoinGroupRequest request = groups.join_of("a");
    request.session_timeout = 5_s;
    CHECK(groups.reply<JoinGroupResponse>(groups.ask(request)).error ==
          Error::invalid_session_timeout);
}

TEST_CASE("a static member that is back goes on with what it had, and its former id is fenced")
{
    Groups groups;
    std::int32_t const join = groups.ask(groups.join_of("a", "", "one"));
    groups.replicate();
    groups.pass(4_s);
    std::string const old = groups.reply<JoinGroupResponse>(join).member_id;
    CHECK(old.starts_with("one-"));
    std::int32_t const synced = groups.ask([&] {
        SyncGroupRequest request;
        request.group = "g";
        request.member_id = old;
        request.instance_id = "one";
        request.generation = 1;
        request.protocol = "range";
        request.assignments = {{old, {{orders, 3}}}};
        return request;
    }());
    groups.replicate();
    CHECK(groups.reply<SyncGroupResponse>(synced).error == Error::none);
    groups.switches[rule::commits_in_order] = true;
    auto const commits = [&groups](std::string const& member, std::int64_t number) {
        OffsetCommitRequest request{
            "g", 1, member, "one", {{{orders, 3}, Offset{5}, Epoch{1}, ""}}};
        request.number.value = number;
        std::int32_t const asked = groups.ask(request);
        groups.replicate();
        return groups.reply<OffsetCommitResponse>(asked).partitions.at(0).error;
    };
    CHECK(commits(old, 7) == Error::none);
    CHECK(commits(old, 6) == Error::illegal_generation);

    std::int32_t const again = groups.ask(groups.join_of("a", "", "one"));
    CHECK_FALSE(groups.answered(again));  // KAFKA-10284: its new id is written first.
    groups.replicate();
    auto const back = groups.reply<JoinGroupResponse>(again);
    CHECK(back.error == Error::none);
    CHECK(back.generation == 1);
    CHECK(back.skip_assignment);
    CHECK(back.member_id != old);
    CHECK(groups.group().is(GroupState::stable));
    std::int32_t const late = groups.ask(HeartbeatRequest{"g", 1, old, "one"});
    CHECK(groups.reply<HeartbeatResponse>(late).error == Error::fenced_instance_id);
    CHECK(commits(back.member_id, 1) == Error::none);  // Another process counts anew.

    groups.fail_over();
    std::int32_t const after = groups.ask(HeartbeatRequest{"g", 1, back.member_id, "one"});
    CHECK(groups.reply<HeartbeatResponse>(after).error == Error::none);
}

TEST_CASE("a static member that comes back as its coordinator goes is answered once")
{
    Groups groups;
    std::int32_t const join = groups.ask(groups.join_of("a", "", "one"));
    groups.replicate();
    groups.pass(4_s);
    groups.sync(groups.reply<JoinGroupResponse>(join).member_id, 1);
    groups.replicate();
    std::int32_t const again = groups.ask(groups.join_of("a", "", "one"));
    CHECK_FALSE(groups.answered(again));

    groups.coordinator.on_resignation(groups.at(), 0);
    groups.carry_out();
    CHECK(groups.reply<JoinGroupResponse>(again).error == Error::not_coordinator);

    groups.replies.clear();
    groups.replicate(Error::not_leader_or_follower);
    CHECK_FALSE(groups.answered(again));
}

TEST_CASE("who coordinates next reads the group and its offsets in the log")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    std::int32_t const committed = groups.commit(leader, 1, 42);
    CHECK_FALSE(groups.answered(committed));
    groups.replicate();
    CHECK(groups.reply<OffsetCommitResponse>(committed).partitions[0].error == Error::none);
    groups.fail_over();
    CHECK(groups.group().is(GroupState::stable));
    CHECK(groups.group().generation() == 1);
    CHECK(groups.fetched().offset == Offset{42});
    CHECK(groups.heartbeat(follower, 1) == Error::none);
    // Sessions begin anew.
    groups.pass(11_s);
    CHECK(groups.heartbeat(follower, 1) == Error::unknown_member_id);
}

TEST_CASE("an offset counts when it is replicated, and only from a member of the generation")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    groups.commit(leader, 1, 7);
    CHECK(groups.fetched(false).offset == no_offset);
    groups.replicate();
    CHECK(groups.fetched().offset == Offset{7});
    auto const error = [&](std::int32_t request) {
        return groups.reply<OffsetCommitResponse>(request).partitions[0].error;
    };
    CHECK(error(groups.commit(leader, 0, 8)) == Error::illegal_generation);
    CHECK(error(groups.commit("nobody", 1, 8)) == Error::unknown_member_id);
    CHECK(error(groups.commit("", -1, 8)) == Error::unknown_member_id);
}

TEST_CASE("an offset that was not replicated in time counts when it is")
{
    Groups groups;
    std::string const leader = groups.two_stable().first;
    groups.commit(leader, 1, 7);
    groups.replicate();
    std::int32_t const late = groups.commit(leader, 1, 9);
    groups.replicate(Error::request_timed_out);
    CHECK(groups.reply<OffsetCommitResponse>(late).partitions[0].error ==
          Error::coordinator_not_available);
    CHECK(groups.fetched(false).offset == Offset{7});
    groups.replicated = groups.end({});
    CHECK(groups.fetched(false).offset == Offset{9});
}

TEST_CASE("what the log refuses was never decided")
{
    Groups groups;
    std::string const leader = groups.two_stable().first;
    groups.commit(leader, 1, 7);
    groups.replicate();
    groups.refuses = Error::not_enough_replicas;
    groups.commit(leader, 1, 9);
    groups.replicate(Error::not_enough_replicas);
    CHECK(groups.fetched().offset == Offset{7});
}

TEST_CASE("what is decided within the linger is written together")
{
    for (bool const lingers : {true, false}) {
        Groups groups;
        auto const [leader, follower] = groups.two_stable();
        if (!lingers)
            groups.config.group_append_linger = {};
        std::size_t const before = groups.log.size();
        groups.commit(leader, 1, 7);
        groups.commit(follower, 1, 8);
        groups.replicate();
        CHECK(groups.log.size() - before == (lingers ? 1 : 2));
        CHECK(groups.fetched().offset == Offset{8});
    }
}

TEST_CASE("a group is deleted when nobody is in it, and when that is written")
{
    Groups groups;
    auto const [leader, follower] = groups.two_stable();
    auto const deleted = [&](Error log) {
        groups.refuses = log;
        std::int32_t const request = groups.ask(DeleteGroupsRequest{"g"});
        groups.replicate(log);
        return groups.reply<DeleteGroupsResponse>(request).error;
    };
    CHECK(deleted(Error::none) == Error::non_empty_group);
    groups.ask(LeaveGroupRequest{"g", leader, ""});
    groups.ask(LeaveGroupRequest{"g", follower, ""});
    groups.pass(100_s);
    groups.replicate();
    CHECK(deleted(Error::not_enough_replicas) == Error::coordinator_not_available);
    CHECK(groups.group().is(GroupState::empty));
    CHECK(deleted(Error::none) == Error::none);
    CHECK(groups.coordinator.shards().entries().front().shard.groups.empty());
    CHECK(deleted(Error::none) == Error::group_id_not_found);
}

TEST_CASE("what members read is not forgotten on request (KIP-496)")
{
    Groups groups;
    std::string const leader = groups.two_stable().first;
    groups.commit(leader, 1, 7);
    groups.replicate();
    std::int32_t const request = groups.ask(OffsetDeleteRequest{"g", {{orders, 0}}});
    CHECK(groups.reply<OffsetDeleteResponse>(request).partitions[0].error ==
          Error::group_subscribed_to_topic);
    CHECK(groups.fetched().offset == Offset{7});
}

TEST_CASE("an offset of a transaction counts from its marker on")
{
    Groups groups;
    std::string const leader = groups.two_stable().first;
    auto const in_transaction = [&](std::int64_t offset, std::int32_t generation) {
        TxnOffsetCommitRequest request;
        request.transactional_id = "t";
        request.group = "g";
        request.producer_id = ProducerId{5};
        request.producer_epoch = 0;
        request.member_id = leader;
        request.generation = generation;
        request.partitions = {{{orders, 0}, Offset{offset}, Epoch{1}, ""}};
        return groups.ask(request);
    };
    // KIP-447: a former generation is fenced.
    CHECK(groups.reply<TxnOffsetCommitResponse>(in_transaction(10, 0)).partitions[0].error ==
          Error::illegal_generation);
    in_transaction(10, 1);
    groups.replicate();
    CHECK(groups.fetched(true).error == Error::unstable_offset_commit);
    CHECK(groups.fetched(false).offset == no_offset);
    groups.coordinator.on_marker(groups.at(), 0, ProducerId{5}, true);
    groups.carry_out();
    CHECK(groups.fetched().offset == Offset{10});
    in_transaction(20, 1);
    groups.replicate();
    groups.coordinator.on_marker(groups.at(), 0, ProducerId{5}, false);
    groups.carry_out();
    CHECK(groups.fetched().offset == Offset{10});
}

TEST_CASE("what stands later in the log wins over what was decided later (KAFKA-5247)")
{
    for (bool const fix : {true, false}) {
        OffsetStore store;
        store.apply("g", {"orders", 0}, {Offset{10}, no_epoch, "", {}}, 1, ProducerId{5});
        store.apply("g", {"orders", 0}, {Offset{20}, no_epoch, "", {}}, 2);
        store.complete(ProducerId{5}, true, fix);
        CHECK(store.find("g", {"orders", 0})->is.offset == Offset{fix ? 20 : 10});
    }
}

TEST_CASE("offsets expire when their group has been empty for long enough, not before (KIP-211)")
{
    Groups groups;
    groups.config.offsets_retention = 3600_s;
    auto const [leader, follower] = groups.two_stable();
    groups.commit(leader, 1, 5);
    groups.replicate();
    for (int i = 0; i < 1200; ++i) {
        groups.pass(5_s);
        groups.heartbeat(leader, 1);
        groups.heartbeat(follower, 1);
    }
    groups.replicate();
    CHECK(groups.fetched().offset == Offset{5});
    groups.ask(LeaveGroupRequest{"g", leader, ""});
    groups.ask(LeaveGroupRequest{"g", follower, ""});
    groups.pass(100_s);
    groups.replicate();
    CHECK(groups.group().is(GroupState::empty));
    groups.pass(2400_s);
    groups.replicate();
    CHECK(groups.fetched().offset == Offset{5});
    groups.pass(1800_s);
    groups.replicate();
    CHECK(groups.fetched().offset == no_offset);
    CHECK(groups.coordinator.shards().entries().front().shard.groups.empty());
}

TEST_CASE("a broker that is not the coordinator says so, and one that still reads says that")
{
    Groups groups;
    groups.coordinator.on_resignation(groups.at(), 0);
    groups.carry_out();
    CHECK(groups.reply<JoinGroupResponse>(groups.ask(groups.join_of("a"))).error ==
          Error::not_coordinator);
    groups.coordinator.on_election(groups.at(), 0, Epoch{5});
    groups.carry_out();
    CHECK(groups.reply<JoinGroupResponse>(groups.ask(groups.join_of("a"))).error ==
          Error::coordinator_load_in_progress);
    CHECK(groups.heartbeat("whoever", 1) == Error::none);
}

TEST_CASE("the reason of a group event is reworded for display, and keeps its names and numbers")
{
    using words::group_reason_text;
    CHECK(group_reason_text("a[0] was not heard of for 10 s") == "a[0] sent no heartbeat for 10 s");
    CHECK(group_reason_text("everybody has come, a leads, assignor range") ==
          "all members have joined, a is the leader, assignor range");

    // A longer phrase takes precedence over a shorter phrase that it contains.
    CHECK(group_reason_text(" joins") == "a member without a client ID joins");
    CHECK(group_reason_text("a is back") == "a rejoins");
    CHECK(group_reason_text("a is back and wants another assignor") ==
          "a rejoins with a different assignor");
    CHECK(group_reason_text("a is back and reads other topics") ==
          "a rejoins with a different subscription");
    CHECK(group_reason_text("it was not heard of for its session") == "its session expired");

    // Other reasons are unchanged.
    CHECK(group_reason_text("a joins") == "a joins");
    CHECK(group_reason_text("").empty());
}

}  // namespace odradek::tests::group_coordinator_test
