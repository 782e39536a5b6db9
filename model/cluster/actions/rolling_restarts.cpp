#include "model/cluster/actions/rolling_restarts.h"

#include <algorithm>
#include <utility>

#include "model/cluster/ticks.h"

namespace odradek::kafka {

void RollingRestarts::begin(Action const& action, std::vector<NodeId> const& targets, Asked origin)
{
    if (auto const* details = std::get_if<MigrateDetails>(&action.with)) {
        if (auto round = migration.begin(details->step, *details, origin))
            return advance(rounds.add(std::move(*round)));
        return script.timeline().finished(agenda, random, origin.step);
    }
    std::size_t const first = rounds.add(action, targets, origin);
    if (targets.empty())
        script.timeline().finished(agenda, random, origin.step);
    for (std::size_t i = first; i < rounds.size(); ++i)
        advance(i);
}

void RollingRestarts::advance(std::size_t number)
{
    using Phase = Restarts::Round::Phase;
    Restarts::Round& round = rounds[number];
    if (round.left.empty())
        return;
    NodeId const node = round.left.front();
    bool const is_strimzi = round.details.policy == RestartPolicy::strimzi;
    sim::Duration wait = Restarts::poll_interval;
    if (!round.migrates && migration.roster.is_broker(node) && processes.is_excluded(node))
        return next_server(number);  // It has been decommissioned meanwhile.
    switch (round.phase) {
    case Phase::due:
        if (round.awaits_migration && !migration.may_begin(*round.migrates, node))
            break;
        if (is_strimzi && !driver.select_next(round))
            break;
        round.awaits_migration = false;
        processes.before_change();
        processes.shut_down(round.left.front());
        round.phase = Phase::stopping;
        break;
    case Phase::stopping:
        if (processes.is_running(node)) {
            if (!processes.is_stopping(node))
                round.phase = Phase::due;  // The end of a fault started it between two polls.
            break;
        }
        if (round.migrates == MigrationStep::controllers) {
            processes.set_excluded(node, true);  // A rollback decommissions the controllers.
            return next_server(number);
        }
        round.phase = Phase::down;
        wait = round.details.down;
        break;
    case Phase::down:
        if ((round.details.kafka || round.migrates) && processes.is_running(node)) {
            round.phase = Phase::due;  // The end of a fault started it with its old settings.
            break;
        }
        processes.before_change();
        if (round.details.kafka)
            driver.upgrade(node, *round.details.kafka);
        if (round.migrates)
            migration.driver.reconfigure(node, *round.migrates);
        processes.start(node);
        if (processes.is_running(node)) {
            round.metadata = driver.image().end_offset();
            round.phase = Phase::joining;
        }
        break;
    case Phase::joining:
        if (is_strimzi ? driver.await_readiness(round) : has_rejoined(node, round.metadata))
            return next_server(number);
        break;
    }
    schedule(agenda, agenda.now() + wait, TickKind::restart_in_order, number);
}

bool RollingRestarts::has_rejoined(NodeId node, Offset metadata) const
{
    if (!driver.is_ready(node, metadata))
        return false;
    BrokerId const id = migration.roster.broker_id(node);
    if (id == no_broker)
        return true;
    if (!driver.image().is_active(id))
        return false;
    auto const has = [id](std::vector<BrokerId> const& brokers) {
        return std::find(brokers.begin(), brokers.end(), id) != brokers.end();
    };
    bool in_sync = true;
    driver.image().for_each_partition([&](TopicPartition, PartitionRegistration const& partition) {
        in_sync = in_sync && (!has(partition.replicas) || has(partition.isr));
    });
    return in_sync;
}

void RollingRestarts::next_server(std::size_t number)
{
    Restarts::Round const& round = rounds[number];
    Action const& action = script.action(round.by.step);
    NodeId const node = round.left.front();
    bool const was_last = rounds.next(number);
    driver.restarted(node, round, action.verb);
    if (!round.left.empty())
        return advance(number);
    if (round.migrates)
        if (auto next =
                migration.after(*round.migrates, std::get<MigrateDetails>(action.with), round.by))
            return advance(rounds.add(std::move(*next)));
    if (was_last) {
        driver.all_restarted(action.verb, agenda.now() - round.by.at);
        script.timeline().finished(agenda, random, round.by.step);
    }
}

}  // namespace odradek::kafka
