// Dispatches the group coordinator's requests to their handlers. Source:
// org.apache.kafka.coordinator.group.GroupCoordinatorService.
#include <string>

#include "model/base/messages/any.h"
#include "model/kafka/group/group_kinds.h"
#include "model/kafka/group/group_metadata.h"
#include "model/kafka/group/group_offsets.h"

namespace odradek::kafka {

struct GroupCoordinator::Answers {
    GroupCoordinator& groups;
    CoordinatorContext const& at;
    RequestId request;

    void operator()(JoinGroupRequest const& body) const
    {
        // GroupCoordinatorService checks the timeout before it looks up the group.
        if (!has_legacy_coordinator(at.version, at.config) &&
            ClassicGroups(groups, at).refuses_session_timeout(request, body))
            return;
        dispatch(&GroupKind::join, body);
    }
    void operator()(SyncGroupRequest const& body) const { dispatch(&GroupKind::sync, body); }
    void operator()(HeartbeatRequest const& body) const { dispatch(&GroupKind::heartbeat, body); }
    void operator()(LeaveGroupRequest const& body) const { dispatch(&GroupKind::leave, body); }
    template <class Request>
    void dispatch(void (GroupKind::*handler)(RequestId, Request const&), Request const& body) const
    {
        with_handler_for(body.group, groups, at,
                         [&](GroupKind& kind) { (kind.*handler)(request, body); });
    }
    void operator()(ConsumerGroupHeartbeatRequest const& body) const
    {
        ConsumerGroups(groups, at).heartbeat(request, body);
    }
    void operator()(ConsumerGroupDescribeRequest const& body) const
    {
        ConsumerGroups(groups, at).describe(request, body);
    }

    void operator()(OffsetCommitRequest const& body) const
    {
        GroupOffsets(groups, at).commit(request, body);
    }
    void operator()(TxnOffsetCommitRequest const& body) const
    {
        GroupOffsets(groups, at).commit_in_transaction(request, body);
    }
    void operator()(OffsetFetchRequest const& body) const
    {
        GroupOffsets(groups, at).fetch(request, body);
    }
    void operator()(OffsetDeleteRequest const& body) const
    {
        GroupOffsets(groups, at).remove(request, body);
    }
    void operator()(DeleteGroupsRequest const& body) const
    {
        GroupOffsets(groups, at).remove_group(request, body);
    }

    void operator()(ListGroupsRequest const& /*body*/) const { groups.list(at, request); }
    void operator()(DescribeGroupsRequest const& body) const { groups.describe(at, request, body); }
};

void GroupCoordinator::on_request(CoordinatorContext const& at, RequestId request,
                                  Message const& message)
{
    GroupRequests::answer(message, Answers{*this, at, request});
}

void GroupCoordinator::list(CoordinatorContext const& at, RequestId request) const
{
    ListGroupsResponse response;
    for (Entry const& entry : shards_.entries()) {
        if (entry.loading) {
            response.error = Error::coordinator_load_in_progress;
            break;
        }
        entry.shard.for_each(
            [&response](Group const& each) { response.groups.push_back(each.listed()); });
        if (entry.shard.share)
            for (ListedGroup& listed : entry.shard.share->list())
                response.groups.push_back(std::move(listed));
    }
    at.out.reply(request, std::move(response));
}

void GroupCoordinator::describe(CoordinatorContext const& at, RequestId request,
                                DescribeGroupsRequest const& message)
{
    auto const [known, error] = active(at, message.group);
    DescribeGroupsResponse response;
    response.group = message.group;
    response.error = error;
    if (known != nullptr)
        if (ClassicGroup* const found = shard_of(*known).find(message.group))
            response = found->describe();
    at.out.reply(request, std::move(response));
}

}  // namespace odradek::kafka
