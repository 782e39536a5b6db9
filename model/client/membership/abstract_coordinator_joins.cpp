// How a classic member joins a generation and applies its assignment.
// Source: AbstractCoordinator (joinGroupIfNeeded, JoinGroupResponseHandler,
// SyncGroupResponseHandler), ConsumerCoordinator (onJoinPrepare, onJoinComplete).
#include <algorithm>

#include "model/base/assignors/assignor.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/client/consumer/partition_sets.h"
#include "model/client/membership/abstract_coordinator.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka {

using words::CoordinatorNews;
using words::MembershipError;
using words::MembershipStep;

namespace {

// JoinGroup waits longer than any other request.
Duration join_request_timeout(ConsumerConfig const& config)
{
    constexpr Duration lapse{5'000'000'000};
    return std::max(config.request_timeout, config.max_poll_interval + lapse);
}

// The group has not chosen an assignor yet, so all configured assignors must be cooperative.
bool all_cooperative(ConsumerConfig const& config)
{
    return std::all_of(config.assignors.begin(), config.assignors.end(),
                       [](std::string const& name) {
                           auto const assignor = assignor_of_class(name);
                           return assignor && is_cooperative(*assignor);
                       });
}

}  // namespace

// -- Preparing to join --------------------------------------------------------------------------
// ConsumerCoordinator.poll: each member that discovers a matching topic triggers a rebalance. If
// all refresh their metadata before joining, one rebalance is enough.
bool AbstractCoordinator::has_fresh_metadata(GroupTurn const& at)
{
    if (at.plan.pattern.empty())
        return true;
    if (!metadata_asked_) {
        metadata_asked_ = true;
        if (at.metadata.may_update(at.env.now))
            at.metadata.request_update();
        if (at.metadata.update_wanted())
            metadata_awaited_ = at.metadata.updates();
    }
    if (metadata_awaited_ == at.metadata.updates())
        return false;
    metadata_awaited_.reset();
    return true;
}

// onJoinPrepare: commits, then revokes partitions. Returns false while the commit is pending.
bool AbstractCoordinator::prepare_join(GroupTurn const& at)
{
    bool const cooperative = all_cooperative(at.config);
    if (at.config.enable_auto_commit && in_group()) {
        if (!cooperative && at.plan.switches.revoked_not_fetched)
            at.consumer.stop_fetching(assigned_);
        if (!at.commits.commit_before_join(at))
            return false;
    }
    if (in_group() && cooperative) {
        give_back_unsubscribed(at);
    } else if (bool const has_any = !assigned_.empty(); has_any || in_group()) {
        if (has_any)
            give_up(at, assigned_, in_group());
        set_assigned(at, {});
    }
    leads_ = false;
    return true;
}

// A cooperative member revokes only the partitions of topics that it no longer subscribes to.
void AbstractCoordinator::give_back_unsubscribed(GroupTurn const& at)
{
    std::vector<TopicPartition> gone;
    std::vector<TopicPartition> stays;
    for (TopicPartition const partition : assigned_) {
        ClusterView::Topic const* const topic = at.metadata.view().topic(partition.topic);
        bool const wanted =
            topic != nullptr && std::binary_search(topics_.begin(), topics_.end(), topic->name);
        (wanted ? stays : gone).push_back(partition);
    }
    if (gone.empty())
        return;
    give_up(at, gone, true);
    set_assigned(at, std::move(stays));
}

std::vector<GroupProtocol> AbstractCoordinator::protocols(ConsumerConfig const& config) const
{
    std::vector<GroupProtocol> protocols;
    for (std::string const& name : config.assignors) {
        AssignorName const assignor = *assignor_of_class(name);
        GroupProtocol protocol{std::string(name_of(assignor)), {}};
        protocol.metadata.topics = topics_;
        protocol.metadata.rack = config.client_rack;
        // The eager sticky assignor has revoked everything, so it sends its previous assignment as
        // user data.
        bool const sticky = assignor == AssignorName::sticky;
        protocol.metadata.owned = sticky ? remembered_ : assigned_;
        protocol.metadata.generation = sticky ? remembered_generation_ : identity_.generation;
        protocols.push_back(std::move(protocol));
    }
    return protocols;
}

// -- JoinGroup ----------------------------------------------------------------------------------
void AbstractCoordinator::send_join(GroupTurn const& at)
{
    if (!at.coordinator.ready(at))
        return;
    JoinGroupRequest request;
    request.group = at.plan.group;
    request.session_timeout = at.config.session_timeout;
    request.rebalance_timeout = at.config.max_poll_interval;
    request.member_id = identity_.member;
    request.instance_id = at.config.group_instance_id;
    request.client_id = at.plan.client_id;
    request.protocols = protocols(at.config);
    joined_topics_ = topics_;
    metadata_asked_ = false;
    say(at, MembershipStep::Kind::joins, rejoin_why_);
    state_ = State::preparing_rebalance;
    at.coordinator.send(at, std::move(request), asked::JoinGroup{identity_},
                        join_request_timeout(at.config));
}

std::optional<Duration>
AbstractCoordinator::pending_join_timeout(ConsumerConfig const& config) const
{
    if (state_ != State::preparing_rebalance)
        return std::nullopt;
    return join_request_timeout(config);
}

void AbstractCoordinator::on_join(GroupTurn const& at, MemberIdentity const& sent,
                                  JoinGroupResponse const& response)
{
    if (state_ != State::preparing_rebalance)
        return;  // The membership ended while the request was in flight.
    if (response.error == Error::none) {
        state_ = State::completing_rebalance;
        identity_ = {response.generation, response.member_id, response.protocol};
        at.coordinator.hear(at.env.now);
        heartbeat_at_ = at.env.now + at.config.heartbeat_interval;
        leads_ = response.leader == response.member_id;
        at.out.note(words::InGeneration{.client = at.plan.client_id,
                                        .group = at.plan.group,
                                        .generation = {identity_.generation},
                                        .leads = leads_});
        if (!leads_ || leader_.knows_topics(at, topics_, response))
            send_sync(at, response);
        return;
    }
    state_ = State::unjoined;
    switch (response.error) {
    case Error::member_id_required:
        identity_ = {no_generation, response.member_id};
        rejoin_needed_ = true;
        return wait_until(at.env.now);
    case Error::unknown_member_id:
        if (sent == identity_)
            reset_generation(at, Why::unknown, false);
        return wait_until(at.env.now);
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        at.coordinator.mark_unknown(at, CoordinatorNews::Kind::refuses_join);
        break;
    case Error::fenced_instance_id:
    case Error::inconsistent_group_protocol:
    case Error::invalid_session_timeout:
    case Error::invalid_group_id:
    case Error::group_max_size_reached:
        say(at, MembershipError::Kind::refused, response.error);
        return fail(response.error);
    case Error::rebalance_in_progress:
        return wait_until(at.env.now);
    default:
        break;
    }
    wait_until(at.env.now + at.config.retry_backoff);
}

// -- SyncGroup ----------------------------------------------------------------------------------
void AbstractCoordinator::send_sync(GroupTurn const& at, JoinGroupResponse const& response)
{
    SyncGroupRequest sync;
    sync.group = at.plan.group;
    sync.generation = identity_.generation;
    sync.member_id = identity_.member;
    sync.instance_id = at.config.group_instance_id;
    sync.protocol = identity_.protocol;
    if (leads_)
        sync.assignments = leader_.assign(at, response);
    if (at.coordinator.ready(at))
        at.coordinator.send(at, std::move(sync), asked::SyncGroup{identity_});
    else
        on_sync(at, identity_, SyncGroupResponse{Error::network_exception, {}});
}

void AbstractCoordinator::on_sync(GroupTurn const& at, MemberIdentity const& sent,
                                  SyncGroupResponse const& response)
{
    if (state_ != State::completing_rebalance || sent != identity_)
        return;
    wait_until(at.env.now);
    if (response.error == Error::none) {
        state_ = State::stable;
        rejoin_needed_ = false;
        at.coordinator.hear(at.env.now);
        joined_ = response.assignment;
        return;
    }
    say(at, MembershipError::Kind::unassigned, response.error);
    state_ = State::unjoined;
    rejoin_needed_ = true;
    switch (response.error) {
    case Error::fenced_instance_id:
        return fail(response.error);
    case Error::rebalance_in_progress:
        rejoin_why_ = Why::group_rebalances;
        return;
    case Error::unknown_member_id:
        return reset_generation(at, Why::unknown, false);
    case Error::illegal_generation:
        return reset_generation(at, Why::generation_over, true);
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        at.coordinator.mark_unknown(at, CoordinatorNews::Kind::refuses_sync);
        break;
    case Error::network_exception:
        break;
    default:
        // Kafka does not expect other errors, such as COORDINATOR_LOAD_IN_PROGRESS. The member
        // rejoins if the application keeps polling.
        at.out.note(words::ConsumerRemark::unexpected_sync_error);
        break;
    }
    wait_until(at.env.now + at.config.retry_backoff);
}

// onJoinComplete, in poll().
void AbstractCoordinator::complete_join(GroupTurn const& at)
{
    follow_topics(at);  // The leader may have used a recreated topic's old ID.
    // A proposed fix that Kafka does not have: also commit the records that were consumed since the
    // commit before the join.
    std::vector<TopicPartition> const moves = without(assigned_, *joined_);
    if (at.config.enable_auto_commit && !moves.empty() &&
        fixed_or_hit(proposed_fix(at.plan.switches.revoked_is_committed), "revoked-is-committed",
                     {.group = at.plan.group})) {
        at.consumer.stop_fetching(moves);
        if (!at.commits.commit_before_join(at))
            return;
    }
    std::vector<TopicPartition> const assignment = std::move(*joined_);
    joined_.reset();
    joined_as_ = {at.plan.group, identity_.generation, identity_.member,
                  at.config.group_instance_id};
    prepared_ = false;
    ++at.statistics.rebalances;
    std::vector<TopicPartition> const added = without(assignment, assigned_);
    std::optional<AssignorName> const assignor = assignor_of(identity_.protocol);
    remembered_ = assignment;
    remembered_generation_ = identity_.generation;
    if (assignor && is_cooperative(*assignor) && !moves.empty()) {
        give_up(at, moves, true);
        request_rejoin(at, Why::gave_back);
    }
    at.commits.begin_interval(at);
    set_assigned(at, assignment);
    at.out.note(words::AssignmentTaken{.client = at.plan.client_id,
                                       .group = at.plan.group,
                                       .generation = {identity_.generation},
                                       .owned = {assigned_, at.metadata.view()},
                                       .added = added});
    at.out.observe(PartitionsAssigned{at.plan.client, at.plan.group, identity_.generation,
                                      identity_.member, added, assigned_, at.plan.at_most_once});
}

}  // namespace odradek::kafka
