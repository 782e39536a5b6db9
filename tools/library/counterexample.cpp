// Searches seeds for a failure of a test, and shrinks it like `odradek shrink`.

#include <utility>

#include <fmt/format.h>

#include "model/analysis/shrink/written_out.h"
#include "model/scenario/concise.h"
#include "tools/cli/commands/shrink/shrinking.h"
#include "tools/library/simulation_state.h"

namespace odradek {

namespace {

using TestState = LibraryAccess::State;

Run run_test(Test const& test, Simulation& simulation)
{
    Run run = test(simulation);
    TestState& state = LibraryAccess::state(simulation);
    if (!state.is_finished() || state.finish().digest != run.digest ||
        state.finish().verdict != run.verdict)
        throw SimulationError("find_counterexample: the test must return finish() of the "
                              "simulation that it was given, not that of a copy");
    return run;
}

cli::RunRecord record_of(TestState const& state)
{
    cli::RunRecord record;
    record.seed = state.cluster().seed();
    record.result = state.result();
    cli::name_outcome(state.cluster().scenario(), record);
    return record;
}

struct Rerun {
    std::optional<Run> run;  // Empty if the test threw.
    cli::RunRecord record;
};

// A smaller scenario can lack a topic or broker that the test names. It then does not count.
Rerun rerun_test(Test const& test, std::shared_ptr<kafka::Scenario const> const& scenario,
                 std::uint64_t seed, TestState::Mode mode)
{
    Simulation simulation =
        LibraryAccess::simulation(std::make_unique<TestState>(scenario, seed, mode));
    TestState const& state = LibraryAccess::state(simulation);
    Rerun rerun;
    try {
        rerun.run = run_test(test, simulation);
        rerun.record = record_of(state);
    } catch (std::exception const&) {
        rerun.record.result.events = state.cluster().events_handled();
    }
    return rerun;
}

// The scenario that leaves nothing to chance.
kafka::Scenario explicit_scenario(kafka::Scenario const& scenario)
{
    kafka::Cluster cluster(std::make_shared<kafka::Scenario const>(scenario), *scenario.run.seed);
    cluster.run();
    return kafka::shrink::written_out(cluster, cluster.seed());
}

Counterexample shrink_failure(Test const& original_test, TestState const& failed,
                              Run const& original)
{
    kafka::Scenario const whole = failed.steps().scenario(failed.cluster());
    Counterexample found{original, original, kafka::concise_json(whole)};
    cli::RunRecord const record = record_of(failed);
    std::optional<cli::ShrinkTarget> const target =
        cli::choose_target(cli::shrink_targets(record), "", failed.properties().violated_names());
    // The results of a client's calls decide what its test does next, so that cannot be repeated.
    bool const drives_clients = !failed.calls().empty();
    if (!target || target->stops_run ||
        (drives_clients &&
         std::ranges::contains(failed.properties().violated_names(), target->name)))
        return found;
    Test const test = drives_clients ? Test{&Simulation::finish} : original_test;
    cli::Failing start{explicit_scenario(whole), *target, record.result.events,
                       cli::spot_of(*target, record)};
    cli::expect_only(start.scenario, start.breach);
    auto const run_candidate = [&](cli::RunRequest const& request) {
        return rerun_test(test, request.scenario, request.seed,
                          TestState::Mode::rerun_without_causes)
            .record;
    };
    cli::Shrinking shrinking(start, {.quiet = true, .run = run_candidate});
    kafka::Scenario smallest = shrinking.run().scenario;
    Rerun const last = rerun_test(test, std::make_shared<kafka::Scenario const>(smallest),
                                  *smallest.run.seed, TestState::Mode::rerun);
    for (cli::ShrinkTarget const& finding : cli::shrink_targets(last.record))
        if (finding.reproduces(start.breach)) {
            smallest.description = fmt::format("Shrunk from seed {} of {}. {}: {}", original.seed,
                                               original.scenario, finding.name, finding.what);
            return {original, *last.run, kafka::concise_json(smallest)};
        }
    return found;
}

}  // namespace

void Counterexample::save(std::string const& path) const { write_scenario_file(path, scenario); }

std::string Counterexample::text() const
{
    return fmt::format("seed {} does not pass. The smallest scenario found:\n{}{}", original.seed,
                       scenario, shrunk.text());
}

std::optional<Counterexample> find_counterexample(Scenario const& scenario, Seeds seeds,
                                                  Test const& test)
{
    if (seeds.last < seeds.first)
        throw SimulationError(fmt::format("find_counterexample: the seeds {} to {} are an empty "
                                          "range",
                                          seeds.first, seeds.last));
    for (std::uint64_t seed = seeds.first;; ++seed) {
        Simulation simulation{scenario, seed};
        if (Run const run = run_test(test, simulation); !run.held())
            return shrink_failure(test, LibraryAccess::state(simulation), run);
        if (seed == seeds.last)
            return std::nullopt;
    }
}

}  // namespace odradek
