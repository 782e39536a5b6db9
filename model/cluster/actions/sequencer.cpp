#include "model/cluster/actions/sequencer.h"

#include <algorithm>
#include <utility>

#include "model/client/scripted/scripted_client.h"
#include "model/cluster/actions/final_healing.h"
#include "model/cluster/faults/chaos_budget.h"
#include "model/cluster/ticks.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

TimelineState::TimelineState(std::shared_ptr<Scenario const> const& scenario,
                             std::size_t process_count)
    : script(scenario), processes(process_count)
{
    script.for_each_step(
        [&](std::uint32_t number, Step const& step) { watch_trigger(number, step); });
    for (Sometimes const& sometimes : scenario->expect.sometimes)
        watches.count(sometimes.when);
}

std::uint32_t TimelineState::add_steps(std::vector<std::shared_ptr<Step const>> const& steps,
                                       sim::Agenda& agenda, sim::Chance& random)
{
    std::uint32_t const first = script.add(steps, agenda, random);
    for (std::uint32_t i = 0; i < steps.size(); ++i)
        watch_trigger(first + i, *steps[i]);
    return first;
}

void TimelineState::watch_trigger(std::uint32_t number, Step const& step)
{
    if (auto const* const when = std::get_if<When>(&step.trigger))
        watches.await(number, when->when);
}

Sequencer::Sequencer(TimelineState& state, Situation const& layout, sim::Agenda& agenda,
                     sim::Chance& random, ProcessLifecycle& processes, Drivers drivers)
    : state_(state),
      layout_(layout),
      agenda_(agenda),
      random_(random),
      processes_(processes),
      drivers_(drivers),
      restarts_{state.restarts,
                state.script,
                agenda,
                random,
                processes,
                drivers.restarts,
                {layout.roster, processes, drivers.migration}}
{
    layout_.processes = &state.processes;
}

ScalingSteps Sequencer::scaling_steps()
{
    return {state_.scalings, layout_,    state_.processes, state_.script,    agenda_,
            random_,         processes_, drivers_.steps,   drivers_.restarts};
}

void Sequencer::on_event(sim::Event const& event)
{
    if (static_cast<sim::EventKind>(event.kind) == sim::EventKind::fault) {
        if (auto const due = state_.script.timeline().on_event(agenda_, random_, event))
            due->undo ? expire(*due) : perform(*due);
        return;
    }
    NodeId const node{static_cast<std::uint16_t>(event.payload)};
    auto const tick = static_cast<TickKind>(event.aux);
    if (tick == TickKind::restart)
        processes_.start(node);
    else if (tick == TickKind::restart_in_order)
        advance_restart(event.payload);
    else if (tick == TickKind::scaling)
        scaling_steps().poll();
    else if (tick == TickKind::close_client || tick == TickKind::kill_client)
        processes_.bounce(node, tick == TickKind::kill_client,
                          sim::Duration{1'000'000} *
                              static_cast<std::int64_t>(event.payload >> 16));
}

void Sequencer::advance_restart(std::size_t number)
{
    restarts_.advance(number);
    std::vector<Restarts::Round> const& rounds = state_.restarts.rounds();
    if (number >= rounds.size())
        return;
    std::uint32_t const step = rounds[number].by.step;
    if (std::ranges::any_of(rounds, [&](Restarts::Round const& round) {
            return round.by.step == step && !round.left.empty();
        }))
        return;
    for (Deed& applied : state_.applied)
        if (applied.step == step && !applied.completed && applied.action.verb != Verb::migrate)
            applied.completed = agenda_.now();
}

