#include "tools/cli/runner/campaign/folder.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "model/scenario/reader.h"
#include "sim/trace/digest.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/host/path_part.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/campaign/plan.h"
#include "tools/cli/runner/folders/folder.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;
using Json = nlohmann::ordered_json;

constexpr char const* plan_schema = "odradek/sweep/1";

[[noreturn]] void fail(std::string const& path, std::string const& what)
{
    throw io_error(path, fmt::format("{}: {}", what, std::strerror(errno)));
}

// A build from changed sources is identified by those sources, whichever components it has.
std::string program_digest()
{
    std::string_view const name = build;
    if (name.find("dirty") == std::string_view::npos && name != "no commit")
        return {};
    return source_digest;
}

Json planned_variant(Variant const& variant)
{
    Json json{{"number", variant.number},
              {"nameInFile", variant.name_in_file.value_or("")},
              {"settings", variant.settings},
              {"firstSeed", std::to_string(variant.first_seed)},
              {"seeds", variant.seeds}};
    if (!variant.chosen.empty())
        json["seedList"] = seed_list(variant.chosen);
    json["whole"] = variant.whole;
    json["scenario"] = Json::parse(kafka::resolved_json(*variant.scenario));
    return json;
}

Json this_program()
{
    Json json{{"version", version}, {"build", build}};
    if (std::string const digest = program_digest(); !digest.empty())
        json["program"] = digest;
    return json;
}

Json plan_json(Campaign const& campaign, FolderUse const& use)
{
    Shard const& shard = use.shard;
    Json json;
    json["schema"] = plan_schema;
    json.update(use.made_by.empty() ? this_program() : Json::parse(use.made_by));
    json["command"] = campaign.command();
    if (shard != Shard{}) {
        json["shard"] = fmt::format("{}/{}", shard.number, shard.of);
        if (shard.dealt == Shard::Dealt::evenly)
            json["dealt"] = "evenly";
    }
    json["keepGoing"] = use.keep_going;
    if (campaign.is_guided()) {
        json["strategy"] = "guided";
        json["runsPerSearch"] = campaign.runs_per_search();
    }
    json["runs"] = campaign.run_count();
    json["sweeps"] = Json::array();
    for (Sweep const& sweep : campaign.sweeps()) {
        Json each{{"file", sweep.file},
                  {"variantsInFile", sweep.variants_in_file},
                  {"settings", sweep.settings},
                  {"options", sweep.options},
                  {"variants", Json::array()}};
        if (!sweep.programs.empty())
            each["programs"] = sweep.programs;
        for (Variant const& variant : sweep.variants)
            each["variants"].push_back(planned_variant(variant));
        json["sweeps"].push_back(std::move(each));
    }
    return json;
}

std::string identity_of(Json plan)
{
    for (char const* key : {"shard", "dealt", "keepGoing", "command"})
        plan.erase(key);
    return plan.dump();
}

Variant read_variant(Json const& json)
{
    Variant variant;
    variant.number = json.at("number");
    variant.name_in_file = json.at("nameInFile").get<std::string>();
    variant.settings = json.at("settings");
    variant.first_seed = std::stoull(json.at("firstSeed").get<std::string>());
    variant.seeds = json.at("seeds");
    if (std::string const some = json.value("seedList", ""); !some.empty())
        variant.chosen = read_seeds(some).chosen;
    variant.whole = json.at("whole");
    kafka::ReadOptions options;
    options.lenient_config = true;  // It was accepted once.
    options.real_clients = true;
    kafka::ReadResult read =
        kafka::read_scenario(json.at("scenario").dump(), "sweep.json", options);
    if (read.has_errors())
        throw std::runtime_error(kafka::render(read.diagnostics));
    variant.scenario = std::make_shared<kafka::Scenario const>(std::move(read.variants.front()));
    return variant;
}

SweepPlan plan_of(Json const& json)
{
    std::vector<Sweep> sweeps;
    for (Json const& each : json.at("sweeps")) {
        Sweep sweep{each.at("file"),     each.at("variantsInFile"), {},
                    each.at("settings"), each.at("options"),        each.value("programs", "")};
        for (Json const& variant : each.at("variants"))
            sweep.variants.push_back(read_variant(variant));
        sweeps.push_back(std::move(sweep));
    }
    SweepPlan plan;
    plan.campaign = std::make_unique<Campaign>(std::move(sweeps), json.at("command"),
                                               json.value("runsPerSearch", 0U));
    plan.keep_going = json.at("keepGoing");
    plan.identity = identity_of(json);
    Json made_by;
    for (char const* key : {"version", "build", "program"})
        if (json.contains(key))
            made_by[key] = json[key];
    plan.made_by = made_by.dump();
    if (json.contains("shard")) {
        plan.shard = read_shard(json["shard"].get<std::string>());
        if (json.value("dealt", "") != "evenly")
            plan.shard.dealt = Shard::Dealt::by_turn;
    }
    return plan;
}

