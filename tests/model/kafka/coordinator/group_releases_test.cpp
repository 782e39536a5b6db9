// Rules of the group coordinator that the conformance tests cover for real clients, here with the
// requests of simulated ones.
#include <doctest/doctest.h>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/kafka/group/group_records.h"
#include "tests/model/kafka/coordinator/consumer_group_bench.h"

namespace odradek::tests::group_releases_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;
using Members = test::ConsumerGroupBench;

TEST_CASE("since 4.3, the first member of a consumer group gets epoch 2")
{
    Members members;
    members.release = {4, 3};
    CHECK(members.join("a").member_epoch == 2);
    CHECK(members.group().assignment_epoch() == 2);
}

TEST_CASE("the initial epochs are stored if the first member does not raise them")
{
    Members members;
    members.release = {4, 3};
    auto request = members.joining("a");
    request.wish = test::wish_of({.topic_regex = "ord.*"});
    std::int32_t const epoch = members.tell(request).member_epoch;
    CHECK(epoch == 1);
    CHECK(members.group().epoch() == 2);  // Resolving the expression raised the stored epoch.
    CHECK(members.group().assignment_epoch() == epoch);
}

TEST_CASE("dropping a regular expression bumps the group epoch")
{
    Members members;
    auto request = members.joining("a");
    request.wish = test::wish_of({.topics = {{"orders"}}, .topic_regex = "ord.*"});
    std::int32_t const epoch = members.tell(request).member_epoch;
    std::int32_t const resolved = members.group().epoch();
    request = members.beating("a", epoch);
    request.wish = test::wish_of({.topic_regex = ""});
    members.tell(request);
    CHECK(members.group().epoch() == resolved + 1);
}

TEST_CASE("since 4.4, an empty consumer group counts as assigned")
{
    Members members;
    members.release = {4, 4};
    members.join("a");
    members.beat("a", leave_group_epoch);
    CHECK(members.group().assignment_epoch() == members.group().epoch());
}

TEST_CASE("a static member that leaves resets its assignment epochs")
{
    Members members;
    members.switches = default_switches({4, 4});
    members.tell(members.joining("a", "one"));
    auto request = members.beating("a", leave_group_static_epoch);
    request.instance_id = "one";
    members.tell(request);
    auto const& epochs = members.group().member("a")->has.given_in;
    REQUIRE(epochs.size() == 6);
    for (auto const& entry : epochs)
        CHECK(entry.second == 0);
}

TEST_CASE("since 4.3, a description includes the partitions that are pending revocation")
{
    Members members;
    members.release = {4, 3};
    members.join("a");
    members.join("b");
    REQUIRE(members.beat("a", 2).assignment == test::of({0, 1, 2}));
    auto const described = members.reply<ConsumerGroupDescribeResponse>(
        members.ask(ConsumerGroupDescribeRequest{"g"}));
    CHECK(described.members.at(0).assignment.size() == 6);
}

TEST_CASE("the first record of a classic group has no members")
{
    Members members;
    members.ask(members.join_of("a", "", "one"));
    members.replicate();
    for_each_coordinator_record(*members.log.at(0), [](CoordinatorRecord const& record) {
        CHECK(record.value->bytes().find("one") == std::string::npos);
    });
}

TEST_CASE("a commit without a generation creates its group, even with a member ID")
{
    Members members;
    members.commit("stranger", no_generation, 7);
    members.replicate();
    CHECK(members.fetched().offset == Offset{7});
}

TEST_CASE("only the old coordinator deletes an empty group with its last offset")
{
    for (bool const is_old : {true, false}) {
        Members members;
        members.release = {3, 9};
        members.config.group_consumer_protocol = !is_old;
        members.commit("", no_generation, 7);
        members.replicate();
        auto const remove = [&members](std::int32_t partition) {
            std::int32_t const request =
                members.ask(OffsetDeleteRequest{"g", test::of({partition})});
            members.replicate();
            return members.reply<OffsetDeleteResponse>(request).error;
        };
        CHECK(remove(1) == Error::none);
        CHECK(remove(0) == Error::none);
        CHECK(remove(0) == (is_old ? Error::group_id_not_found : Error::none));
    }
}

}  // namespace odradek::tests::group_releases_test
