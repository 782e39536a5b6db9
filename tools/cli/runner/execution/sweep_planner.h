// Chooses the variants and seeds that `run`, `sweep`, `test`, `risk` and `tune` run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/scenario/reader.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/arguments.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

inline constexpr std::uint64_t max_planned_runs = 10'000'000;

// A sweep without variants. Its commands repeat the settings in `arguments`.
Sweep empty_sweep(std::string const& file, ScenarioArguments const& arguments);

class SweepPlanner {
public:
    // Without `seeds`, each variant has the seeds of its scenario.
    SweepPlanner(ScenarioArguments const& arguments, std::optional<SeedRange> seeds);

    // Keeps the diagnostics for finish(), each only once. Returns whether the scenario is valid.
    bool accept(kafka::ReadResult const& read);
    // Accepts the scenario, and adds the variants that --variant selects. `sets` are the further
    // --set values with which it was read, and `name` describes them.
    void add_variants(Sweep& sweep, kafka::ReadResult read, std::string const& name = {},
                      std::vector<std::string> const& sets = {});
    // Prints the diagnostics and any seed that was drawn. Returns whether all scenarios are valid.
    // Throws a UserError if there are too many runs.
    bool finish(std::span<Sweep const> sweeps, std::uint64_t max_runs = max_planned_runs) const;

private:
    std::uint64_t first_seed_of(kafka::Scenario const& scenario);

    ScenarioArguments const& arguments_;
    std::optional<SeedRange> seeds_;
    std::optional<std::uint64_t> drawn_seed_;
    std::vector<kafka::Diagnostic> diagnostics_;
    bool is_valid_{true};
};

}  // namespace odradek::cli
