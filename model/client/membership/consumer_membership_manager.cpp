#include "model/client/membership/consumer_membership_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/groups.h"
#include "model/base/process/draw_uuid.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/client/consumer/partition_sets.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka {

using words::MembershipError;
using words::MembershipStep;

namespace {

constexpr sim::Site own_member_id_site("consumer.member-id");
constexpr sim::Site group_heartbeat_site("consumer.group-heartbeat-backoff");

using ReconciliationStep = ConsumerReconciliation::Step;

}  // namespace

void ConsumerMembershipManager::start(GroupTurn const& at)
{
    GroupMembership::start(at);
    identity_.member = draw_uuid(at.env, own_member_id_site);
    is_ = ConsumerMembership(identity_.member);
    polled_at_ = round_at_ = at.env.now;
}

void ConsumerMembershipManager::sign(OffsetFetchRequest& request) const
{
    if (is_.in_group())
        request.member.value = {is_.member_id(), is_.epoch()};
}

// AsyncKafkaConsumer.updateGroupMetadata: a former member keeps its epoch in groupMetadata(), so
// even an empty group rejects its transactional commits.
GroupMetadata ConsumerMembershipManager::committer(GroupMetadata now) const
{
    now.generation = last_epoch_;
    return now;
}

// -- The application ----------------------------------------------------------------------------
void ConsumerMembershipManager::set_polling(Instant now, bool polling)
{
    if (polling && !polling_)
        polled_at_ = round_at_ = now;
    GroupMembership::set_polling(now, polling);
}

void ConsumerMembershipManager::consider(NextOf& next) const
{
    next.consider(round_at_);
    if (resubscribed_)
        next.consider(not_before_);
}

void ConsumerMembershipManager::on_poll(GroupTurn const& at)
{
    // AsyncPollEvent: poll() takes buffered records without waiting for the background thread.
    if (at.config.polls_asynchronously &&
        !proposed_fix(at.plan.switches.auto_commit_omits_current_poll))
        has_poll_event_ = true;
    else
        at.commits.maybe_auto_commit(at);
    if (proposed_fix(at.plan.switches.retried_commit_is_worked_on) &&
        at.config.enable_auto_commit && reconciliation_.step == ReconciliationStep::committing)
        at.commits.look_at_consumed(at);
    if (at.env.now < round_at_)
        return;
    round_at_ = Instant::never();
    if (is_.is(MembershipState::unsubscribed))
        join_group(at, Why::subscribes);
    begin_reconciliation(at, true);
    for (Callback const& callback : std::exchange(callbacks_, {}))
        call_back(at, callback);
    if (fatal_)
        fail(*fatal_);
    else if (is_.is(MembershipState::stale) && assigned_.empty())
        join_group(at, Why::polls_again);
    tell(at);
}

void ConsumerMembershipManager::call_back(GroupTurn const& at, Callback const& callback)
{
    switch (callback.kind) {
    case Callback::Kind::revoked:
        give_up(at, callback.partitions, true);
        if (!reconciliation_.aborted(is_))
            begin_assignment(at);
        return;
    case Callback::Kind::assigned: {
        std::vector<TopicPartition> const to = reconciliation_.to;
        ++at.statistics.rebalances;
        set_assigned(at, to);
        at.out.note(words::AssignmentTaken{.client = at.plan.client_id,
                                           .group = at.plan.group,
                                           .generation = {is_.epoch(), true},
                                           .owned = {to, at.metadata.view()},
                                           .added = callback.partitions});
        at.out.observe(PartitionsAssigned{at.plan.client, at.plan.group, identity_.generation,
                                          identity_.member, callback.partitions, assigned_,
                                          at.plan.at_most_once});
        if (reconciliation_.aborted(is_))
            return;
        reconciliation_.step = ReconciliationStep::none;
        is_.acknowledge(to);
        at.commits.begin_interval(at);
        return;
    }
    case Callback::Kind::lost:
        give_up(at, assigned_, false);
        release_assignment(at);
        return;
    }
}

