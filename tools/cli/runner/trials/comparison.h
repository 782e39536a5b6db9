// A sweep of one scenario with a variant for each trial of a grid, and the same seeds for all.
// `risk` and `tune` are presets of it, which differ in their defaults and their columns.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/runs/all_runs.h"
#include "tools/cli/runner/runs/campaign_runner.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

struct ComparisonArguments : ScenarioArguments {
    std::vector<std::string> tries;
};

struct ComparisonPreset {
    char const* command;
    char const* example;  // Its arguments.
    char const* default_seeds;
    // The --set values that the measurement needs. Throws a UserError if it is impossible.
    std::vector<std::string> (*settings)(kafka::Scenario const&);
    Grid (*default_grid)(kafka::Scenario const&);
};

// A "row" is an index into both `grid.trials` and `sweep.variants`.
struct Comparison {
    kafka::Scenario scenario;  // With the preset's settings, but without a trial's.
    Grid grid;
    Sweep sweep;
    std::string given_settings;  // `sweep.settings` without the preset's.

    std::string name(std::size_t row, char const* baseline = "baseline") const;  // "acks=1"
    std::string command(std::size_t row, std::uint64_t seed) const;
    nlohmann::ordered_json settings_json(std::size_t row) const;

    // Runs all rows with one seed before the next, so an interrupt leaves equal samples.
    void run(CampaignRunner& runner, std::function<void(RunRecord)> const& take) const;
};

// Prints the diagnostics. Returns nothing if the scenario or a requested trial is invalid.
std::optional<Comparison> plan_comparison(ComparisonArguments arguments,
                                          ComparisonPreset const& preset);

}  // namespace odradek::cli
