#include "model/kafka/zk/zk_controller/leader_election.h"

#include <algorithm>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka {

namespace {

using Brokers = std::vector<BrokerId>;

std::optional<BrokerId> first_in_both(Brokers const& candidates, Brokers const& isr)
{
    auto const at = std::find_if(candidates.begin(), candidates.end(),
                                 [&](BrokerId broker) { return contains(isr, broker); });
    return at != candidates.end() ? std::optional(*at) : std::nullopt;
}

ElectedLeader elect_offline(ControllerContext const& context, TopicPartition partition,
                            Brokers const& replicas, LeaderAndIsr const& current, bool unclean,
                            bool recovers)
{
    ElectedLeader elected{std::nullopt, context.online_replicas(replicas, partition)};
    Brokers const& live = elected.recipients;
    if (std::optional<BrokerId> const leader = first_in_both(live, current.isr)) {
        elected.leader_and_isr =
            current.with(*leader, context.online_replicas(current.isr, partition));
    } else if (unclean && !live.empty()) {
        elected.leader_and_isr = current.with(live.front(), {live.front()});
        if (recovers)
            elected.leader_and_isr->recovery = LeaderRecoveryState::recovering;
    }
    return elected;
}

ElectedLeader elect_for_shutdown(ControllerContext const& context, TopicPartition partition,
                                 Brokers const& replicas, LeaderAndIsr const& current)
{
    ElectedLeader elected{std::nullopt, context.online_replicas(replicas, partition, true)};
    auto const is_shutting_down = [&](BrokerId broker) {
        BrokerRegistration const* const registration = context.image().broker(broker);
        return registration != nullptr && registration->in_controlled_shutdown;
    };
    Brokers candidates = elected.recipients;
    std::erase_if(candidates, is_shutting_down);
    if (std::optional<BrokerId> const leader = first_in_both(candidates, current.isr)) {
        Brokers isr = current.isr;
        std::erase_if(isr, is_shutting_down);
        elected.leader_and_isr = current.with(*leader, std::move(isr));
    }
    return elected;
}

}  // namespace

ElectedLeader elect_leader_by(ElectionStrategy strategy, ControllerContext const& context,
                              TopicPartition partition, LeaderAndIsr const& current, bool unclean,
                              bool recovers)
{
    ReplicaAssignment const assignment = context.assignment(partition);
    switch (strategy) {
    case ElectionStrategy::offline:
    case ElectionStrategy::offline_or_unclean:
        return elect_offline(context, partition, assignment.replicas, current, unclean, recovers);
    case ElectionStrategy::controlled_shutdown:
        return elect_for_shutdown(context, partition, assignment.replicas, current);
    case ElectionStrategy::reassign:
    case ElectionStrategy::preferred:
        break;
    }
    ElectedLeader elected{std::nullopt, strategy == ElectionStrategy::reassign
                                            ? assignment.target()
                                            : assignment.replicas};
    Brokers candidates = elected.recipients;
    if (strategy == ElectionStrategy::preferred)
        candidates.resize(std::min<std::size_t>(candidates.size(), 1));
    if (auto const leader =
            first_in_both(context.online_replicas(candidates, partition), current.isr))
        elected.leader_and_isr = current.with(*leader, current.isr);
    return elected;
}

words::Contest describe_election(ElectionStrategy strategy, ControllerContext const& context,
                                 TopicPartition partition, LeaderAndIsr const& current,
                                 ElectedLeader const& elected, bool unclean)
{
    using Because = words::Candidate::Because;
    words::Contest contest;
    contest.may_be_unclean = unclean;
    BrokerId const leader = elected.leader_and_isr ? elected.leader_and_isr->leader : no_broker;
    bool chosen = false;
    for (BrokerId const broker : context.assignment(partition).replicas) {
        BrokerRegistration const* const registration = context.image().broker(broker);
        bool const in_sync = contains(current.isr, broker);
        Because reason = chosen ? Because::comes_later : Because::would_do;
        if (broker == leader) {
            chosen = true;
            reason = !in_sync                                  ? Because::is_alive
                     : strategy == ElectionStrategy::preferred ? Because::is_preferred
                                                               : Because::is_in_isr;
        } else if (registration == nullptr) {
            reason = Because::not_registered;
        } else if (registration->in_controlled_shutdown) {
            reason = Because::shutting_down;
        } else if (!in_sync) {
            reason = Because::not_in_isr;
        } else if (!context.is_online(broker, partition)) {
            reason = Because::leaving;
        }
        contest.candidates.push_back({broker, reason});
    }
    return contest;
}

}  // namespace odradek::kafka
