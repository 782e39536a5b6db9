// Tests the errors and timeouts of classic members in KIP-848 groups, and regex subscriptions.
#include <doctest/doctest.h>

#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include "tests/model/kafka/coordinator/consumer_group_bench.h"

namespace odradek::tests::consumer_membership_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::ConsumerGroupBench;

// The KIP-848 member "a", and the static classic member "i" with a rebalance timeout of 4 s.
struct MixedGroup : ConsumerGroupBench {
    std::string classic;

    MixedGroup()
    {
        join("a");
        auto request = join_of("b", "", "i");
        request.rebalance_timeout = 4_s;
        auto const response = call(request);
        REQUIRE(response.generation == 2);
        classic = response.member_id;
    }
    template <class Request>
    typename Request::Response call(Request const& request)
    {
        std::int32_t const id = ask(request);
        replicate();
        return reply<typename Request::Response>(id);
    }
};

TEST_CASE_FIXTURE(MixedGroup, "a KIP-848 group validates the identity of a classic member")
{
    using Row = std::tuple<std::string, std::string, std::int32_t, Error>;
    for (auto const& [member, instance, generation, error] : {
             Row{classic, "i", 2, Error::none},
             Row{classic, "i", 1, Error::illegal_generation},
             Row{classic, "j", 2, Error::unknown_member_id},
             Row{"other", "i", 2, Error::fenced_instance_id},
             Row{"other", "", 2, Error::unknown_member_id},
             Row{"a", "", 1, Error::unknown_member_id},
         }) {
        CHECK(call(HeartbeatRequest{"g", generation, member, instance}).error == error);
        CHECK(call(SyncGroupRequest{"g", generation, member, instance, "range"}).error == error);
    }
    CHECK(call(join_of("b", classic, "j")).error == Error::unknown_member_id);
    CHECK(call(join_of("b", "other", "i")).error == Error::fenced_instance_id);
    CHECK(call(LeaveGroupRequest{"g", "other", "i"}).error == Error::fenced_instance_id);
    CHECK(call(LeaveGroupRequest{"g", classic, ""}).error == Error::none);
    CHECK(call(LeaveGroupRequest{"g", classic, ""}).error == Error::unknown_member_id);
}

TEST_CASE_FIXTURE(MixedGroup, "a full KIP-848 group rejects only new classic members")
{
    config.group_consumer_max_size = 2;
    CHECK(call(join_of("c")).error == Error::group_max_size_reached);
    CHECK(call(join_of("b", classic, "i")).error == Error::none);
}

TEST_CASE_FIXTURE(MixedGroup, "a KIP-848 group removes a classic member at its rebalance timeout")
{
    SUBCASE("if it does not sync") {}
    SUBCASE("if it does not rejoin")
    {
        sync(classic, 2);
        pass(2_s);
        join("c");
        CHECK(reply<SyncGroupResponse>(sync(classic, 2)).error == Error::rebalance_in_progress);
    }
    pass(3999_ms);
    CHECK(group().member(classic) != nullptr);
    pass(1_ms);
    CHECK(group().member(classic) == nullptr);
}

TEST_CASE_FIXTURE(MixedGroup, "a downgrade after a session timeout is retried until it is written")
{
    config.group_append_linger = {};
    sync(classic, 2);
    refuses = Error::not_enough_replicas;
    for (int i = 0; i < 10; ++i) {  // The session of "a" lasts 45 s.
        pass(5_s);
        CHECK(heartbeat(classic, 2) == Error::none);
    }
    CHECK_FALSE(is_classic());
    refuses = Error::none;
    pass(1_s);
    CHECK(is_classic());
    CHECK(find() == nullptr);
}

TEST_CASE_FIXTURE(ConsumerGroupBench, "a classic group above the size limit is not upgraded")
{
    GroupBench::two_stable();
    config.group_consumer_max_size = 1;
    CHECK(join("c").error == Error::group_id_not_found);
    config.group_consumer_max_size = 2;
    CHECK(join("c").error == Error::group_max_size_reached);
}

TEST_CASE_FIXTURE(ConsumerGroupBench, "a shared regex is refreshed until its last member leaves")
{
    for (char const* const member : {"a", "b"}) {
        auto request = joining(member);
        request.wish = test::wish_of({.topic_regex = "ord.*"});
        tell(request);
        pass(1_s);
    }
    CHECK(group().target("b").size() == 3);
    metadata.add_topic("ordinals", TopicId{10}, 1);
    auto const matches_after = [&](Duration time) {
        pass(time);
        beat("b", group().member("b")->has.epoch);
        pass(1_s);
        return group().regexes().at("ord.*").topics;
    };
    // Kafka resolves a group's expressions at most every 10 s.
    CHECK(matches_after(7_s) == std::vector<std::string>{"orders"});
    CHECK(matches_after(1_s) == std::vector<std::string>{"orders", "ordinals"});
    beat("a", leave_group_epoch);
    CHECK(group().regexes().size() == 1);
    beat("b", leave_group_epoch);
    CHECK(group().regexes().empty());
}

}  // namespace odradek::tests::consumer_membership_test
