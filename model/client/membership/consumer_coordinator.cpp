#include "model/client/membership/consumer_coordinator.h"

#include <utility>

namespace odradek::kafka {

ConsumerCoordinator::ConsumerCoordinator(ConsumerConfig config, GroupPlan plan)
    : config_(std::move(config)), plan_(std::move(plan)), coordinator_(config_)
{
    if (plan_.manual_share)
        member_.emplace<ManualAssignment>();
    else
        choose_protocol();
}

void ConsumerCoordinator::choose_protocol()
{
    if (config_.consumer_protocol)
        member_.emplace<ConsumerMembershipManager>();
    else
        member_.emplace<AbstractCoordinator>();
}

void ConsumerCoordinator::start(Call const& call)
{
    GroupStatistics const so_far = statistics_;
    *this = ConsumerCoordinator(config_, plan_);
    statistics_ = so_far;
    member().start(turn(call));
}

GroupMembership& ConsumerCoordinator::member()
{
    if (auto* const classic = std::get_if<AbstractCoordinator>(&member_))
        return *classic;
    if (auto* const manual = std::get_if<ManualAssignment>(&member_))
        return *manual;
    return std::get<ConsumerMembershipManager>(member_);
}

GroupTurn ConsumerCoordinator::turn(Call const& call)
{
    return {call.env,    call.metadata, call.consumer, call.out, config_, plan_,
            statistics_, coordinator_,  commits_,      member(), member_};
}

// -- The application ----------------------------------------------------------------------------
void ConsumerCoordinator::follow_topics(Call const& call)
{
    if (auto* const classic = std::get_if<AbstractCoordinator>(&member_))
        classic->follow_topics(turn(call));
}

void ConsumerCoordinator::commit_sync(Call const& call, std::vector<OffsetCommitPartition> offsets)
{
    commits_.commit_sync(turn(call), std::move(offsets));
}

void ConsumerCoordinator::commit_async(Call const& call, std::vector<OffsetCommitPartition> offsets,
                                       std::optional<std::uint64_t> scripted_call)
{
    commits_.commit_async(turn(call), std::move(offsets), scripted_call);
}

bool ConsumerCoordinator::fetch_committed(Call const& call,
                                          std::vector<TopicPartition> const& partitions,
                                          bool is_lookup)
{
    return commits_.fetch(turn(call), partitions, is_lookup);
}

void ConsumerCoordinator::subscribe(Call const& call, std::vector<std::string> topics)
{
    if (std::holds_alternative<ManualAssignment>(member_)) {
        choose_protocol();
        member().start(turn(call));
    }
    member().subscribe(turn(call), std::move(topics));
}

void ConsumerCoordinator::assign(Call const& call, std::vector<TopicPartition> partitions)
{
    commits_.maybe_auto_commit(turn(call));
    std::get<ManualAssignment>(member_).assign(turn(call), std::move(partitions));
}

bool ConsumerCoordinator::unsubscribe(Call const& call, bool is_late)
{
    if (auto* const manual = std::get_if<ManualAssignment>(&member_)) {
        manual->assign(turn(call), {});
        return true;
    }
    if (!member().close(turn(call), words::MembershipReason::unsubscribes) &&
        (!is_late || call.consumer.is_in_listener()))
        return false;
    // No response to the former member may reach its successor.
    if (coordinator_.has_requests_in_flight())
        coordinator_.mark_unknown(turn(call), words::CoordinatorNews::Kind::disconnected);
    call.out.cancel(timer(TimerKind::group_heartbeat));
    member_.emplace<ManualAssignment>();
    member().start(turn(call));
    return true;
}

Instant ConsumerCoordinator::wake_at(Instant now) const
{
    NextOf next{now};
    commits_.consider(next);
    member().consider(next);
    if (!coordinator_.known())
        next.consider(coordinator_.looks_at());
    return next.at;
}

GroupMetadata ConsumerCoordinator::group_metadata() const
{
    return member().committer({plan_.group, generation(), member_id(), config_.group_instance_id});
}

std::optional<Duration> ConsumerCoordinator::pending_join_timeout() const
{
    auto const* const classic = std::get_if<AbstractCoordinator>(&member_);
    return classic != nullptr ? classic->pending_join_timeout(config_) : std::nullopt;
}

void ConsumerCoordinator::forget_broker(Call const& call, NodeId node)
{
    if (coordinator_.node() == node)
        coordinator_.mark_unknown(turn(call), words::CoordinatorNews::Kind::disconnected);
}

// -- The end ------------------------------------------------------------------------------------
void ConsumerCoordinator::close_connections(Out& out)
{
    coordinator_.close(out);
    out.cancel(timer(TimerKind::group_heartbeat));
    out.cancel(
        timer(TimerKind::network_client, static_cast<std::uint32_t>(Channel::group_coordinator)));
}

}  // namespace odradek::kafka
