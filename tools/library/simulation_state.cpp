#include "tools/library/simulation_state.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/deed_words.h"
#include "model/cluster/findings/finding_list.h"
#include "model/scenario/units.h"
#include "tools/cli/runner/runs/stepping.h"

namespace odradek {

namespace {

constexpr sim::Duration one_nanosecond{1};

void require_not_negative(sim::Duration duration, std::string_view call)
{
    if (duration.ns < 0)
        throw SimulationError(fmt::format("{}: the duration is negative", call));
}

// A destructor cannot fail a test in every framework, but the exit code fails the program.
void fail_at_exit()
{
    [[maybe_unused]] static int const registered = std::atexit([] {
        std::cout.flush();
        std::fputs("odradek: the exit code is 1, because finish() was not called\n", stderr);
        std::fflush(nullptr);
        std::_Exit(EXIT_FAILURE);
    });
}

}  // namespace

Simulation::State::State(std::shared_ptr<kafka::Scenario const> const& scenario, std::uint64_t seed,
                         Mode mode, std::string repeat, std::unique_ptr<sim::Storage> storage)
    : mode_(mode),
      repeat_(std::move(repeat)),
      storage_(std::move(storage)),
      cluster_(scenario, seed, storage_.get()),
      steps_(scenario)
{
    listen();
    step();  // A cluster has no events before its first step.
}

Simulation::State::State(State const& other)
    : mode_(other.mode_),
      repeat_(other.repeat_),
      cluster_(other.cluster_),
      history_(other.history_),
      changes_(other.changes_),
      source_{cluster_, &history_, &changes_.metadata(), other.source_.now},
      steps_(other.steps_),
      properties_(other.properties_),
      lead_(other.lead_),
      result_(other.result_),
      run_(other.run_)
{
    listen();
}

Simulation::State::~State()
{
    // An exception already fails the test.
    if (!fails_if_unreported_ || std::uncaught_exceptions() != 0)
        return;
    if (std::string const message = unreported(); !message.empty()) {
        std::fprintf(stderr, "odradek: %s\n", message.c_str());
        fail_at_exit();
    }
}

std::string Simulation::State::unreported() const
{
    if (run_)
        return {};
    std::vector<std::string> violated = properties_.violated_names();
    kafka::Expect const& expect = cluster_.scenario().expect;
    for (kafka::check::Violation const& violation : cluster_.violations())
        if (violation.is_property && !std::ranges::contains(violated, violation.name) &&
            !std::ranges::contains(expect.allow, violation.name, &kafka::Allow::violation) &&
            !std::ranges::contains(expect.require, violation.name, &kafka::Require::violation))
            violated.push_back(violation.name);
    std::string text;
    for (std::string const& name : violated)
        text += fmt::format("the property {:?} is violated; ", name);
    for (std::string const& name : properties_.final_names())
        text += fmt::format("the property {:?} is unchecked; ", name);
    if (text.empty())
        return text;
    return fmt::format("{}call finish() on the simulation of {} with seed {}, and check its result",
                       text, cluster_.scenario().name, cluster_.seed());
}

void Simulation::State::listen()
{
    cluster_.listen_to_facts([this](kafka::check::Fact const& fact) { history_.observe(fact); });
}

void Simulation::State::require_copyable() const
{
    if (properties_.is_evaluating())
        throw SimulationError("copy: a property can only read the view");
    if (!run_)
        properties_.require_independent();
    if (storage_)
        throw SimulationError(fmt::format("copy: a simulation on the {} backend cannot be copied; "
                                          "use the memory backend",
                                          storage_->name()));
}

void Simulation::State::require_running(std::string_view call) const
{
    if (properties_.is_evaluating())
        throw SimulationError(fmt::format("{}: a property can only read the view", call));
    if (run_)
        throw SimulationError(fmt::format("{}: the simulation has finished", call));
    if (cluster_.over())
        throw SimulationError(fmt::format(
            "{}: the run ended at {}, after {} events (run.maxEvents is {}); finish() returns "
            "its result",
            call, sim::to_string(cluster_.now()), cluster_.events_handled(),
            cluster_.scenario().run.max_events));
}

void Simulation::State::check(unsigned changed)
{
    try {
        properties_.check(changed, source_, cluster_);
    } catch (PropertyError const&) {
        changes_.watch(properties_.parts(), source_);
        throw;
    }
    if (properties_.parts() != changes_.watched())
        changes_.watch(properties_.parts(), source_);
}

// No event may be due before `time`.
void Simulation::State::pass_time(sim::Instant time)
{
    if (time <= source_.now)
        return;
    source_.now = time;
    if ((changes_.watched() & state_part::clock) != 0)
        check(state_part::clock);
}

// Returns false when the run is over, or the awaited condition is true.
bool Simulation::State::step()
{
    // A deadline can expire between two events, in a state that the second one ends.
    if ((changes_.watched() & state_part::clock) != 0) {
        pass_time(std::min(cluster_.next_event_time() - one_nanosecond, cluster_.end()));
        if (properties_.is_condition_met())
            return false;
    }
    bool const continues = cluster_.step();
    source_.now = std::max(source_.now, cluster_.now());
    if (unsigned const changed = changes_.after_event(source_); changed != 0)
        check(changed);
    return continues && !properties_.is_condition_met();
}

void Simulation::State::advance(sim::Instant time)
{
    cli::step_until(cluster_, time, [this] { return step(); });
    if (!cluster_.over() && !properties_.is_condition_met())
        pass_time(time);
}

void Simulation::State::add_property(PropertySet::Kind kind, std::string name, Property property)
{
    require_running(kind == PropertySet::Kind::always ? "always" : "at_end");
    properties_.add(kind, std::move(name), std::move(property));
    check(state_part::all);
}

void Simulation::State::run_for(sim::Duration duration)
{
    require_running("run_for");
    require_not_negative(duration, "run_for");
    sim::Duration const left = cluster_.heal_time() - (source_.now - lead_);
    if (duration > left && mode_ == Mode::test)
        throw SimulationError(fmt::format(
            "run_for: {} from {} would pass run.duration ({}), when all faults end; raise it in "
            "the scenario, or call finish()",
            sim::to_string(duration), sim::to_string(source_.now),
            kafka::duration_text(cluster_.scenario().run.duration)));
    check(state_part::all);  // The test may have changed a variable that a property reads.
    sim::Instant const target = source_.now - lead_ + std::min(duration, left);
    lead_ = {};
    advance(std::max(target, source_.now));
    lead_ = std::max(source_.now - target, sim::Duration{});
    require_running("run_for");
}

sim::Duration Simulation::State::run_until(Property condition, sim::Duration timeout)
{
    require_running("run_until");
    require_not_negative(timeout, "run_until");
    sim::Instant const start = source_.now;
    sim::Duration const left = cluster_.heal_time() - (start - lead_);
    sim::Instant const deadline = std::max(start - lead_ + std::min(timeout, left), start);
    properties_.add(PropertySet::Kind::condition, "the condition of run_until",
                    std::move(condition));
    try {
        check(state_part::all);
        if (!properties_.is_condition_met())
            advance(deadline);
    } catch (...) {
        properties_.remove_condition();
        throw;
    }
    bool const is_met = properties_.is_condition_met();
    properties_.remove_condition();
    lead_ = source_.now == start ? lead_ : sim::Duration{};
    require_running("run_until");
    if (!is_met && mode_ == Mode::test)
        throw WaitTimeout(fmt::format(
            "run_until: the condition did not become true between {} and {}{} (seed {})",
            sim::to_string(start), sim::to_string(source_.now),
            timeout > left ? ", the end of run.duration" : "", cluster_.seed()));
    return source_.now - start;
}

std::vector<std::string> Simulation::State::apply(std::string_view json)
{
    require_running("apply");
    check(state_part::all);
    if (mode_ != Mode::test)
        return {};
    sim::Instant const start = source_.now;
    sim::Instant time = start;
    while (!cluster_.over() && (cluster_.now() == time || cluster_.next_event_time() <= time)) {
        advance(time);
        time = time + one_nanosecond;
    }
    lead_ = lead_ + (source_.now - start);
    require_running("apply");
    std::size_t const applied_before = cluster_.deeds().size();
    try {
        steps_.add(json, time, cluster_);
    } catch (cli::UserError const& error) {
        throw simulation_error(error);
    }
    lead_ = lead_ + (time - source_.now);
    advance(time);
    std::set<std::string> processes;
    for (kafka::Deed const& action : std::span{cluster_.deeds()}.subspan(applied_before))
        if (!action.chaos && action.step >= cluster_.scenario().timeline.size())
            for (std::string& name : kafka::explain::processes_of(action, cluster_))
                processes.insert(std::move(name));
    return {processes.begin(), processes.end()};
}

void Simulation::State::close_storage()
{
    storage_->finish(cluster_.now());
    if (std::string const failure = storage_->failure(); !failure.empty())
        result_.findings.push_back(kafka::Finding::doubt(
            "storage-failed", "",
            fmt::format("the {} backend failed: {}", storage_->name(), failure)));
}

Run const& Simulation::State::finish()
{
    if (properties_.is_evaluating())
        throw SimulationError("finish: a property can only read the view");
    if (run_)
        return *run_;
    check(state_part::all);
    while (step()) {
    }
    result_ = cluster_.run();
    if (result_.inconclusive_because.empty())
        properties_.check_end(source_, cluster_);
    if (storage_)
        close_storage();
    properties_.report(cluster_, result_);
    for (std::string const& warning : steps_.warnings())
        result_.findings.push_back(kafka::Finding::note("step-warning", "", warning));
    kafka::decide_verdict(result_);
    kafka::explain::FailedRun repetition{nullptr, cluster_.seed()};
    if (mode_ != Mode::rerun_without_causes)
        repetition.scenario = std::make_shared<kafka::Scenario const>(steps_.scenario(cluster_));
    run_ = public_run(repetition, result_);
    doubt_unreached({&result_.findings, 1}, {&*run_, 1});
    // The command knows neither the applied steps, nor the properties, nor the backend.
    bool const is_repeatable = steps_.empty() && properties_.violated_names().empty() && !storage_;
    run_->repeat = is_repeatable ? repeat_ : "";
    return *run_;
}

}  // namespace odradek
