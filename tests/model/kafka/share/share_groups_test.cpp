// Tests the assignment of share groups, and their operations when a write or another broker fails.
#include "model/kafka/group/share/share_groups.h"

#include <doctest/doctest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/describe_groups.h"
#include "model/kafka/group/share/simple_assignor.h"
#include "tests/model/kafka/coordinator/group_bench.h"

namespace odradek::tests::share_groups_test {

using namespace odradek::kafka;
using namespace odradek::kafka::share;
using namespace odradek::sim::literals;
using test::orders;

// The empty share group "g", which has state for the six partitions of "orders".
struct EmptyGroup : test::GroupBench {
    EmptyGroup()
    {
        release = {4, 2};
        metadata.add({FeatureLevelRecord{std::string(share_version_feature), 1}});
        coordinator.extend({std::make_unique<GroupOperations>(30_s)});
        fail_over();
        send_heartbeat("a", join_group_epoch);
        REQUIRE(complete_calls() == 6);
        send_heartbeat("a", leave_group_epoch);
    }
    template <class Handler, class Request>
    std::int32_t send(Handler handler, Request const& body)
    {
        RequestId request;
        request.correlation = next_request++;
        (ShareGroups(coordinator, at()).*handler)(request, body);
        carry_out();
        replicate(refuses);
        return request.correlation;
    }
    ShareGroupHeartbeatResponse send_heartbeat(std::string const& member, std::int32_t epoch,
                                               std::string const& topic = "orders",
                                               std::string const& id = "g")
    {
        return reply<ShareGroupHeartbeatResponse>(
            send(&ShareGroups::heartbeat,
                 ShareGroupHeartbeatRequest{id, member, epoch, member, "", std::vector{topic}}));
    }
    std::int32_t administer(ShareAdminOperation operation, std::string const& id = "g")
    {
        return send(&ShareGroups::administer,
                    ShareGroupAdminRequest{operation, id, {{"orders", 0}}});
    }
    ShareGroupAdminResponse result(std::int32_t request)
    {
        return reply<ShareGroupAdminResponse>(request);
    }
    // Responds as the share coordinator, and returns the number of calls. The first gets `error`.
    std::size_t complete_calls(Error error = Error::none)
    {
        auto const calls =
            std::exchange(static_cast<GroupOperations*>(coordinator.extension())->calls, {});
        for (ShareStateCall const& call : calls)
            ShareGroups(coordinator, at())
                .on_result(call.ticket, {call.data.partition,
                                         {1, Epoch{0}, Offset{3}, 0},
                                         std::exchange(error, Error::none)});
        carry_out();
        replicate(refuses);
        return calls.size();
    }
};

TEST_CASE_FIXTURE(EmptyGroup, "a rejected append rolls back a new member and a new share group")
{
    refuses = Error::not_enough_replicas;
    for (char const* const id : {"g", "new"})
        CHECK(send_heartbeat("b", join_group_epoch, "orders", id).error ==
              Error::coordinator_not_available);
    CHECK(result(administer(ShareAdminOperation::describe)).description.value().members.empty());
    CHECK(result(administer(ShareAdminOperation::describe, "new")).error ==
          Error::group_id_not_found);
    CHECK(complete_calls() == 0);
}

TEST_CASE_FIXTURE(EmptyGroup, "a share group is deleted only after all its state is deleted")
{
    for (Error const error : {Error::coordinator_not_available, Error::none}) {
        std::int32_t const request = send(&ShareGroups::delete_group, "g");
        CHECK(complete_calls(error) == 6);
        CHECK(reply<DeleteGroupsResponse>(request).error == error);
        CHECK(result(administer(ShareAdminOperation::describe)).error ==
              (error == Error::none ? Error::group_id_not_found : Error::none));
    }
}

TEST_CASE_FIXTURE(EmptyGroup, "a failed deletion of share offsets can be retried")
{
    std::int32_t const first = administer(ShareAdminOperation::delete_offsets);
    SUBCASE("the share coordinator fails")
    {
        complete_calls(Error::coordinator_not_available);
        CHECK(result(first).offsets.at(0).error == Error::coordinator_not_available);
    }
    SUBCASE("the final write fails")
    {
        refuses = Error::not_enough_replicas;
        complete_calls();
        CHECK(result(first).error == Error::coordinator_not_available);
        refuses = Error::none;
    }
    SUBCASE("the group coordinator moves")
    {
        coordinator.on_resignation(at(), 0);
        complete_calls();
        CHECK(result(first).error == Error::not_coordinator);
        CHECK(result(administer(ShareAdminOperation::delete_offsets)).error ==
              Error::not_coordinator);
        elect(Epoch{5});
    }
    std::int32_t const retry = administer(ShareAdminOperation::delete_offsets);
    CHECK(complete_calls() == 6);
    CHECK(result(retry).offsets.at(0).error == Error::none);
}

TEST_CASE_FIXTURE(EmptyGroup, "a share-partition has an error and no lag if its leader is lost")
{
    std::int32_t const request = administer(ShareAdminOperation::describe_offsets);
    complete_calls();
    CHECK_FALSE(answered(request));
    for (auto const kind : {ChannelEvent::Kind::connected, ChannelEvent::Kind::disconnected})
        ShareGroups(coordinator, at()).on_channel({kind, connects.at(0)});
    carry_out();
    CHECK(result(request).offsets.at(0).error == Error::network_exception);
    CHECK(result(request).offsets.at(0).lag == -1);
}

TEST_CASE_FIXTURE(EmptyGroup, "the lag of a partition without a leader is not queried")
{
    std::int32_t const request = administer(ShareAdminOperation::describe_offsets);
    metadata.add({RemoveTopicRecord{orders}});
    complete_calls();
    CHECK(result(request).offsets.at(0).error == Error::leader_not_available);
}

TEST_CASE_FIXTURE(EmptyGroup, "OffsetDelete does not find a share group")
{
    CHECK(reply<OffsetDeleteResponse>(ask(OffsetDeleteRequest{"g", {{orders, 0}}})).error ==
          Error::group_id_not_found);
}

TEST_CASE_FIXTURE(EmptyGroup, "share admin requests need a group ID and the share.version feature")
{
    CHECK(result(administer(ShareAdminOperation::alter_offsets, "")).error ==
          Error::invalid_group_id);
    metadata.add({FeatureLevelRecord{std::string(share_version_feature), 0}});
    CHECK(result(administer(ShareAdminOperation::describe)).error == Error::unsupported_version);
}

TEST_CASE_FIXTURE(EmptyGroup, "the only subscriber of a topic gets all its partitions")
{
    metadata.add_topic("bills", TopicId{10}, 2);
    send_heartbeat("b", join_group_epoch, "bills");
    complete_calls();
    CHECK(send_heartbeat("a", join_group_epoch).assignment.value().size() == 6);
    CHECK(send_heartbeat("b", join_group_epoch, "bills").assignment.value().size() == 2);
}

TEST_CASE("in 4.1, a share member keeps its partitions unless another member hashes to them")
{
    PartitionIds const all{{orders, 0}, {orders, 1}, {orders, 2}, {orders, 3}};
    // The hash codes are 97 and 98, which select partitions 1 and 2.
    std::vector<AssignorMember> members{{"a", all, {{orders, 2}, {orders, 3}}},
                                        {"b", all, {{orders, 0}, {orders, 1}}}};
    assign_simple(members, Subscribed::equally, {4, 1});
    CHECK(members[0].assigned == PartitionIds{{orders, 1}, {orders, 3}});
    CHECK(members[1].assigned == PartitionIds{{orders, 0}, {orders, 2}});
}

}  // namespace odradek::tests::share_groups_test
