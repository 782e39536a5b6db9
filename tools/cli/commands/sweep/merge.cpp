// `odradek merge DIR...`: the shards of a sweep, put together. What comes out is, byte for byte,
// what one machine would have said; a shard that is missing or not complete is named.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <limits>
#include <map>
#include <optional>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/output.h"
#include "tools/cli/runner/campaign/folder.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/campaign/test_details.h"
#include "tools/cli/runner/folders/folder.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;

struct Part {
    std::string folder;
    Shard shard;
};

// What was run, of which the first folder speaks for all.
struct Shards {
    SweepPlan plan;
    std::vector<Part> parts;
    RunsDone done;
};

// A machine that was lost has left nothing, or an empty folder.
bool is_lost(std::string const& folder)
{
    std::error_code error;
    return !fs::exists(folder, error) || fs::is_empty(folder, error);
}

// A shard may have been moved since it was run, with or without its run folders.
void locate_test_folder(RunRecord& record, kafka::Scenario const& scenario, std::string const& out)
{
    TestDetails details = test_details(record);
    if (details.folder.empty())
        return;
    details.folder = run_folder_path(out, scenario, record.seed);
    if (!fs::is_directory(details.folder))
        details.folder.clear();
    set_test_details(record, std::move(details));
}

Shards read_shards(std::vector<std::string> const& folders)
{
    Shards shards;
    bool const nothing_there = std::all_of(folders.begin(), folders.end(), is_lost);
    for (std::string const& folder : folders) {
        if (!nothing_there && is_lost(folder))
            continue;  // It is named when all are there that can be.
        SweepPlan plan = read_plan(folder);
        check_not_refused(folder);
        shards.parts.push_back({folder, plan.shard});
        if (shards.plan.campaign == nullptr) {
            shards.plan = std::move(plan);
        } else if (std::uint64_t const runs = shards.plan.campaign->runs_per_search();
                   plan.campaign->runs_per_search() != runs) {
            throw UserError{ExitCode::io, folder,
                            strategy_difference(plan.campaign->runs_per_search(), runs),
                            "all shards must use the same --strategy and --runs"};
        } else if (plan.identity != shards.plan.identity || plan.shard.of != shards.plan.shard.of ||
                   plan.shard.dealt != shards.plan.shard.dealt) {
            throw UserError{
                ExitCode::io, folder,
                fmt::format("is not a shard of the sweep in {}", shards.parts.front().folder),
                "all shards must use the same build, files, seeds and settings, and test the same "
                "command"};
        } else {
            shards.plan.keep_going = shards.plan.keep_going && plan.keep_going;
        }
        Campaign const& campaign = *shards.plan.campaign;
        for (RunLine& line : read_runs(folder, campaign)) {
            locate_test_folder(line.record, campaign.scenario_of(line.run), folder);
            shards.done.add(campaign, std::move(line));
        }
    }
    return shards;
}

// The turn behind which one machine would have stopped.
std::size_t last_turn(Shards const& shards)
{
    std::size_t last = std::numeric_limits<std::size_t>::max();
    if (!shards.plan.keep_going)
        for (auto const& [run, record] : shards.done.records)
            if (has_failed(record))
                last = std::min(last, shards.plan.campaign->turn_of(run));
    return last;
}

// Says which shard lacks what; true if none does.
bool check_complete(Shards const& shards, std::size_t last)
{
    Campaign const& campaign = *shards.plan.campaign;
    std::size_t const of = shards.plan.shard.of;
    std::map<std::size_t, std::size_t> missing;  // Runs, by shard.
    for (std::size_t turn = 0; turn < campaign.run_count() && turn <= last; ++turn)
        if (auto const found = shards.done.records.find(campaign.run_at(turn));
            found == shards.done.records.end() || search_details(found->second).cut_short)
            ++missing[campaign.shard_of(turn, shards.plan.shard)];
    for (auto const& [number, runs] : missing) {
        auto const part =
            std::find_if(shards.parts.begin(), shards.parts.end(),
                         [&](Part const& each) { return each.shard.number == number; });
        if (part == shards.parts.end())
            fmt::print(stderr, "odradek: shard {} of {} is missing ({})\n", number, of,
                       campaign.count_text(runs));
        else
            fmt::print(stderr, "odradek: {}: shard {} of {} is incomplete: {} {} missing; {}\n",
                       part->folder, number, of, campaign.count_text(runs),
                       runs == 1 ? "is" : "are",
                       campaign.has_programs()
                           ? "run it again with `odradek test`"
                           : "to resume: odradek sweep --out " + shell_word(part->folder));
    }
    return missing.empty();
}