void Sequencer::perform(sim::Timeline::Due due)
{
    Script& script = state_.script;
    Action const& action = script.action(due.step);
    TriggerSource const source = script.source(due.step);
    Selection selection(due.step, source.there, source.requester);
    ResolvedStep step{action, script.is_chaos(due.step), {}, {}, {due, {}, {}}};
    step.targets = drivers_.steps.resolve(action.target, selection, due.step);
    // A network fault also applies to a broker that joins while it lasts.
    if (VerbRow const& row = verb_row(action.verb);
        row.category != "network" && row.mechanism != Mechanism::scaling)
        step.targets = layout_.present(std::move(step.targets));
    for (Selector const& side : action.between)
        step.sides.push_back(drivers_.steps.resolve(side, selection, due.step));
    step.fault.impact = impact_of(action, step.targets, step.sides, layout_.roster);
    step.planned_end = script.timeline().end_of_last_step();
    if (step.is_chaos && !drivers_.steps.admits(step)) {
        TimelineState::SkippedFault& skipped = state_.skipped[due.step];
        if (skipped.times++ == 0 || !skipped.limit.empty())
            skipped.limit = forbidding_limit(action.verb, step.fault.impact, layout_);
        return script.timeline().skipped(agenda_, random_, due);
    }
    state_.applied.push_back({due.step, due.occurrence, step.is_chaos, agenda_.now(), std::nullopt,
                              as_done(action, step.targets, step.sides, layout_)});
    if (Step const* const written = script.step(due.step))
        state_.applied.back().id = written->id;
    state_.applied.back().impaired = step.fault.impact.impaired;
    state_.applied.back().had_effect = (action.target.empty() && step.targets.empty()) ||
                                       std::ranges::any_of(step.targets, [&](NodeId node) {
                                           return can_affect(action.verb, node);
                                       });
    drivers_.steps.before_step(step, state_.applied.back());
    apply(step);
    drivers_.steps.after_step(step);
    // A restart has restored the power, so the end of that loss must not end a later one.
    if (action.verb == Verb::restart)
        for (ActiveFault& fault : state_.active_faults)
            std::erase_if(fault.undo, [&](Undo const& change) {
                auto const* const power = std::get_if<PowerOn>(&change);
                return power != nullptr && std::ranges::contains(step.targets, power->node);
            });
    if (!step.fault.undo.empty())
        state_.active_faults.push_back(std::move(step.fault));
}

bool Sequencer::can_affect(Verb verb, NodeId node) const
{
    ProcessStates::State const& process = state_.processes[node];
    if (verb == Verb::resume)
        return process.pauses != 0;
    if (verb == Verb::restart)
        return true;
    // A bounce also starts a stopped process, unless a fault keeps it down.
    if (verb == Verb::bounce)
        return processes_.is_running(node) || !process.must_stay_down();
    return verb_row(verb).mechanism != Mechanism::process || processes_.is_running(node);
}

void Sequencer::apply(ResolvedStep& step)
{
    Action const& action = step.action;
    Asked const origin{step.number(), agenda_.now()};
    Mechanism const mechanism = verb_row(action.verb).mechanism;
    if (mechanism == Mechanism::process) {
        for (NodeId const node : step.targets)
            apply_to_process(step, node);
        return;
    }
    if (mechanism == Mechanism::rollout) {
        if (auto const* const migrate = std::get_if<MigrateDetails>(&action.with);
            migrate != nullptr && migrate->step == MigrationStep::back &&
            drivers_.restarts.image().zk_migration() == ZkMigrationState::post_migration) {
            drivers_.steps.rejected(origin, "a finalized migration cannot be rolled back, because "
                                            "ZooKeeper no longer receives metadata changes");
            return state_.script.timeline().finished(agenda_, random_, origin.step);
        }
        return restarts_.begin(action, step.targets, origin);
    }
    if (mechanism == Mechanism::scaling)
        return scaling_steps().begin(action, step.targets, origin);
    switch (action.verb) {
    case Verb::heal:
        state_.applied.back().had_effect = heal_network(step);
        return;
    case Verb::bounce:
        return schedule_bounces(step);
    case Verb::set_workload:
        return set_workload(step);
    case Verb::call:
        for (NodeId const node : step.targets)
            state_.calls.push_back(
                {node, call_id(step.number(), state_.applied.back().occurrence), agenda_.now()});
        [[fallthrough]];
    default:
        return drivers_.steps.apply(step, state_.applied.back());
    }
}

