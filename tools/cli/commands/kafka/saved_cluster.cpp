#include "tools/cli/commands/kafka/saved_cluster.h"

#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

using kafka::Cluster;

// Courses and handbooks ask a cluster that is there, by its address: here it is the last run.
std::string chosen_folder(RunFolderArguments const& arguments, std::string_view verb)
{
    constexpr char const* usual = "out";
    if (!arguments.run_folder.empty())
        return arguments.run_folder;
    std::optional<std::string> const newest = newest_run(usual);
    if (!newest)
        throw usage_error(
            fmt::format("{} needs a saved run, but none was found in ./{}", verb, usual),
            fmt::format(
                "save one with `odradek run leader-crash --out {}`, or select one with --run DIR",
                usual));
    fmt::print(stderr,
               "odradek: using {}, the newest run in ./{} (select another with --run DIR)\n",
               *newest, usual);
    return *newest;
}

SavedCluster open(RunFolderArguments const& arguments, std::string_view verb, bool takes_real)
{
    std::string const folder = chosen_folder(arguments, verb);
    SavedCluster opened{read_run_folder(folder), nullptr};
    SavedRun const& saved = opened.saved;
    if (!takes_real)
        refuse_real_run(saved, folder);
    kafka::ReadOptions options;
    options.lenient_config = true;
    options.of_saved_run = true;
    kafka::ReadResult const read =
        kafka::read_scenario(saved.scenario_text, saved.scenario_path, options);
    if (read.has_errors() || read.variants.size() != 1) {
        fmt::print(stderr, "{}", kafka::render(read.diagnostics));
        throw UserError{ExitCode::invalid,
                        saved.scenario_path,
                        "this build cannot read the saved scenario",
                        {}};
    }
    fmt::print(stderr, "{}", text_of_left_out(read.diagnostics));
    auto scenario = scenario_to_replay(read.variants.front(), opened.saved, folder);
    if (saved.real) {
        std::optional<sim::Instant> at;
        if (!arguments.at.empty())
            at = read_time("--at", arguments.at);
        opened.real = std::make_shared<SavedReal const>(folder, saved, std::move(scenario), at);
        return opened;
    }
    warn_of_todays_rules(saved, folder);
    opened.cluster = std::make_unique<Cluster>(std::move(scenario), saved.seed);
    return opened;
}

std::optional<sim::Instant> moment(RunFolderArguments const& arguments, SavedRun const& saved)
{
    return arguments.at.empty() ? saved.end : std::optional{read_time("--at", arguments.at)};
}

// To its end, or to the moment that is asked for.
SavedCluster run_again(SavedCluster opened, RunFolderArguments const& arguments)
{
    SavedRun const& saved = opened.saved;
    std::optional<sim::Instant> const at = moment(arguments, saved);
    opened.cluster->run_until(at.value_or(sim::Instant::never()));
    if (!opened.cluster->over())
        return opened;
    std::string const digest = opened.cluster->run().digest;
    if (!saved.complete || digest == saved.digest)
        return opened;
    if (!is_of_this_build(saved)) {
        if (saved.served)
            fmt::print(stderr,
                       "odradek: {}: the digest has changed, and recorded requests do not adapt, "
                       "so this output can differ from the saved run\n",
                       saved.scenario_path);
        return opened;
    }
    throw UserError{
        ExitCode::nondeterminism, saved.scenario_path,
        fmt::format(
            "the replay differs from the saved run: its digest is {}, but the saved digest is {}",
            digest, saved.digest),
        cause_of_difference(saved)};
}

// Stopped before its end, so that it can be asked and run on.
SavedCluster run_to_ask(SavedCluster opened, RunFolderArguments const& arguments)
{
    opened.cluster->run_without_finishing(
        moment(arguments, opened.saved).value_or(sim::Instant::never()));
    return opened;
}

}  // namespace

void add_run_folder(Options& options, RunFolderArguments& a)
{
    options.value("--run", a.run_folder, "DIR",
                  "Read this run folder or `latest` link, written by `run --out` (default: the "
                  "newest run in ./out).");
    options.value(
        "--at", a.at, "TIME",
        "Inspect the cluster at this simulated time, such as 10.2s (default: the end of the run).");
    options.value("--bootstrap-server,--bootstrap-controller", a.bootstrap, "ADDRESS",
                  "Ignored; the command reads the saved run.");
    options.value("--command-config,--admin.config", a.command_config, "FILE",
                  "Ignored; accepted for compatibility with Kafka.");
    options.format(a);
}

SavedCluster replay_saved_run(RunFolderArguments const& arguments, std::string_view verb)
{
    return run_again(open(arguments, verb, false), arguments);
}

SavedCluster open_saved_run(RunFolderArguments const& arguments, std::string_view verb)
{
    SavedCluster opened = open(arguments, verb, true);
    return opened.real ? std::move(opened) : run_again(std::move(opened), arguments);
}

SavedCluster replay_to_ask(RunFolderArguments const& arguments, std::string_view verb)
{
    return run_to_ask(open(arguments, verb, false), arguments);
}

SavedCluster replay_to_change(RunFolderArguments const& arguments, std::string_view verb)
{
    SavedCluster opened = replay_to_ask(arguments, verb);
    if (opened.saved.served && opened.cluster->now() < opened.cluster->settle_begin())
        refuse_change_of_served_run(fmt::format("this {} operation before the settle phase", verb));
    return opened;
}

SavedCluster open_to_ask(RunFolderArguments const& arguments, std::string_view verb)
{
    SavedCluster opened = open(arguments, verb, true);
    return opened.real ? std::move(opened) : run_to_ask(std::move(opened), arguments);
}

void say_unchanged(std::string_view step)
{
    std::fflush(stdout);
    fmt::print(stderr,
               "odradek: the operation was simulated, and the saved run is unchanged. To make it "
               "part of a run, add the step \"{}\" to the scenario's timeline.\n",
               step);
}

kafka::AdminResult const* ask(Cluster& cluster, kafka::AdminRequest request, sim::Duration patience)
{
    constexpr sim::Duration between_looks{10'000'000};
    std::size_t const before = cluster.admin_results().size();
    cluster.prolong(patience);
    sim::Instant const deadline = cluster.now() + patience;
    cluster.ask(std::move(request));
    while (cluster.admin_results().size() == before && cluster.now() < deadline && !cluster.over())
        cluster.run_until(std::min(deadline, cluster.now() + between_looks));
    return cluster.admin_results().size() == before ? nullptr : &cluster.admin_results().back();
}

std::vector<kafka::BrokerAnswer> ask_brokers(Cluster& cluster, kafka::BrokerOrder order)
{
    constexpr sim::Duration longer_than_the_admin{61'000'000'000};
    kafka::AdminResult const* const result =
        ask(cluster, kafka::AdminRequest(std::move(order)), longer_than_the_admin);
    if (result == nullptr)
        throw UserError{ExitCode::violated,
                        {},
                        "the admin client returned no result",
                        "it has not started yet or is busy with an earlier request, so try another "
                        "time with --at"};
    return result->answers;
}

}  // namespace odradek::cli
