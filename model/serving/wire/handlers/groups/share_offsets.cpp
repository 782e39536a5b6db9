// DescribeShareGroupOffsets, AlterShareGroupOffsets and DeleteShareGroupOffsets (KIP-932,
// KIP-1226). Source: KafkaApis, GroupCoordinatorService.
#include <fmt/format.h>

#include "model/base/messages/groups/share_group.h"
#include "model/serving/wire/handlers/error_messages.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

// Each partition causes a call to a share coordinator, and has its own copy of the group and topic
// names.
bool names_too_many_share_offsets(Call& call, std::size_t count, std::string const& topic)
{
    return groups::exceeds_limit(call, count, 10'000, "partitions") ||
           groups::exceeds_limit(call, topic.size(), 1'000, "bytes in a topic name");
}

template <class Topic>
Topic& share_offsets_topic(Call const& call, std::vector<Topic>& topics, std::string const& name)
{
    if (topics.empty() || topics.back().topic_name != name) {
        auto const id = call.topic_id(name);
        topics.push_back({name, id ? uuid_of(*id) : Uuid{}});
    }
    return topics.back();
}

template <class Result>
void set_share_offsets_error(Result& result, Error error)
{
    result.error_code = error;
    if (error != Error::none)
        result.error_message = default_message(error);
}

template <class Response>
Response share_offsets_response(Call const& call, std::string const& group, Error error)
{
    Response response;
    set_share_offsets_error(response, error);
    if (error == Error::group_id_not_found)
        response.error_message = groups::not_found_message(call, group, "share");
    return response;
}

// Inserts the offsets before the denied topics, which `group` already has.
void add_described_share_offsets(
    Call const& call, ShareGroupAdminResponse const& result,
    DescribeShareGroupOffsetsResponse::DescribeShareGroupOffsetsResponseGroup& group)
{
    auto const denied = std::exchange(group.topics, {});
    set_share_offsets_error(group, result.error);
    for (ShareGroupOffset const& row : result.offsets) {
        if (!call.permits(AclOperation::describe, AclResource::topic, row.topic))
            continue;
        auto& partitions = share_offsets_topic(call, group.topics, row.topic).partitions;
        partitions.push_back({row.partition, row.start.value, row.leader_epoch.value, row.lag});
        set_share_offsets_error(partitions.back(), row.error);
    }
    group.topics.insert(group.topics.end(), denied.begin(), denied.end());
}

}  // namespace

void handle(Call& call, DescribeShareGroupOffsetsRequest const& request)
{
    DescribeShareGroupOffsetsResponse response;
    std::vector<ShareGroupAdminRequest> lookups;
    std::vector<std::string_view> ids;
    std::size_t count = 0;
    for (auto const& group : request.groups) {
        ids.emplace_back(group.group_id);
        auto& result = response.groups.emplace_back();
        result.group_id = group.group_id;
        result.error_code =
            call.authorize(AclOperation::describe, AclResource::group, group.group_id);
        if (result.error_code != Error::none)
            continue;
        lookups.push_back(
            {ShareAdminOperation::describe_offsets, group.group_id, {}, !group.topics});
        if (!group.topics)
            continue;
        for (auto const& topic : *group.topics) {
            if (names_too_many_share_offsets(call, count += topic.partitions.size(),
                                             topic.topic_name))
                return;
            Error const denial = call.authorize_topic(AclOperation::describe, topic.topic_name);
            if (denial != Error::none)
                result.topics.push_back({topic.topic_name});
            for (std::int32_t const index : topic.partitions)
                if (denial == Error::none)
                    lookups.back().offsets.push_back({topic.topic_name, index});
                else
                    result.topics.back().partitions.push_back(
                        {index, -1, 0, -1, denial, default_message(denial)});
        }
    }
    if (groups::repeats_too_often(call, ids))
        return;
    call.ask_each(std::move(lookups), [response](Call& resumed, auto const& results) mutable {
        auto next = results.begin();
        for (auto& group : response.groups)
            if (group.error_code == Error::none)
                add_described_share_offsets(resumed, *next++, group);
        resumed.respond(std::move(response));
    });
}

void handle(Call& call, AlterShareGroupOffsetsRequest const& request)
{
    ShareGroupAdminRequest change{ShareAdminOperation::alter_offsets, request.group_id};
    std::vector<ShareGroupOffset> denied;
    for (auto const& topic : request.topics) {
        if (names_too_many_share_offsets(
                call, change.offsets.size() + denied.size() + topic.partitions.size(),
                topic.topic_name))
            return;
        for (auto const& requested : topic.partitions) {
            if (requested.start_offset < -1 || requested.start_offset > groups::max_share_offset)
                return call.reject(fmt::format("the start offset {} is not simulated; use -1 to {}",
                                               requested.start_offset, groups::max_share_offset));
            ShareGroupOffset row{topic.topic_name, requested.partition_index,
                                 Offset{requested.start_offset}};
            row.error = call.authorize_topic(AclOperation::read, row.topic);
            (row.error == Error::none ? change.offsets : denied).push_back(std::move(row));
        }
    }
    call.ask(std::move(change), [&request, denied](Call& resumed, ShareGroupAdminResponse result) {
        auto response = share_offsets_response<AlterShareGroupOffsetsResponse>(
            resumed, request.group_id, result.error);
        if (result.error == Error::none)
            result.offsets.insert(result.offsets.begin(), denied.begin(), denied.end());
        for (ShareGroupOffset const& row : result.offsets) {
            auto& partitions =
                share_offsets_topic(resumed, response.responses, row.topic).partitions;
            partitions.push_back({row.partition});
            set_share_offsets_error(partitions.back(), row.error);
        }
        resumed.respond(std::move(response));
    });
}

void handle(Call& call, DeleteShareGroupOffsetsRequest const& request)
{
    ShareGroupAdminRequest deletion{ShareAdminOperation::delete_offsets, request.group_id};
    DeleteShareGroupOffsetsResponse denied;
    std::vector<std::string_view> names;
    for (auto const& topic : request.topics) {
        names.emplace_back(topic.topic_name);
        if (Error const denial = call.authorize_topic(AclOperation::read, topic.topic_name);
            denial != Error::none)
            denied.responses.push_back({topic.topic_name, {}, denial, default_message(denial)});
        else
            deletion.offsets.push_back({topic.topic_name});
    }
    if (groups::repeats_too_often(call, names))
        return;
    call.ask(std::move(deletion),
             [&request, denied](Call& resumed, ShareGroupAdminResponse const& result) {
                 auto response = share_offsets_response<DeleteShareGroupOffsetsResponse>(
                     resumed, request.group_id, result.error);
                 if (result.error == Error::none)
                     response.responses = denied.responses;
                 for (ShareGroupOffset const& row : result.offsets) {
                     auto& topic = share_offsets_topic(resumed, response.responses, row.topic);
                     set_share_offsets_error(topic, row.error);
                     if (row.error == Error::unknown_topic_or_partition &&
                         std::exchange(topic.topic_id, {}) != Uuid{})
                         topic.error_message = "There is no offset information to delete.";
                 }
                 resumed.respond(std::move(response));
             });
}

}  // namespace odradek::kafka::serving