// ConsumerMembershipManager.signalPartitionsLost
void ConsumerMembershipManager::signal_lost(GroupTurn const& at)
{
    if (at.config.pauses_lost_partitions)
        at.consumer.stop_fetching(assigned_);
    callbacks_.push_back({Callback::Kind::lost});
}

// Drops the current and target assignments. A fenced member then rejoins.
void ConsumerMembershipManager::release_assignment(GroupTurn const& at)
{
    if (!assigned_.empty())
        set_assigned(at, {});
    is_.forget_assignment();
    if (is_.is(MembershipState::fenced))
        join_group(at, Why::fenced);
}

void ConsumerMembershipManager::join_group(GroupTurn const& at, Why why)
{
    reconciliation_.rejoined = reconciliation_.step != ReconciliationStep::none;
    is_.join();
    identity_.generation = no_generation;
    say(at, MembershipStep::Kind::joins, why);
}

// Reconciliation and callbacks advance once per poll(), and from 4.2 on whenever the loop inside
// poll() wakes (AsyncKafkaConsumer.pollForFetches). A round is scheduled only if it has work to do.
void ConsumerMembershipManager::await_round(GroupTurn const& at)
{
    bool const waits =
        !callbacks_.empty() || fatal_ || is_.is(MembershipState::stale) ||
        (is_.is(MembershipState::reconciling) && reconciliation_.step == ReconciliationStep::none);
    if (!waits || round_at_ != Instant::never())
        return;
    Duration timeout = at.plan.poll_timeout;
    if (at.config.polls_asynchronously) {
        Duration const wake =
            assigned_.empty() ? at.config.retry_backoff : at.config.fetch_max_wait;
        timeout = std::min(timeout, std::max(wake, Duration{1'000'000}));
    }
    round_at_ = polled_at_ + timeout * ((at.env.now - polled_at_).ns / timeout.ns + 1);
}

// AsyncKafkaConsumer.close: a static member leaves only temporarily.
void ConsumerMembershipManager::leave(GroupTurn const& at)
{
    if (!assigned_.empty())
        give_up(at, assigned_, is_.in_group());
    callbacks_.clear();
    set_assigned(at, {});
    if (is_.silent())
        return;
    say(at, MembershipStep::Kind::leaves, Why::closed);
    if (!is_.is(MembershipState::leaving)) {
        is_.begin_leaving();
        is_.leave(!at.config.group_instance_id.empty(), false);
    }
    send_heartbeat(at);
    tell(at);
}

// -- Reconciliation -----------------------------------------------------------------------------
// AbstractMembershipManager.maybeReconcile
void ConsumerMembershipManager::begin_reconciliation(GroupTurn const& at, bool in_poll)
{
    if (!is_.is(MembershipState::reconciling) || reconciliation_.step != ReconciliationStep::none)
        return;
    // Defer the partitions whose topic names are not known yet.
    std::vector<TopicPartition> to;
    for (TopicPartition const partition : is_.target().partitions)
        if (at.metadata.view().topic(partition.topic) != nullptr)
            to.push_back(partition);
    if (to.size() != is_.target().partitions.size())
        at.metadata.request_update();
    if (is_.current().number >= 0 && to == is_.current().partitions)
        return is_.acknowledge(std::move(to));
    // KAFKA-18641: the commit must cover only processed records, not merely fetched ones.
    if (at.config.enable_auto_commit && !in_poll &&
        fixed_or_hit(at.plan.switches.committed_before_fetched, "committed-before-fetched",
                     {.group = at.plan.group}))
        return;
    std::vector<TopicPartition> const revoked = without(assigned_, to);
    if (!in_poll && !revoked.empty() && !at.config.enable_auto_commit &&
        at.plan.switches.revocation_starts_in_poll)
        return;
    reconciliation_ = {ReconciliationStep::committing, std::move(to), false};
    at.consumer.stop_fetching(revoked);
    go_on_with_reconciliation(at);
}

void ConsumerMembershipManager::go_on_with_reconciliation(GroupTurn const& at)
{
    if (reconciliation_.step != ReconciliationStep::committing || at.env.now < not_before_ ||
        (at.config.enable_auto_commit && !at.commits.commit_before_moving(at)) ||
        reconciliation_.aborted(is_))
        return;
    std::vector<TopicPartition> revoked = without(assigned_, reconciliation_.to);
    if (revoked.empty())
        return begin_assignment(at);
    reconciliation_.step = ReconciliationStep::revoking;
    callbacks_.push_back({Callback::Kind::revoked, std::move(revoked)});
}

