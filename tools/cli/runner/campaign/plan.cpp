#include "tools/cli/runner/campaign/plan.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/analysis/guided/search.h"
#include "model/scenario/json.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/campaign/scenario_files.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/options.h"
#include "tools/cli/runner/execution/sweep_planner.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::uint64_t default_searches = 4;

// ---- Grids: --set /pointer=[a,b].

// "[1,all]" is no JSON, and yet clear.
std::vector<std::string> items_of(std::string const& list)
{
    std::vector<std::string> items;
    Json const json = Json::parse(list, nullptr, false);
    if (json.is_array()) {
        for (Json const& item : json) {
            // A string is itself, unless it would be read as something else.
            std::string const text = item.is_string() ? item.get<std::string>() : item.dump();
            items.push_back(item.is_string() && Json::accept(text) ? item.dump() : text);
        }
        return items;
    }
    std::size_t begin = 1;
    while (begin < list.size()) {
        std::size_t const end = std::min(list.find(',', begin), list.size() - 1);
        std::string item = list.substr(begin, end - begin);
        item.erase(0, std::min(item.find_first_not_of(' '), item.size()));
        item.erase(item.find_last_not_of(' ') + 1);
        items.push_back(std::move(item));
        begin = end + 1;
    }
    return items;
}

// Whether `run` takes the value for the field. The reader decides, because it knows the fields'
// types. A mistake inside the value counts only if `checks_elements`.
bool is_value_of_field(std::string const& file, SweepArguments arguments,
                       std::string const& pointer, std::string const& value, bool checks_elements)
{
    auto const field = kafka::pointer_steps(pointer);
    if (!field)
        return false;
    arguments.set.push_back(pointer + "=" + value);
    arguments.set.emplace_back("/sweep={}");
    auto const rejects_value = [&](kafka::Diagnostic const& diagnostic) {
        auto const place = kafka::pointer_steps(diagnostic.pointer);
        auto const is_same = [](std::string const& step, std::string const& given) {
            return step == given || given == "-";
        };
        return diagnostic.severity == kafka::Severity::error && place && !place->empty() &&
               std::ranges::all_of(std::views::zip_transform(is_same, *place, *field),
                                   std::identity{}) &&
               (place->size() <= field->size() || checks_elements);
    };
    return std::ranges::none_of(load(file, arguments).diagnostics, rejects_value);
}

// Whether the field takes the JSON array, but not its first element alone. `arguments` has the
// preceding settings.
bool is_array_of_field(std::string const& file, SweepArguments const& arguments,
                       std::string const& pointer, std::string const& value)
{
    Json const list = Json::parse(value, nullptr, false);
    // A mistake inside an element is reported as in `run`, unless the elements are arrays too.
    return list.is_array() &&
           is_value_of_field(file, arguments, pointer, value,
                             std::ranges::all_of(list, &Json::is_array)) &&
           (list.empty() ||
            !is_value_of_field(file, arguments, pointer, list.front().dump(), false));
}

// A list varies a field, unless it is a value of that field. The other settings go to `fixed`.
Grid grid_of(std::string const& file, SweepArguments const& arguments,
             std::vector<std::string>& fixed)
{
    std::vector<Knob> knobs;
    SweepArguments first = arguments;  // Of the first variant.
    first.set.clear();
    for (std::string const& set : arguments.set) {
        std::size_t const equals = set.find('=');
        std::string const value = equals == std::string::npos ? "" : set.substr(equals + 1);
        std::string const pointer = set.substr(0, equals);
        if (!value.starts_with('[') || !value.ends_with(']') ||
            is_array_of_field(file, first, pointer, value)) {
            fixed.push_back(first.set.emplace_back(set));
            continue;
        }
        std::vector<std::string> const items = items_of(value);
        if (items.empty())
            throw usage_error(fmt::format("--set {}: the list of values is empty", set),
                              "each value in a list creates a variant");
        first.set.push_back(pointer + "=" + items.front());
        auto const steps = kafka::pointer_steps(pointer).value_or(std::vector<std::string>{});
        if (items.size() == 1)  // Nothing varies.
            fixed.push_back(first.set.back());
        else
            knobs.push_back({steps.empty() ? pointer : steps.back(), items, {pointer}});
    }
    constexpr std::size_t max_variants = 10'000;
    return every_combination(knobs, "--set", max_variants);
}

// ---- The plan.

void add_program_options(Sweep& sweep, SweepArguments const& arguments)
{
    if (!arguments.out.empty())
        sweep.out_option = " --out " + shell_word(arguments.out);
    // These two can fail a run, so a command without them may not repeat the failure.
    if (!arguments.run_limit.empty())
        sweep.programs += " --run-limit " + shell_word(arguments.run_limit);
    if (!arguments.check_determinism.empty())
        sweep.programs += " --check-determinism";
    sweep.programs += program_options_text(arguments.programs);
}

Sweep plan_file(std::string const& file, SweepArguments const& arguments, SweepPlanner& planner)
{
    SweepArguments fixed = arguments;
    fixed.set.clear();
    Grid const grid = grid_of(file, arguments, fixed.set);
    Sweep sweep = empty_sweep(file, fixed);
    for (Trial const& trial : grid.trials) {
        SweepArguments changed = fixed;
        changed.set.append_range(trial.sets);
        if (!arguments.real_version.empty())
            changed.set.push_back(arguments.real_version);
        kafka::ReadResult read = load(file, changed);
        if (!arguments.with_programs)
            read = refuse_external_workloads(std::move(read), file);
        planner.add_variants(sweep, std::move(read), grid.name(trial, ","), trial.sets);
    }
    if (!arguments.instances.empty())
        sweep.settings += " --instances " + shell_word(arguments.instances);
    if (arguments.with_programs)
        add_program_options(sweep, arguments);
    else if (!arguments.real.empty())
        sweep.options += real_options_text(arguments);
    else if (!sweep.variants.empty() &&
             sweep.variants.front().scenario->storage.backend != "memory")
        sweep.options += " --backend memory";
    return sweep;
}

