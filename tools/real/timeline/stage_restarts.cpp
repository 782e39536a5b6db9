// Servers of a real cluster that are restarted in order: all at once, or each when the one before
// it is back in sync (model/cluster/steps/restarts.h).

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/real/timeline/stage.h"

namespace odradek::cli {

void Stage::restart_in_order(kafka::Action const& action, Nodes const& targets, std::uint32_t step)
{
    std::size_t const first = restarts_.add(action, targets, {step, agenda_.now()});
    if (targets.empty())
        script_.timeline().finished(agenda_, chance_, step);
    for (std::size_t i = first; i < restarts_.size(); ++i)
        go_on_restarting(i);
}

void Stage::go_on_restarting(std::size_t number)
{
    using Phase = kafka::Restarts::Round::Phase;
    kafka::Restarts::Round& round = restarts_[number];
    if (round.left.empty())
        return;
    kafka::NodeId const node = round.left.front();
    sim::Duration wait = kafka::Restarts::look_again;
    switch (round.phase) {
    case Phase::due:
        if (round.waits && !may_migrate(*round.migrates))
            break;
        round.waits = false;
        lives_.shut_down(node);
        round.phase = Phase::stopping;
        break;
    case Phase::stopping:
        if (!lives_.is_running(node) && round.migrates == kafka::MigrationStep::controllers) {
            lives_.keep_out(node);  // They are given up.
            return restarted(number);
        }
        if (!lives_.is_running(node)) {
            round.phase = Phase::down;
            wait = round.how.down;
        }
        break;
    case Phase::down:
        if (round.migrates && !lives_.is_running(node))
            migrate_server(node, *round.migrates);
        start(node, round.how.kafka);
        if (lives_.is_running(node))
            round.phase = Phase::joining;
        break;
    case Phase::joining:
        if (is_back(node))
            return restarted(number);
        break;
    }
    schedule(agenda_.now() + wait, Tick::restart_in_order, number);
}

void Stage::restarted(std::size_t number)
{
    kafka::Restarts::Round const& round = restarts_[number];
    std::string const name = cast_.name(round.left.front());
    kafka::Asked const by = round.by;
    std::optional<kafka::MigrationStep> const migrated = round.migrates;
    bool const was_last = restarts_.next(number);
    if (migrated)
        processes_.is_back(name);
    std::string const next =
        round.left.empty() ? "" : fmt::format(", and {} is next", cast_.name(round.left.front()));
    tell_(name + (lives_.is_running(*cast_.find(name)) ? " is back" : " is gone") + next);
    if (!round.left.empty())
        go_on_restarting(number);
    else if (migrated && go_on_migrating(by, *migrated))
        return;
    else if (was_last)
        script_.timeline().finished(agenda_, chance_, by.step);
}

// It serves; a broker is then registered, not fenced, and in sync wherever it has a replica.
bool Stage::is_back(kafka::NodeId node)
{
    if (!processes_.is_ready(cast_.name(node)))
        return false;
    kafka::BrokerId const id = cast_.roster().broker_id(node);
    if (id == kafka::no_broker)
        return true;
    if (!sight_.image.is_active(id))
        return false;
    auto const has = [id](std::vector<kafka::BrokerId> const& brokers) {
        return std::find(brokers.begin(), brokers.end(), id) != brokers.end();
    };
    bool in_sync = true;
    sight_.image.for_each_partition(
        [&](kafka::TopicPartition, kafka::PartitionRegistration const& partition) {
            in_sync = in_sync && (!has(partition.replicas) || has(partition.isr));
        });
    return in_sync;
}

}  // namespace odradek::cli
