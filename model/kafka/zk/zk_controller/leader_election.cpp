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
                            Brokers const& replicas, LeaderAndIsr const& now, bool unclean,
                            bool recovers)
{
    ElectedLeader elected{std::nullopt, context.online_of(replicas, partition)};
    Brokers const& live = elected.recipients;
    if (std::optional<BrokerId> const leader = first_in_both(live, now.isr)) {
        elected.is = now.with(*leader, context.online_of(now.isr, partition));
    } else if (unclean && !live.empty()) {
        elected.is = now.with(live.front(), {live.front()});
        if (recovers)
            elected.is->recovery = LeaderRecoveryState::recovering;
    }
    return elected;
}

ElectedLeader elect_for_shutdown(ControllerContext const& context, TopicPartition partition,
                                 Brokers const& replicas, LeaderAndIsr const& now)
{
    ElectedLeader elected{std::nullopt, context.online_of(replicas, partition, true)};
    auto const leaves = [&](BrokerId broker) {
        BrokerRegistration const* const known = context.image().broker(broker);
        return known != nullptr && known->in_controlled_shutdown;
    };
    Brokers candidates = elected.recipients;
    std::erase_if(candidates, leaves);
    if (std::optional<BrokerId> const leader = first_in_both(candidates, now.isr)) {
        Brokers isr = now.isr;
        std::erase_if(isr, leaves);
        elected.is = now.with(*leader, std::move(isr));
    }
    return elected;
}

}  // namespace

ElectedLeader elect_leader_by(ElectionStrategy strategy, ControllerContext const& context,
                              TopicPartition partition, LeaderAndIsr const& now, bool unclean,
                              bool recovers)
{
    ReplicaAssignment const assignment = context.assignment(partition);
    switch (strategy) {
    case ElectionStrategy::offline:
    case ElectionStrategy::offline_or_unclean:
        return elect_offline(context, partition, assignment.replicas, now, unclean, recovers);
    case ElectionStrategy::controlled_shutdown:
        return elect_for_shutdown(context, partition, assignment.replicas, now);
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
    if (auto const leader = first_in_both(context.online_of(candidates, partition), now.isr))
        elected.is = now.with(*leader, now.isr);
    return elected;
}

words::Contest contest_by(ElectionStrategy strategy, ControllerContext const& context,
                          TopicPartition partition, LeaderAndIsr const& now,
                          ElectedLeader const& elected, bool unclean)
{
    using Because = words::Candidate::Because;
    words::Contest contest;
    contest.may_be_unclean = unclean;
    BrokerId const leader = elected.is ? elected.is->leader : no_broker;
    bool chosen = false;
    for (BrokerId const broker : context.assignment(partition).replicas) {
        BrokerRegistration const* const known = context.image().broker(broker);
        bool const in_sync = contains(now.isr, broker);
        Because because = chosen ? Because::comes_later : Because::would_do;
        if (broker == leader) {
            chosen = true;
            because = !in_sync                                  ? Because::is_alive
                      : strategy == ElectionStrategy::preferred ? Because::is_preferred
                                                                : Because::is_in_isr;
        } else if (known == nullptr) {
            because = Because::not_registered;
        } else if (known->in_controlled_shutdown) {
            because = Because::shutting_down;
        } else if (!in_sync) {
            because = Because::not_in_isr;
        } else if (!context.is_online(broker, partition)) {
            because = Because::leaving;
        }
        contest.candidates.push_back({broker, because});
    }
    return contest;
}

}  // namespace odradek::kafka
