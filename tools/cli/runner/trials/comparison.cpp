#include "tools/cli/runner/trials/comparison.h"

#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/execution/execute_run.h"
#include "tools/cli/runner/execution/sweep_planner.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

static Grid requested_grid(std::vector<std::string> const& tries, kafka::Scenario const& scenario)
{
    constexpr std::size_t max_trials = 1'000;
    std::vector<Knob> knobs;
    for (std::string const& text : tries)
        knobs.push_back(read_knob(text, scenario));
    return every_combination(knobs, "--try", max_trials);
}

// Applies `sets` after the --set arguments.
static kafka::ReadResult read_trial(ScenarioText const& text, ScenarioArguments const& arguments,
                                    std::vector<std::string> const& sets = {})
{
    kafka::ReadOptions options;
    options.set = arguments.set;
    options.set.append_range(sets);
    options.lenient_config = arguments.lenient_config;
    return refuse_external_workloads(read_text(text, options), text.name);
}

std::optional<Comparison> plan_comparison(ComparisonArguments arguments,
                                          ComparisonPreset const& preset)
{
    if (arguments.files.size() != 1)
        throw usage_error(arguments.files.empty()
                              ? fmt::format("{} needs a scenario file", preset.command)
                              : fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          fmt::format("try `odradek {} {}`", preset.command, preset.example));
    std::string const given_seeds = selected_seeds(arguments);
    SeedRange seeds = read_seeds(given_seeds.empty() ? preset.default_seeds : given_seeds);
    ScenarioText const text = find_scenario(arguments.files.front());  // Once: it may be stdin.
    kafka::ReadResult read = read_trial(text, arguments);
    // The file's own sweep would override the trial values.
    if (read.variants.size() != 1 || !read.variants.front().variant.empty()) {
        arguments.set.emplace_back("/sweep={}");
        read = read_trial(text, arguments);
    }
    Comparison comparison;
    comparison.given_settings = settings_of(arguments);
    if (!read.has_errors()) {
        arguments.set.append_range(preset.settings(read.variants.front()));
        read = read_trial(text, arguments);
    }
    if (read.has_errors()) {
        print_diagnostics(read.diagnostics, true, arguments);
        return std::nullopt;
    }
    comparison.scenario = read.variants.front();
    if (!std::exchange(seeds.has_first, true))
        seeds.first = comparison.scenario.run.seed.value_or(1);
    SweepPlanner planner(arguments, seeds);
    planner.accept(read);
    Grid& grid = comparison.grid;
    grid = arguments.tries.empty() ? preset.default_grid(comparison.scenario)
                                   : requested_grid(arguments.tries, comparison.scenario);
    comparison.sweep = empty_sweep(arguments.files.front(), arguments);
    for (Trial const& trial : std::exchange(grid.trials, {})) {
        read = read_trial(text, arguments, trial.sets);
        // The user did not ask for a default trial, so it has no diagnostics.
        if (grid.one_at_a_time && read.has_errors())
            continue;
        if (grid.one_at_a_time)
            read.diagnostics.clear();
        planner.add_variants(comparison.sweep, read, grid.name(trial, ", "), trial.sets);
        grid.trials.push_back(trial);
    }
    constexpr std::uint64_t max_runs = 1'000'000;
    if (!planner.finish({&comparison.sweep, 1}, max_runs))
        return std::nullopt;
    return comparison;
}

std::string Comparison::name(std::size_t row, char const* baseline) const
{
    std::string const text = variant_text(sweep.variants[row]);
    return text.empty() ? baseline : text;
}

std::string Comparison::command(std::size_t row, std::uint64_t seed) const
{
    return sweep.command(sweep.run_of(row, seed));
}

nlohmann::ordered_json Comparison::settings_json(std::size_t row) const
{
    auto json = nlohmann::ordered_json::object();
    for (std::size_t i = 0; i < grid.keys.size(); ++i)
        if (std::string const& value = grid.trials[row].values[i]; !value.empty())
            json[grid.keys[i]] = value;
    return json;
}

void Comparison::run(CampaignRunner& runner, std::function<void(RunRecord)> const& take) const
{
    RunPlan plan{.names_causes = false};
    plan.request.tracks_delays = true;
    std::size_t const rows = sweep.variants.size();
    runner.run(
        sweep.run_count(),
        [&](std::size_t i) {
            std::uint64_t const seed = sweep.variants.front().seed_at(i / rows);
            return execute_run(sweep, sweep.run_of(i % rows, seed), plan, runner.watch);
        },
        [&](std::size_t, RunRecord record) { take(std::move(record)); });
}

}  // namespace odradek::cli
