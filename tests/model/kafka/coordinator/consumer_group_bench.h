// A test fixture for KIP-848 groups, based on that of the group coordinator.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "tests/model/kafka/coordinator/group_bench.h"

namespace odradek::kafka::test {

// Partitions of "orders".
inline Partitions of(std::initializer_list<std::int32_t> numbers)
{
    Partitions partitions;
    for (std::int32_t const number : numbers)
        partitions.push_back({orders, number});
    return partitions;
}

// The subscription and settings that a member sends in a heartbeat.
struct Wish {
    std::optional<Duration> rebalance_timeout{60_s};
    std::optional<std::vector<std::string>> topics{};
    std::optional<std::string> topic_regex{};
    std::optional<std::string> assignor{};
};
inline sim::Ref<MembershipWish> wish_of(Wish const& says)
{
    MembershipWish wish;
    wish.rebalance_timeout = says.rebalance_timeout;
    wish.topics = says.topics;
    wish.topic_regex = says.topic_regex;
    wish.assignor = says.assignor;
    return sim::share<MembershipWish>(std::move(wish));
}

struct ConsumerGroupBench : GroupBench {
    using Response = ConsumerGroupHeartbeatResponse;

    ConsumerGroupHeartbeatRequest joining(std::string const& member, std::string instance = "")
    {
        ConsumerGroupHeartbeatRequest request;
        request.group = "g";
        request.member_id = member;
        request.instance_id = std::move(instance);
        request.client_id = member;
        request.wish = wish_of({.topics = {{"orders"}}});
        request.owned = Partitions{};
        return request;
    }
    ConsumerGroupHeartbeatRequest beating(std::string const& member, std::int32_t epoch,
                                          std::optional<Partitions> owned = {})
    {
        ConsumerGroupHeartbeatRequest request;
        request.group = "g";
        request.member_id = member;
        request.member_epoch = epoch;
        request.client_id = member;
        request.owned = std::move(owned);
        return request;
    }
    // Sends the heartbeat, completes the resulting writes, and returns the response.
    Response tell(ConsumerGroupHeartbeatRequest const& request)
    {
        std::int32_t const asked = ask(request);
        replicate();
        return reply<Response>(asked);
    }
    Response join(std::string const& member) { return tell(joining(member)); }
    Response beat(std::string const& member, std::int32_t epoch,
                  std::optional<Partitions> owned = {})
    {
        return tell(beating(member, epoch, std::move(owned)));
    }
    ConsumerGroup const* find() const
    {
        auto const& groups = coordinator.shards().entries().front().shard.consumer_groups;
        auto const at = groups.find("g");
        return at == groups.end() ? nullptr : &at->second;
    }
    ConsumerGroup const& group() const
    {
        REQUIRE(find() != nullptr);
        return *find();
    }
    bool is_classic() const
    {
        return coordinator.shards().entries().front().shard.groups.count("g") != 0;
    }
    // a has the first half of six partitions and b the second, both in epoch 2.
    void two_stable()
    {
        REQUIRE(join("a").assignment == of({0, 1, 2, 3, 4, 5}));
        REQUIRE(join("b").member_epoch == 2);
        REQUIRE(beat("a", 1).assignment == of({0, 1, 2}));
        REQUIRE(beat("a", 1, of({0, 1, 2})).member_epoch == 2);
        REQUIRE(beat("b", 2).assignment == of({3, 4, 5}));
        REQUIRE(group().state() == GroupState::stable);
    }
};

}  // namespace odradek::kafka::test
