#include "model/client/membership/abstract_coordinator.h"

#include <algorithm>

#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/observations/groups.h"
#include "model/client/librdkafka_requests.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka {

using words::CoordinatorNews;
using words::MembershipError;
using words::MembershipStep;

namespace {
constexpr sim::Site heartbeat_site("consumer.heartbeat-backoff");
}

void AbstractCoordinator::start(GroupTurn const& context)
{
    GroupMembership::start(context);
    joined_as_ = {context.plan.group, no_generation, {}, context.config.group_instance_id};
}

// -- The application's poll() -------------------------------------------------------------------
void AbstractCoordinator::on_poll(GroupTurn const& context)
{
    context.coordinator.look_up(context);
    if (pending_assignment_)
        complete_join(context);
    if (context.consumer.is_in_listener())
        return;
    on_subscription_change(context);  // It can have changed during the join.
    // The leader starts a rebalance when partition metadata changes.
    if (is_leader_ && stable() && leader_.partitions_have_changed(context))
        request_rejoin(context, Reason::metadata_changed);
    if (rejoin_needed_ && !is_joining() && context.env.now >= not_before_ &&
        context.coordinator.known()) {
        if (!has_fresh_metadata(context) || (!prepared_ && !prepare_join(context)) ||
            context.commits.awaits_background_commit(context))
            return;
        prepared_ = true;
        send_join(context);
    }
    context.commits.maybe_auto_commit(context);
}

bool AbstractCoordinator::holds_poll(GroupTurn const& context, bool lacks_positions) const
{
    return !context.config.is_librdkafka &&
           (!context.coordinator.known() || metadata_awaited_ || (lacks_positions && stable()));
}

void AbstractCoordinator::consider(NextOf& next) const
{
    if (rejoin_needed_)
        next.consider(not_before_);
}

// "Subscription has changed" of rejoinNeededOrPending.
void AbstractCoordinator::on_subscription_change(GroupTurn const& context)
{
    if (state_ != State::unjoined && topics_ != joined_topics_ && !rejoin_needed_)
        request_rejoin(context, Reason::other_topics_match);
}

void AbstractCoordinator::follow_topics(GroupTurn const& context)
{
    std::vector<TopicPartition> added;
    auto const follow = [&](std::vector<TopicPartition>& partitions, bool owned) {
        for (TopicPartition& partition : partitions)
            if (ClusterView::Topic const* const successor =
                    context.metadata.view().successor(partition.topic)) {
                partition.topic = successor->id;
                if (owned)
                    added.push_back(partition);
            }
        std::sort(partitions.begin(), partitions.end());
    };
    follow(assigned_, true);
    follow(sticky_assignment_, false);
    if (pending_assignment_)
        follow(*pending_assignment_, false);
    if (!added.empty())
        context.out.observe(PartitionsAssigned{
            context.plan.client, context.plan.group, identity_.generation, identity_.member,
            std::move(added), assigned_, context.plan.at_most_once});
}

// -- The heartbeat thread -----------------------------------------------------------------------
void AbstractCoordinator::on_heartbeat_step(GroupTurn const& context, NextOf& next)
{
    if (std::optional<JoinGroupResponse> const deferred =
            leader_.take_deferred_join(context.metadata))
        if (state_ == State::completing_rebalance && deferred->generation == identity_.generation)
            send_sync(context, *deferred);
    bool const member = closing_ != Closing::leaving &&
                        (state_ == State::stable || state_ == State::completing_rebalance);
    if (!member) {
        if (context.commits.sync() == CommitRequestManager::Sync::under_way)
            context.coordinator.look_up(context);
        return;
    }
    if (context.config.is_librdkafka && expire_session(context, next))
        return;
    if (!context.coordinator.known())
        context.coordinator.look_up(context);
    else if (context.env.now - context.coordinator.heard() >= context.config.session_timeout)
        context.coordinator.mark_unknown(context, CoordinatorNews::Kind::silent);
    else if (poll_timer_expired(context))
        leave_group(context, Reason::not_polled);
    else if (!heartbeat_in_flight_ && context.env.now >= heartbeat_at_)
        send_heartbeat(context);
    if (!context.coordinator.known() || state_ == State::unjoined)
        return;
    if (!heartbeat_in_flight_)
        next.consider(heartbeat_at_);
    next.consider(context.coordinator.heard() + context.config.session_timeout);
    if (!polling_)
        next.consider(last_poll_ + context.config.max_poll_interval);
}

// rd_kafka_cgrp_session_timeout_check: after a session without a heartbeat, librdkafka gives up its
// partitions and its member ID, even if it knows no coordinator. Returns true if it does so now.
bool AbstractCoordinator::expire_session(GroupTurn const& context, NextOf& next)
{
    Instant const deadline = session_renewed_ + context.config.session_timeout;
    if (state_ != State::stable || context.env.now < deadline) {
        next.consider(deadline);
        return false;
    }
    if (!heartbeat_in_flight_)  // Otherwise, it keeps the connection until that times out.
        context.coordinator.mark_unknown(context, CoordinatorNews::Kind::silent);
    reset_generation(context, Reason::generation_over, false);
    context.coordinator.look_up(context);
    return true;
}

