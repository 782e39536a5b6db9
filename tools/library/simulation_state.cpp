#include "tools/library/simulation_state.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <memory>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/deed_words.h"
#include "model/check/verdicts.h"
#include "model/cluster/findings/finding_list.h"
#include "model/cluster/outcome/call_notices.h"
#include "model/scenario/concise.h"
#include "model/scenario/units.h"
#include "tools/cli/runner/runs/stepping.h"
#include "tools/library/client_calls.h"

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
      steps_(scenario),
      calls_(std::make_shared<ClientCalls>(*this))
{
    listen();
    if (mode_ != Mode::debug)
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
      calls_(std::make_shared<ClientCalls>(*other.calls_, *this)),
      lead_(other.lead_),
      result_(other.result_),
      run_(other.run_),
      observed_(other.observed_)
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

std::string Simulation::State::saved_text(kafka::Scenario scenario) const
{
    for (std::string& name : properties_.violated_names())
        if (!std::ranges::contains(scenario.expect.in_code, name))
            scenario.expect.in_code.push_back(std::move(name));
    return kafka::concise_json(scenario);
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
    if (mode_ == Mode::debug) {
        cluster_.listen_to_facts([this](kafka::check::Fact const& fact) {
            if (std::exchange(observed_.event, fact.event) != fact.event)
                observed_.observations.clear();
            observed_.observations.push_back(fact.is);
            for (kafka::Observation const& event : observed_.derived.derive(fact.time, fact.is))
                observed_.observations.push_back(event);
        });
        return;
    }
    changes_.expect_observations();
    cluster_.listen_to_facts([this](kafka::check::Fact const& fact) {
        history_.observe(fact);
        changes_.observe(fact.is);
    });
}

std::span<kafka::Observation const> Simulation::State::last_observations() const
{
    if (observed_.event != cluster_.last().event.seq)
        return {};
    return observed_.observations;
}

void Simulation::State::require_copyable() const
{
    if (properties_.is_evaluating())
        throw SimulationError("copy: a property can only read the view");
    require_outside_listener("copy");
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

void Simulation::State::require_outside_listener(std::string_view call) const
{
    if (calls_->is_in_listener())
        throw SimulationError(fmt::format("{}: a rebalance listener cannot call this", call));
}

void Simulation::State::check(StateChanges changes)
{
    try {
        properties_.check(changes, source_, cluster_);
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
        check({state_part::clock});
}

bool Simulation::State::step()
{
    steps_.schedule_due(cluster_);
    // A deadline can expire between two events, in a state that the second one ends.
    if ((changes_.watched() & state_part::clock) != 0) {
        pass_time(std::min(cluster_.next_event_time() - one_nanosecond, cluster_.end()));
        if (properties_.is_condition_met() && !calls_->is_in_listener())
            return false;
    }
    bool const continues = cluster_.step();
    source_.now = std::max(source_.now, cluster_.now());
    calls_->after_event();
    if (StateChanges const changes = changes_.after_event(source_); changes.parts != 0)
        check(changes);
    return continues && !properties_.is_condition_met();
}

void Simulation::State::advance(sim::Instant time)
{
    // A listener's own calls cannot wait for the condition of run_until().
    auto const is_awaited = [this] {
        return properties_.is_condition_met() && !calls_->is_in_listener();
    };
    do {
        calls_->run_listeners();
        if (is_awaited())
            return;
        cli::step_until(cluster_, time, [this] { return step() && !calls_->has_due_listener(); });
    } while (!cluster_.over() &&
             (calls_->has_due_listener() || cluster_.next_event_time() <= time));
    if (!cluster_.over() && !is_awaited())
        pass_time(time);
}

void Simulation::State::add_property(PropertySet::Kind kind, std::string name, Property property)
{
    require_running(kind == PropertySet::Kind::always ? "always" : "at_end");
    properties_.add(kind, std::move(name), std::move(property));
    check({state_part::all});
}

void Simulation::State::run_for(sim::Duration duration)
{
    require_running("run_for");
    require_not_negative(duration, "run_for");
    sim::Duration const left = cluster_.heal_time() - (source_.now - lead_);
    if (duration > left)
        throw SimulationError(fmt::format(
            "run_for: {} from {} would pass run.duration ({}), when all faults end; raise it in "
            "the scenario, or call finish()",
            sim::to_string(duration), sim::to_string(source_.now),
            kafka::duration_text(cluster_.scenario().run.duration)));
    check({state_part::all});  // The test may have changed a variable that a property reads.
    sim::Instant const target = source_.now - lead_ + duration;
    lead_ = {};
    advance(std::max(target, source_.now));
    lead_ = std::max(source_.now - target, sim::Duration{});
    require_running("run_for");
}

sim::Duration Simulation::State::run_until(Property condition, sim::Duration timeout)
{
    require_running("run_until");
    require_outside_listener("run_until");
    require_not_negative(timeout, "run_until");
    sim::Instant const start = source_.now;
    sim::Duration const left = cluster_.heal_time() - (start - lead_);
    sim::Instant const deadline = std::max(start - lead_ + std::min(timeout, left), start);
    properties_.add(PropertySet::Kind::condition, "the condition of run_until",
                    std::move(condition));
    try {
        check({state_part::all});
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
    if (!is_met)
        throw WaitTimeout(fmt::format(
            "run_until: the condition did not become true between {} and {}{} (seed {})",
            sim::to_string(start), sim::to_string(source_.now),
            timeout > left ? ", the end of run.duration" : "", cluster_.seed()));
    return source_.now - start;
}

bool Simulation::State::accepts_steps() const
{
    constexpr sim::Duration margin{1'000};  // For the search for a free time.
    return !run_ && !cluster_.over() && source_.now + margin < cluster_.heal_time();
}

sim::Instant Simulation::State::reach_free_time(std::string_view call)
{
    require_running(call);
    check({state_part::all});
    sim::Instant const start = source_.now;
    // Listeners run meanwhile, and can take any time.
    while (!cluster_.over() && (calls_->has_due_listener() ||
                                cluster_.next_event_time() <= source_.now + one_nanosecond))
        advance(std::min(cluster_.next_event_time(), source_.now + one_nanosecond));
    lead_ = lead_ + (source_.now - start);
    require_running(call);
    sim::Instant const time =
        cluster_.now() == source_.now ? source_.now + one_nanosecond : source_.now;
    if (time >= cluster_.heal_time())
        throw SimulationError(fmt::format("{}: run.duration ({}) is over; raise it in the scenario",
                                          call,
                                          kafka::duration_text(cluster_.scenario().run.duration)));
    return time;
}

void Simulation::State::pass_step_time(sim::Instant time)
{
    lead_ = lead_ + (time - source_.now);
    cli::step_until(cluster_, time, [this] {
        step();
        return true;
    });
    pass_time(time);
}

void Simulation::State::wait_for_call(std::string_view call, std::function<bool()> const& has_ended)
{
    require_running(call);
    sim::Instant const start = source_.now;
    for (calls_->run_listeners(); !has_ended(); calls_->run_listeners()) {
        require_running(call);
        if (cluster_.next_event_time() >= cluster_.heal_time())
            throw WaitTimeout(fmt::format(
                "{}: the call did not end between {} and the end of run.duration ({}) (seed {})",
                call, sim::to_string(start), kafka::duration_text(cluster_.scenario().run.duration),
                cluster_.seed()));
        step();
    }
    if (source_.now != start)
        lead_ = {};
}

// A cluster creates its processes at the start, so this builds another one with the same past.
void Simulation::State::add_client(std::string_view call, std::string const& name,
                                   std::string const& json)
{
    require_outside_listener(call);
    if (storage_)
        throw SimulationError(fmt::format(
            R"({}: a simulation on the {} backend cannot add a client; declare {} in "workloads", )"
            R"(with the type "scripted-{}")",
            call, storage_->name(), name, call));
    kafka::Workload workload = steps_.read_client(call, name, json);
    sim::Instant const time = reach_free_time(call);
    workload.start = time - sim::Instant{};
    AppliedSteps extended = steps_;
    extended.add_client(workload);
    kafka::Cluster rebuilt = extended.replay(cluster_.seed());
    while (rebuilt.events_handled() < cluster_.events_handled() && rebuilt.step()) {
    }
    if (rebuilt.now() != cluster_.now() || rebuilt.network_bytes() != cluster_.network_bytes())
        throw SimulationError(fmt::format(
            R"({}: a further client would have changed the run so far; declare {} in "workloads", )"
            R"(with the type "scripted-{}")",
            call, name, call));
    std::vector<std::string> const violated = properties_.violated_names();
    for (kafka::check::Violation const& violation : cluster_.violations())
        if (violation.is_property && std::ranges::contains(violated, violation.name))
            rebuilt.verdicts().property_violated(violation.name, violation);
    steps_ = std::move(extended);
    // The view refers to the cluster, so that must keep its address.
    std::destroy_at(&cluster_);
    std::construct_at(&cluster_, std::move(rebuilt));
    listen();
    changes_.add_client();
    pass_step_time(time);
}

std::vector<std::string> Simulation::State::apply(std::string_view json)
{
    sim::Instant const time = reach_free_time("apply");
    if (mode_ == Mode::control)
        return {};
    std::size_t const applied_before = cluster_.deeds().size();
    try {
        steps_.add(json, time, cluster_);
    } catch (cli::UserError const& error) {
        throw simulation_error(error);
    }
    pass_step_time(time);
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
    require_outside_listener("finish");
    check({state_part::all});
    do
        calls_->run_listeners();
    while (step());
    result_ = cluster_.run();
    std::erase_if(result_.findings, [&](kafka::Finding const& finding) {
        return finding.is_notice() && finding.name == kafka::call_failed_notice &&
               steps_.expects_error(*finding.step);
    });
    if (result_.inconclusive_because.empty())
        properties_.check_end(source_, cluster_);
    if (storage_)
        close_storage();
    properties_.report(cluster_, result_);
    for (std::string const& warning : steps_.warnings())
        result_.findings.push_back(kafka::Finding::note("step-warning", "", warning));
    kafka::decide_verdict(result_);
    kafka::explain::FailedRun repetition{nullptr, cluster_.seed()};
    if (mode_ == Mode::test || mode_ == Mode::last_rerun)
        repetition.scenario = std::make_shared<kafka::Scenario const>(steps_.scenario(cluster_));
    run_ = public_run(repetition, result_);
    doubt_unreached({&result_.findings, 1}, {&*run_, 1});
    // The command knows neither the applied steps, nor the properties, nor the backend.
    bool const is_repeatable =
        steps_.is_unchanged() && properties_.violated_names().empty() && !storage_;
    run_->repeat = is_repeatable ? repeat_ : "";
    return *run_;
}

}  // namespace odradek
