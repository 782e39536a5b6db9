// Groups of KIP-848: the test is the members, the log and the clock. Rules of Kafka's
// GroupMetadataManagerTest in our words.
#include <doctest/doctest.h>

#include <string>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/switches/rules/consumer_groups.h"
#include "model/base/switches/rules/open.h"
#include "tests/model/kafka/coordinator/consumer_group_bench.h"

namespace odradek::tests::consumer_group_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::of;
using test::wish_of;
using Members = test::ConsumerGroupBench;
using Response = ConsumerGroupHeartbeatResponse;

TEST_CASE("the first member has everything in epoch 1, and is told when that is replicated")
{
    Members members;
    std::int32_t const joins = members.ask(members.joining("a"));
    CHECK_FALSE(members.answered(joins));
    members.replicate();
    auto const told = members.reply<Response>(joins);
    CHECK(told.error == Error::none);
    CHECK(told.member_epoch == 1);
    CHECK(told.assignment == of({0, 1, 2, 3, 4, 5}));
    CHECK(told.heartbeat_interval == 5_s);
    CHECK(members.group().state() == GroupState::stable);
}

TEST_CASE("a partition goes to its next owner when the one before has given it back")
{
    Members members;
    members.join("a");
    auto const b = members.join("b");
    CHECK(b.member_epoch == 2);
    CHECK(b.assignment == of({}));
    CHECK(members.group().state() == GroupState::reconciling);
    // a is to give back, and stays in its epoch as long.
    auto const a = members.beat("a", 1);
    CHECK(a.member_epoch == 1);
    CHECK(a.assignment == of({0, 1, 2}));
    CHECK_FALSE(members.beat("b", 2).assignment.has_value());
    CHECK(members.beat("a", 1, of({0, 1, 2})).member_epoch == 2);
    CHECK(members.beat("b", 2).assignment == of({3, 4, 5}));
    CHECK(members.group().state() == GroupState::stable);
}

TEST_CASE("who comes with another epoch must give up everything and join again")
{
    Members members;
    members.two_stable();
    CHECK(members.beat("a", 1, of({0, 1, 2, 3})).error == Error::fenced_member_epoch);
    CHECK(members.beat("a", 3).error == Error::fenced_member_epoch);
    CHECK(members.beat("c", 2).error == Error::unknown_member_id);
    // The answer with its new epoch was lost, and it has no more than it was given.
    CHECK(members.beat("a", 1, of({0, 1})).error == Error::none);
}

TEST_CASE("what a member must do for the others, and that it is fenced, is told in plain words")
{
    Members members;
    members.two_stable();
    CHECK(members.told("g: a must revoke 3 partitions before the handover to other members"));
    CHECK(members.told("g: b waits for other members to revoke partitions"));
    members.beat("a", 3);
    CHECK(members.told("g: a is fenced because its generation or member epoch is stale: it must "
                       "drop all its partitions"));
}

TEST_CASE("groups of both kinds are listed together, and deleted by the same rule")
{
    Members members;
    members.two_stable();
    JoinGroupRequest classic = members.join_of("c");
    classic.group = "h";
    members.ask(classic);
    members.replicate();
    auto const listed = members.reply<ListGroupsResponse>(members.ask(ListGroupsRequest{})).groups;
    REQUIRE(listed.size() == 2);
    CHECK(listed[0] == ListedGroup{"h", "", GroupState::empty, true});
    CHECK(listed[1] == ListedGroup{"g", "consumer", GroupState::stable, false});

    auto const deleted = [&members](std::string const& group) {
        std::int32_t const request = members.ask(DeleteGroupsRequest{group});
        members.replicate();
        return members.reply<DeleteGroupsResponse>(request).error;
    };
    CHECK(deleted("g") == Error::non_empty_group);
    CHECK(deleted("h") == Error::none);
    members.beat("a", leave_group_epoch);
    members.beat("b", leave_group_epoch);
    CHECK(deleted("g") == Error::none);
    CHECK(members.find() == nullptr);
}

