#include "model/client/membership/group_membership.h"

#include <string_view>
#include <utility>

#include "model/base/observations/groups.h"
#include "model/base/text/name_pattern.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka {

// -- The application ----------------------------------------------------------------------------
void GroupMembership::start(GroupTurn const& context)
{
    topics_ = context.plan.topics;
    last_poll_ = context.env.now;
}

void GroupMembership::subscribe(GroupTurn const& context, std::vector<std::string> topics)
{
    topics_ = std::move(topics);
    on_subscription_change(context);
}

void GroupMembership::poll(GroupTurn const& context)
{
    last_poll_ = context.env.now;
    if (failed_ || closing())
        return;
    match_topic_pattern(context);
    on_poll(context);
}

void GroupMembership::set_polling(Instant now, bool polling)
{
    if (polling || polling_)
        last_poll_ = now;
    if (polling && !polling_)
        last_absence_ = now - absent_since_;
    else if (!polling && polling_)
        absent_since_ = now;
    polling_ = polling;
}

bool GroupMembership::poll_timer_expired(GroupTurn const& context) const
{
    return !polling_ && context.env.now - last_poll_ >= context.config.max_poll_interval;
}

// ConsumerCoordinator.maybeUpdateSubscriptionMetadata
void GroupMembership::match_topic_pattern(GroupTurn const& context)
{
    bool const by_broker = context.config.consumer_protocol && context.config.broker_matches_topics;
    if (context.plan.pattern.empty() || by_broker ||
        topics_matched_at_ == context.metadata.updates())
        return;
    topics_matched_at_ = context.metadata.updates();
    std::vector<std::string_view> names;
    for (ClusterView::Topic const& topic : context.metadata.view().topics())
        names.emplace_back(topic.name);
    topics_ = topics_matching(context.plan.pattern, names);
    on_subscription_change(context);
}

bool GroupMembership::close(GroupTurn const& context, words::MembershipReason reason)
{
    if (closing_ == Closing::no) {
        closing_ = Closing::committing;
        context.commits.take_sync();
        if (reason == words::MembershipReason::closed && context.config.enable_auto_commit &&
            commits_on_close() && !failed_)
            context.commits.commit_sync(context, context.consumer.consumed());
    }
    if (closing_ == Closing::committing) {
        if (context.commits.sync() == CommitRequestManager::Sync::under_way ||
            !announce(context, assigned_, revokes_on_close()))
            return false;
        closing_ = Closing::leaving;
        leave(context, reason);
    }
    return !leave_in_flight_;
}

// -- The heartbeat thread -----------------------------------------------------------------------
void GroupMembership::beat(GroupTurn const& context)
{
    if (failed_)
        return;
    if (polling_)
        last_poll_ = context.env.now;
    NextOf next{context.env.now};
    on_heartbeat_step(context, next);
    if (context.config.is_librdkafka) {
        context.commits.commit_in_background(context, next);
        if (context.coordinator.known())
            context.coordinator.look_up(context);
        next.consider(context.coordinator.requery_at(context));
    }
    if (!context.coordinator.known() && !context.coordinator.is_looking_up())
        next.consider(context.coordinator.looks_at());
    next.consider(context.commits.sync_at());
    if (next.at == timer_deadline_)
        return;
    timer_deadline_ = next.at;
    if (timer_deadline_ == Instant::never())
        context.out.cancel(timer(TimerKind::group_heartbeat));
    else
        context.out.arm(timer(TimerKind::group_heartbeat), timer_deadline_ - context.env.now);
}

// -- Assignment ---------------------------------------------------------------------------------
bool GroupMembership::announce(GroupTurn const& context,
                               std::vector<TopicPartition> const& partitions, bool revoked)
{
    return partitions.empty() ||
           context.consumer.notify(revoked ? RebalanceCallback::revoked : RebalanceCallback::lost,
                                   partitions);
}

void GroupMembership::revoke_or_lose(GroupTurn const& context,
                                     std::vector<TopicPartition> const& partitions, bool revoked)
{
    context.out.note(words::PartitionsGivenUp{.client = context.plan.client_id,
                                              .group = context.plan.group,
                                              .partitions = {partitions, context.metadata.view()},
                                              .revoked = revoked});
    if (revoked) {
        context.out.observe(PartitionsRevoked{context.plan.client, context.plan.group,
                                              identity_.generation, partitions});
    } else {
        ++context.statistics.lost;
        context.out.observe(PartitionsLost{context.plan.client, context.plan.group, partitions});
    }
}

void GroupMembership::set_assigned(GroupTurn const& context, std::vector<TopicPartition> partitions)
{
    assigned_ = std::move(partitions);
    context.consumer.assign(assigned_);
}

// -- Trace events -------------------------------------------------------------------------------
void GroupMembership::trace(GroupTurn const& context, words::MembershipStep::Kind step,
                            words::MembershipReason reason) const
{
    context.out.note(
        words::MembershipStep{step, context.plan.client_id, context.plan.group, reason});
}

void GroupMembership::trace(GroupTurn const& context, words::MembershipError::Kind kind,
                            Error error) const
{
    context.out.note(words::MembershipError{kind, context.plan.client_id, context.plan.group,
                                            identity_.generation, error,
                                            context.config.group_instance_id});
}

}  // namespace odradek::kafka
