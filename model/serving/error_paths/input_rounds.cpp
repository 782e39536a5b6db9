#include "model/serving/error_paths/input_rounds.h"

#include <algorithm>

#include "model/cluster/situation.h"

namespace odradek::kafka::serving {

using namespace sim::literals;

namespace {

// For each flow and HTTP workload that has ever had a success.
std::vector<check::OutcomeCounts> outcomes_since(TestedSystem const& system, sim::Instant since)
{
    std::vector<check::OutcomeCounts> all;
    for (auto const& histories :
         {call_histories(system.callers),
          system.context.observer.flows().current_histories(system.context.names)})
        for (InputHistory const& history : histories) {
            if (history.counts().succeeded() == 0)
                continue;
            check::OutcomeCounts& counts = all.emplace_back();
            for (InputResult const& input : history.inputs)
                if (input.begin >= since && input.outcome != check::InputOutcome::skipped)
                    ++counts[input.outcome];
        }
    return all;
}

// A producer keeps running after the last record of its round, and can resume only when closed.
void close_idle_producers(Cluster& cluster)
{
    for (Roster::Client const& client : cluster.situation().roster.plans())
        if (cluster.running(client.node) &&
            std::holds_alternative<ProducerWorkload>(cluster.situation().workload(client).is) &&
            !cluster.engine().process(client.node).as<Producer>()->is_resuming())
            cluster.engine().shut_down(client.node);
}

bool has_failed_input(check::OutcomeCounts const& counts)
{
    return counts.succeeded() != counts.total();
}

}  // namespace

bool TestedSystem::is_up() const
{
    return std::ranges::all_of(instances, [](auto const& entry) {
        ProgramInstance const& instance = entry.second;
        return instance.workload().runs_once
                   ? instance.has_finished()
                   : instance.has_finished() ||
                         (instance.is_running() && !instance.awaits_readiness());
    });
}

bool TestedSystem::is_sending() const
{
    close_idle_producers(context.cluster);
    return std::ranges::any_of(callers, &HttpCaller::is_busy) ||
           any_simulated_producer_runs(context.cluster.situation());
}

void TestedSystem::stop_inputs() const
{
    std::ranges::for_each(callers, &HttpCaller::stop);
    close_idle_producers(context.cluster);
}

std::uint64_t TestedSystem::inputs_sent() const
{
    Situation const cluster = context.cluster.situation();
    std::uint64_t count = 0;
    for (HttpCaller const& caller : callers)
        count += caller.history().inputs.size();
    for (Roster::Client const& client : cluster.roster.plans())
        if (std::holds_alternative<ProducerWorkload>(cluster.workload(client).is))
            count += cluster.engine.process(client.node).as<Producer>()->next_number();
    return count;
}

std::uint64_t TestedSystem::failed_inputs(sim::Instant since) const
{
    std::uint64_t count = context.observer.flows().abandoned_inputs(since);
    for (HttpCaller const& caller : callers)
        for (InputResult const& call : caller.history().inputs)
            count += call.begin >= since && !call.has_succeeded() ? 1U : 0U;
    return count;
}

bool TestedSystem::is_blocked(sim::Instant since) const
{
    return std::ranges::any_of(outcomes_since(*this, since), [](auto const& counts) {
        return counts.total() != 0 && counts.succeeded() == 0;
    });
}

bool TestedSystem::is_working(sim::Instant since) const
{
    return std::ranges::all_of(outcomes_since(*this, since), [](auto const& counts) {
        return counts.total() != 0 && !has_failed_input(counts);
    });
}

void InputRounds::send(TestedSystem const& system, std::uint64_t inputs)
{
    std::optional<Rate> rate;
    if (std::exchange(plan_.is_burst, false))
        rate = Rate{1, 1_ms};
    resume_producers(system.context, system.instances, inputs, rate);
    resume_callers(system.context, system.callers, inputs, rounds_++, rate);
    steps_ += inputs;
    round_begin_ = last_sent_ = system.context.now();
}

void InputRounds::begin(ProgramContext const& context) { begin(context, Plan{}); }

void InputRounds::begin(ProgramContext const& context, Plan plan)
{
    plan_ = plan;
    begin_ = context.now();
    needs_round_ = true;
}

InputRounds::State InputRounds::advance(TestedSystem const& system)
{
    constexpr sim::Duration commit_time = 35_s;     // Kafka Streams commits every 30 s.
    constexpr sim::Duration recovery_time = 120_s;  // A session timeout, a restart and a backoff.
    ProgramContext const& context = system.context;
    Scenario const& scenario = context.cluster.scenario();
    sim::Instant const now = context.now();
    if (now - begin_ > (baseline_ ? recovery_time + 2 * baseline_->duration
                                  : commit_time + scenario.application.drain))
        return State::timed_out;
    if (system.is_sending() || !system.is_up()) {
        last_sent_ = now;
        return State::running;
    }
    if (std::exchange(needs_round_, false))
        send(system, plan_.inputs != 0 ? plan_.inputs : recovery_round_size(scenario));
    sim::Duration const waited = now - last_sent_;
    if (waited < plan_.least_wait || !context.observer.progress().is_cluster_healthy())
        return State::running;
    // A program can also make its own inputs, for ever.
    if (!context.observer.flows().has_outputs(last_sent_, last_sent_ + commit_time)) {
        if (now - last_query_ >= std::min(waited / 2, 20_s)) {  // Each query starts a process.
            context.emit(ExternalOutput::Kind::run_queries, 0);
            last_query_ = now;
        }
        return State::running;
    }
    if (awaits_commit(context) && waited < commit_time)
        return State::running;
    needs_round_ = baseline_ && (awaits_commit(context) || !has_succeeded(system));
    return needs_round_ ? State::running : State::recovered;
}

bool InputRounds::has_succeeded(TestedSystem const& system) const
{
    if (baseline_ && baseline_->has_failures)
        return !system.is_blocked(begin_);
    return std::ranges::none_of(outcomes_since(system, round_begin_), has_failed_input);
}

void InputRounds::set_baseline(TestedSystem const& system)
{
    baseline_ = {system.context.now() - begin_,
                 std::ranges::any_of(outcomes_since(system, {}), has_failed_input),
                 awaits_commit(system.context)};
}

bool InputRounds::awaits_commit(ProgramContext const& context) const
{
    return !(baseline_ && baseline_->has_lag) && context.observer.progress().has_lag();
}

}  // namespace odradek::kafka::serving