TEST_CASE("who is not heard of for a session is no member any more, and the others get what it had")
{
    Members members;
    members.two_stable();
    members.pass(40_s);
    members.beat("a", 2);
    members.pass(10_s);
    members.replicate();
    CHECK(members.group().member("b") == nullptr);
    CHECK(members.group().epoch() == 3);
    CHECK(members.beat("a", 2).assignment == of({0, 1, 2, 3, 4, 5}));
    CHECK(members.beat("b", 2).error == Error::unknown_member_id);
}

TEST_CASE("a group has its own session and heartbeats, from a member's next heartbeat on")
{
    Members members;
    members.two_stable();
    CHECK(members.beat("a", 2).heartbeat_interval == 5_s);
    members.configure(
        {{"consumer.session.timeout.ms", "60000"}, {"consumer.heartbeat.interval.ms", "15000"}});
    CHECK(members.beat("a", 2).heartbeat_interval == 15_s);
    members.pass(50_s);
    members.replicate();
    CHECK(members.group().member("b") == nullptr);  // It had not heard of it.
    CHECK(members.group().member("a") != nullptr);
    members.fail_over();  // Whoever coordinates it next knows it, too.
    members.pass(55_s);
    members.replicate();
    CHECK(members.group().member("a") != nullptr);
    members.pass(10_s);
    members.replicate();
    CHECK(members.group().member("a") == nullptr);
}

TEST_CASE("who could not be put out because the log refused it is put out when it does not")
{
    Members members;
    members.two_stable();
    members.pass(40_s);
    members.beat("a", 2);
    members.refuses = Error::not_enough_replicas;
    members.pass(10_s);
    members.replicate(Error::not_enough_replicas);
    CHECK(members.group().members().size() == 2);
    members.refuses = Error::none;
    members.pass(1_s);
    members.replicate();
    CHECK(members.group().members().size() == 1);
    CHECK(members.beat("a", 2).assignment == of({0, 1, 2, 3, 4, 5}));
}

TEST_CASE("whoever could not be written in time as a member, or as none, is waited for for ever")
{
    Members members;
    bool mended = false;
    SUBCASE("in Kafka") {}
    SUBCASE("unless every member has a session")
    {
        members.switches[rule::every_member_has_a_session] = mended = true;
    }
    auto const stays = [&](std::string const& waited_for) {
        for (int i = 0; i < 12; ++i) {
            members.pass(5_s);
            members.beat("a", members.group().member("a")->has.epoch, of({0, 1, 2}));
        }
        return members.group().member(waited_for) != nullptr;
    };
    members.two_stable();
    members.ask(members.beating("b", leave_group_epoch));
    members.refuses = Error::message_too_large;
    members.replicate(Error::message_too_large);
    members.refuses = Error::none;
    CHECK(stays("b") == !mended);

    auto const [c, joins] = members.GroupBench::join("c");
    members.replicate(Error::request_timed_out);
    CHECK(members.reply<JoinGroupResponse>(joins).error == Error::coordinator_not_available);
    CHECK(stays(c) == !mended);
}

TEST_CASE("who does not give back in time is no member any more")
{
    Members members;
    members.join("a");
    members.join("b");
    members.beat("a", 1);
    auto const pass_a_minute = [&] {
        for (int i = 0; i < 13; ++i) {
            members.pass(5_s);
            members.beat("a", 1);
            members.beat("b", 2);
        }
    };
    SUBCASE("by rebalance.timeout")
    {
        pass_a_minute();
        CHECK(members.group().member("a") == nullptr);
        CHECK(members.group().member("b")->has.assigned.size() == 6);
    }
    SUBCASE("but for that, everybody waits for ever")
    {
        members.switches[rule::rebalance_timeout_enforced] = false;
        members.beat("a", 1);
        members.fail_over();
        pass_a_minute();
        CHECK(members.group().member("a") != nullptr);
        CHECK(members.group().state() == GroupState::reconciling);
    }
}

