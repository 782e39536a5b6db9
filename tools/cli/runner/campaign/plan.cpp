#include "tools/cli/runner/campaign/plan.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <map>
#include <optional>
#include <random>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/analysis/guided/search.h"
#include "model/scenario/json.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/campaign/scenario_files.h"
#include "tools/cli/runner/loading/chosen_variants.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::uint64_t default_searches = 4;

// ---- Grids: --set /pointer=[a,b].

struct Setting {
    std::string name;  // "acks=1"
    std::string set;   // "/workloads/payments/config/acks=1"
};
using Axis = std::vector<Setting>;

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

std::string last_step(std::string const& pointer)
{
    std::string step = pointer.substr(pointer.rfind('/') + 1);
    for (auto const& [from, to] : {std::pair{"~1", "/"}, std::pair{"~0", "~"}})
        for (std::size_t at = 0; (at = step.find(from, at)) != std::string::npos; ++at)
            step.replace(at, 2, to);
    return step;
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
std::vector<Axis> axes_of(std::string const& file, SweepArguments const& arguments,
                          std::vector<std::string>& fixed)
{
    std::vector<Axis> axes;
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
        Axis axis;
        for (std::string const& item : items_of(value))
            axis.push_back({last_step(pointer) + "=" + item, pointer + "=" + item});
        if (axis.empty())
            throw usage_error(fmt::format("--set {}: the list of values is empty", set),
                              "each value in a list creates a variant");
        first.set.push_back(axis.front().set);
        if (axis.size() == 1)  // Nothing varies.
            fixed.push_back(axis.front().set);
        else
            axes.push_back(std::move(axis));
    }
    return axes;
}

// Every combination, the last axis turning fastest; one without settings if there are no axes.
std::vector<std::vector<Setting>> combinations(std::vector<Axis> const& axes)
{
    constexpr std::size_t most = 10'000;
    std::vector<std::vector<Setting>> all{{}};
    for (Axis const& axis : axes) {
        if (all.size() * axis.size() > most)
            throw usage_error(fmt::format("--set: the limit is {} variants", most));
        std::vector<std::vector<Setting>> longer;
        for (std::vector<Setting> const& head : all)
            for (Setting const& setting : axis) {
                longer.push_back(head);
                longer.back().push_back(setting);
            }
        all = std::move(longer);
    }
    return all;
}

// ---- The plan.

class Planner {
public:
    Planner(SweepArguments const& arguments, std::vector<kafka::Diagnostic>& diagnostics)
        : arguments_(arguments), diagnostics_(diagnostics)
    {
        if (!arguments.seeds.empty())
            seeds_ = read_seeds(arguments.seeds);
        else if (runs_per_search_ != 0)
            seeds_ = SeedRange{.count = default_searches};
    }

    std::vector<Sweep> sweeps()
    {
        std::vector<Sweep> sweeps;
        for (std::string const& file : scenario_files(arguments_))
            sweeps.push_back(sweep_of(file));
        if (!invalid_ && drawn_ && !arguments_.quiet)
            fmt::print(stderr, "odradek: using random seed {}\n", *drawn_);
        return sweeps;
    }
    bool invalid() const { return invalid_; }

private:
    Sweep sweep_of(std::string const& file)
    {
        Sweep sweep;
        sweep.file = file;
        fixed_.clear();
        std::vector<Axis> const axes = axes_of(file, arguments_, fixed_);
        for (std::string const& set : fixed_)
            sweep.settings += " --set " + shell_word(set);
        if (arguments_.lenient_config)
            sweep.options += " --lenient-config";
        for (std::vector<Setting> const& combination : combinations(axes))
            add_variants(sweep, combination);
        if (!arguments_.instances.empty())
            sweep.settings += " --instances " + shell_word(arguments_.instances);
        if (arguments_.with_programs)
            add_programs(sweep);
        else if (!arguments_.real.empty())
            sweep.options += real_options_text(arguments_);
        else if (!sweep.variants.empty() &&
                 sweep.variants.front().scenario->storage.backend != "memory")
            sweep.options += " --backend memory";
        return sweep;
    }

    void add_programs(Sweep& sweep) const
    {
        if (!arguments_.out.empty())
            sweep.out_option = " --out " + shell_word(arguments_.out);
        // These two can fail a run, so a command without them may not repeat the failure.
        if (!arguments_.run_limit.empty())
            sweep.programs += " --run-limit " + shell_word(arguments_.run_limit);
        if (!arguments_.check_determinism.empty())
            sweep.programs += " --check-determinism";
        sweep.programs += program_options_text(arguments_.programs);
    }

