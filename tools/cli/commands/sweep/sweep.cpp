// `odradek sweep FILE...`: many files, variants and seeds, in as many processes as there are cores.
// What ends such a process is a finding like any other, with the seed that did it.

#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/commands/sweep/search_executor.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/command.h"
#include "tools/cli/report/campaign/output.h"
#include "tools/cli/runner/campaign/folder.h"
#include "tools/cli/runner/campaign/plan.h"
#include "tools/cli/runner/campaign/simulation_executor.h"
#include "tools/cli/runner/folders/data_storage.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

struct SweepCommandArguments : SweepArguments {
    std::string backend;
    std::string data;
    bool no_fsync{false};
};

// Returns whether the runs use a plugin.
bool check_sweep_storage(SweepCommandArguments const& arguments)
{
    bool const has_plugin = is_plugin_backend(arguments.backend);
    if (!has_plugin && !arguments.backend.empty() && arguments.backend != "memory")
        throw usage_error(fmt::format("--backend: sweep cannot use \"{}\"", arguments.backend),
                          "use memory or plugin:PATH/TO/LIB.so; `run --seeds` also takes posix");
    if (!has_plugin && (!arguments.data.empty() || arguments.no_fsync))
        throw usage_error("--data and --no-fsync need a plugin", "add --backend plugin:LIB");
    if (has_plugin && (!arguments.real.empty() || read_runs_per_search(arguments) != 0))
        throw usage_error("a plugin cannot be used with --real or --strategy guided",
                          "remove --backend");
    if (has_plugin && arguments.files.empty())
        throw usage_error("a sweep with a plugin needs its scenario files",
                          "to resume it, repeat its command");
    return has_plugin;
}

// Adds the plugin to the commands that repeat the campaign and its runs, and so to its identity.
DataPlan add_plugin(SweepCommandArguments const& arguments, std::unique_ptr<Campaign>& campaign)
{
    RunArguments storage;
    storage.backend = arguments.backend;
    storage.data = arguments.data;
    storage.no_fsync = arguments.no_fsync;
    DataPlan data;
    std::vector<Sweep> sweeps = campaign->sweeps();
    for (Sweep& sweep : sweeps) {
        data = plan_data(storage, sweep, 1);
        sweep.options = arguments.lenient_config ? " --lenient-config" : "";
        sweep.options += plugin_options(data);
    }
    data.several = true;
    campaign =
        std::make_unique<Campaign>(std::move(sweeps), campaign->command() + plugin_options(data));
    return data;
}

void warn_of_unused_plugins(Campaign const& campaign)
{
    for (Sweep const& sweep : campaign.sweeps())
        if (std::string const& backend = sweep.variants.front().scenario->storage.backend;
            is_plugin_backend(backend))
            fmt::print(stderr, "warning: {} runs in memory; to use its plugin, add --backend {}\n",
                       sweep.file, shell_word(backend));
}

// Without a file: what DIR holds already.
SweepPlan plan_in_folder(SweepArguments const& arguments)
{
    if (arguments.out.empty())
        throw usage_error(
            "sweep needs a scenario file, a folder of scenarios or the name of a built-in example",
            "try `odradek sweep chaos --seeds 20`");
    if (!arguments.seeds.empty() || !arguments.set.empty() || !arguments.variant.empty() ||
        !arguments.shard.empty())
        throw usage_error("a sweep resumed from --out keeps its original settings",
                          "you can change --keep-going, --jobs, --time-budget and --run-limit");
    SweepPlan plan = read_plan(arguments.out);
    if (plan.campaign->has_programs())
        throw usage_error(arguments.out + " contains a test of programs, which cannot be resumed",
                          "run `odradek test` again");
    if (plan.campaign->is_on_real_kafka())
        throw usage_error(arguments.out + " contains a sweep on real Kafka",
                          "to resume it, add this --out to: " + plan.campaign->command());
    if (has_plugin_options(plan.campaign->sweeps().front()))
        throw usage_error(arguments.out + " contains a sweep with a storage plugin",
                          "to resume it, add this --out to: " + plan.campaign->command());
    std::uint64_t const saved = plan.campaign->runs_per_search();
    if (std::uint64_t const wanted = read_runs_per_search(arguments, saved); wanted != saved)
        throw usage_error(arguments.out + " " + strategy_difference(saved, wanted),
                          "omit --strategy and --runs to resume it");
    return plan;
}

}  // namespace

