// A test fixture with one group consumer, and a scripted coordinator and partition leaders.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/metadata.h"
#include "model/client/consumer/reader.h"
#include "tests/model/client/client_world.h"

namespace odradek::kafka::test {

using MemberWorld = ClientWorld<Reader>;
inline constexpr TopicPartition orders_0{TopicId{1}, 0};
inline constexpr TopicPartition orders_1{TopicId{1}, 1};

// A group with one member. Node 1 coordinates it and leads both partitions, which are infinite.
struct Coordinator {
    std::int32_t generation{0};
    std::vector<TopicPartition> assigned{orders_0, orders_1};
    std::map<TopicPartition, Offset> committed;
    std::vector<OffsetCommitRequest> commits;
    std::vector<JoinGroupRequest> joins;
    std::map<std::string, int> left;  // Members that have left the group.
    Error next_commit{Error::none};
    Error next_heartbeat{Error::none};
    bool answers_lookups{true};
    bool markers{false};  // Adds a transaction marker after each fetched batch.
    std::vector<std::string> topics{"orders"};
    std::function<std::optional<Message>(Message const&)> trouble;  // Overrides the response.

    Answer operator()(NodeId, Message const& message)
    {
        if (trouble)
            if (std::optional<Message> const instead = trouble(message))
                return {instead};
        if (holds_alternative<MetadataRequest>(message)) {
            MetadataResponse response = metadata_of(1, 2);
            for (std::size_t i = 1; i < topics.size(); ++i) {
                response.topics.push_back(response.topics.front());
                response.topics.back().name = topics[i];
                response.topics.back().topic = TopicId{static_cast<std::uint32_t>(i + 1)};
            }
            return {response};
        }
        if (holds_alternative<FindCoordinatorRequest>(message)) {
            if (!answers_lookups)
                return {{}, true};
            return {FindCoordinatorResponse{Error::none, BrokerId{1}, NodeId{1}}};
        }
        if (auto const* join = get_if<JoinGroupRequest>(&message))
            return {joined(*join)};
        if (holds_alternative<SyncGroupRequest>(message))
            return {SyncGroupResponse{Error::none, assigned}};
        if (holds_alternative<HeartbeatRequest>(message))
            return {HeartbeatResponse{std::exchange(next_heartbeat, Error::none)}};
        if (auto const* beat = get_if<ConsumerGroupHeartbeatRequest>(&message)) {
            ConsumerGroupHeartbeatResponse response;
            response.member_id = beat->member_id;
            response.member_epoch = beat->member_epoch;
            response.heartbeat_interval = Duration{1'000'000'000};
            if (beat->member_epoch == join_group_epoch) {
                response.member_epoch = ++generation;
                response.assignment = assigned;
            }
            return {response};
        }
        if (auto const* leave = get_if<LeaveGroupRequest>(&message)) {
            ++left[leave->member_id];
            return {LeaveGroupResponse{}};
        }
        if (auto const* commit = get_if<OffsetCommitRequest>(&message)) {
            commits.push_back(*commit);
            OffsetCommitResponse response;
            Error const error = std::exchange(next_commit, Error::none);
            for (OffsetCommitPartition const& one : commit->partitions) {
                if (error == Error::none)
                    committed[one.partition] = one.offset;
                response.partitions.push_back({one.partition, error});
            }
            return {response};
        }
        if (auto const* fetch = get_if<OffsetFetchRequest>(&message)) {
            OffsetFetchResponse response;
            for (TopicPartition const one : fetch->partitions)
                response.partitions.push_back(
                    {one, committed.count(one) != 0 ? committed[one] : no_offset});
            return {response};
        }
        if (auto const* list = get_if<ListOffsetsRequest>(&message)) {
            ListOffsetsResponse response;
            for (ListOffsetsPartition const& one : list->partitions)
                response.partitions.push_back({one.partition, Error::none, Offset{0}, Epoch{0}});
            return {response};
        }
        if (auto const* fetch = get_if<FetchRequest>(&message))
            return {fetched(*fetch)};
        return {};
    }

private:
    JoinGroupResponse joined(JoinGroupRequest const& join)
    {
        JoinGroupResponse response;
        response.member_id = join.member_id.empty() ? "member-1" : join.member_id;
        if (join.member_id.empty()) {
            response.error = Error::member_id_required;
            return response;
        }
        joins.push_back(join);
        response.generation = ++generation;
        response.protocol = join.protocols.front().name;
        response.leader = "somebody else";
        return response;
    }
    Message fetched(FetchRequest const& request) const
    {
        FetchResponse response;
        for (FetchPartition const& one : request.partitions) {
            RecordBatch batch;
            batch.base_offset = one.fetch_offset;
            batch.leader_epoch = Epoch{0};
            batch.record_count = 10;
            batch.size_bytes = 1000;
            batch.first_number = static_cast<std::uint64_t>(one.fetch_offset.value);
            FetchPartitionResponse answer;
            answer.partition = one.partition;
            answer.high_watermark = one.fetch_offset + 10;
            answer.batches.push_back(sim::share<RecordBatch>(batch));
            if (markers) {
                RecordBatch marker;
                marker.base_offset = batch.end_offset();
                marker.record_count = 1;
                marker.producer_id = ProducerId{7};
                marker.control = true;
                answer.batches.push_back(sim::share<RecordBatch>(marker));
            }
            response.partitions.push_back(answer);
        }
        return response;
    }
};

struct Member {
    std::shared_ptr<Coordinator> coordinator{std::make_shared<Coordinator>()};
    GroupSpec group{.group = "billing", .commit = GroupSpec::Commit::automatic};
    ConfigMap config{{"auto.offset.reset", "earliest"},
                     {"enable.auto.commit", "true"},
                     {"partition.assignment.strategy", "cooperative-sticky"}};
    ReaderWorkload load{.topics = {"orders"}};
    ProtocolSwitches switches{};

    MemberWorld world()
    {
        load.group = group;
        config["enable.auto.commit"] =
            group.commit == GroupSpec::Commit::automatic ? "true" : "false";
        if (!load.processing)
            load.processing = DurationSpec::constant(Duration{50'000'000});
        auto broker = coordinator;
        return MemberWorld(
            Reader(5, "billing[0]", resolve_consumer_config({4, 0}, config), load, {},
                   {600'000'000'000}, nodes(1), switches),
            1, [broker](NodeId node, Message const& message) { return (*broker)(node, message); });
    }
};

}  // namespace odradek::kafka::test