void ConsumerMembershipManager::begin_assignment(GroupTurn const& at)
{
    std::vector<TopicPartition> added = without(reconciliation_.to, assigned_);
    std::vector<TopicPartition> kept = without(reconciliation_.to, added);
    if (kept != assigned_)
        set_assigned(at, std::move(kept));
    reconciliation_.step = ReconciliationStep::assigning;
    callbacks_.push_back({Callback::Kind::assigned, std::move(added)});
}

// Includes partitions that await onPartitionsAssigned (updateSubscriptionAwaitingCallback).
bool ConsumerMembershipManager::has_any() const
{
    return !assigned_.empty() ||
           (reconciliation_.step == ReconciliationStep::assigning && !reconciliation_.to.empty());
}

// -- The background thread ----------------------------------------------------------------------
void ConsumerMembershipManager::on_beat(GroupTurn const& at, NextOf& next)
{
    if (!is_.is(MembershipState::fatal))
        at.coordinator.look_up(at);
    bool const follows_poll = std::exchange(has_poll_event_, false);
    if ((follows_poll || !at.plan.switches.committed_before_fetched) &&
        at.commits.maybe_auto_commit(at))
        record_hit(follows_poll ? "auto-commit-omits-current-poll" : "committed-before-fetched",
                   {.group = at.plan.group});
    begin_reconciliation(at, false);
    go_on_with_reconciliation(at);
    if (idle(at) && at.coordinator.known() && !is_.silent() && !is_.is(MembershipState::leaving)) {
        say(at, MembershipStep::Kind::leaves, Why::not_polled);
        is_.begin_leaving();
        is_.leave(!at.config.group_instance_id.empty(), true);
        // CommitRequestManager.onMemberEpochUpdated: later commits carry no epoch.
        identity_.generation = no_generation;
    }
    bool const due = at.env.now >= heartbeat_at_ || is_.speaks_now();
    if (is_.is(MembershipState::leaving) || (due && !heartbeat_under_way_ && !is_.silent()))
        send_heartbeat(at);
    tell(at);
    await_round(at);

    if (!is_.silent()) {
        if (!heartbeat_under_way_)
            next.consider(heartbeat_at_);
        if (!polling_)
            next.consider(last_poll_ + at.config.max_poll_interval);
    }
    if (reconciliation_.step == ReconciliationStep::committing) {
        next.consider(not_before_);
        next.consider(at.commits.before_join_deadline());
    }
}

ConsumerMembership::Wish ConsumerMembershipManager::wish(GroupTurn const& at) const
{
    ConsumerMembership::Wish wish;
    wish.group = at.plan.group;
    wish.client_id = at.plan.client_id;
    wish.instance_id = at.config.group_instance_id;
    wish.rack = at.config.client_rack;
    wish.rebalance_timeout = at.config.max_poll_interval;
    wish.assignor = at.config.remote_assignor;
    if (proposed_fix(at.plan.switches.target_counts_as_owned)) {
        wish.takes = is_.target().partitions;
        if (reconciliation_.step != ReconciliationStep::none)
            wish.takes = united(wish.takes, reconciliation_.to);
    } else if (!without(is_.target().partitions, is_.current().partitions).empty() ||
               reconciliation_.step != ReconciliationStep::none) {
        record_hit("target-counts-as-owned", {.group = at.plan.group});
    }
    if (at.plan.pattern.empty() || !at.config.broker_matches_topics)
        wish.topics = topics_;
    else
        wish.topic_regex = at.plan.pattern;
    return wish;
}

