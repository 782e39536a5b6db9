// ConsumerGroupHeartbeat (KIP-848), with Kafka's error messages. Source: GroupCoordinatorService,
// GroupMetadataManager.
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/text/name_pattern.h"
#include "model/kafka/group/consumer_groups.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

// Null if the request is valid. The model's request cannot tell an empty string from null.
char const* invalid_heartbeat_message(Call const& call,
                                      ConsumerGroupHeartbeatRequest const& request)
{
    auto const blank = [](std::optional<std::string> const& text) {
        return text && groups::java_trim(*text).empty();
    };
    if (blank(request.member_id) &&
        (call.version() >= 1 || request.member_epoch != join_group_epoch))
        return "MemberId can't be empty.";
    if (blank(request.group_id))
        return "GroupId can't be empty.";
    if (blank(request.instance_id))
        return "InstanceId can't be empty.";
    if (blank(request.rack_id))
        return "RackId can't be empty.";
    if (request.member_epoch == leave_group_static_epoch && !request.instance_id)
        return "InstanceId can't be null.";
    if (request.member_epoch < leave_group_static_epoch)
        return "MemberEpoch is invalid.";
    if (request.member_epoch != join_group_epoch)
        return nullptr;
    if (request.rebalance_timeout_ms == -1)
        return "RebalanceTimeoutMs must be provided in first request.";
    if (!request.topic_partitions || !request.topic_partitions->empty())
        return "TopicPartitions must be empty when (re-)joining.";
    auto const& names = request.subscribed_topic_names;
    if (call.release() < KafkaVersion{4, 0} && (!names || names->empty()))
        return "SubscribedTopicNames must be set in first request.";
    if (!names && !request.subscribed_topic_regex)
        return "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when "
               "(re-)joining.";
    return nullptr;
}

// A member owns the partitions of a deleted topic until it has revoked them.
void translate_owned_partitions(
    MetadataImage const& image,
    std::vector<ConsumerGroupHeartbeatRequest::TopicPartitions> const& topics,
    kafka::ConsumerGroupHeartbeatRequest& heartbeat)
{
    std::map<Uuid, TopicId> ever_created;
    for (TopicId id{1}; id < image.next_topic_id(); ++id.value)
        ever_created.emplace(uuid_of(id), id);
    std::set<TopicPartition> owned;
    for (auto const& topic : topics) {
        auto const id = ever_created.find(topic.topic_id);
        for (std::int32_t const index : topic.partitions)
            if (id != ever_created.end() && index >= 0 &&
                (!image.topic(id->second) || image.partition({id->second, index}) != nullptr))
                owned.insert({id->second, index});
            else
                heartbeat.owns_unknown.value = true;
    }
    heartbeat.owned.emplace(owned.begin(), owned.end());
}

// Any member's heartbeat can make the coordinator resolve the group's expressions.
bool has_regex_subscription(Call const& call, ConsumerGroupHeartbeatRequest const& request)
{
    auto const* const group =
        dynamic_cast<ConsumerGroup const*>(groups::find_group(call, request.group_id));
    return !request.subscribed_topic_regex.value_or("").empty() ||
           (group != nullptr && std::ranges::any_of(group->members(), [](auto const& member) {
                return !member.second.wants.topic_regex.empty();
            }));
}

kafka::ConsumerGroupHeartbeatRequest
translate_heartbeat(Call const& call, ConsumerGroupHeartbeatRequest const& request)
{
    kafka::ConsumerGroupHeartbeatRequest heartbeat;
    heartbeat.group = request.group_id;
    heartbeat.member_id = request.member_id;
    heartbeat.member_epoch = request.member_epoch;
    heartbeat.instance_id = request.instance_id.value_or("");
    heartbeat.client_id = call.client_id();
    MembershipWish& changes = sim::own(heartbeat.wish);
    changes.rack = request.rack_id.value_or("");
    if (request.rebalance_timeout_ms != -1)
        changes.rebalance_timeout = groups::from_milliseconds(request.rebalance_timeout_ms);
    if (auto const& names = request.subscribed_topic_names) {
        std::set<std::string> const sorted(names->begin(), names->end());
        changes.topics.emplace(sorted.begin(), sorted.end());
    }
    changes.topic_regex = request.subscribed_topic_regex;
    if (!call.payload().authorizer.is_unrestricted() && has_regex_subscription(call, request))
        changes.hidden_topics = call.denied_topics(AclOperation::describe);
    changes.assignor = request.server_assignor;
    if (request.topic_partitions)
        translate_owned_partitions(call.image(), *request.topic_partitions, heartbeat);
    return heartbeat;
}