// All of it or, if this process is killed meanwhile, what was there before.
void replace_file(fs::path const& path, std::string const& text)
{
    fs::path const fresh = path.string() + ".new";
    write_file(fresh.string(), text);
    if (std::rename(fresh.c_str(), path.c_str()) != 0)
        fail(path.string(), "cannot be written");
}

// Why it is another sweep that is there.
std::string difference(Json const& there, Json const& wanted)
{
    for (char const* key : {"version", "build", "program"})
        if (there.value(key, "") != wanted.value(key, ""))
            return fmt::format(
                "contains a sweep started by a different build ({}; this build is {})",
                there.value("build", "unknown"), wanted.value("build", "unknown"));
    if (there.value("runsPerSearch", 0U) != wanted.value("runsPerSearch", 0U))
        return strategy_difference(there.value("runsPerSearch", 0U),
                                   wanted.value("runsPerSearch", 0U));
    if (there.value("shard", "") == wanted.value("shard", "") &&
        there.value("dealt", "") != wanted.value("dealt", ""))
        return "contains a sweep from an earlier release, which assigned runs to shards "
               "differently";
    return fmt::format("contains a different sweep: {}", there.value("command", "unknown"));
}

// Left in a folder of an older sweep by one that was refused: else who puts the shards together
// would take the old results for those that were asked for.
constexpr char const* refused_mark = "refused";

// The folders of runs that a sweep has left: DIR/<name>/<variant>/<seed>, as far as they are ours.
void remove_run_folders(fs::path const& folder, Json const& plan)
{
    std::error_code error;
    for (Json const& sweep : plan.value("sweeps", Json::array()))
        for (Json const& variant : sweep.value("variants", Json::array())) {
            Json const scenario = variant.value("scenario", Json::object());
            fs::path const of_name = folder / path_part(scenario.value("name", ""));
            fs::path const of_variant = of_name / path_part(scenario.value("variant", ""));
            std::vector<fs::path> runs;
            for (fs::directory_iterator at(of_variant, error), end; !error && at != end;
                 at.increment(error))
                runs.push_back(at->path());
            for (fs::path const& run : runs)
                remove_run_folder(run.string());
            fs::remove(of_variant, error);  // Those that are empty.
            fs::remove(of_name, error);
        }
}

bool has_result_files(fs::path const& folder)
{
    return fs::exists(folder / "runs.ndjson") || fs::exists(folder / "runs.csv") ||
           fs::exists(folder / "result.json");
}

}  // namespace

std::string strategy_difference(std::uint64_t saved_runs, std::uint64_t wanted_runs)
{
    return fmt::format("contains a sweep with {}, not {}", strategy_options(saved_runs),
                       strategy_options(wanted_runs));
}

bool holds_sweep(std::string const& folder)
{
    std::error_code error;
    return fs::exists(fs::path(folder) / "sweep.json", error);
}

SweepPlan read_plan(std::string const& folder)
{
    std::string const file = (fs::path(folder) / "sweep.json").string();
    if (!holds_sweep(folder))
        throw UserError{ExitCode::io, folder, "does not contain a sweep",
                        "pass a folder written by `odradek sweep FILE --out DIR`"};
    Json const json = Json::parse(read_file(file), nullptr, false);
    if (!json.is_object() || json.value("schema", "") != plan_schema)
        throw io_error(file, "does not describe a sweep");
    try {
        return plan_of(json);
    } catch (std::exception const& error) {
        throw io_error(file, fmt::format("cannot be parsed: {}", error.what()));
    }
}

namespace {

std::vector<RunLine> lines_in(std::string const& text, Campaign const& campaign)
{
    std::vector<RunLine> lines;
    for (std::size_t begin = 0; begin < text.size();) {
        std::size_t const end = text.find('\n', begin);
        if (end == std::string::npos)
            break;
        try {
            lines.push_back(
                read_run_line(std::string_view{text}.substr(begin, end - begin), campaign));
        } catch (std::exception const&) {
        }
        begin = end + 1;
    }
    return lines;
}

}  // namespace

std::vector<RunLine> read_runs(std::string const& folder, Campaign const& campaign)
{
    fs::path const file = fs::path(folder) / "runs.ndjson";
    std::error_code error;
    return fs::exists(file, error) ? lines_in(read_file(file.string()), campaign)
                                   : std::vector<RunLine>{};
}

void note_refusal(std::string const& folder, std::string const& command)
{
    try {
        if (holds_sweep(folder))
            write_file((fs::path(folder) / refused_mark).string(), command + "\n");
    } catch (UserError const&) {
        // Then it is not for us to write there, and the exit code must do.
    }
}

void check_not_refused(std::string const& folder)
{
    fs::path const mark = fs::path(folder) / refused_mark;
    std::error_code error;
    if (!fs::exists(mark, error))
        return;
    std::string wanted = read_file(mark.string());
    while (wanted.ends_with('\n'))
        wanted.pop_back();
    throw UserError{ExitCode::io, folder,
                    fmt::format("contains stale results, because this later sweep was not allowed "
                                "to overwrite them: {}",
                                wanted),
                    "run that sweep with --replace, or with another --out directory"};
}

