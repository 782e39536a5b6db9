#include "model/kafka/broker/share/coordination.h"

#include <memory>
#include <utility>

#include "model/kafka/broker/coordinator_room.h"

namespace odradek::kafka::share {

namespace {

// The share group handlers with their context, for one call.
struct HostedGroups {
    explicit HostedGroups(ServiceContext const& at)
        : adapter(at.broker, at.groups, at.env, at.out), groups(at.groups, adapter.at)
    {
    }

    Broker::CoordinatorRoom adapter;
    ShareGroups groups;
};

}  // namespace

void Coordination::on_start(ServiceContext const& at)
{
    shares_.start(at.env.now);
    at.groups.extend({std::make_unique<GroupOperations>(at.config.request_timeout)});
}

void Coordination::on_metadata(ServiceContext const& at, MetadataDelta const& delta)
{
    if (delta.topics_deleted.empty())
        return;
    HostedGroups(at).groups.on_topics_deleted(delta.topics_deleted);
    shares_.on_topics_deleted(Broker::CoordinatorRoom(at.broker, shares_, at.env, at.out).at,
                              delta.topics_deleted);
}

bool Coordination::on_request(ServiceContext const& at, RequestId request, Message const& message)
{
    if (holds_alternative<ShareStateRequest>(message))
        shares_.on_request(Broker::CoordinatorRoom(at.broker, shares_, at.env, at.out).at, request,
                           message);
    else if (auto const* const heartbeat = get_if<ShareGroupHeartbeatRequest>(&message))
        HostedGroups(at).groups.heartbeat(request, *heartbeat);
    else if (auto const* const admin = get_if<ShareGroupAdminRequest>(&message))
        HostedGroups(at).groups.administer(request, *admin);
    else if (auto const* const deletion = get_if<DeleteGroupsRequest>(&message))
        return HostedGroups(at).groups.delete_group(request, deletion->group);
    else
        return false;
    return true;
}

bool Coordination::on_channel(ServiceContext const& at, ChannelEvent const& event)
{
    if (event.channel() != Channel::share_lag)
        return false;
    HostedGroups(at).groups.on_channel(event);
    return true;
}

std::vector<ShareStateCall> Coordination::take_calls(ServiceContext const& at)
{
    for (DeleteRecordsPartition const& prefix : shares_.take_prunings())
        at.replicas.prune_internal_log(at.env, prefix, at.out);
    return std::exchange(static_cast<GroupOperations&>(*at.groups.extension()).calls, {});
}

void Coordination::on_result(ServiceContext const& at, std::uint64_t ticket,
                             ShareStatePartition const& result)
{
    HostedGroups(at).groups.on_result(ticket, result);
}

}  // namespace odradek::kafka::share
