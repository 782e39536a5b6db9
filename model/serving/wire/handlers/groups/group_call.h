// Lookups, limits and conversions that the handlers of the group APIs share.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/group/group.h"
#include "model/kafka/metadata/image.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka {
struct BrokerConfig;
}

namespace odradek::kafka::serving::groups {

BrokerConfig const& broker_config(Call const& call);
bool uses_legacy_coordinator(Call const& call);
bool serves_consumer_groups(Call const& call);
bool serves_share_groups(Call const& call);
bool is_share_member_id(Call const& call, std::string const& id);
// Unlike Kafka, offsets in share requests have a limit, so that sums of them cannot overflow.
inline constexpr std::int64_t max_share_offset = std::int64_t{1} << 61;
// Adds a result with the denial to `results` for each group that it removes from `ids`.
template <class Result>
void remove_denied_groups(Call const& call, AclOperation operation, std::vector<std::string>& ids,
                          std::vector<Result>& results)
{
    std::erase_if(ids, [&](std::string const& id) {
        Error const denial = call.authorize(operation, AclResource::group, id);
        if (denial == Error::none)
            return false;
        results.emplace_back().group_id = id;
        results.back().error_code = denial;
        return true;
    });
}
// Null if this broker's coordinator does not have the group.
Group const* find_group(Call const& call, std::string const& id);
// Kafka's message for GROUP_ID_NOT_FOUND. `type` is the type that the request needs.
std::string not_found_message(Call const& call, std::string const& id, std::string_view type);

// Unlike Kafka: limits keep a small request from causing a huge response or computation.
// These reject the call if they return true.
bool exceeds_limit(Call& call, std::size_t count, std::size_t limit, std::string_view unit);
bool has_oversized_id(Call& call, std::optional<std::string> const& instance_id);
template <class Key>
bool repeats_too_often(Call& call, std::vector<Key> keys)
{
    constexpr std::size_t max_repetitions = 8;
    std::sort(keys.begin(), keys.end());
    std::size_t most = 0;
    for (std::size_t i = 0, run = 0; i < keys.size(); ++i) {
        run = i > 0 && keys[i] == keys[i - 1] ? run + 1 : 1;
        most = std::max(most, run);
    }
    return exceeds_limit(call, most, max_repetitions, "entries for the same group or partition");
}
// Rejects the call and returns true for version 0 of OffsetCommit and OffsetFetch in ZooKeeper
// mode. That version keeps offsets in ZooKeeper, which is not simulated.
bool needs_zookeeper_offsets(Call& call);

// Java's String.trim().
std::string_view java_trim(std::string_view text);

inline Duration from_milliseconds(std::int32_t count) { return Duration{1'000'000} * count; }

inline std::optional<std::string> null_if_empty(std::string const& text)
{
    return text.empty() ? std::nullopt : std::optional{text};
}

// The Assignment struct of a KIP-848 response, from sorted partitions.
template <class WireAssignment>
WireAssignment assignment_by_topic(std::vector<TopicPartition> const& partitions)
{
    WireAssignment assignment;
    auto& topics = assignment.topic_partitions;
    for (TopicPartition const id : partitions) {
        if (topics.empty() || topics.back().topic_id != uuid_of(id.topic))
            topics.emplace_back().topic_id = uuid_of(id.topic);
        topics.back().partitions.push_back(id.partition);
    }
    return assignment;
}

// Like assignment_by_topic(), but with topic names, and without the topics that the broker does not
// know.
template <class WireAssignment>
WireAssignment named_assignment(Call const& call, std::vector<TopicPartition> const& partitions)
{
    auto assignment = assignment_by_topic<WireAssignment>(partitions);
    for (auto& topic : assignment.topic_partitions)
        if (auto const id = call.topic_id(topic.topic_id))
            topic.topic_name = call.image().topic(*id)->name();
    std::erase_if(assignment.topic_partitions,
                  [](auto const& topic) { return topic.topic_name.empty(); });
    return assignment;
}

// Replaces the description of a group that has a topic which the client may not describe.
template <class DescribedGroup>
void hide_assigned_topics(Call const& call, DescribedGroup& group)
{
    auto const is_visible = [&](auto const& assignment) {
        return std::ranges::all_of(assignment.topic_partitions, [&](auto const& topic) {
            return call.authorize_topic(AclOperation::describe, topic.topic_name) == Error::none;
        });
    };
    if (!std::ranges::all_of(group.members, [&](auto const& member) {
            if constexpr (requires { member.target_assignment; })
                if (!is_visible(member.target_assignment))
                    return false;
            return is_visible(member.assignment);
        }))
        group = {Error::topic_authorization_failed,
                 "The group has described topic(s) that the client is not authorized to describe.",
                 group.group_id};
}

}  // namespace odradek::kafka::serving::groups
