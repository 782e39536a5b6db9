#include "tools/cli/runner/execution/sweep_planner.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/loading/chosen_variants.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/loading/named_run.h"

namespace odradek::cli {

Sweep empty_sweep(std::string const& file, ScenarioArguments const& arguments)
{
    Sweep sweep;
    sweep.file = file;
    sweep.settings = settings_of(arguments);
    if (arguments.lenient_config)
        sweep.options += " --lenient-config";
    if (!arguments.until.empty())
        sweep.options += " --until " + shell_word(arguments.until);
    return sweep;
}

SweepPlanner::SweepPlanner(ScenarioArguments const& arguments, std::optional<SeedRange> seeds)
    : arguments_(arguments), seeds_(std::move(seeds))
{
}

bool SweepPlanner::accept(kafka::ReadResult const& read)
{
    for (kafka::Diagnostic const& diagnostic : read.diagnostics)
        if (!std::ranges::contains(diagnostics_, diagnostic))
            diagnostics_.push_back(diagnostic);
    is_valid_ = is_valid_ && !read.has_errors();
    return !read.has_errors();
}

void SweepPlanner::add_variants(Sweep& sweep, kafka::ReadResult read, std::string const& name,
                                std::vector<std::string> const& sets)
{
    if (!accept(read))
        return;
    if (sweep.variants.empty())
        tell_version(sweep.file, read, arguments_);
    sweep.variants_in_file = read.variants.size();
    for (std::size_t const number : chosen_variants(read.variants, arguments_.variant)) {
        kafka::Scenario& scenario = read.variants[number];
        auto const seeds_in_file = static_cast<std::uint64_t>(scenario.run.seeds);
        Variant& variant = sweep.variants.emplace_back();
        variant.number = number;
        variant.first_seed = first_seed_of(scenario);
        variant.seeds = seeds_ ? seeds_->count : seeds_in_file;
        if (seeds_)
            variant.chosen = seeds_->chosen;
        variant.whole = variant.seeds >= seeds_in_file && arguments_.until.empty();
        variant.name_in_file = scenario.variant;
        for (std::string const& set : sets)
            variant.settings += " --set " + shell_word(set);
        scenario.variant += (scenario.variant.empty() || name.empty() ? "" : ",") + name;
        variant.scenario = std::make_shared<kafka::Scenario const>(std::move(scenario));
    }
}

std::uint64_t SweepPlanner::first_seed_of(kafka::Scenario const& scenario)
{
    if (seeds_ && seeds_->has_first)
        return seeds_->first;
    if (scenario.run.seed && arguments_.seed != "random")
        return *scenario.run.seed;
    if (!drawn_seed_)
        drawn_seed_ = random_seed();
    return *drawn_seed_;
}

bool SweepPlanner::finish(std::span<Sweep const> sweeps, std::uint64_t max_runs) const
{
    print_diagnostics(diagnostics_, !is_valid_, arguments_);
    if (!is_valid_)
        return false;
    std::uint64_t runs = 0;
    for (Sweep const& sweep : sweeps)
        for (Variant const& variant : sweep.variants) {
            // The count of the range of all seeds wraps around to 0.
            if (variant.seeds == 0 || variant.seeds > max_runs - runs)
                throw usage_error(
                    fmt::format("--seeds: the limit is {} runs per command", max_runs),
                    "each seed is run in every configuration; use a smaller range");
            runs += variant.seeds;
        }
    if (drawn_seed_ && !arguments_.quiet)
        fmt::print(stderr, "odradek: using random seed {}\n", *drawn_seed_);
    return true;
}

}  // namespace odradek::cli
