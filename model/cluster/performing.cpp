// What the steps of the timeline and the faults of chaos do to a cluster, and how it is undone.

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/hands.h"
#include "model/cluster/steps/admin_steps.h"
#include "model/cluster/ticks.h"

namespace odradek::kafka {

static std::string deed_line(Action const& action, std::vector<NodeId> const& targets,
                             Situation const& cluster)
{
    std::string text{to_string(action.verb)};
    if (!action.target.empty()) {
        text += fmt::format(" {} =", to_string(action.target));
        if (targets.empty())
            text += " nobody";
        for (NodeId const node : targets)
            text += " " + cluster.name(node);
    }
    return text;
}

void Cluster::Hands::disturb()
{
    engine_.disturb([this](NodeId) { cluster_.after_event(); });
    parts_.figures.outages().disturbed(engine_.now());
}

void Cluster::Hands::undo(sim::Timeline::Due due)
{
    auto const is_it = [&](auto const& one) {
        return one.step == due.step && one.occurrence == due.occurrence;
    };
    std::vector<Done>& under_way = parts_.under_way;
    auto const at = std::find_if(under_way.begin(), under_way.end(),
                                 [&](Done const& one) { return is_it(one.due); });
    if (at == under_way.end())
        return;
    Done const done = std::move(*at);
    under_way.erase(at);
    parts_.budget.ended(done.impact, engine_.now(), roster_);
    if (auto const deed = std::find_if(parts_.deeds.rbegin(), parts_.deeds.rend(), is_it);
        deed != parts_.deeds.rend())
        deed->undone = engine_.now();
    disturb();
    Verb const verb = parts_.script.action(due.step).verb;
    tell(fmt::format("the end of {}", to_string(verb)), words::DeedOver{verb, done.impact.touched});
    take_back(done);
    if (!parts_.script.is_chaos(due.step))
        return;
    // A server that gave up because of a fault of chaos is started by whoever mends it.
    for (NodeId const node : done.impact.touched)
        if (roster_.is_server(node) && !engine_.running(node)) {
            start(node);
            if (!engine_.running(node))
                continue;
            Action restart;
            restart.verb = Verb::restart;
            parts_.deeds.push_back({due.step, due.occurrence, true, engine_.now(), engine_.now(),
                                    as_done(restart, {node}, {}, situation_)});
        }
}

void Cluster::Hands::take_back(Done const& done)
{
    struct TakeBack {
        Hands& hands;
        void operator()(StartAgain const& is) const
        {
            hands.parts_.lives.let_up(is.node);
            hands.start(is.node);
        }
        void operator()(Resume const& is) const { hands.resume(is.node); }
        void operator()(PowerOn const& is) const { hands.restore_power(is.node); }
        void operator()(Unset const& is) const
        {
            hands.apply_settings(hands.parts_.settings.unset(is.setting));
        }
        void operator()(LinkFaults::Fault const& is) const
        {
            hands.parts_.links.end(hands.engine_, is);
        }
        void operator()(DiskFault const& is) const
        {
            hands.engine_.remove_disk_fault(hands.engine_.host_of(is.node), is.number);
        }
        void operator()(ClockFault const& is) const
        {
            hands.before_clock_changes(is.node);
            end_fault(hands.engine_, is);
        }
    };
    for (Undo const& undo : done.undo)
        std::visit(TakeBack{*this}, undo);
}

bool Cluster::Hands::needs_healing() const
{
    if (!parts_.under_way.empty() || parts_.links.any())
        return true;
    for (std::size_t i = 0; i < engine_.node_count(); ++i) {
        NodeId const node{static_cast<std::uint16_t>(i)};
        Broker const* const broker = engine_.process(node).as<Broker>();
        if (!engine_.has_power(engine_.host_of(node)) ||
            engine_.state(node) == sim::ProcessState::paused ||
            (roster_.is_server(node) && !engine_.running(node)) ||
            (broker != nullptr && broker->replicas().directories().any_offline()))
            return true;
    }
    return false;
}

void Cluster::Hands::heal_everything()
{
    // Else what is parked stays so.
    if (needs_healing())
        disturb();
    else
        parts_.figures.outages().disturbed(engine_.now());
    parts_.figures.outages().heal(engine_.now());
    parts_.script.timeline().close();
    parts_.restarts.stop();
    for (Done const& done : std::exchange(parts_.under_way, {}))
        take_back(done);
    // What was done without an end is healed too: every process of the cluster comes back.
    parts_.links.heal(engine_, {}, std::nullopt);
    for (std::size_t i = 0; i < engine_.node_count(); ++i) {
        NodeId const node{static_cast<std::uint16_t>(i)};
        while (!engine_.has_power(engine_.host_of(node)))
            engine_.power_on(engine_.host_of(node));
        parts_.lives.let_up_for_good(node);
        bool const stands_still = engine_.state(node) == sim::ProcessState::paused;
        parts_.lives.resume_for_good(engine_, node);
        if (stands_still)
            went_on(node);
        // A broker takes a repaired log directory when it starts.
        Broker const* const broker = engine_.process(node).as<Broker>();
        if (broker != nullptr && engine_.running(node) &&
            broker->replicas().directories().any_offline())
            engine_.crash(node);
        if (roster_.is_server(node))
            start(node);
    }
}

void Cluster::Hands::perform(sim::Timeline::Due due)
{
    Action const& action = parts_.script.action(due.step);
    bool const is_chaos = parts_.script.is_chaos(due.step);
    Selection selection(due.step, parts_.script.there(due.step));
    auto const resolve = [&](Selector const& selector) {
        return selection.resolve(selector, situation_, engine_.chance());
    };
    Nodes const targets = resolve(action.target);
    Sides sides;
    for (Selector const& side : action.between)
        sides.push_back(resolve(side));
    Done done{due, impact_of(action, targets, sides, roster_), {}};
    if (is_chaos) {
        bool const enabled = parts_.swarm.has(due.step - parts_.script.first_fault());
        if (!enabled ||
            !parts_.budget.allows(action.verb, done.impact, parts_.under_way, situation_)) {
            if (enabled) {
                ++cluster_.result_.faults_skipped;
                tell(deed_line(action, targets, situation_), words::FaultLeftOut{});
            }
            parts_.script.timeline().skipped(engine_.agenda(), engine_.chance(), due);
            return;
        }
    }
    ++cluster_.result_.faults;
    parts_.deeds.push_back({due.step, due.occurrence, is_chaos, engine_.now(), std::nullopt,
                            as_done(action, targets, sides, situation_)});
    parts_.notes.clear();
    if (action.verb != Verb::note && action.verb != Verb::snapshot)
        disturb();
    if (!is_chaos)
        parts_.operators.speak_for(Asked{due.step, engine_.now()});
    auto const asked = [&] { return parts_.operators.count() + parts_.waiting.size(); };
    std::size_t const asked_before = asked();
    act(action, targets, sides, done);
    parts_.operators.speak_for(std::nullopt);
    if (parts_.notes.empty())
        note(words::StepDone{asked() != asked_before});
    cluster_.tell("", deed_line(action, targets, situation_), parts_.notes);
    if (!done.undo.empty())
        parts_.under_way.push_back(std::move(done));
}

void Cluster::Hands::act(Action const& action, Nodes const& targets, Sides const& sides, Done& done)
{
    std::uint32_t const step = done.due.step;
    switch (action.verb) {
    case Verb::partition:
    case Verb::isolate:
    case Verb::hold:
    case Verb::link:
        for (auto const& [from, to] : links_of(action, targets, sides, engine_))
            done.undo.emplace_back(parts_.links.add(engine_, action, step, from, to));
        return;
    case Verb::heal:
        heal(action, targets);
        return;
    case Verb::clean_restart:
    case Verb::rolling_restart:
        restart_in_order(action, targets, step);
        return;
    case Verb::migrate:
        return migrate(std::get<MigrateDetails>(action.with).step, {step, engine_.now()});
    case Verb::set_workload: {
        auto const& details = std::get<SetWorkloadDetails>(action.with);
        for (std::uint32_t i = 0; i < situation_.scenario.workloads.size(); ++i)
            if (situation_.scenario.workloads[i].name == details.workload) {
                std::uint32_t const setting = parts_.settings.set(i, details);
                if (action.lasts)
                    done.undo.emplace_back(Unset{setting});
                apply_settings(i);
            }
        return;
    }
    case Verb::seek:
        for (NodeId const node : targets) {
            ConsumerOrder seeks;
            seeks.seek = std::get<SeekDetails>(action.with);
            order(node, std::move(seeks));
        }
        return;
    case Verb::bounce: {
        auto const* given = std::get_if<BounceDetails>(&action.with);
        BounceDetails const details = given != nullptr ? *given : BounceDetails{};
        auto const down_ms = static_cast<std::uint64_t>(details.down.ns / 1'000'000);
        sim::Instant at = engine_.now();
        for (NodeId const node : targets) {
            schedule(engine_, at, details.kill ? TickKind::kill_client : TickKind::close_client,
                     down_ms << 16 | node.value);
            at = at + details.each;
        }
        return;
    }
    case Verb::reset_offsets: {
        auto const& details = std::get<ResetOffsetsDetails>(action.with);
        parts_.operators.begin({details.group, details.to,
                                listed_partitions(details.topics, situation_.image()), true,
                                engine_.wall(engine_.host_of(roster_.admin())).ms()});
        go_on_with_resets();
        return;
    }
    case Verb::note:
        parts_.notes.emplace_back(std::get<NoteDetails>(action.with).text);
        return;
    case Verb::snapshot:
        situation_.image().for_each_partition([&](TopicPartition id,
                                                  PartitionRegistration const& partition) {
            parts_.notes.emplace_back(fmt::format(
                "{}: leader {} epoch {} isr {}", situation_.names.partition(id),
                partition.leader.value, partition.leader_epoch.value, sim::print(partition.isr)));
        });
        return;
    default:
        break;
    }
    if (auto asking = asking_of(action, targets, situation_, engine_.chance())) {
        ask_as_operator(std::move(*asking));
        return;
    }
    for (NodeId const node : targets)
        act_on_process(action, node, done);
}

void Cluster::Hands::act_on_process(Action const& action, NodeId node, Done& done)
{
    Lives& lives = parts_.lives;
    auto const keep = [&](auto const& faults) {
        done.undo.insert(done.undo.end(), faults.begin(), faults.end());
    };
    switch (action.verb) {
    case Verb::crash:
    case Verb::kill_client:
        crash(node);
        if (action.lasts) {
            done.undo.emplace_back(StartAgain{node});
            break;
        }
        // Nothing holds it down but a step `restart`; a client comes back by itself.
        lives.let_up(node);
        if (auto const client = roster_.client_number(node);
            client && situation_.workload(roster_.plans()[*client]).on_crash == OnCrash::restart)
            start_later(node, sim::Duration{1'000'000'000});
        break;
    case Verb::restart:
        if (lives.restart(engine_, node)) {
            ++cluster_.result_.process_crashes;
            note(words::ProcessKilled{node, true});
        }
        cluster_.happened({WorldEvent::Kind::process_started, engine_.name_of_node(node),
                           roster_.broker_id(node)});
        break;
    case Verb::shutdown:
        lives.shut_down(engine_, node);
        if (action.lasts) {
            lives.hold_down(node);
            done.undo.emplace_back(StartAgain{node});
        }
        break;
    case Verb::pause:
        pause(node);
        if (action.lasts)
            done.undo.emplace_back(Resume{node});
        break;
    case Verb::resume:
        lives.resume_for_good(engine_, node);
        went_on(node);
        break;
    case Verb::power_loss:
        lose_power(node, std::get<PowerLossDetails>(action.with).model);
        done.undo.emplace_back(PowerOn{node});
        break;
    case Verb::disk_wipe:
        wipe_disk(node);
        done.undo.emplace_back(PowerOn{node});
        break;
    case Verb::disk_corrupt:
        for (words::BitTurned const& bit : corrupt_disk(engine_, action, node, situation_))
            note(bit);
        break;
    case Verb::disk:
    case Verb::disk_full:
    case Verb::disk_fail:
        keep(add_disk_faults(engine_, action, node, situation_));
        break;
    case Verb::clock:
        before_clock_changes(node);
        keep(add_clock_faults(engine_, std::get<ClockDetails>(action.with), node));
        break;
    default:
        break;
    }
}

void Cluster::Hands::ask_as_operator(Asking asking)
{
    for (std::string& why : asking.refusals) {
        parts_.operators.refuse(why);
        parts_.notes.emplace_back(std::move(why));
    }
    if (asking.drawn)
        parts_.deeds.back().action.with = std::move(*asking.drawn);
    if (asking.requests.empty() && parts_.notes.empty())
        note(words::NothingToAsk{});
    for (AdminRequest& request : asking.requests)
        order(roster_.admin(), std::move(request));
}

void Cluster::Hands::heal(Action const& action, Nodes const& targets)
{
    std::vector<HostId> hosts;
    for (NodeId const node : targets)
        hosts.push_back(engine_.host_of(node));
    auto const* details = std::get_if<HealDetails>(&action.with);
    if (details == nullptr || details->step.empty()) {
        parts_.links.heal(engine_, hosts, std::nullopt);
        return;
    }
    parts_.script.for_each_step([&](std::uint32_t number, Step const& step) {
        if (step.id == details->step)
            parts_.links.heal(engine_, hosts, number);
    });
}

}  // namespace odradek::kafka
