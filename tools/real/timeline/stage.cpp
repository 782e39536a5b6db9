#include "tools/real/timeline/stage.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace odradek::cli {

namespace {

// The smallest of the partitions that the labels name, as in a simulated run.
std::optional<std::int64_t> least_of(kafka::MetricCondition const& condition,
                                     kafka::MetadataImage const& image)
{
    std::optional<std::int64_t> least;
    auto const names_it = [&](char const* label, std::string const& value) {
        auto const wanted = condition.labels.find(label);
        return wanted == condition.labels.end() || wanted->second == value;
    };
    for (kafka::TopicView const& topic : image.topics())
        for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
            if (!names_it("topic", topic.name()) || !names_it("partition", std::to_string(i)))
                continue;
            kafka::PartitionRegistration const& partition = topic.partition(i);
            std::int64_t const value = condition.metric == "partition.isr"
                                           ? static_cast<std::int64_t>(partition.isr.size())
                                           : partition.leader.value;
            least = std::min(least.value_or(value), value);
        }
    return least;
}

}  // namespace

Stage::Stage(std::shared_ptr<kafka::Scenario const> scenario, Cast const& cast, Actors& processes,
             Relays& relays, Sight sight, Tell tell)
    : scenario_(std::move(scenario)),
      cast_(cast),
      processes_(processes),
      sight_(std::move(sight)),
      tell_(std::move(tell)),
      network_(relays, cast.everybody()),
      lives_(*scenario_, cast, processes),
      script_(scenario_),
      chance_(scenario_->run.seed.value_or(1)),
      came_(scenario_->timeline.size())
{
    script_.for_each_step([this](std::uint32_t number, kafka::Step const& step) {
        if (auto const* when = std::get_if<kafka::When>(&step.trigger))
            awaited_.push_back({number, kafka::ConditionState{when->when}});
    });
    for (kafka::Sometimes const& sometimes : scenario_->expect.sometimes)
        counted_.emplace_back(sometimes.when);
    sometimes_.resize(counted_.size());
}

void Stage::begin()
{
    lives_.begin();
    script_.timeline().begin(agenda_, chance_);
}

void Stage::schedule(sim::Instant at, Tick tick, std::uint64_t payload)
{
    agenda_.schedule(std::max(at, agenda_.now()), sim::EventKind::tick,
                     static_cast<std::uint8_t>(tick), {}, payload);
}

sim::Instant Stage::next() const { return agenda_.next_time(); }

void Stage::go_on(sim::Instant now)
{
    while (agenda_.next_time() <= now) {
        sim::Event const event = agenda_.take();
        if (static_cast<sim::EventKind>(event.kind) == sim::EventKind::tick)
            on_tick(event);
        else if (auto const due = script_.timeline().on_event(agenda_, chance_, event))
            due->undo ? undo(*due) : perform(*due);
        check_conditions(std::nullopt);
    }
    if (now > agenda_.now())
        agenda_.advance_to(now);
    check_conditions(std::nullopt);
}

void Stage::on_tick(sim::Event const& event)
{
    kafka::NodeId const node{static_cast<std::uint16_t>(event.payload)};
    auto const tick = static_cast<Tick>(event.aux);
    switch (tick) {
    case Tick::start:
        start(node);
        break;
    case Tick::close_client:
    case Tick::kill_client:
        if (tick == Tick::kill_client) {
            crash(node);
            lives_.let_up(node);
        } else
            lives_.shut_down(node);
        schedule(agenda_.now() +
                     sim::Duration{1'000'000} * static_cast<std::int64_t>(event.payload >> 16),
                 Tick::start, node.value);
        break;
    case Tick::restart_in_order:
        go_on_restarting(event.payload);
        break;
    case Tick::recheck:
        break;
    }
}

void Stage::see(sim::Instant now, kafka::Observation const& fact, kafka::Names const& names,
                std::optional<kafka::NodeId> there)
{
    go_on(now);
    for (Awaited& one : awaited_)
        one.condition.see(fact, names);
    for (kafka::ConditionState& one : counted_)
        one.see(fact, names);
    check_conditions(there);
}

void Stage::happens(kafka::WorldEvent const& event)
{
    for (Awaited& one : awaited_)
        one.condition.see(event);
    for (kafka::ConditionState& one : counted_)
        one.see(event);
}

void Stage::check_conditions(std::optional<kafka::NodeId> there)
{
    kafka::MetricSource const metrics(
        [this](kafka::MetricCondition const& condition) { return metric(condition); });
    for (auto& [step, condition] : awaited_) {
        if (script_.timeline().waits_for_condition(step) &&
            condition.became_true(agenda_.now(), metrics))
            script_.condition_met(agenda_, step, there);
        if (auto const due = condition.due(); due && *due > agenda_.now())
            schedule(*due, Tick::recheck);
    }
    for (std::size_t i = 0; i < counted_.size(); ++i)
        sometimes_[i] += counted_[i].became_true(agenda_.now(), metrics) ? 1 : 0;
}

std::optional<std::int64_t> Stage::metric(kafka::MetricCondition const& condition) const
{
    if (condition.metric != "brokers.alive")
        return least_of(condition, sight_.image);
    std::int64_t alive = 0;
    for (kafka::BrokerRegistration const& broker : sight_.image.brokers())
        alive += broker.fenced ? 0 : 1;
    return alive;
}

void Stage::heal(sim::Instant now)
{
    go_on(now);
    script_.timeline().close();
    restarts_.stop();
    for (Done const& done : std::exchange(under_way_, {}))
        take_back(done);
    network_.heal();
    for (kafka::NodeId const server : cast_.roster().servers()) {
        lives_.let_up_for_good(server);
        lives_.resume_for_good(server);
        start(server);
    }
    for (kafka::NodeId const client : cast_.roster().clients())
        lives_.resume_for_good(client);
}

bool Stage::gave_up(kafka::NodeId server)
{
    return !lives_.is_running(server) && !lives_.is_held_down(server) &&
           !lives_.is_stopping(server) && !lives_.is_out(server);
}

// What waits for an event, or for another step, may never come.
std::vector<kafka::Notice> Stage::notices() const
{
    std::vector<kafka::Notice> all = notices_;
    auto const add = [&](std::string name, std::string what, bool untried) {
        all.push_back({std::move(name), {}, std::move(what), untried});
    };
    auto const of = [&](kafka::Asked const& asked) {
        return fmt::format("the step {} at {}", to_string(script_.action(asked.step).verb),
                           to_string(asked.at));
    };
    for (kafka::Asked const& asked : unanswered_)
        add("step-refused", of(asked) + " was not answered by the end", true);
    for (kafka::Restarts::Unfinished const& one : restarts_.unfinished())
        add("step-unfinished", of(one.by) + one.text(cast_.name(one.node)), one.skips_work);
    script_.for_each_step([&](std::uint32_t number, kafka::Step const& step) {
        bool const waits = std::holds_alternative<kafka::When>(step.trigger) ||
                           std::holds_alternative<kafka::After>(step.trigger);
        if (waits && !came_[number])
            add("step-never-came",
                fmt::format("the step {}{} never came: what it waits for did not happen",
                            to_string(step.action.verb),
                            step.id.empty() ? "" : fmt::format(" \"{}\"", step.id)),
                false);
    });
    return all;
}

}  // namespace odradek::cli