void Sequencer::apply_to_process(ResolvedStep& step, NodeId node)
{
    bool const lasts = step.action.lasts.has_value();
    bool const is_supervised = layout_.scenario.cluster.supervisor &&
                               layout_.roster.is_server(node) && processes_.is_running(node);
    switch (step.action.verb) {
    case Verb::crash:
    case Verb::kill_client:
        processes_.crash(node);
        if (lasts) {
            step.fault.undo.emplace_back(RestartStoppedProcess{node});
            break;
        }
        // A server waits for a `restart` step or the supervisor. A client may restart by itself.
        processes_.release(node);
        if (is_supervised) {
            state_.processes[node].supervision.crash = state_.applied.size() - 1;
            processes_.left_down(node);
        }
        if (auto const client = layout_.roster.client_number(node);
            client &&
            layout_.workload(layout_.roster.plans()[*client]).on_crash == OnCrash::restart)
            processes_.start_later(node, sim::Duration{1'000'000'000});
        break;
    case Verb::shutdown:
        processes_.shut_down(node);
        if (lasts) {
            processes_.keep_down(node);
            step.fault.undo.emplace_back(RestartStoppedProcess{node});
        }
        break;
    case Verb::pause:
        processes_.pause(node);
        if (lasts)
            step.fault.undo.emplace_back(Resume{node});
        break;
    case Verb::resume:
        return processes_.end_all_pauses(node);
    case Verb::seek: {
        Roster::Client const& client = layout_.roster.plans()[*layout_.roster.client_number(node)];
        auto const& workload = layout_.workload(client).is;
        if (client.is_scripted)
            return drivers_.steps.rejected({step.number(), agenda_.now()},
                                           layout_.name(node) + " seeks only in a call step");
        if (!std::holds_alternative<ReaderWorkload>(workload) &&
            !std::holds_alternative<TransformWorkload>(workload))
            return drivers_.steps.rejected({step.number(), agenda_.now()},
                                           layout_.name(node) + " is not a simulated consumer");
        if (auto const* reader = std::get_if<ReaderWorkload>(&workload); reader && reader->share)
            return drivers_.steps.rejected({step.number(), agenda_.now()},
                                           "share consumer " + layout_.name(node) + " cannot seek");
        ConsumerCommand command;
        command.seek = std::get<SeekDetails>(step.action.with);
        return drivers_.clients.send(node, std::move(command));
    }
    default:
        ENSURE(false, "every process action has a case here");
    }
}

bool Sequencer::heal_network(ResolvedStep const& step)
{
    if (step.targets.empty() && !step.action.target.empty())
        return false;  // An empty list would heal every link.
    auto const* details = std::get_if<HealDetails>(&step.action.with);
    if (details == nullptr || details->step.empty())
        return drivers_.steps.heal_network(step.targets, std::nullopt);
    bool had_fault = false;
    state_.script.for_each_step([&](std::uint32_t number, Step const& other) {
        if (other.id == details->step)
            had_fault = drivers_.steps.heal_network(step.targets, number);
    });
    return had_fault;
}

void Sequencer::schedule_bounces(ResolvedStep const& step)
{
    auto const* specified = std::get_if<BounceDetails>(&step.action.with);
    BounceDetails const details = specified != nullptr ? *specified : BounceDetails{};
    auto const down_ms = static_cast<std::uint64_t>(details.down.ns / 1'000'000);
    sim::Instant at = agenda_.now();
    for (NodeId const node : step.targets) {
        schedule(agenda_, at, details.kill ? TickKind::kill_client : TickKind::close_client,
                 down_ms << 16 | node.value);
        at = at + details.each;
    }
}

void Sequencer::set_workload(ResolvedStep& step)
{
    auto const& details = std::get<SetWorkloadDetails>(step.action.with);
    for (std::uint32_t i = 0; i < layout_.scenario.workloads.size(); ++i)
        if (layout_.scenario.workloads[i].name == details.workload) {
            std::uint32_t const setting = state_.settings.set(i, details);
            if (step.action.lasts)
                step.fault.undo.emplace_back(RemoveOverride{setting});
            send_settings(i);
        }
}

// Sends a workload's effective settings to its clients.
void Sequencer::send_settings(std::uint32_t workload)
{
    Workload const& declared = layout_.scenario.workloads[workload];
    Settings const& settings = state_.settings;
    layout_.roster.for_each_of(workload, [&](Roster::Client const& client, std::int32_t number) {
        if (auto const* producer = std::get_if<ProducerWorkload>(&declared.is)) {
            drivers_.clients.send(client.node, settings.rate(workload, *producer));
        } else {
            bool const wanted = number < settings.members(workload, declared.count);
            scale(client, wanted);
            if (wanted)
                drivers_.clients.send(client.node, settings.work(workload, number, declared));
        }
    });
}

void Sequencer::scale(Roster::Client const& client, bool wanted)
{
    ProcessStates::State const& process = state_.processes[client.node];
    bool const runs = processes_.is_running(client.node) && !process.stopping;
    if (wanted && !runs && !process.must_stay_down() && agenda_.now() >= client.start) {
        drivers_.clients.trace_client_start_or_stop(client.node, true);
        processes_.start(client.node);
    } else if (!wanted && runs) {
        drivers_.clients.trace_client_start_or_stop(client.node, false);
        processes_.shut_down(client.node);
    }
}

void Sequencer::expire(sim::Timeline::Due due)
{
    auto const matches = [&](auto const& entry) {
        return entry.step == due.step && entry.occurrence == due.occurrence;
    };
    std::vector<ActiveFault>& active = state_.active_faults;
    auto const found = std::find_if(active.begin(), active.end(),
                                    [&](ActiveFault const& entry) { return matches(entry.due); });
    if (found == active.end())
        return;
    ActiveFault const fault = std::move(*found);
    active.erase(found);
    Deed& record = *std::find_if(state_.applied.rbegin(), state_.applied.rend(), matches);
    record.undone = agenda_.now();
    drivers_.steps.fault_expired(fault, record);
    revert(fault);
    if (!state_.script.is_chaos(due.step))
        return;
    // A server that halted because of a random fault is restarted when the fault ends.
    for (NodeId const node : fault.impact.touched)
        if (layout_.roster.is_server(node) && !processes_.is_running(node) &&
            !state_.processes[node].supervision.restart_at) {
            processes_.start(node);
            if (!processes_.is_running(node))
                continue;
            Action restart;
            restart.verb = Verb::restart;
            state_.applied.push_back({due.step, due.occurrence, true, agenda_.now(), agenda_.now(),
                                      as_done(restart, {node}, {}, layout_)});
        }
}

void Sequencer::revert(ActiveFault const& fault)
{
    for (Undo const& change : fault.undo)
        if (auto const* down = std::get_if<RestartStoppedProcess>(&change)) {
            bool const was_down = !processes_.is_running(down->node);
            processes_.release(down->node);
            processes_.start(down->node);
            // A crash of a process that was already down can still have prolonged the outage.
            if (was_down && processes_.is_running(down->node))
                std::ranges::find_last_if(state_.applied,
                                          [&](Deed const& step) {
                                              return step.step == fault.due.step &&
                                                     step.occurrence == fault.due.occurrence;
                                          })
                    .front()
                    .had_effect = true;
        } else if (auto const* paused = std::get_if<Resume>(&change))
            processes_.end_pause(paused->node);
        else if (auto const* set = std::get_if<RemoveOverride>(&change))
            send_settings(state_.settings.unset(set->setting));
        else
            drivers_.steps.revert(change);
}

// Stopping and unregistering a broker removes it for good. That is no fault to heal.
void Sequencer::keep_unregistered_brokers_down()
{
    for (Deed const& step : state_.applied) {
        auto const* const details = std::get_if<UnregisterBrokerDetails>(&step.action.with);
        if (details == nullptr || step.chaos)
            continue;
        BrokerId const id{details->broker};
        std::optional<NodeId> const node = layout_.roster.broker_node(id);
        if (node && !processes_.is_running(*node) && !layout_.roster.is_in_quorum(*node) &&
            !state_.processes[*node].supervision.restart_at &&
            drivers_.restarts.image().broker(id) == nullptr)
            processes_.set_excluded(*node, true);
    }
}

void Sequencer::heal()
{
    record_final_healing(state_, layout_.roster, processes_, drivers_.restarts.image(),
                         agenda_.now());
    state_.script.timeline().close();
    state_.restarts.stop();
    for (ActiveFault const& fault : std::exchange(state_.active_faults, {}))
        revert(fault);
    // Faults without a duration end too.
    drivers_.steps.heal_network({}, std::nullopt);
    keep_unregistered_brokers_down();
    processes_.heal(layout_.roster);
}

}  // namespace odradek::kafka