void ConsumerMembershipManager::send_heartbeat(GroupTurn const& at)
{
    if (!at.coordinator.ready(at))
        return;
    bool const leaves = is_.is(MembershipState::leaving);
    ++at.statistics.heartbeats;
    if (leaves)
        ++times_left_;
    // The result of the leaving heartbeat is ignored.
    heartbeat_under_way_ = !leaves;
    leave_under_way_ = leaves;
    heartbeat_at_ = at.env.now + heartbeat_interval_;
    at.coordinator.send(at, is_.heartbeat(wish(at)),
                        asked::ConsumerGroupHeartbeat{leaves, times_left_});
    // The application has stopped polling. It gets the callback when it resumes.
    if (leaves && is_.is(MembershipState::stale) && has_any())
        signal_lost(at);
}

bool ConsumerMembershipManager::counts(GroupTurn const& at,
                                       asked::ConsumerGroupHeartbeat const& asked) const
{
    return asked.times_left == times_left_ ||
           !fixed_or_hit(proposed_fix(at.plan.switches.answers_before_leaving_ignored),
                         "answers-before-leaving-ignored", {.group = at.plan.group});
}

// AbstractHeartbeatRequestManager.onResponse
void ConsumerMembershipManager::on_heartbeat(GroupTurn const& at,
                                             ConsumerGroupHeartbeatResponse const& response)
{
    if (response.error != Error::none)
        return fail_heartbeat(at, response.error);
    heartbeat_under_way_ = false;
    heartbeat_failures_ = 0;
    if (heartbeat_interval_ != response.heartbeat_interval && !is_.silent()) {
        heartbeat_interval_ = response.heartbeat_interval;
        heartbeat_at_ = at.env.now + heartbeat_interval_;
    }
    std::int32_t const before = is_.epoch();
    if (is_.on_answer(response))
        at.out.note(words::TargetGiven{at.plan.client_id, is_.target().partitions.size(),
                                       assigned_.size()});
    identity_.generation = is_.in_group() ? is_.epoch() : no_generation;
    if (is_.in_group())
        last_epoch_ = is_.epoch();
    if (is_.epoch() != before)
        at.out.detail(words::InGeneration{.client = at.plan.client_id,
                                          .group = at.plan.group,
                                          .generation = {is_.epoch(), true}});
}

void ConsumerMembershipManager::fail_heartbeat(GroupTurn const& at, Error error)
{
    heartbeat_under_way_ = false;
    is_.on_failure();
    heartbeat_at_ = at.env.now;
    switch (error) {
    case Error::network_exception:
    case Error::coordinator_load_in_progress:
        heartbeat_at_ = at.env.now + heartbeat_backoff(at);
        return;
    case Error::not_coordinator:
    case Error::coordinator_not_available:
        return at.coordinator.mark_unknown(at, words::CoordinatorNews::Kind::refuses_heartbeat);
    case Error::fenced_member_epoch:
    case Error::unknown_member_id:
        return fence(at, error);
    default:
        say(at, MembershipError::Kind::refused, error);
        if (is_.silent())
            return;
        is_.fail();
        identity_.generation = no_generation;
        fatal_ = error;
        if (has_any())
            signal_lost(at);
    }
}

Duration ConsumerMembershipManager::heartbeat_backoff(GroupTurn const& at)
{
    Duration const longest = at.config.retry_backoff_max;
    if (at.plan.switches.failed_heartbeat_backs_off || longest <= at.config.retry_backoff)
        return exponential_backoff(at.env, group_heartbeat_site, at.config.retry_backoff, longest,
                                   heartbeat_failures_++);
    // Before KAFKA-19813, the jitter was max.poll.interval.ms, so the backoff was either negative
    // or above its maximum.
    return at.env.below(group_heartbeat_site, 2) == 0 ? Duration{} : longest;
}

// AbstractMembershipManager.transitionToFenced
void ConsumerMembershipManager::fence(GroupTurn const& at, Error error)
{
    if (is_.silent())
        return;
    say(at, MembershipError::Kind::over, error);
    is_.fence();
    identity_.generation = no_generation;
    if (has_any())
        signal_lost(at);
    else
        release_assignment(at);
}

void ConsumerMembershipManager::tell(GroupTurn const& at)
{
    MembershipState const now = is_.state();
    if (now != told_)
        at.out.observe(MembershipChanged{at.plan.client, at.plan.group, is_.epoch(),
                                         std::exchange(told_, now), now});
}

}  // namespace odradek::kafka
