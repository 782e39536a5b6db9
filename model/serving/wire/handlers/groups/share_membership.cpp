// ShareGroupHeartbeat and ShareGroupDescribe (KIP-932). Source: KafkaApis, GroupCoordinatorService.
#include <fmt/format.h>

#include "model/base/config/server_config.h"
#include "model/base/messages/groups/share_group.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

// Null if the request is valid.
char const* invalid_share_heartbeat_message(ShareGroupHeartbeatRequest const& request)
{
    if (groups::java_trim(request.member_id).empty())
        return "MemberId can't be empty.";
    if (groups::java_trim(request.group_id).empty())
        return "GroupId can't be empty.";
    if (request.rack_id && groups::java_trim(*request.rack_id).empty())
        return "RackId can't be empty.";
    if (request.member_epoch == 0 &&
        (!request.subscribed_topic_names || request.subscribed_topic_names->empty()))
        return "SubscribedTopicNames must be set in first request.";
    return request.member_epoch < -1 ? "MemberEpoch is invalid." : nullptr;
}

std::optional<std::string>
share_heartbeat_message(Call const& call, ShareGroupHeartbeatRequest const& request, Error error)
{
    switch (error) {
    case Error::group_id_not_found:
        if (request.member_epoch > 0 && groups::find_group(call, request.group_id) == nullptr)
            return fmt::format("Share group {} not found.", request.group_id);
        return groups::not_found_message(call, request.group_id, "share");
    case Error::unknown_member_id:
        return fmt::format("Member {} is not a member of group {}.", request.member_id,
                           request.group_id);
    case Error::group_max_size_reached:
        return fmt::format("The share group has reached its maximum capacity of {} members.",
                           groups::broker_config(call).group_share_max_size);
    default:
        return std::nullopt;
    }
}

void describe_share_group(Call const& call, ShareGroupAdminResponse const& result,
                          ShareGroupDescribeResponse::DescribedGroup& group)
{
    group.error_code = result.error;
    if (result.error == Error::group_id_not_found)
        group.error_message = groups::not_found_message(call, group.group_id, "share");
    if (!result.description)
        return;
    group.group_state = kafka::name_of(result.description->state);
    group.group_epoch = result.description->group_epoch;
    group.assignment_epoch = result.description->assignment_epoch;
    group.assignor_name = result.description->assignor;
    for (DescribedConsumer const& member : result.description->members)
        group.members.push_back(
            {member.member_id, groups::null_if_empty(member.rack), member.member_epoch,
             member.client_id, call.payload().reports.member_host(member.member_id), member.topics,
             groups::named_assignment<ShareGroupDescribeResponse::Assignment>(call,
                                                                              member.assignment)});
    groups::hide_assigned_topics(call, group);
}

}  // namespace

void handle(Call& call, ShareGroupHeartbeatRequest const& request)
{
    if (!groups::serves_share_groups(call))
        return call.respond(ShareGroupHeartbeatResponse{.error_code = Error::unsupported_version});
    if (!groups::is_share_member_id(call, request.member_id))
        return call.respond(ShareGroupHeartbeatResponse{.error_code = Error::invalid_request});
    if (char const* const message = invalid_share_heartbeat_message(request))
        return call.respond(ShareGroupHeartbeatResponse{.error_code = Error::invalid_request,
                                                        .error_message = message});
    if (groups::has_oversized_id(call, std::nullopt))
        return;
    call.ask(
        kafka::ShareGroupHeartbeatRequest{request.group_id, request.member_id, request.member_epoch,
                                          call.client_id(), request.rack_id.value_or(""),
                                          request.subscribed_topic_names},
        [&request](Call& resumed, kafka::ShareGroupHeartbeatResponse const& result) {
            ShareGroupHeartbeatResponse response{
                .error_code = result.error,
                .error_message = share_heartbeat_message(resumed, request, result.error),
                .member_id = groups::null_if_empty(result.member_id),
                .member_epoch = result.member_epoch,
                .heartbeat_interval_ms = static_cast<std::int32_t>(result.heartbeat_interval.ms())};
            if (result.assignment)
                response.assignment =
                    groups::assignment_by_topic<ShareGroupHeartbeatResponse::Assignment>(
                        *result.assignment);
            resumed.respond(std::move(response));
        });
}

void handle(Call& call, ShareGroupDescribeRequest const& request)
{
    if (groups::repeats_too_often(call, request.group_ids))
        return;
    std::vector<ShareGroupAdminRequest> lookups;
    ShareGroupDescribeResponse response;
    std::vector<std::string> ids = request.group_ids;
    groups::remove_denied_groups(call, AclOperation::describe, ids, response.groups);
    lookups.reserve(ids.size());
    for (std::string const& id : ids)
        lookups.push_back({ShareAdminOperation::describe, id});
    call.ask_each(
        std::move(lookups), [&request, ids, response](Call& resumed, auto const& results) mutable {
            for (std::size_t i = 0; i < results.size(); ++i) {
                auto& group = response.groups.emplace_back();
                group.group_id = ids[i];
                describe_share_group(resumed, results[i], group);
                if (request.include_authorized_operations && group.error_code == Error::none)
                    group.authorized_operations =
                        resumed.authorized_operations(AclResource::group, group.group_id);
            }
            resumed.respond(std::move(response));
        });
}

}  // namespace odradek::kafka::serving
