// ListGroups, DescribeGroups, ConsumerGroupDescribe and DeleteGroups. Source: KafkaApis,
// GroupCoordinatorService, GroupMetadataManager.
#include <set>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/serving/wire/handlers/groups/consumer_protocol.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

std::string group_filter_key(std::string_view name)
{
    std::string lower(name);
    for (char& letter : lower)
        if (letter >= 'A' && letter <= 'Z')
            letter = static_cast<char>(letter - 'A' + 'a');
    return lower;
}

ListGroupsResponse list_groups_response(Call const& call, ListGroupsRequest const& request,
                                        kafka::ListGroupsResponse const& result)
{
    ListGroupsResponse response{.error_code = result.error};
    bool const legacy = groups::uses_legacy_coordinator(call);
    if (result.error != Error::none && !legacy)
        return response;
    std::set<std::string> states;
    for (std::string_view const state : request.states_filter)
        states.insert(group_filter_key(legacy ? state : groups::java_trim(state)));
    std::set<std::string> types;
    for (std::string const& type : request.types_filter)
        types.insert(group_filter_key(type));
    bool const sees_all = call.is_granted_on_cluster(AclOperation::describe);
    for (kafka::ListedGroup const& group : result.groups) {
        std::string const state(kafka::name_of(group.state));
        std::string const type = group.classic ? "classic" : group.protocol_type;
        if (!sees_all && !call.permits(AclOperation::describe, AclResource::group, group.group))
            continue;
        if ((states.empty() || states.contains(group_filter_key(state))) &&
            (types.empty() || types.contains(type)))
            response.groups.push_back({group.group, group.protocol_type, state, type});
    }
    return response;
}

DescribeGroupsResponse::DescribedGroup describe_on_wire(Call const& call,
                                                        kafka::DescribeGroupsResponse const& result)
{
    DescribeGroupsResponse::DescribedGroup group{.error_code = result.error,
                                                 .group_id = result.group};
    if (result.error != Error::none)
        return group;
    group.group_state = kafka::name_of(result.state);
    group.protocol_type = result.protocol_type;
    group.protocol_data = result.protocol;
    if (result.state == GroupState::dead && call.version() >= 6) {
        group.error_code = Error::group_id_not_found;
        group.error_message = groups::not_found_message(call, result.group, "classic");
    }
    bool const stable = result.state == GroupState::stable;
    for (DescribedMember const& member : result.members) {
        group.members.push_back({member.member_id, groups::null_if_empty(member.instance_id),
                                 member.client_id,
                                 call.payload().reports.member_host(member.member_id)});
        if (stable)
            group.members.back().member_metadata.data = groups::encode_subscription(
                call.image(), result.protocol, member.subscription.value);
        if (stable || !groups::uses_legacy_coordinator(call))
            group.members.back().member_assignment.data = groups::encode_assignment(
                call.image(), member.assignment, member.original_assignment);
    }
    return group;
}

ConsumerGroupDescribeResponse::DescribedGroup
describe_on_wire(Call const& call, kafka::ConsumerGroupDescribeResponse const& result)
{
    ConsumerGroupDescribeResponse::DescribedGroup group{.error_code = result.error,
                                                        .group_id = result.group};
    if (result.error == Error::group_id_not_found && call.release() >= KafkaVersion{4, 0})
        group.error_message = groups::not_found_message(call, result.group, "consumer");
    if (result.error != Error::none)
        return group;
    group.group_state = kafka::name_of(result.state);
    group.group_epoch = result.group_epoch;
    group.assignment_epoch = result.assignment_epoch;
    group.assignor_name = result.assignor;
    using WireAssignment = ConsumerGroupDescribeResponse::Assignment;
    for (DescribedConsumer const& member : result.members)
        group.members.push_back(
            {.member_id = member.member_id,
             .instance_id = groups::null_if_empty(member.instance_id),
             .rack_id = groups::null_if_empty(member.rack),
             .member_epoch = member.member_epoch,
             .client_id = member.client_id,
             .client_host = call.payload().reports.member_host(member.member_id),
             .subscribed_topic_names = member.topics,
             .subscribed_topic_regex = member.topic_regex,
             .assignment = groups::named_assignment<WireAssignment>(call, member.assignment),
             .target_assignment = groups::named_assignment<WireAssignment>(call, member.target),
             .member_type = static_cast<std::int8_t>(member.classic ? 0 : 1)});
    groups::hide_assigned_topics(call, group);
    return group;
}

// Appends the groups to `response`, and responds.
template <class ModelRequest, class Request, class Response>
void describe_each_group(Call& call, Request const& request, std::vector<std::string> ids,
                         Response response)
{
    if (groups::repeats_too_often(call, ids))
        return;
    groups::remove_denied_groups(call, AclOperation::describe, ids, response.groups);
    std::vector<ModelRequest> lookups;
    lookups.reserve(ids.size());
    for (std::string const& id : ids)
        lookups.push_back({id});
    call.ask_each(
        std::move(lookups), [&request, response](Call& resumed, auto const& results) mutable {
            for (auto const& result : results) {
                auto& group = response.groups.emplace_back(describe_on_wire(resumed, result));
                if (request.include_authorized_operations && group.error_code == Error::none)
                    group.authorized_operations =
                        resumed.authorized_operations(AclResource::group, group.group_id);
            }
            resumed.respond(std::move(response));
        });
}

}  // namespace

void handle(Call& call, ListGroupsRequest const& request)
{
    call.ask(kafka::ListGroupsRequest{}, [&request](Call& resumed, auto const& result) {
        resumed.respond(list_groups_response(resumed, request, result));
    });
}

void handle(Call& call, DescribeGroupsRequest const& request)
{
    describe_each_group<kafka::DescribeGroupsRequest>(call, request, request.groups,
                                                      DescribeGroupsResponse{});
}

void handle(Call& call, ConsumerGroupDescribeRequest const& request)
{
    ConsumerGroupDescribeResponse response;
    std::vector<std::string> valid;
    for (std::string const& id : request.group_ids)
        if (!groups::serves_consumer_groups(call))
            response.groups.push_back({.error_code = Error::unsupported_version, .group_id = id});
        else if (id.empty() && call.permits(AclOperation::describe, AclResource::group, id))
            response.groups.push_back({.error_code = Error::invalid_group_id});
        else
            valid.push_back(id);
    describe_each_group<kafka::ConsumerGroupDescribeRequest>(call, request, valid,
                                                             std::move(response));
}

void handle(Call& call, DeleteGroupsRequest const& request)
{
    DeleteGroupsResponse response;
    std::vector<std::string> ids;
    std::set<std::string_view> seen;
    for (std::string const& id : request.groups_names)
        if (seen.insert(id).second)
            ids.push_back(id);
    groups::remove_denied_groups(call, AclOperation::remove, ids, response.results);
    std::vector<kafka::DeleteGroupsRequest> deletions;
    deletions.reserve(ids.size());
    for (std::string const& id : ids)
        deletions.push_back({id});
    call.ask_each(std::move(deletions),
                  [response, ids](Call& resumed, auto const& results) mutable {
                      for (std::size_t i = 0; i < results.size(); ++i)
                          response.results.push_back({ids[i], results[i].error});
                      resumed.respond(std::move(response));
                  });
}

}  // namespace odradek::kafka::serving
