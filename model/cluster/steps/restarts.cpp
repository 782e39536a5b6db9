#include "model/cluster/steps/restarts.h"

#include <algorithm>

namespace odradek::kafka {

std::size_t Restarts::add(Action const& action, std::vector<NodeId> const& servers, Asked origin)
{
    std::size_t const first = rounds_.size();
    auto const* specified = std::get_if<CleanRestartDetails>(&action.with);
    Round round{origin, servers, specified != nullptr ? *specified : CleanRestartDetails{}};
    if (action.verb == Verb::rolling_restart) {
        rounds_.push_back(std::move(round));
        return first;
    }
    for (NodeId const server : servers) {
        round.left = {server};
        rounds_.push_back(round);
    }
    return first;
}

std::size_t Restarts::add(Round round)
{
    rounds_.push_back(std::move(round));
    return rounds_.size() - 1;
}

bool Restarts::next(std::size_t number)
{
    Round& round = rounds_[number];
    round.left.erase(round.left.begin());
    round.phase = Round::Phase::due;
    return std::all_of(rounds_.begin(), rounds_.end(), [&](Round const& other) {
        return other.by.step != round.by.step || other.left.empty();
    });
}

std::string Restarts::Unfinished::text(std::string const& server) const
{
    if (!obstacle.empty())
        return " was still blocked when its time ran out: " + obstacle;
    return " did not finish in time: " +
           (wait == Wait::restart     ? server + " had not been restarted yet"
            : wait == Wait::readiness ? "it was waiting for " + server + " to become ready"
            : wait == Wait::rejoin
                ? "it was waiting for " + server + " to register and catch up"
                : "it was waiting for the controller handover between ZooKeeper and KRaft");
}

void Restarts::keep_delayed(std::vector<Deed> const& applied)
{
    for (Round& round : rounds_)
        round.outlasts_faults =
            !round.migrates && std::ranges::any_of(applied, [&](Deed const& fault) {
                return fault.action.lasts && fault.step != round.by.step &&
                       fault.undone.value_or(sim::Instant::never()) > round.by.at;
            });
}

bool Restarts::is_taking_down(NodeId node) const
{
    return std::ranges::any_of(rounds_, [&](Round const& round) {
        return !round.left.empty() && round.left.front() == node &&
               (round.phase == Round::Phase::stopping || round.phase == Round::Phase::down);
    });
}

void Restarts::stop()
{
    using Wait = Unfinished::Wait;
    for (Round& round : rounds_) {
        if (std::exchange(round.outlasts_faults, false))
            continue;
        std::vector<NodeId> const remaining = std::exchange(round.left, {});
        if (remaining.empty())
            continue;
        // Healing restarts a stopped server, but without its upgrade or migration step.
        bool const restarts_on_healing =
            round.phase != Round::Phase::due && !round.details.kafka && !round.migrates;
        if (!round.reconciliation.obstacle.empty())
            unfinished_.push_back(
                {round.by, remaining[0], Wait::restart, true, round.reconciliation.obstacle});
        else if (round.details.policy == RestartPolicy::strimzi && round.phase != Round::Phase::due)
            unfinished_.push_back({round.by, remaining[0], Wait::readiness});
        else if (round.phase == Round::Phase::joining)
            unfinished_.push_back({round.by, remaining[0], Wait::rejoin,
                                   remaining.size() > 1 || round.migrates.has_value()});
        else if (!restarts_on_healing)
            unfinished_.push_back(
                {round.by, remaining[0], round.awaits_migration ? Wait::migration : Wait::restart});
        else if (remaining.size() > 1)
            unfinished_.push_back({round.by, remaining[1], Wait::restart});
    }
}

}  // namespace odradek::kafka
