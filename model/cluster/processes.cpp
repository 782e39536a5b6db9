// What can be done to a process of a cluster or to its host, whoever asks for it.

#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/hands.h"
#include "model/cluster/making/kraft_servers.h"
#include "model/cluster/making/qualities.h"
#include "model/cluster/ticks.h"

namespace odradek::kafka {

void Cluster::Hands::bring_up_to_date(NodeId node)
{
    Producer const* const producer = engine_.process(node).as<Producer>();
    if (producer == nullptr ||
        !producer->is_behind(engine_.clock(engine_.host_of(node)).monotonic(engine_.now())))
        return;
    if (engine_.call(node, "send", [](Process& process, Env const& env, Out& out) {
            process.as<Producer>()->take_overdue(env, out);
        }))
        cluster_.after_event();
}

void Cluster::Hands::before_clock_changes(NodeId node)
{
    bring_up_to_date(node);
    Producer const* const producer = engine_.process(node).as<Producer>();
    if (producer != nullptr && producer->looks_ahead())
        engine_.call(node, "clock", [](Process& process, Env const& env, Out& out) {
            process.as<Producer>()->look_again(env, out);
        });
}

void Cluster::Hands::crash(NodeId node)
{
    disturb();
    bring_up_to_date(node);
    parts_.lives.hold_down(node);
    if (!engine_.running(node))
        return;
    engine_.crash(node);
    ++cluster_.result_.process_crashes;
    if (auto const client = roster_.client_number(node))
        parts_.figures.gone(engine_.now(), *client);
    std::string const& name = engine_.name_of_node(node);
    note(words::ProcessKilled{node});
    cluster_.happened({WorldEvent::Kind::process_crashed, name, roster_.broker_id(node)});
}

void Cluster::Hands::start(NodeId node)
{
    switch (parts_.lives.start(engine_, node)) {
    case Lives::Start::no:
        break;
    case Lives::Start::when_it_has_stopped:
        start_later(node, Restarts::look_again);
        break;
    case Lives::Start::yes:
        cluster_.happened({WorldEvent::Kind::process_started, engine_.name_of_node(node),
                           roster_.broker_id(node)});
        break;
    }
}

void Cluster::Hands::start_later(NodeId node, sim::Duration delay)
{
    schedule(engine_, engine_.now() + delay, TickKind::restart, node.value);
}

void Cluster::Hands::pause(NodeId node)
{
    disturb();
    bring_up_to_date(node);
    if (roster_.is_broker(node))
        engine_.call(node, "pause", [](Process& process, Env const& env, Out& out) {
            process.as<Broker>()->before_pause(env, out);
        });
    parts_.lives.pause(engine_, node);
    parts_.availability.has_controller(engine_.now(),
                                       cluster_.situation().controllers().any_has_taken_over());
}

void Cluster::Hands::resume(NodeId node)
{
    disturb();
    parts_.lives.resume(engine_, node);
    went_on(node);
}

void Cluster::Hands::went_on(NodeId node)
{
    if (engine_.state(node) != sim::ProcessState::running)
        return;
    parts_.availability.has_controller(engine_.now(),
                                       cluster_.situation().controllers().any_has_taken_over());
    // What it was told meanwhile; its next event may be far away.
    if (parts_.waiting.any_for(node))
        give_waiting(node);
}

void Cluster::Hands::lose_power(NodeId node, std::optional<PowerLoss> model)
{
    disturb();
    HostId const host = engine_.host_of(node);
    bool const had_power = engine_.has_power(host);
    std::vector<sim::LostBytes> const lost =
        engine_.lose_power(host, model ? std::optional{power_loss(*model)} : std::nullopt);
    if (!had_power)
        return;
    ++cluster_.result_.power_losses;
    parts_.budget.lost_power(node);
    std::string const& name = engine_.name_of_node(node);
    for (sim::LostBytes const& file : lost)
        note(words::FileTorn{node, engine_.disk(host).path(file.file), file.kept, file.lost});
    cluster_.happened({WorldEvent::Kind::power_lost, name, roster_.broker_id(node)});
}

// An operator takes the host down and puts an empty disk into it. Who runs there is formatted anew
// when it starts.
void Cluster::Hands::wipe_disk(NodeId node)
{
    lose_power(node, std::nullopt);
    engine_.disk(engine_.host_of(node)).wipe();
    parts_.notes.clear();
    note(words::DiskReplaced{node});
}

void Cluster::Hands::restore_power(NodeId node)
{
    disturb();
    engine_.power_on(engine_.host_of(node));
    start(node);
}

// A client that is closed or killed, and comes back.
void Cluster::Hands::bounce(NodeId node, bool kill, sim::Duration down)
{
    disturb();
    if (kill) {
        crash(node);
        parts_.lives.let_up(node);
    } else
        parts_.lives.shut_down(engine_, node);
    start_later(node, down);
}

// -- Servers that are restarted in order

void Cluster::Hands::restart_in_order(Action const& action, Nodes const& targets,
                                      std::uint32_t step)
{
    std::size_t const first = parts_.restarts.add(action, targets, {step, engine_.now()});
    if (targets.empty())
        parts_.script.timeline().finished(engine_.agenda(), engine_.chance(), step);
    for (std::size_t i = first; i < parts_.restarts.size(); ++i)
        go_on_restarting(i);
}

void Cluster::Hands::go_on_restarting(std::size_t number)
{
    using Phase = Restarts::Round::Phase;
    Restarts::Round& round = parts_.restarts[number];
    if (round.left.empty())
        return;
    NodeId const node = round.left.front();
    sim::Duration wait = Restarts::look_again;
    switch (round.phase) {
    case Phase::due:
        if (round.waits && !may_migrate(node, *round.migrates))
            break;
        round.waits = false;
        disturb();
        parts_.lives.shut_down(engine_, node);
        round.phase = Phase::stopping;
        break;
    case Phase::stopping:
        if (!engine_.running(node) && round.migrates == MigrationStep::controllers) {
            parts_.lives.keep_out(node);  // They are given up.
            return restarted(number);
        }
        if (!engine_.running(node)) {
            round.phase = Phase::down;
            wait = round.how.down;
        }
        break;
    case Phase::down:
        if ((round.how.kafka || round.migrates) && engine_.running(node)) {
            round.phase = Phase::due;  // The end of a fault has started it, as it was.
            break;
        }
        disturb();
        if (round.how.kafka)
            engine_.install(node, kraft_server(node, *round.how.kafka, situation_.scenario,
                                               cluster_.seed_, roster_));
        if (round.migrates)
            install_migrated(node, *round.migrates);
        start(node);
        if (engine_.running(node)) {
            round.metadata = situation_.image().end_offset();
            round.phase = Phase::joining;
        }
        break;
    case Phase::joining:
        if (is_back(node, round.metadata, situation_))
            return restarted(number);
        break;
    }
    schedule(engine_, engine_.now() + wait, TickKind::restart_in_order, number);
}

void Cluster::Hands::restarted(std::size_t number)
{
    Restarts::Round const& round = parts_.restarts[number];
    words::BackInSync back{round.left.front(), round.how.kafka, std::nullopt};
    bool const was_last = parts_.restarts.next(number);
    if (!round.left.empty())
        back.next = round.left.front();
    if (round.migrates != MigrationStep::controllers)
        tell(std::string{to_string(parts_.script.action(round.by.step).verb)}, back);
    std::optional<MigrationStep> const migrated = round.migrates;
    Asked const by = round.by;
    if (!round.left.empty())
        go_on_restarting(number);
    else if (migrated && go_on_migrating(by, *migrated))
        return;
    else if (was_last) {
        parts_.availability.done(std::string{to_string(parts_.script.action(by.step).verb)},
                                 engine_.now() - by.at);
        parts_.script.timeline().finished(engine_.agenda(), engine_.chance(), by.step);
    }
}

}  // namespace odradek::kafka
