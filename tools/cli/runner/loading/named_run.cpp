#include "tools/cli/runner/loading/named_run.h"

#include <cstdio>
#include <filesystem>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/host/shell_words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/chosen_variants.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/runs/arguments.h"

namespace odradek::cli {

namespace {

// What `run` would have been given.
RunArguments arguments_of(std::vector<std::string> const& words, std::string const& line)
{
    if (words[1] == "run") {
        RunArguments arguments = run_arguments_of(words);
        if (!arguments.files.empty() || !arguments.exhibit.empty())
            return arguments;
    }
    throw usage_error(fmt::format("\"{}\" is not an `odradek run` command with a scenario", line),
                      "copy the command after \"repeat:\", such as `odradek run x.json --seed 7`");
}

bool has_storage_mismatch(SavedRun const& saved)
{
    auto const file = std::filesystem::path(saved.scenario_path).replace_filename("result.json");
    return std::filesystem::exists(file) &&
           nlohmann::json::parse(read_file(file.string()), nullptr, false)
               .contains(nlohmann::json::json_pointer("/variants/0/runs/0/storage/mismatches"));
}

bool is_command(std::vector<std::string> const& words)
{
    return words.size() > 1 && std::filesystem::path(words.front()).filename() == "odradek";
}

// Run folders are always read leniently. Their repeat command has the option only if it matters.
bool needs_lenient_config(std::string const& file, ScenarioArguments arguments,
                          kafka::ReadResult const& read)
{
    if (!std::exchange(arguments.lenient_config, false) || read.diagnostics.empty())
        return false;
    return file == "-" || load(file, arguments).variants != read.variants;
}

kafka::Scenario read_one(std::string const& file, ScenarioArguments const& arguments, bool quiet,
                         Sweep& alone)
{
    kafka::ReadResult read = load(file, arguments);
    fmt::print(stderr, "{}",
               read.has_errors() || !quiet ? kafka::render(read.diagnostics)
                                           : text_of_left_out(read.diagnostics));
    if (read.has_errors())
        throw UserError{ExitCode::invalid, file, "is not a valid scenario"};
    std::vector<std::size_t> const chosen = chosen_variants(read.variants, arguments.variant);
    if (chosen.size() > 1)
        throw usage_error(fmt::format("{} has {} variants", file, chosen.size()),
                          fmt::format("choose one, as in --variant {}",
                                      shell_word(read.variants.front().variant)));
    if (needs_lenient_config(file, arguments, read))
        alone.options = " --lenient-config";
    alone.file = file;
    alone.variants_in_file = read.variants.size();
    alone.variants.push_back({chosen.front(), nullptr, 0, 1, false});
    return std::move(read.variants[chosen.front()]);
}

std::uint64_t seed_of(ScenarioArguments const& arguments, kafka::Scenario const& scenario,
                      std::string const& file)
{
    if (!arguments.seeds.empty()) {
        SeedRange const seeds = read_seeds(arguments.seeds);
        if (seeds.count != 1)
            throw usage_error(
                fmt::format("--seeds {} selects {} runs", arguments.seeds, seeds.count),
                "choose one of them with --seed");
        if (seeds.has_first)
            return seeds.first;
    }
    if (!arguments.seed.empty() && arguments.seed != "random")
        return read_seed("--seed", arguments.seed);
    if (!scenario.run.seed || arguments.seed == "random")
        throw usage_error(fmt::format("{} uses a random seed", file),
                          "choose a seed, as in --seed 7");
    return *scenario.run.seed;
}

}  // namespace

std::string settings_of(ScenarioArguments const& arguments)
{
    std::string settings;
    for (std::string const& set : arguments.set)
        settings += " --set " + shell_word(set);
    if (!arguments.exhibit.empty())
        settings += " --exhibit " + shell_word(arguments.exhibit);
    if (arguments.with_fix)
        settings += " --with-fix";
    return settings;
}

std::string NamedRun::title() const
{
    return sim::one_line(fmt::format("{}{}{}, seed {}", scenario->name,
                                     scenario->variant.empty() ? "" : ", ", scenario->variant,
                                     seed));
}

void NamedRun::warn_of_other_build() const
{
    if (saved)
        warn_of_todays_rules(*saved, given);
}

void NamedRun::warn_of_other_digest(std::string const& digest) const
{
    if (saved && saved->complete && (saved->served || is_of_this_build(*saved)) &&
        digest != saved->digest)
        fmt::print(
            stderr,
            "odradek: {}: the replay differs from the saved run: digest {}, saved digest {}; {}\n",
            given, digest, saved->digest, cause_of_difference(*saved));
}

NamedRun find_run(std::string const& given, RunChoice const& choice)
{
    NamedRun run;
    run.given = given;
    RunArguments arguments;
    std::string file = given;
    std::error_code error;
    std::string line = given;
    if (std::string_view const label = "repeat: "; line.starts_with(label))
        line.erase(0, label.size());
    if (std::filesystem::is_directory(given, error)) {
        run.saved = read_run_folder(given);
        refuse_real_run(*run.saved, given);
        if (run.saved->served && !choice.with_programs &&
            (!choice.seed.empty() || !choice.set.empty()))
            refuse_change_of_served_run(choice.seed.empty() ? "--set" : "--seed");
        run.has_saved_mismatch = has_storage_mismatch(*run.saved);
        file = run.saved->scenario_path;
        arguments.seed = std::to_string(run.saved->seed);
        arguments.lenient_config = true;
    } else if (!std::filesystem::exists(given, error) && line.find(' ') != std::string::npos) {
        std::vector<std::string> const words = shell_words(line);
        if (!is_command(words))
            throw usage_error(fmt::format("\"{}\" is neither a file nor a repeat command", given),
                              "a repeat command begins with `odradek run`");
        arguments = arguments_of(words, line);
        if (!arguments.real.empty())
            throw usage_error("a command with --real cannot be replayed",
                              "remove --real and --virtual-time to use the simulated run; `shrink "
                              "FILE` accepts both as its own options");
        file = arguments.files.empty() ? need_exhibit(arguments.exhibit).file
                                       : arguments.files.front();
        if (!arguments.until.empty())
            run.until = read_time("--until", arguments.until);
    }
    if (!choice.seed.empty()) {
        run.over_name += " --seed " + shell_word(choice.seed);
        arguments.seed = choice.seed;
        arguments.seeds.clear();
    }
    if (!choice.variant.empty()) {
        run.over_name += " --variant " + shell_word(choice.variant);
        arguments.variant = choice.variant;
    }
    for (std::string const& set : choice.set)
        run.over_name += " --set " + shell_word(set);
    arguments.set.insert(arguments.set.end(), choice.set.begin(), choice.set.end());
    arguments.with_programs = choice.with_programs;
    arguments.instances = choice.instances;
    if (!choice.seed.empty() || !choice.set.empty() || !choice.instances.empty())
        run.saved.reset();
    kafka::Scenario scenario = read_one(file, arguments, choice.quiet || run.saved, run.alone);
    run.scenario = run.saved ? scenario_to_replay(std::move(scenario), *run.saved, given)
                             : std::make_shared<kafka::Scenario const>(std::move(scenario));
    if (run.scenario->has_external_workload() && !run.scenario->external && !choice.with_programs)
        throw usage_error(file + " has an external workload, but no recording",
                          "pass the run folder that `odradek serve` or `odradek test` wrote");
    run.seed = seed_of(arguments, *run.scenario, file);
    run.alone.variants.front().scenario = run.scenario;
    run.alone.variants.front().first_seed = run.seed;
    run.alone.settings = settings_of(arguments);
    if (std::string const backend = choice.backend.value_or(""); !backend.empty()) {
        if (!is_plugin_backend(backend))
            throw usage_error(fmt::format("--backend: \"{}\" is not a plugin", backend),
                              "use plugin:PATH/TO/LIB.so");
        arguments.backend = backend;
    }
    if (choice.backend && is_plugin_backend(arguments.backend)) {
        arguments.data.clear();
        run.data = plan_data(arguments, run.alone, 1);
        run.alone.options += plugin_options(run.data);
    }
    return run;
}

}  // namespace odradek::cli