void copy_run_folders(Shards const& shards, std::string const& out)
{
    Campaign const& campaign = *shards.plan.campaign;
    for (std::size_t const run : runs_to_keep(campaign, shards.done)) {
        kafka::Scenario const& scenario =
            *campaign.variant_of(campaign.parts()[campaign.part_of(run)]).scenario;
        std::uint64_t const seed = campaign.seed_of(run);
        for (Part const& part : shards.parts) {
            std::error_code error;
            fs::path from = run_folder_path(part.folder, scenario, seed);
            if (campaign.is_on_real_kafka())  // The name also has the release.
                for (auto const& entry : fs::directory_iterator(from.parent_path(), error))
                    if (entry.path().string().ends_with(fmt::format("-seed-{}", seed)))
                        from = entry.path();
            fs::path const to =
                fs::path(run_folder_path(out, scenario, seed)).replace_filename(from.filename());
            if (!fs::is_directory(from, error))
                continue;
            fs::create_directories(to, error);
            fs::copy(from, to, fs::copy_options::recursive | fs::copy_options::overwrite_existing,
                     error);
            if (error)
                throw io_error(to.string(), "cannot be written: " + error.message());
        }
    }
}

// Copies only the folders that the results name. Others may be left from an earlier test.
void copy_test_folders(Shards& shards, std::string const& out)
{
    for (auto& [run, record] : shards.done.records) {
        std::string const from = test_details(record).folder;
        kafka::Scenario const& scenario = shards.plan.campaign->scenario_of(run);
        std::string const to = run_folder_path(out, scenario, record.seed);
        std::error_code absent;
        if (fs::equivalent(from, to, absent))
            continue;
        remove_run_folder(to);
        if (from.empty())
            continue;
        fs::create_directories(to);
        fs::copy(from, to, fs::copy_options::recursive | fs::copy_options::copy_symlinks);
        locate_test_folder(record, scenario, out);
    }
}

}  // namespace

static ExitCode merge(SweepArguments const& arguments)
{
    read_output_options(arguments);
    if (arguments.files.empty())
        throw usage_error("merge needs the shard folders",
                          "pass the folders written by `odradek sweep --shard I/N --out DIR`");
    Shards shards = read_shards(arguments.files);
    Campaign const& campaign = *shards.plan.campaign;
    std::size_t const last = last_turn(shards);
    bool const complete = check_complete(shards, last);
    shards.done.cut_behind(campaign, last);
    std::optional<SweepFolder> folder;
    if (!arguments.out.empty()) {
        folder.emplace(
            arguments.out, campaign,
            FolderUse{{}, shards.plan.keep_going, arguments.replace, shards.plan.made_by});
        if (campaign.has_programs())
            copy_test_folders(shards, arguments.out);
        else
            copy_run_folders(shards, arguments.out);
    }
    save_findings(campaign, shards.done, arguments.out);
    CampaignResult result =
        sum_up(campaign, Shard{}, std::move(shards.done), false, read_max_inconclusive(arguments));
    if (!complete && result.code == ExitCode::held)
        result.code = ExitCode::inconclusive;
    if (folder)
        folder->finish(result, campaign_csv(result), campaign_json(result));
    put_out(result, arguments);
    fmt::print(stderr, "repeat: {}\n", result.repeat());
    return result.code;
}

static void merge_options(Options& options, SweepArguments& a)
{
    options.value("DIR", a.files, "DIR...", "Output folders of the shards.");
    options.value("--out", a.out, "DIR",
                  "Write the merged sweep to this folder. The command fails if the folder contains "
                  "a different sweep.");
    options.flag("--replace", a.replace, "Overwrite a different sweep in the --out folder.");
    add_result(options, a);
}

Subcommand merge_verb()
{
    return {merge_options, merge,
            "Example:\n  odradek merge shard-1 shard-2 shard-3 --out all\n\nThe merged result "
            "is the same as if one machine had run the whole sweep. If a\nshard is missing or "
            "incomplete, the command names it, reports the available\nruns, and exits with 2 "
            "unless one of them failed.\n"};
}

}  // namespace odradek::cli