std::string no_consumer_group_message(Call const& call,
                                      ConsumerGroupHeartbeatRequest const& request)
{
    auto const* const classic =
        dynamic_cast<ClassicGroup const*>(groups::find_group(call, request.group_id));
    if (groups::find_group(call, request.group_id) == nullptr &&
        request.member_epoch > join_group_epoch)
        return fmt::format("Consumer group {} not found.", request.group_id);
    if (classic != nullptr && request.member_epoch == join_group_epoch)
        if (auto const obstacle = upgrade_obstacle(*classic, groups::broker_config(call)))
            return fmt::format("Cannot upgrade classic group {} to consumer group because {}.",
                               request.group_id, obstacle->kafka_reason);
    return groups::not_found_message(call, request.group_id, "consumer");
}

std::optional<std::string>
member_conflict_message(Call const& call, ConsumerGroupHeartbeatRequest const& request, Error error)
{
    auto const* const group =
        dynamic_cast<ConsumerGroup const*>(groups::find_group(call, request.group_id));
    if (group == nullptr)
        return std::nullopt;
    std::string const instance = request.instance_id.value_or("");
    ConsumerGroupMember const* const member =
        instance.empty() ? group->member(request.member_id) : group->static_member(instance);
    if (member == nullptr)
        return std::nullopt;
    if (error == Error::fenced_instance_id)
        return fmt::format("Static member {} with instance id {} was fenced by member {}.",
                           request.member_id, instance, member->id);
    if (error == Error::unreleased_instance_id)
        return fmt::format("Static member {} with instance id {} cannot join the group because the "
                           "instance id is owned by {} member.",
                           request.member_id, instance, member->id);
    return fmt::format("The consumer group member has a {} member epoch ({}) than the one known by "
                       "the group coordinator ({}). The member must abandon all its partitions and "
                       "rejoin.",
                       request.member_epoch > member->has.epoch ? "greater" : "smaller",
                       request.member_epoch, member->has.epoch);
}

std::optional<std::string>
heartbeat_error_message(Call const& call, ConsumerGroupHeartbeatRequest const& request, Error error)
{
    BrokerConfig const& config = groups::broker_config(call);
    std::string const regex = request.subscribed_topic_regex.value_or("");
    switch (error) {
    case Error::group_id_not_found:
        return no_consumer_group_message(call, request);
    case Error::unknown_member_id:
        if (request.instance_id)
            return fmt::format("Instance id {} is unknown.", *request.instance_id);
        return fmt::format("Member {} is not a member of group {}.", request.member_id,
                           request.group_id);
    case Error::fenced_instance_id:
    case Error::unreleased_instance_id:
    case Error::fenced_member_epoch:
        return member_conflict_message(call, request, error);
    case Error::group_max_size_reached:
        return fmt::format("The consumer group has reached its maximum capacity of {} members.",
                           config.group_consumer_max_size);
    case Error::unsupported_assignor:
        return fmt::format("ServerAssignor {} is not supported. Supported assignors: {}.",
                           request.server_assignor.value_or(""),
                           fmt::join(config.group_consumer_assignors, ", "));
    case Error::invalid_regular_expression:
        return fmt::format("SubscribedTopicRegex `{}` is not a valid regular expression: {}.",
                           regex, NamePattern(regex).problem());
    default:
        return std::nullopt;
    }
}

ConsumerGroupHeartbeatResponse
consumer_heartbeat_response(Call const& call, ConsumerGroupHeartbeatRequest const& request,
                            kafka::ConsumerGroupHeartbeatResponse const& result)
{
    if (result.error != Error::none)
        return {.error_code = result.error,
                .error_message = heartbeat_error_message(call, request, result.error)};
    ConsumerGroupHeartbeatResponse response;
    response.member_id = result.member_id;
    response.member_epoch = result.member_epoch;
    response.heartbeat_interval_ms = static_cast<std::int32_t>(result.heartbeat_interval.ms());
    if (result.assignment)
        response.assignment =
            groups::assignment_by_topic<ConsumerGroupHeartbeatResponse::Assignment>(
                *result.assignment);
    return response;
}

}  // namespace

void handle(Call& call, ConsumerGroupHeartbeatRequest const& request)
{
    if (!groups::serves_consumer_groups(call))
        return call.respond(
            ConsumerGroupHeartbeatResponse{.error_code = Error::unsupported_version});
    if (char const* const message = invalid_heartbeat_message(call, request))
        return call.respond(ConsumerGroupHeartbeatResponse{.error_code = Error::invalid_request,
                                                           .error_message = message});
    if (groups::has_oversized_id(call, request.instance_id))
        return;
    if (request.subscribed_topic_regex &&
        NamePattern(*request.subscribed_topic_regex, NamePattern::ReadBy::wire).is_too_large())
        return call.respond(ConsumerGroupHeartbeatResponse{
            .error_code = Error::invalid_regular_expression,
            .error_message = "The pattern is too large for Odradek; use fewer repetitions."});
    call.ask(translate_heartbeat(call, request), [&request](Call& resumed, auto const& result) {
        resumed.respond(consumer_heartbeat_response(resumed, request, result));
    });
}

}  // namespace odradek::kafka::serving