void AbstractCoordinator::send_heartbeat(GroupTurn const& context)
{
    if (!context.coordinator.ready(context))
        return;
    heartbeat_in_flight_ = true;
    heartbeat_at_ = context.env.now + context.config.heartbeat_interval;
    ++context.statistics.heartbeats;
    context.coordinator.send(
        context,
        HeartbeatRequest{context.plan.group, identity_.generation, identity_.member,
                         context.config.group_instance_id},
        asked::Heartbeat{identity_},
        librdkafka::timeout_of(librdkafka::Request::heartbeat, context.config));
}

// Heartbeat.failHeartbeat: the retry does not wait for heartbeat.interval.ms.
void AbstractCoordinator::fail_heartbeat(GroupTurn const& context)
{
    heartbeat_in_flight_ = false;
    heartbeat_at_ = context.env.now +
                    exponential_backoff(context.env, heartbeat_site, context.config.retry_backoff,
                                        context.config.retry_backoff_max, heartbeat_failures_++);
}

void AbstractCoordinator::on_heartbeat(GroupTurn const& context, MemberIdentity const& sent,
                                       Error error)
{
    heartbeat_in_flight_ = false;
    switch (error) {
    case Error::none:
    case Error::rebalance_in_progress:
        context.coordinator.record_response(context.env.now);
        session_renewed_ = context.env.now;
        heartbeat_failures_ = 0;
        if (error == Error::rebalance_in_progress && stable())
            request_rejoin(context, Reason::group_rebalances);
        return;
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        fail_heartbeat(context);
        return context.coordinator.mark_unknown(context, CoordinatorNews::Kind::refuses_heartbeat);
    case Error::illegal_generation:
    case Error::unknown_member_id:
    case Error::fenced_instance_id:
        // KAFKA-9823: ignore an error that concerns an earlier generation.
        if (sent != identity_)
            return context.out.detail(MembershipError{
                MembershipError::Kind::stale_generation_response, context.plan.client_id,
                context.plan.group, sent.generation, error});
        if (error == Error::fenced_instance_id) {
            trace(context, MembershipError::Kind::instance_taken, error);
            return fail(error);
        }
        return reset_generation(context, Reason::fenced, error == Error::illegal_generation);
    default:
        return fail_heartbeat(context);
    }
}

// -- Rejoining and leaving ----------------------------------------------------------------------
void AbstractCoordinator::request_rejoin(GroupTurn const& context, Reason reason)
{
    if (!rejoin_needed_)
        trace(context, MembershipStep::Kind::must_join_again, reason);
    rejoin_needed_ = true;
    rejoin_reason_ = reason;
    not_before_ = std::max(not_before_, context.env.now);
}

void AbstractCoordinator::reset_generation(GroupTurn const& context, Reason reason,
                                           bool keep_member)
{
    state_ = State::unjoined;
    identity_ = {no_generation, keep_member ? identity_.member : std::string{}};
    if (context.config.is_librdkafka)
        context.consumer.stop_fetching(assigned_);
    pending_assignment_.reset();
    rejoin_needed_ = false;
    request_rejoin(context, reason);
    prepared_ = false;
}

// AbstractCoordinator.maybeLeaveGroup: static members do not leave.
void AbstractCoordinator::leave_group(GroupTurn const& context, Reason reason)
{
    bool const enabled = reason == Reason::closed       ? context.config.leave_group_on_close
                         : reason == Reason::not_polled ? context.config.leave_group_on_poll_timeout
                                                        : true;
    if (enabled && context.config.group_instance_id.empty() && !identity_.member.empty() &&
        context.coordinator.ready(context)) {
        trace(context, MembershipStep::Kind::leaves, reason);
        leave_in_flight_ = true;
        context.coordinator.send(
            context,
            LeaveGroupRequest{context.plan.group, identity_.member,
                              context.config.group_instance_id},
            asked::LeaveGroup{},
            librdkafka::timeout_of(librdkafka::Request::leave_group, context.config));
    }
    reset_generation(context, reason, false);
}

void AbstractCoordinator::leave(GroupTurn const& context, Reason reason)
{
    bool const member = in_group();
    if (!assigned_.empty())
        revoke_or_lose(context, assigned_, revokes_on_close());
    set_assigned(context, {});
    if (member)
        leave_group(context, reason);
    rejoin_needed_ = false;
}

// -- Commits ------------------------------------------------------------------------------------
Error AbstractCoordinator::may_commit() const
{
    return state_ == State::stable     ? Error::none
           : state_ == State::unjoined ? Error::unknown_member_id
                                       : Error::rebalance_in_progress;
}

void AbstractCoordinator::on_commit_refused(GroupTurn const& context, MemberIdentity const& sent,
                                            Error error)
{
    bool const current = sent == identity_;
    switch (error) {
    case Error::rebalance_in_progress:
        if (!context.config.is_librdkafka)  // It waits for a heartbeat to say so.
            request_rejoin(context, Reason::commit_in_rebalance);
        break;
    case Error::unknown_member_id:
    case Error::illegal_generation:
        // Ignore an error for an earlier generation while joining the next one.
        if (current || state_ != State::preparing_rebalance)
            reset_generation(context, Reason::commit_refused, error == Error::illegal_generation);
        break;
    case Error::fenced_instance_id:
        if (!current)
            break;
        trace(context, MembershipError::Kind::instance_taken, error);
        fail(error);
        break;
    default:
        break;
    }
}

}  // namespace odradek::kafka
