// What a consumer knows of its membership in a group of KIP-848. Rules of
// ConsumerMembershipManagerTest and ConsumerHeartbeatRequestManagerTest in our words.
#include "model/client/membership/consumer_membership.h"

#include <doctest/doctest.h>

#include <utility>

namespace odradek::tests::consumer_membership_test {

using namespace odradek::kafka;

namespace {

using Is = MembershipState;
using Partitions = std::vector<TopicPartition>;

ConsumerMembership::Wish wish()
{
    ConsumerMembership::Wish wish;
    wish.group = "g";
    wish.client_id = "billing";
    wish.rebalance_timeout = odradek::sim::Duration{300'000'000'000};
    wish.topics = {"orders"};
    return wish;
}

Partitions orders(std::int32_t count)
{
    Partitions partitions;
    for (std::int32_t i = 0; i < count; ++i)
        partitions.push_back({TopicId{1}, i});
    return partitions;
}

ConsumerGroupHeartbeatResponse answer(std::int32_t epoch, std::optional<Partitions> assignment = {})
{
    ConsumerGroupHeartbeatResponse response;
    response.member_epoch = epoch;
    response.assignment = std::move(assignment);
    return response;
}

// It is in epoch 1 and has two partitions, as its coordinator knows.
ConsumerMembership stable()
{
    ConsumerMembership member("m");
    member.join();
    member.heartbeat(wish());
    member.on_answer(answer(1, orders(2)));
    member.acknowledge(orders(2));
    member.heartbeat(wish());
    REQUIRE(member.is(Is::stable));
    return member;
}

}  // namespace

TEST_CASE("who joins says everything, and afterwards only what is new")
{
    ConsumerMembership member("m");
    member.join();
    auto const first = member.heartbeat(wish());
    CHECK(first.member_epoch == join_group_epoch);
    REQUIRE(first.wish);
    CHECK(first.wish->topics == std::vector<std::string>{"orders"});
    CHECK(first.owned == Partitions{});

    CHECK(member.on_answer(answer(1, orders(2))));
    CHECK(member.is(Is::reconciling));
    CHECK_FALSE(member.heartbeat(wish()).owned);
    member.acknowledge(orders(2));
    CHECK(member.speaks_now());
    auto const told = member.heartbeat(wish());
    CHECK(told.owned == orders(2));
    CHECK_FALSE(told.wish);
    CHECK(member.is(Is::stable));
    CHECK_FALSE(member.heartbeat(wish()).owned);

    SUBCASE("after an error everything again: nobody knows what was heard")
    {
        member.on_failure();
        auto const again = member.heartbeat(wish());
        CHECK(again.wish);
        CHECK(again.owned == orders(2));
    }
}

TEST_CASE("the same assignment twice is acknowledged once, and one in between twice")
{
    ConsumerMembership member = stable();
    CHECK_FALSE(member.on_answer(answer(2, orders(2))));
    CHECK(member.is(Is::stable));
    CHECK(member.on_answer(answer(2, orders(1))));
    CHECK(member.on_answer(answer(3, orders(2))));
    CHECK(member.is(Is::reconciling));
}

TEST_CASE("who is fenced joins again from the beginning")
{
    ConsumerMembership member = stable();
    member.fence();
    CHECK(member.silent());
    CHECK_FALSE(member.on_answer(answer(2, orders(1))));
    member.forget_assignment();
    member.join();
    CHECK(member.heartbeat(wish()).member_epoch == join_group_epoch);
}

TEST_CASE("who leaves says so once, and says whether it will be back")
{
    for (bool const is_static : {false, true})
        for (bool const stale : {false, true}) {
            ConsumerMembership member = stable();
            member.begin_leaving();
            member.leave(is_static, stale);
            CHECK(member.heartbeat(wish()).member_epoch ==
                  (is_static ? leave_group_static_epoch : leave_group_epoch));
            CHECK(member.state() == (stale ? Is::stale : Is::unsubscribed));
        }
}

TEST_CASE("a way to an assignment ends when its member is on another one")
{
    ConsumerMembership member = stable();
    member.on_answer(answer(2, orders(1)));
    ConsumerReconciliation way{ConsumerReconciliation::Step::revoking, orders(1), false};
    CHECK_FALSE(way.aborted(member));
    SUBCASE("it was fenced")
    {
        member.fence();
        CHECK(way.aborted(member));
    }
    SUBCASE("it has joined again since")
    {
        way.rejoined = true;
        CHECK(way.aborted(member));
        CHECK(way.step == ConsumerReconciliation::Step::none);
    }
}

}  // namespace odradek::tests::consumer_membership_test