static ExitCode sweep(SweepCommandArguments const& given)
{
    SweepArguments arguments = given;
    arguments.seeds = selected_seeds(given);
    read_output_options(arguments);
    bool const has_plugin = check_sweep_storage(given);
    if (require_real_support(arguments))
        return entry_points.real_sweep(arguments);
    SweepOptions options = read_sweep_options(arguments);
    std::unique_ptr<Campaign> campaign;
    if (arguments.files.empty()) {
        SweepPlan plan = plan_in_folder(arguments);
        campaign = std::move(plan.campaign);
        options.shard = plan.shard;
        options.keep_going = options.keep_going || plan.keep_going;
    } else {
        campaign = read_or_refuse(arguments);
    }
    if (campaign == nullptr)
        return ExitCode::invalid;
    DataPlan const data = has_plugin ? add_plugin(given, campaign) : DataPlan{"memory", ""};
    if (given.backend.empty() && !given.quiet)
        warn_of_unused_plugins(*campaign);
    if (campaign->is_guided())
        return run_campaign(*campaign, arguments, options, SearchExecutor{*campaign, options});
    return run_campaign(*campaign, arguments, options,
                        SimulationExecutor{*campaign, options, arguments.out, data});
}

static void sweep_options(Options& options, SweepCommandArguments& a)
{
    options.value("FILE", a.files, "FILE...",
                  "Scenarios to run: files, folders, or built-in examples by name or folder. Omit "
                  "them to resume the sweep in --out.");
    add_run_selection(options, a);
    options.value(
        "--strategy", a.strategy, "random|guided",
        "Choose how faults are selected (default: random). With `guided`, each seed (4 "
        "by default) is a search with faults that are timed and aimed by protocol events.");
    options.value("--runs", a.runs_per_search, "N",
                  "Make N runs in each guided search (default: 500).");
    options.value("--out", a.out, "DIR",
                  "Save every result, and the traces of failed runs, in DIR. An interrupted sweep "
                  "can resume from there.");
    add_sweep_control(options, a);
    options.value("--backend", a.backend, "memory|plugin:LIB",
                  "Store the simulated disks in memory (default), or through a shared library. A "
                  "run fails if the plugin returns wrong data.");
    options.value("--data", a.data, "DIR",
                  "Keep the plugin's files in DIR/<name>/<variant>/<seed>/. By default they are "
                  "temporary.");
    options.flag("--no-fsync", a.no_fsync, "Let the plugin skip fsync.");
    options.real(a, "Make every run on a local Kafka release, such as 4.4.0, instead of the "
                    "simulator. Needs --virtual-time.");
    options.value(
        "--jobs", a.jobs, "N",
        "Use N worker processes (default: one per core). The result does not depend on N.");
    options.lenient_config(a);
    add_result(options, a);
    options.value("--check-determinism", a.check_determinism, "SHARE",
                  "Run this fraction of the seeds, such as 5%, twice with different memory layouts "
                  "and compare every event.");
}

Subcommand sweep_verb()
{
    return {sweep_options, sweep,
            "Examples:\n  odradek sweep scenarios/chaos --seeds 1..1000 --out night\n  odradek "
            "sweep x.json --set '/run/kafka=[3.9,4.4]' --seeds 50 --keep-going\n  odradek sweep "
            "chaos --seeds 100000 --time-budget 10m --report junit=sweep.xml\n  odradek sweep "
            "chaos --seeds 10000 --shard 3/8 --out shard-3\n\nA sweep reports each failure with "
            "a command that repeats it, and any `sometimes`\ncondition that no run reached. It "
            "stops at the first failure unless you pass\n--keep-going. With --out, the same "
            "command resumes an interrupted sweep; a\ndifferent sweep needs --replace to use "
            "that folder.\nExit codes are the same as for `run`. An incomplete sweep never "
            "exits with 0.\n"};
}

}  // namespace odradek::cli
