// A group coordinator on a bench: the test is the members, the log of __consumer_offsets and the
// clock.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/versions/metadata_version.h"
#include "model/kafka/group/group_coordinator.h"
#include "tests/model/kafka/coordinator/coordinator_bench.h"

namespace odradek::kafka::test {

using odradek::sim::literals::operator""_s;

inline constexpr TopicId group_offsets_topic{9};
inline constexpr TopicId orders{1};

struct GroupBench : CoordinatorBench<GroupCoordinator> {
    GroupBench()
    {
        metadata.add_topic("orders", orders, 6);
        metadata.add_topic(std::string(consumer_offsets_topic_name), group_offsets_topic, 1);
        metadata.add({FeatureLevelRecord{std::string(group_version_feature), 1}});
        elect(Epoch{3});
    }

    // Of the group itself.
    void configure(ConfigMap const& own)
    {
        for (auto const& [key, value] : own)
            metadata.add({ConfigRecord{"group g", key, value}});
    }

    JoinGroupRequest join_of(std::string const& client, std::string const& member = "",
                             std::string const& instance = "")
    {
        JoinGroupRequest request;
        request.group = "g";
        request.session_timeout = 10_s;
        request.rebalance_timeout = 60_s;
        request.client_id = client;
        request.member_id = member;
        request.instance_id = instance;
        request.protocols = {{"range", {{"orders"}, {}, no_generation, ""}}};
        return request;
    }
    // A member id of its own, and a JoinGroup that waits.
    std::pair<std::string, std::int32_t> join(std::string const& client)
    {
        auto const first = reply<JoinGroupResponse>(ask(join_of(client)));
        REQUIRE(first.error == Error::member_id_required);
        return {first.member_id, ask(join_of(client, first.member_id))};
    }
    std::int32_t sync(std::string const& member, std::int32_t generation,
                      std::vector<MemberAssignment> assignments = {})
    {
        SyncGroupRequest request;
        request.group = "g";
        request.member_id = member;
        request.generation = generation;
        request.protocol = "range";
        request.assignments = std::move(assignments);
        return ask(request);
    }
    Error heartbeat(std::string const& member, std::int32_t generation)
    {
        return reply<HeartbeatResponse>(ask(HeartbeatRequest{"g", generation, member, ""})).error;
    }
    std::int32_t commit(std::string const& member, std::int32_t generation, std::int64_t offset)
    {
        OffsetCommitRequest request;
        request.group = "g";
        request.member_id = member;
        request.generation = generation;
        request.partitions = {{{orders, 0}, Offset{offset}, Epoch{1}, ""}};
        return ask(request);
    }
    FetchedOffset fetched(bool stable = true)
    {
        OffsetFetchRequest request;
        request.group = "g";
        request.require_stable = stable;
        request.partitions = {{orders, 0}};
        return reply<OffsetFetchResponse>(ask(request)).partitions.at(0);
    }
    ClassicGroup const& group() const
    {
        return coordinator.shards().entries().front().shard.groups.at("g");
    }

    // Two members in generation 1 that have their assignments. Who leads comes first.
    std::pair<std::string, std::string> two_stable()
    {
        auto const [a, join_a] = join("a");
        auto const [b, join_b] = join("b");
        replicate();
        pass(6_s);
        auto const said = reply<JoinGroupResponse>(join_a);
        REQUIRE(said.error == Error::none);
        std::string const leader = said.leader;
        std::string const follower = leader == a ? b : a;
        std::int32_t const waits = sync(follower, 1);
        CHECK_FALSE(answered(waits));
        std::int32_t const leads = sync(leader, 1, {{a, {{orders, 0}}}, {b, {{orders, 1}}}});
        CHECK_FALSE(answered(leads));
        replicate();
        CHECK(reply<SyncGroupResponse>(waits).error == Error::none);
        CHECK(reply<SyncGroupResponse>(leads).assignment.size() == 1);
        CHECK(group().is(GroupState::stable));
        return {leader, follower};
    }
};

}  // namespace odradek::kafka::test
