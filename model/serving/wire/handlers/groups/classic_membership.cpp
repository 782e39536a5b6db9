// JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Source: KafkaApis, GroupCoordinatorService.
#include <map>

#include "model/base/messages/groups/group_heartbeat.h"
#include "model/serving/wire/handlers/groups/consumer_protocol.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t max_join_protocols = 64;
constexpr std::size_t max_leaving_members = 4'096;

JoinGroupResponse join_group_response(Call const& call, JoinGroupRequest const& request,
                                      kafka::JoinGroupResponse const& result)
{
    JoinGroupResponse response;
    response.error_code = result.error;
    response.generation_id = result.generation;
    if (result.error == Error::none)
        response.protocol_type = request.protocol_type;
    response.protocol_name = groups::null_if_empty(result.protocol);
    response.leader = result.leader;
    response.skip_assignment = result.skip_assignment;
    bool const inactive = result.error == Error::not_coordinator ||
                          result.error == Error::coordinator_load_in_progress;
    if (!inactive || groups::uses_legacy_coordinator(call))
        response.member_id = result.member_id;
    for (JoinedMember const& member : result.members)
        response.members.push_back(
            {member.member_id,
             groups::null_if_empty(member.instance_id),
             {groups::encode_subscription(call.image(), result.protocol, member.metadata)}});
    return response;
}

std::vector<MemberAssignment> leader_assignments(Call const& call, SyncGroupRequest const& request)
{
    Group const* const group = groups::find_group(call, request.group_id);
    std::string const type =
        group != nullptr ? group->listed().protocol_type : consumer_protocol_type;
    std::map<std::string, Bytes const*> last_by_member;
    for (auto const& entry : request.assignments)
        last_by_member[entry.member_id] = &entry.assignment;
    std::vector<MemberAssignment> assignments;
    assignments.reserve(last_by_member.size());
    for (auto const& [member, bytes] : last_by_member)
        assignments.push_back(groups::decode_assignment(call.image(), type, member, bytes->data));
    return assignments;
}

LeaveGroupResponse leave_group_response(Call const& call, LeaveGroupRequest const& request,
                                        std::vector<kafka::LeaveGroupResponse> const& results)
{
    for (auto const& [error] : results)
        if (call.version() < 3 || (error != Error::none && error != Error::unknown_member_id &&
                                   error != Error::fenced_instance_id))
            return {.error_code = error};
    LeaveGroupResponse response;
    for (std::size_t i = 0; i < request.members.size(); ++i)
        response.members.push_back(
            {request.members[i].member_id, request.members[i].group_instance_id, results[i].error});
    return response;
}

}  // namespace

void handle(Call& call, JoinGroupRequest const& request)
{
    if (request.group_id.empty())
        return call.respond(JoinGroupResponse{.error_code = Error::invalid_group_id,
                                              .protocol_name = std::nullopt,
                                              .member_id = request.member_id});
    if (request.group_instance_id && request.group_instance_id->empty())
        return call.reject("an empty group.instance.id is not simulated; remove it or set a name");
    if (groups::has_oversized_id(call, request.group_instance_id) ||
        groups::exceeds_limit(call, request.protocols.size(), max_join_protocols, "protocols"))
        return;
    kafka::JoinGroupRequest join;
    join.group = request.group_id;
    join.session_timeout = groups::from_milliseconds(request.session_timeout_ms);
    join.rebalance_timeout = call.version() == 0
                                 ? join.session_timeout
                                 : groups::from_milliseconds(request.rebalance_timeout_ms);
    join.member_id = request.member_id;
    join.instance_id = request.group_instance_id.value_or("");
    join.client_id = call.client_id();
    join.protocol_type = request.protocol_type;
    join.version = {call.version()};
    for (auto const& [name, metadata] : request.protocols)
        join.protocols.push_back(
            {name,
             groups::decode_subscription(call.image(), join.protocol_type, name, metadata.data)});
    call.ask(std::move(join), [&request](Call& resumed, auto const& result) {
        resumed.respond(join_group_response(resumed, request, result));
    });
}

void handle(Call& call, SyncGroupRequest const& request)
{
    if (call.version() >= 5 && (!request.protocol_type || !request.protocol_name))
        return call.respond(SyncGroupResponse{.error_code = Error::inconsistent_group_protocol});
    if (Error const denial =
            call.authorize(AclOperation::read, AclResource::group, request.group_id);
        denial != Error::none)
        return call.respond(SyncGroupResponse{.error_code = denial});
    if (request.group_id.empty())
        return call.respond(SyncGroupResponse{.error_code = Error::invalid_group_id});
    kafka::SyncGroupRequest sync{.group = request.group_id,
                                 .generation = request.generation_id,
                                 .member_id = request.member_id,
                                 .instance_id = request.group_instance_id.value_or(""),
                                 .protocol = request.protocol_name.value_or(""),
                                 .assignments = leader_assignments(call, request),
                                 .protocol_type = request.protocol_type.value_or(""),
                                 .version = {call.version()}};
    call.ask(std::move(sync), [&request](Call& resumed, kafka::SyncGroupResponse const& result) {
        SyncGroupResponse response{.error_code = result.error};
        if (result.error == Error::none) {
            response.protocol_type = request.protocol_type;
            response.protocol_name = request.protocol_name;
            response.assignment.data =
                groups::encode_assignment(resumed.image(), result.assignment, result.original);
        }
        resumed.respond(std::move(response));
    });
}

void handle(Call& call, HeartbeatRequest const& request)
{
    if (request.group_id.empty())
        return call.respond(HeartbeatResponse{.error_code = Error::invalid_group_id});
    call.ask(kafka::HeartbeatRequest{request.group_id, request.generation_id, request.member_id,
                                     request.group_instance_id.value_or("")},
             [](Call& resumed, kafka::HeartbeatResponse const& result) {
                 resumed.respond(HeartbeatResponse{.error_code = result.error});
             });
}

// Unlike Kafka since 4.0, several members leave one after the other, not in one step.
void handle(Call& call, LeaveGroupRequest const& request)
{
    if (request.group_id.empty())
        return call.respond(LeaveGroupResponse{.error_code = Error::invalid_group_id});
    if (groups::exceeds_limit(call, request.members.size(), max_leaving_members, "members"))
        return;
    std::vector<kafka::LeaveGroupRequest> leaves;
    leaves.reserve(request.members.size());
    for (auto const& member : request.members)
        leaves.push_back(
            {request.group_id, member.member_id, member.group_instance_id.value_or("")});
    // Before version 3 there is no list. An empty list still gets the coordinator's errors.
    if (leaves.empty())
        leaves.push_back({request.group_id, request.member_id, ""});
    call.ask_each(std::move(leaves), [&request](Call& resumed, auto const& results) {
        resumed.respond(leave_group_response(resumed, request, results));
    });
}

}  // namespace odradek::kafka::serving