TEST_CASE("a static member that says it will be back finds what it had")
{
    Members members;
    REQUIRE(members.tell(members.joining("a", "one")).member_epoch == 1);
    members.join("b");
    // As long as it has not gone, nobody takes its place.
    CHECK(members.tell(members.joining("c", "one")).error == Error::unreleased_instance_id);
    members.beat("a", 1);
    members.tell([&] {
        auto request = members.beating("a", 1, of({0, 1, 2}));
        request.instance_id = "one";
        return request;
    }());
    members.beat("b", 2);
    std::int32_t const epoch = members.group().epoch();

    auto leaving = members.beating("a", leave_group_static_epoch);
    leaving.instance_id = "one";
    CHECK(members.tell(leaving).error == Error::none);
    CHECK(members.group().members().size() == 2);
    auto const back = members.tell(members.joining("c", "one"));
    CHECK(back.error == Error::none);
    CHECK(back.assignment == of({0, 1, 2}));
    CHECK(members.group().epoch() == epoch);
    auto late = members.beating("a", epoch);
    late.instance_id = "one";
    CHECK(members.tell(late).error == Error::fenced_instance_id);
}

TEST_CASE("the next coordinator knows what was replicated, and gives everybody a session")
{
    Members members;
    members.two_stable();
    ConsumerGroup const before = members.group();
    members.fail_over();
    CHECK(members.group().difference(before) == "");
    members.pass(44_s);
    CHECK(members.group().members().size() == 2);
    members.pass(2_s);
    members.replicate();
    CHECK(members.group().members().empty());
}

TEST_CASE("what the log refuses was never decided")
{
    Members members;
    members.two_stable();
    ConsumerGroup const before = members.group();
    std::int32_t const joins = members.ask(members.joining("c"));
    CHECK(members.group().members().size() == 3);
    members.refuses = Error::not_leader_or_follower;
    members.replicate(Error::not_leader_or_follower);
    CHECK(members.reply<Response>(joins).error == Error::not_coordinator);
    CHECK(members.group().difference(before) == "");
}

TEST_CASE("only who is in the epoch of the coordinator may commit, and be told where to go on")
{
    Members members;
    members.two_stable();
    auto const commit = [&](std::string const& member, std::int32_t epoch) {
        std::int32_t const asked = members.commit(member, epoch, 7);
        members.replicate();
        return members.reply<OffsetCommitResponse>(asked).partitions.at(0).error;
    };
    CHECK(commit("a", 2) == Error::none);
    CHECK(commit("a", 1) == Error::stale_member_epoch);
    CHECK(commit("c", 2) == Error::unknown_member_id);
    CHECK(commit("", no_generation) == Error::unknown_member_id);

    OffsetFetchRequest fetch;
    fetch.group = "g";
    fetch.require_stable = true;
    fetch.partitions = of({0});
    auto const fetched = [&] { return members.reply<OffsetFetchResponse>(members.ask(fetch)); };
    CHECK(fetched().partitions.at(0).offset == Offset{7});
    fetch.member.value = {"a", 1};
    CHECK(fetched().error == Error::stale_member_epoch);
    fetch.member.value = {"a", 2};
    CHECK(fetched().partitions.at(0).offset == Offset{7});

    TxnOffsetCommitRequest transactional;
    transactional.group = "g";
    transactional.member_id = "a";
    transactional.generation = 1;
    transactional.producer_id = ProducerId{5};
    transactional.partitions = {{{test::orders, 0}, Offset{9}, Epoch{1}, ""}};
    std::int32_t const asked = members.ask(transactional);
    CHECK(members.reply<TxnOffsetCommitResponse>(asked).partitions.at(0).error ==
          Error::illegal_generation);
    // Since KIP-1319 a producer is told why.
    members.switches = default_switches({4, 4});
    std::int32_t const exact = members.ask(transactional);
    CHECK(members.reply<TxnOffsetCommitResponse>(exact).partitions.at(0).error ==
          Error::stale_member_epoch);
}

TEST_CASE("a commit from before a new epoch counts for what a member has kept (KIP-1251)")
{
    Members members;
    members.switches = default_switches({4, 3});
    members.two_stable();
    auto const commit = [&](std::string const& member, std::int32_t epoch, std::int32_t partition) {
        OffsetCommitRequest request;
        request.group = "g";
        request.member_id = member;
        request.generation = epoch;
        request.partitions = {{{test::orders, partition}, Offset{7}, Epoch{1}, ""}};
        std::int32_t const asked = members.ask(request);
        members.replicate();
        return members.reply<OffsetCommitResponse>(asked).partitions.at(0).error;
    };
    CHECK(commit("a", 1, 0) == Error::none);
    CHECK(commit("a", 1, 3) == Error::stale_member_epoch);  // b has it now,
    CHECK(commit("b", 1, 3) == Error::stale_member_epoch);  // and had it not in that epoch.
    CHECK(commit("b", 3, 3) == Error::stale_member_epoch);
    members.fail_over();
    CHECK(commit("a", 1, 0) == Error::none);
}