    void add_variants(Sweep& sweep, std::vector<Setting> const& combination)
    {
        SweepArguments changed = arguments_;
        changed.set = fixed_;
        std::string settings;
        std::string name;
        for (Setting const& setting : combination) {
            changed.set.push_back(setting.set);
            settings += " --set " + shell_word(setting.set);
            name += (name.empty() ? "" : ",") + setting.name;
        }
        if (!arguments_.real_version.empty())
            changed.set.push_back(arguments_.real_version);
        kafka::ReadResult read = load(sweep.file, changed);
        if (!arguments_.with_programs)
            read = refuse_external_workloads(std::move(read), sweep.file);
        for (kafka::Diagnostic& each : read.diagnostics)
            if (std::find(diagnostics_.begin(), diagnostics_.end(), each) == diagnostics_.end())
                diagnostics_.push_back(std::move(each));
        if (read.variants.empty()) {
            invalid_ = true;
            return;
        }
        if (sweep.variants.empty())
            tell_version(sweep.file, read, arguments_);
        sweep.variants_in_file = read.variants.size();
        for (std::size_t const number : chosen_variants(read.variants, arguments_.variant)) {
            kafka::Scenario& scenario = read.variants[number];
            std::string const own = scenario.variant;
            scenario.variant += (own.empty() || name.empty() ? "" : ",") + name;
            sweep.variants.push_back(seeded(number, std::move(scenario)));
            sweep.variants.back().name_in_file = own;
            sweep.variants.back().settings = settings;
        }
    }

    std::uint64_t first_seed_of(kafka::Scenario const& scenario)
    {
        if (seeds_ && seeds_->has_first)
            return seeds_->first;
        if (scenario.run.seed)
            return *scenario.run.seed;
        if (!arguments_.shard.empty())
            throw usage_error(
                fmt::format("{} uses a random seed, so each shard would run different seeds",
                            scenario.name),
                "give an explicit range, as in --seeds 1..1000");
        if (!drawn_)
            drawn_ = std::random_device{}();
        return *drawn_;
    }

    Variant seeded(std::size_t number, kafka::Scenario&& scenario)
    {
        Variant variant;
        variant.number = number;
        variant.first_seed = first_seed_of(scenario);
        auto const in_file = static_cast<std::uint64_t>(scenario.run.seeds);
        variant.seeds = seeds_ ? seeds_->count : in_file;
        if (seeds_)
            variant.chosen = seeds_->chosen;
        variant.whole = variant.seeds * std::max<std::uint64_t>(runs_per_search_, 1) >= in_file;
        variant.scenario = std::make_shared<kafka::Scenario const>(std::move(scenario));
        return variant;
    }

    SweepArguments const& arguments_;
    std::vector<kafka::Diagnostic>& diagnostics_;
    std::vector<std::string> fixed_;  // The settings of all variants of the current file.
    std::uint64_t runs_per_search_{read_runs_per_search(arguments_)};
    std::optional<SeedRange> seeds_;
    std::optional<std::uint64_t> drawn_;
    bool invalid_{false};
};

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

void check_size(std::vector<Sweep> const& sweeps)
{
    std::uint64_t left = Campaign::most_runs;
    for (Sweep const& sweep : sweeps)
        for (Variant const& variant : sweep.variants) {
            if (variant.seeds > left)
                throw usage_error(
                    fmt::format("--seeds: the limit is {} runs per sweep", Campaign::most_runs),
                    "use smaller ranges, as in --seeds 1..1000000");
            left -= variant.seeds;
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

std::unique_ptr<Campaign> plan_campaign(SweepArguments const& arguments,
                                        std::vector<kafka::Diagnostic>& diagnostics)
{
    Planner planner(arguments, diagnostics);
    std::vector<Sweep> sweeps = planner.sweeps();
    if (planner.invalid())
        return nullptr;
    check_names(sweeps);
    check_size(sweeps);
    std::string command = command_of(arguments, sweeps);
    std::uint64_t const runs_per_search = read_runs_per_search(arguments);
    if (runs_per_search != 0)
        command += " " + strategy_options(runs_per_search);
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
        runs > Campaign::most_runs)
        throw usage_error(
            fmt::format("--runs: \"{}\" is not a number from 2 to {}", text, Campaign::most_runs));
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
