// What the steps of the timeline do to a real cluster, and how it is undone.

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/explain/deed_words.h"
#include "tools/real/timeline/stage.h"
#include "tools/real/workloads/client_orders.h"

namespace odradek::cli {

// As a simulated admin calls it (model/client/admin/admin.cpp); empty: another one.
static std::string topic_request(kafka::Action const& action)
{
    if (auto const* create = std::get_if<kafka::CreateTopicDetails>(&action.with))
        return "create topic " + create->topic.name;
    if (auto const* remove = std::get_if<kafka::DeleteTopicDetails>(&action.with))
        return "delete topic " + remove->topic;
    return {};
}

void Stage::perform(sim::Timeline::Due due)
{
    kafka::Action const& action = script_.action(due.step);
    kafka::Selection selection(due.step, script_.there(due.step));
    auto const resolve = [&](kafka::Selector const& selector) {
        return selection.resolve(cast_.written_out(selector, sight_.image, sight_.controller(),
                                                   sight_.ensemble_leader, due.step, chance_),
                                 cast_.situation(), chance_);
    };
    Nodes const targets = resolve(action.target);
    Sides sides;
    for (kafka::Selector const& side : action.between)
        sides.push_back(resolve(side));
    ++faults_;
    came_[due.step] = true;
    Done done{{due.step, due.occurrence, false, agenda_.now(), std::nullopt,
               kafka::as_done(action, targets, sides, cast_.situation())},
              {}};
    if (!action.target.empty() && targets.empty()) {
        std::string const what =
            fmt::format("the step {}{} at {} met nobody: there was no {}", to_string(action.verb),
                        scenario_->timeline[due.step].id.empty()
                            ? ""
                            : fmt::format(" \"{}\"", scenario_->timeline[due.step].id),
                        to_string(agenda_.now()), to_string(action.target));
        notices_.push_back({"step-met-nobody", scenario_->timeline[due.step].id, what, true});
        tell_(what);
        return;
    }
    tell_(kafka::explain::words_of(done.deed, cast_.cluster()));
    act(action, targets, sides, done);
    if (!done.undo.empty())
        under_way_.push_back(std::move(done));
}

void Stage::act(kafka::Action const& action, Nodes const& targets, Sides const& sides, Done& done)
{
    using kafka::Verb;
    std::uint32_t const step = done.deed.step;
    switch (action.verb) {
    case Verb::partition:
    case Verb::isolate:
    case Verb::hold:
    case Verb::link: {
        std::vector<NetworkFaults::Processes> names;
        for (Nodes const& side : sides)
            names.push_back(cast_.names(side));
        done.undo.emplace_back(
            NetworkFault{network_.begin(action, step, cast_.names(targets), names)});
        return;
    }
    case Verb::heal: {
        auto const* details = std::get_if<kafka::HealDetails>(&action.with);
        if (details == nullptr || details->step.empty())
            return network_.heal(cast_.names(targets));
        script_.for_each_step([&](std::uint32_t number, kafka::Step const& other) {
            if (other.id == details->step)
                network_.heal(cast_.names(targets), number);
        });
        return;
    }
    case Verb::clean_restart:
    case Verb::rolling_restart:
        return restart_in_order(action, targets, step);
    case Verb::set_workload:
        return set_workload(std::get<kafka::SetWorkloadDetails>(action.with),
                            action.lasts.has_value(), done);
    case Verb::seek:
        for (kafka::NodeId const node : targets)
            processes_.order(
                seek_order(cast_.name(node), std::get<kafka::SeekDetails>(action.with)), {});
        return;
    case Verb::bounce: {
        auto const* given = std::get_if<kafka::BounceDetails>(&action.with);
        kafka::BounceDetails const details = given != nullptr ? *given : kafka::BounceDetails{};
        auto const down_ms = static_cast<std::uint64_t>(details.down.ns / 1'000'000);
        sim::Instant at = agenda_.now();
        for (kafka::NodeId const node : targets) {
            schedule(at, details.kill ? Tick::kill_client : Tick::close_client,
                     down_ms << 16 | node.value);
            at = at + details.each;
        }
        return;
    }
    case Verb::note:
        return;
    case Verb::migrate:
        return migrate(std::get<kafka::MigrateDetails>(action.with).step, {step, agenda_.now()});
    case Verb::snapshot:
        sight_.image.for_each_partition(
            [&](kafka::TopicPartition id, kafka::PartitionRegistration const& partition) {
                tell_(fmt::format("{}: leader {} epoch {} isr {}", sight_.image.name_of(id),
                                  partition.leader.value, partition.leader_epoch.value,
                                  sim::print(partition.isr)));
            });
        return;
    case Verb::add_controller:
    case Verb::remove_controller:
        for (kafka::NodeId const node : targets)
            ask(step, voter_order(action.verb, processes_.voter(cast_.name(node))));
        return;
    default:
        break;
    }
    if (auto order = admin_order(action))
        return ask(step, std::move(*order));
    for (kafka::NodeId const node : targets)
        act_on_process(action, node, done);
}

void Stage::act_on_process(kafka::Action const& action, kafka::NodeId node, Done& done)
{
    using kafka::Verb;
    switch (action.verb) {
    case Verb::crash:
    case Verb::kill_client: {
        crash(node);
        if (action.lasts) {
            done.undo.emplace_back(StartAgain{node});
            break;
        }
        // Nothing holds it down but a step `restart`; a client comes back by itself.
        lives_.let_up(node);
        auto const client = cast_.roster().client_number(node);
        if (client && cast_.situation().workload(cast_.roster().plans()[*client]).on_crash ==
                          kafka::OnCrash::restart)
            schedule(agenda_.now() + sim::Duration{1'000'000'000}, Tick::start, node.value);
        break;
    }
    case Verb::disk:
        processes_.stop_flushing(cast_.name(node));
        done.undo.emplace_back(FlushAgain{node});
        break;
    case Verb::power_loss: {
        crash(node);
        auto const* given = std::get_if<kafka::PowerLossDetails>(&action.with);
        kafka::PowerLoss const model = given != nullptr && given->model
                                           ? *given->model
                                           : scenario_->storage.by_default.power_loss.value_or(
                                                 kafka::PowerLoss::lose_unsynced);
        for (std::string const& line :
             processes_.lose_unflushed(cast_.name(node), model, scenario_->run.seed.value_or(1)))
            tell_(line);
        if (action.lasts)
            done.undo.emplace_back(StartAgain{node});
        break;
    }
    case Verb::restart:
        lives_.let_up_for_good(node);
        lives_.kill(node);
        start(node);
        break;
    case Verb::shutdown:
        lives_.shut_down(node);
        if (action.lasts) {
            lives_.hold_down(node);
            done.undo.emplace_back(StartAgain{node});
        }
        break;
    case Verb::pause:
        lives_.pause(node);
        if (action.lasts)
            done.undo.emplace_back(Resume{node});
        break;
    case Verb::resume:
        lives_.resume_for_good(node);
        break;
    default:
        break;
    }
}

void Stage::undo(sim::Timeline::Due due)
{
    auto const at = std::find_if(under_way_.begin(), under_way_.end(), [&](Done const& one) {
        return one.deed.step == due.step && one.deed.occurrence == due.occurrence;
    });
    if (at == under_way_.end())
        return;
    Done const done = std::move(*at);
    under_way_.erase(at);
    tell_(kafka::explain::end_of(done.deed, cast_.cluster()));
    take_back(done);
}

void Stage::take_back(Done const& done)
{
    struct TakeBack {
        Stage& stage;
        void operator()(StartAgain const& is) const
        {
            stage.lives_.let_up(is.node);
            stage.start(is.node);
        }
        void operator()(Resume const& is) const { stage.lives_.resume(is.node); }
        void operator()(Unset const& is) const
        {
            stage.apply_settings(stage.settings_.unset(is.setting));
        }
        void operator()(NetworkFault const& is) const { stage.network_.end(is.number); }
        void operator()(FlushAgain const& is) const
        {
            stage.processes_.flush_again(stage.cast_.name(is.node));
        }
    };
    for (Undo const& undo : done.undo)
        std::visit(TakeBack{*this}, undo);
}

// -- Processes

void Stage::crash(kafka::NodeId node)
{
    lives_.hold_down(node);
    if (!lives_.kill(node))
        return;
    happens({kafka::WorldEvent::Kind::process_crashed, cast_.name(node),
             cast_.roster().broker_id(node)});
}

void Stage::start(kafka::NodeId node, std::optional<kafka::KafkaVersion> version)
{
    switch (lives_.start(node, version)) {
    case RealLives::Start::no:
        return;
    case RealLives::Start::when_it_has_stopped:
        schedule(agenda_.now() + kafka::Restarts::look_again, Tick::start, node.value);
        return;
    case RealLives::Start::yes:
        break;
    }
    happens({kafka::WorldEvent::Kind::process_started, cast_.name(node),
             cast_.roster().broker_id(node)});
}

// -- What clients are told

void Stage::set_workload(kafka::SetWorkloadDetails const& details, bool lasts, Done& done)
{
    for (std::uint32_t i = 0; i < scenario_->workloads.size(); ++i)
        if (scenario_->workloads[i].name == details.workload) {
            std::uint32_t const setting = settings_.set(i, details);
            if (lasts)
                done.undo.emplace_back(Unset{setting});
            apply_settings(i);
        }
}

// What counts now: what steps have set, or else the scenario.
void Stage::apply_settings(std::uint32_t workload)
{
    kafka::Workload const& is = scenario_->workloads[workload];
    if (auto const* producer = std::get_if<kafka::ProducerWorkload>(&is.is))
        cast_.roster().for_each_of(
            workload, [&](kafka::Roster::Client const& client, std::int32_t) {
                processes_.order(
                    set_order(cast_.name(client.node), settings_.rate(workload, *producer)), {});
            });
    if (auto const* reader = std::get_if<kafka::ReaderWorkload>(&is.is)) {
        std::int32_t const members = settings_.members(workload, is.count);
        cast_.roster().for_each_of(
            workload, [&](kafka::Roster::Client const& client, std::int32_t number) {
                scale(client.node, number < members);
                if (number < members)
                    processes_.order(set_order(cast_.name(client.node),
                                               settings_.work(workload, number, *reader)),
                                     {});
            });
    }
}

// One member more, or one that is closed in order.
void Stage::scale(kafka::NodeId node, bool wanted)
{
    bool const runs = lives_.is_running(node) && !lives_.is_stopping(node);
    if (wanted && !runs && !lives_.is_held_down(node))
        start(node);
    else if (!wanted && runs)
        lives_.shut_down(node);
}

// Of the admin, which says by and by what came of it.
void Stage::ask(std::uint32_t step, nlohmann::json order)
{
    kafka::Asked const asked{step, agenda_.now()};
    unanswered_.push_back(asked);
    processes_.order(std::move(order), [this, asked](nlohmann::json const& answer) {
        auto const is_it = [&](kafka::Asked const& one) {
            return one.step == asked.step && one.at == asked.at;
        };
        unanswered_.erase(std::find_if(unanswered_.begin(), unanswered_.end(), is_it));
        std::string const error = answer.value("error", "");
        if (std::string what = topic_request(script_.action(asked.step)); !what.empty())
            requests_.push_back({std::move(what), asked.at, agenda_.now()});
        if (error.empty() || error == "ELECTION_NOT_NEEDED")
            return;
        std::string const message = answer.value("message", "");
        std::string const what = fmt::format(
            "the step {} at {} was refused: {}{}", to_string(script_.action(asked.step).verb),
            to_string(asked.at), error, message.empty() ? "" : fmt::format(" ({})", message));
        notices_.push_back({"step-refused", "", what, true});
        tell_(what);
    });
}

}  // namespace odradek::cli
