// Dispatches the group coordinator's responses, and lost requests, to the consumer's components.
#include "model/client/membership/abstract_coordinator.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/consumer_membership_manager.h"
#include "model/client/membership/coordinator_request_manager.h"
#include "model/client/membership/manual_assignment.h"

namespace odradek::kafka {

struct CoordinatorRequestManager::Answers {
    CoordinatorRequestManager& manager;
    GroupTurn const& context;

    // -- The classic member
    void answered(asked::JoinGroup const& pending, JoinGroupResponse const& response) const
    {
        classic().on_join(context, pending.sent, response);
    }
    void lost(asked::JoinGroup const& pending, Error error) const
    {
        JoinGroupResponse response;
        response.error = error;
        classic().on_join(context, pending.sent, response);
    }
    void answered(asked::SyncGroup const& pending, SyncGroupResponse const& response) const
    {
        classic().on_sync(context, pending.sent, response);
    }
    void lost(asked::SyncGroup const& pending, Error error) const
    {
        classic().on_sync(context, pending.sent, {error, {}});
    }
    void answered(asked::Heartbeat const& pending, HeartbeatResponse const& response) const
    {
        classic().on_heartbeat(context, pending.sent, response.error);
    }
    void lost(asked::Heartbeat const&, Error) const { classic().fail_heartbeat(context); }
    void answered(asked::LeaveGroup const&, LeaveGroupResponse const&) const
    {
        context.member.on_leave_complete();
    }
    void lost(asked::LeaveGroup const&, Error) const { context.member.on_leave_complete(); }

    // -- The KIP-848 member
    void answered(asked::ConsumerGroupHeartbeat const& pending,
                  ConsumerGroupHeartbeatResponse const& response) const
    {
        if (pending.leaves)
            context.member.on_leave_complete();
        else if (consumer().is_current_response(context, pending))
            consumer().on_heartbeat(context, response);
    }
    void lost(asked::ConsumerGroupHeartbeat const& pending, Error error) const
    {
        if (pending.leaves)
            context.member.on_leave_complete();
        else if (consumer().is_current_response(context, pending))
            consumer().fail_heartbeat(context, error);
    }

    // -- Offsets, in both protocols
    void answered(asked::OffsetCommit const& pending, OffsetCommitResponse const& response) const
    {
        context.commits.on_commit(context, pending, response);
    }
    void lost(asked::OffsetCommit const& pending, Error error) const
    {
        context.commits.commit_failed(context, pending, error);
    }
    void answered(asked::OffsetFetch const& pending, OffsetFetchResponse const& response) const
    {
        context.commits.on_fetched(context, pending, response);
    }
    void lost(asked::OffsetFetch const&, Error) const { context.commits.fetch_failed(context); }

    void disconnected(NetworkClient::Lost const& lost) const
    {
        manager.on_disconnected(context, lost);
        // NetworkClient.processDisconnection, which a disconnect by the client itself skips.
        if (!context.config.is_librdkafka)
            context.metadata.on_disconnected(context.env, false);
    }

private:
    AbstractCoordinator& classic() const { return std::get<AbstractCoordinator>(context.either); }
    ConsumerMembershipManager& consumer() const
    {
        return std::get<ConsumerMembershipManager>(context.either);
    }
};

void CoordinatorRequestManager::on_channel(GroupTurn const& context, ChannelEvent const& event)
{
    requests_.on_event(network_, context.env, event, context.out, Answers{*this, context});
}

void CoordinatorRequestManager::on_disconnected(GroupTurn const& context,
                                                NetworkClient::Lost const& lost)
{
    if (coordinator_ == lost.node) {
        context.out.detail(words::CoordinatorNews{
            .kind = words::CoordinatorNews::Kind::disconnected, .group = context.plan.group});
        coordinator_.reset();
    }
    for (NetworkClient::Request const& request : lost.requests)
        requests_.lose(request.cookie, Error::network_exception, Answers{*this, context});
}

void CoordinatorRequestManager::mark_unknown(GroupTurn const& context,
                                             words::CoordinatorNews::Kind reason)
{
    if (!coordinator_)
        return;
    context.out.note(words::CoordinatorNews{.kind = reason, .group = context.plan.group});
    bool const has_requests = has_requests_in_flight();
    NodeId const node = *std::exchange(coordinator_, {});
    // disconnectAsync
    if (has_requests)
        on_disconnected(context, network_.disconnect(context.env, node, context.out));
    context.commits.fail_queued_commits(context);
}

}  // namespace odradek::kafka