void refuse_random_seeds(Sweep const& sweep)
{
    for (Variant const& variant : sweep.variants)
        if (!variant.scenario->run.seed)
            throw usage_error(
                fmt::format("{} uses a random seed, so each shard would run different seeds",
                            variant.scenario->name),
                "give an explicit range, as in --seeds 1..1000");
}

// Results are told apart by the names of their scenarios.
void check_names(std::vector<Sweep> const& sweeps)
{
    std::map<std::string, std::string> files;
    for (Sweep const& sweep : sweeps)
        for (Variant const& variant : sweep.variants) {
            auto const [known, is_new] = files.emplace(title_of(variant), sweep.file);
            if (is_new)
                continue;
            throw usage_error(
                known->second == sweep.file
                    ? fmt::format("{} contains \"{}\" twice", sweep.file, known->first)
                    : fmt::format("{} and {} are both named \"{}\"", known->second, sweep.file,
                                  known->first),
                "names must be unique because they identify the results");
        }
}

std::string command_of(SweepArguments const& arguments, std::vector<Sweep> const& sweeps)
{
    std::string command = arguments.with_programs ? "odradek test" : "odradek sweep";
    for (std::string const& file : arguments.files)
        command += " " + shell_word(file);
    // A seed that was drawn is said, as is one that the range leaves open.
    Variant const& first = sweeps.front().variants.front();
    if (arguments.seeds.find_first_of(".,") != std::string::npos || !first.scenario->run.seed)
        command += " --seeds " + seeds_option(first);
    else if (!arguments.seeds.empty())
        command += " --seeds " + arguments.seeds;
    if (!arguments.variant.empty())
        command += " --variant " + shell_word(arguments.variant);
    for (std::string const& set : arguments.set)
        command += " --set " + shell_word(set);
    if (!arguments.instances.empty())
        command += " --instances " + shell_word(arguments.instances);
    return command + (arguments.lenient_config ? " --lenient-config" : "") +
           real_options_text(arguments) + sweeps.front().programs;
}

}  // namespace

std::unique_ptr<Campaign> plan_campaign(SweepArguments const& arguments)
{
    std::uint64_t const runs_per_search = read_runs_per_search(arguments);
    std::optional<SeedRange> seeds;
    if (!arguments.seeds.empty())
        seeds = read_seeds(arguments.seeds);
    else if (runs_per_search != 0)
        seeds = SeedRange{.count = default_searches};
    SweepPlanner planner(arguments, seeds);
    std::vector<Sweep> sweeps;
    for (std::string const& file : scenario_files(arguments)) {
        sweeps.push_back(plan_file(file, arguments, planner));
        if (!arguments.shard.empty() && !(seeds && seeds->has_first))
            refuse_random_seeds(sweeps.back());
    }
    if (!planner.finish(sweeps))
        return nullptr;
    check_names(sweeps);
    std::string command = command_of(arguments, sweeps);
    if (runs_per_search != 0) {
        command += " " + strategy_options(runs_per_search);
        for (Sweep& sweep : sweeps)
            for (Variant& variant : sweep.variants)
                variant.whole = std::cmp_greater_equal(variant.seeds * runs_per_search,
                                                       variant.scenario->run.seeds);
    }
    return std::make_unique<Campaign>(std::move(sweeps), std::move(command), runs_per_search);
}

std::uint64_t read_runs_per_search(SweepArguments const& arguments, std::uint64_t saved)
{
    bool const guided = arguments.strategy.empty() ? saved != 0
                                                   : choose("--strategy", arguments.strategy,
                                                            {"random", "guided"}) == "guided";
    if (arguments.runs_per_search.empty())
        return !guided ? 0 : saved != 0 ? saved : kafka::guided::default_runs_per_search;
    if (!guided)
        throw usage_error("--runs needs --strategy guided",
                          "with the random strategy, --seeds sets the number of runs");
    std::string const& text = arguments.runs_per_search;
    std::uint64_t runs = 0;
    char const* const end = text.data() + text.size();
    // The first run adds no faults, so one run would test nothing.
    if (std::from_chars(text.data(), end, runs).ptr != end || runs < 2 ||
        runs > max_planned_runs)
        throw usage_error(
            fmt::format("--runs: \"{}\" is not a number from 2 to {}", text, max_planned_runs));
    return runs;
}

Shard read_shard(std::string const& text)
{
    std::size_t const slash = text.find('/');
    if (slash == std::string::npos)
        throw usage_error(fmt::format("--shard: \"{}\" is not of the form I/N", text),
                          "for example, 3/8 is the third of eight shards");
    Shard const shard{read_count("--shard", text.substr(0, slash)),
                      read_count("--shard", text.substr(slash + 1))};
    if (shard.number > shard.of)
        throw usage_error(
            fmt::format("--shard: shard {} of {} is out of range", shard.number, shard.of),
            fmt::format("shards are numbered from 1/{0} to {0}/{0}", shard.of));
    return shard;
}

}  // namespace odradek::cli