TEST_CASE("a group that has changed is assigned again when its interval is over (KIP-1263)")
{
    Members members;
    members.switches = default_switches({4, 3});
    members.config.group.consumer_assignment_interval = 1_s;
    members.pass(1_s);  // At 0 nothing was ever assigned.
    CHECK(members.join("a").assignment == of({0, 1, 2, 3, 4, 5}));
    auto const b = members.join("b");
    CHECK(b.member_epoch == 1);
    CHECK(b.assignment == of({}));
    CHECK(members.group().state() == GroupState::assigning);
    members.pass(1_s);
    CHECK(members.beat("a", 1).assignment == of({0, 1, 2}));
    CHECK(members.group().assignment_epoch() == 2);
    // What a member does not subscribe to any more is not its own, whatever the group waits for.
    ConsumerGroupHeartbeatRequest other = members.beating("a", 1, of({0, 1, 2, 3, 4, 5}));
    other.wish = wish_of({.topics = {{"payments"}}});
    CHECK(members.tell(other).assignment == of({}));
}

TEST_CASE("a full group takes back a static member under another id since 4.4")
{
    auto const comes_back = [](KafkaVersion version) {
        Members members;
        members.switches = default_switches(version);
        members.config.group_consumer_max_size = 1;
        members.tell(members.joining("a", "i"));
        ConsumerGroupHeartbeatRequest leaving = members.beating("a", leave_group_static_epoch);
        leaving.instance_id = "i";
        members.tell(leaving);
        return members.tell(members.joining("b", "i")).error;
    };
    CHECK(comes_back({4, 3}) == Error::group_max_size_reached);
    CHECK(comes_back({4, 4}) == Error::none);
}

TEST_CASE("an expression stands for the topics there are when it is looked at")
{
    Members members;
    auto request = members.joining("a");
    request.wish = wish_of({.topic_regex = "ord.*"});
    auto const first = members.tell(request);
    CHECK(first.assignment == of({}));
    members.pass(1_s);  // It is looked at beside the request.
    members.replicate();
    CHECK(members.beat("a", first.member_epoch).assignment == of({0, 1, 2, 3, 4, 5}));
    request = members.joining("b");
    request.wish = wish_of({.topic_regex = "("});
    CHECK(members.tell(request).error == Error::invalid_regular_expression);
}

TEST_CASE("a heartbeat must make sense")
{
    Members members;
    auto request = members.joining("a");
    request.owned.reset();
    CHECK(members.tell(request).error == Error::invalid_request);
    request = members.joining("a");
    request.wish = wish_of({.topics = {{"orders"}}, .assignor = "sticky"});
    CHECK(members.tell(request).error == Error::unsupported_assignor);
    CHECK(members.beat("a", 1).error == Error::group_id_not_found);
    members.config.group_consumer_max_size = 1;
    CHECK(members.join("a").error == Error::none);
    CHECK(members.join("b").error == Error::group_max_size_reached);
}

// -- Both protocols -----------------------------------------------------------------------------
TEST_CASE("a group is described with what everybody has and is to have")
{
    Members members;
    members.join("a");
    members.join("b");
    std::int32_t const asked = members.ask(ConsumerGroupDescribeRequest{"g"});
    auto const told = members.reply<ConsumerGroupDescribeResponse>(asked);
    CHECK(told.state == GroupState::reconciling);
    CHECK(told.group_epoch == 2);
    CHECK(told.assignment_epoch == 2);
    CHECK(told.assignor == "uniform");
    REQUIRE(told.members.size() == 2);
    CHECK(told.members[0].assignment == of({0, 1, 2, 3, 4, 5}));
    CHECK(told.members[0].target == of({0, 1, 2}));
    CHECK(
        members
            .reply<ConsumerGroupDescribeResponse>(members.ask(ConsumerGroupDescribeRequest{"none"}))
            .error == Error::group_id_not_found);
}

}  // namespace odradek::tests::consumer_group_test