SweepFolder::SweepFolder(std::string path, Campaign const& campaign, FolderUse const& use)
    : path_(std::move(path))
{
    std::error_code error;
    fs::create_directories(path_, error);
    if (error)
        throw io_error(path_, "cannot be created: " + error.message());
    Json const plan = plan_json(campaign, use);
    fs::path const plan_file = fs::path(path_) / "sweep.json";
    std::optional<Json> replaced;
    if (holds_sweep(path_)) {
        Json there = Json::parse(read_state_file(plan_file.string()), nullptr, false);
        if (!there.is_object() || there.value("schema", "") != plan_schema)
            throw UserError{ExitCode::io, path_, "does not contain an odradek sweep",
                            "choose another --out directory"};
        bool const same = identity_of(there) == identity_of(plan) &&
                          there.value("shard", "") == plan.value("shard", "") &&
                          there.value("dealt", "") == plan.value("dealt", "");
        bool const is_own =
            use.restarts ? there.value("command", "").starts_with("odradek test ") : same;
        if (!is_own && !use.replace) {
            note_refusal(path_, campaign.command());
            throw UserError{ExitCode::io, path_, difference(there, plan),
                            "overwrite it with --replace, or choose another --out directory"};
        }
        if (!is_own) {
            require_no_input(plan_file.string());
            replaced = std::move(there);
        }
    } else if (use.restarts ? has_result_files(path_) : !fs::is_empty(path_, error)) {
        throw UserError{ExitCode::io, path_, "is not empty and does not contain a sweep",
                        "choose another --out directory"};
    }
    std::string const runs = (fs::path(path_) / "runs.ndjson").string();
    runs_ = ::open(runs.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (runs_ < 0)
        fail(runs, "cannot be written");
    struct flock lock {};
    lock.l_type = F_WRLCK;
    lock.l_whence = SEEK_SET;
    if (fcntl(runs_, F_SETLK, &lock) != 0 && (errno == EACCES || errno == EAGAIN))
        throw io_error(path_, "is in use by another sweep");
    fs::remove(fs::path(path_) / refused_mark, error);
    if (replaced || use.restarts) {
        if (ftruncate(runs_, 0) != 0)
            fail(runs, "cannot be written");
        for (char const* result : {"result.json", "runs.csv"})
            fs::remove(fs::path(path_) / result, error);
    }
    if (replaced)
        remove_run_folders(path_, *replaced);
    replace_file(plan_file, dump(plan));
    // A line that was torn is cut off, so that the next one is whole.
    off_t size = lseek(runs_, 0, SEEK_END);
    for (char last = 0; size > 0; --size)
        if (pread(runs_, &last, 1, size - 1) != 1 || last == '\n')
            break;
    if (ftruncate(runs_, size) != 0 || lseek(runs_, size, SEEK_SET) != size)
        fail(runs, "cannot be written");
}

SweepFolder::~SweepFolder()
{
    if (runs_ >= 0)
        close(runs_);
}

std::vector<RunLine> SweepFolder::runs(Campaign const& campaign) const
{
    // To open the file a second time, and close it, would give up the lock.
    std::string text(static_cast<std::size_t>(lseek(runs_, 0, SEEK_CUR)), '\0');
    for (std::size_t at = 0; at < text.size();) {
        ssize_t const got =
            pread(runs_, text.data() + at, text.size() - at, static_cast<off_t>(at));
        if (got <= 0)
            fail(path_ + "/runs.ndjson", "cannot be read");
        at += static_cast<std::size_t>(got);
    }
    return lines_in(text, campaign);
}

void SweepFolder::add(std::string const& line)
{
    std::string const text = line + "\n";
    ssize_t written = 0;
    do
        written = write(runs_, text.data(), text.size());
    while (written < 0 && errno == EINTR);
    if (written != static_cast<ssize_t>(text.size()))
        fail(path_ + "/runs.ndjson", "cannot be written");
}

void SweepFolder::finish(CampaignResult const& result, std::string const& csv,
                         std::string const& json)
{
    fs::path const folder(path_);
    Campaign const& campaign = *result.campaign;
    std::string lines;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part)
        for (RunRecord const* record : result.of_part(part)) {
            std::size_t const run = campaign.run_of(part, record->seed);
            RunLine const line{run, *record, result.laws.news_of(part, campaign.turn_of(run))};
            lines += write_run_line(line, Cost::left_out) + "\n";
        }
    replace_file(folder / "runs.ndjson", lines);
    replace_file(folder / "runs.csv", csv);
    replace_file(folder / "result.json", json);
}

std::vector<std::size_t> runs_to_keep(Campaign const& campaign, RunsDone const& done)
{
    constexpr std::size_t of_a_variant = 20;
    std::vector<std::size_t> runs;
    std::vector<std::size_t> kept(campaign.parts().size(), 0);
    for (auto const& [run, record] : done.records)
        if (has_failed(record) && kept[campaign.part_of(run)]++ < of_a_variant)
            runs.push_back(run);
    return runs;
}

}  // namespace odradek::cli
