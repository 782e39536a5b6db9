#include "tools/cli/runner/folders/folder.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/external/setup.h"
#include "model/check/history/writer.h"
#include "model/scenario/reader.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/host/path_part.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/runner/folders/folder_mark.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;
using Json = nlohmann::ordered_json;

// run.json is removed last, so that a partly removed folder is still recognized.
constexpr std::array our_files{"history.ndjson",     "result.json",         "scenario.json",
                               "story.txt",          recording_setup_file,  recording_inputs_file,
                               recording_state_file, program_settings_file, recording_schemas_file,
                               "run.json"};
// The files of the servers of a real run, and of the programs of a test.
constexpr std::array our_directories{"servers", program_output_directory};
constexpr char const* unfinished_suffix = ".unfinished";

[[noreturn]] void fail(fs::path const& path, std::string const& what, std::error_code error)
{
    throw io_error(path.string(), what, error);
}

void require_replaceable(fs::path const& folder)
{
    std::error_code error;
    fs::create_directories(folder, error);
    if (error)
        fail(folder, "cannot be created", error);
    bool const empty = fs::is_empty(folder, error);
    if (error)
        fail(folder, "cannot be read", error);
    if (!empty && !is_run_folder(folder.string()))
        throw io_error(folder.string(), "is not empty and is not a run folder, so it was not "
                                        "overwritten; choose another --out directory");
}

std::error_code remove_run_files(fs::path const& folder)
{
    std::error_code error;
    for (char const* name : our_directories)
        if (fs::remove_all(folder / name, error); error)
            return error;
    for (char const* name : our_files)
        if (fs::remove(folder / name, error); error)
            return error;
    return {};
}

void make_empty(fs::path const& folder)
{
    if (std::error_code const error = remove_run_files(folder))
        fail(folder, "cannot be emptied", error);
}

void erase_run_folder(fs::path const& folder)
{
    std::error_code error = remove_run_files(folder);
    fs::remove(folder, error);
}

bool has_finished_run(fs::path const& folder)
{
    if (!is_run_folder(folder.string()))
        return false;
    Json const json = Json::parse(read_state_file((folder / "run.json").string()), nullptr, false);
    return json.contains("outcome") && json["outcome"] != to_string(Outcome::interrupted);
}

// `folder` is DIR/<name>/<variant>/<seed>.
void link_latest(fs::path const& folder)
{
    fs::path const link = folder.parent_path().parent_path() / "latest";
    std::error_code error;
    fs::file_status const status = fs::symlink_status(link, error);
    if (fs::exists(status) && !fs::is_symlink(status))
        throw io_error(link.string(), "is not a link that odradek created, so it was not "
                                      "overwritten; choose another --out directory");
    if (interrupted_flag() && has_finished_run(link) && !has_finished_run(folder))
        return;
    fs::remove(link, error);
    fs::create_directory_symlink(folder.parent_path().filename() / folder.filename(), link, error);
    if (error)
        fail(link, "cannot be created", error);
}

std::uint64_t recorded_input_bytes(fs::path const& folder)
{
    std::error_code error;
    std::uint64_t const size = fs::file_size(folder / recording_inputs_file, error);
    return error ? 0 : size;
}

std::string run_name(std::uint64_t seed, RealOrigin const* real)
{
    if (real == nullptr)
        return std::to_string(seed);
    return path_part("real-" + real->release) +
           (real->virtual_time ? fmt::format("-seed-{}", seed) : "");
}

}  // namespace

std::string run_folder_path(std::string const& out, kafka::Scenario const& scenario,
                            std::uint64_t seed, RealOrigin const* real)
{
    return (fs::path(out) / path_part(scenario.name) / path_part(scenario.variant) /
            run_name(seed, real))
        .string();
}

void remove_run_folder(std::string const& path)
{
    for (std::string const& folder : {path, path + unfinished_suffix})
        if (is_run_folder(folder) && !is_input(folder + "/scenario.json") &&
            !(interrupted_flag() && has_finished_run(folder)))
            erase_run_folder(folder);
}

RunFolder::RunFolder(std::string const& out, kafka::Scenario const& scenario, std::uint64_t seed,
                     std::optional<RealOrigin> real)
    : scenario_(scenario),
      seed_(seed),
      real_(std::move(real)),
      final_path_(run_folder_path(out, scenario, seed, real_ ? &*real_ : nullptr)),
      path_(has_finished_run(final_path_) ? final_path_ + unfinished_suffix : final_path_)
{
    std::string const scenario_text = kafka::resolved_json(scenario);
    // A saved run can be repeated in its own folder.
    for (std::string const& file : {final_path_ + "/scenario.json", path_ + "/scenario.json"})
        if (is_input(file) && read_state_file(file) != scenario_text)
            require_no_input(file);
    fs::path const folder = path_;
    require_replaceable(folder);
    make_empty(folder);
    // First what repeats the run: also if it crashes, the folder is good for that.
    write_run_json(nullptr);
    write_file((folder / "scenario.json").string(), scenario_text);
    story_.reset(std::fopen((folder / "story.txt").c_str(), "wb"));
    if (!story_)
        fail(folder / "story.txt", "cannot be written", {errno, std::generic_category()});
}

void RunFolder::add_story(std::string_view lines)
{
    std::fwrite(lines.data(), 1, lines.size(), story_.get());
}

void RunFolder::write_history(kafka::history::History const& history)
{
    fs::path const path = fs::path(path_) / "history.ndjson";
    errno = 0;
    std::unique_ptr<std::FILE, Close> file(std::fopen(path.c_str(), "wb"));
    bool good = file != nullptr;
    kafka::history::write_lines(history, [&](std::string_view lines) {
        good = good && std::fwrite(lines.data(), 1, lines.size(), file.get()) == lines.size();
    });
    if (!good || std::fflush(file.get()) != 0)
        history_failure_ = std::strerror(errno);
}

void RunFolder::finish(std::string const& result_json, RunRecord const& record)
{
    std::fflush(story_.get());
    if (std::ferror(story_.get()) != 0)
        throw io_error(path_ + "/story.txt",
                       "cannot be written: the device is full or unavailable");
    story_.reset();
    if (!history_failure_.empty())
        throw io_error(path_ + "/history.ndjson", "cannot be written: " + history_failure_);
    write_file((fs::path(path_) / "result.json").string(), result_json);
    write_run_json(&record);
    commit(record);
}

void RunFolder::commit(RunRecord const& record)
{
    if (path_ == final_path_ || record.outcome == Outcome::interrupted || interrupted_flag())
        return;
    // The folder itself stays, because it can be locked, and can contain files of the user.
    make_empty(final_path_);
    std::vector<fs::path> const entries{fs::directory_iterator(path_), fs::directory_iterator()};
    std::error_code error;
    for (fs::path const& entry : entries)
        if (fs::rename(entry, final_path_ / entry.filename(), error); error)
            fail(entry, "cannot be moved to " + final_path_, error);
    fs::remove(path_, error);
    path_ = final_path_;
}

void RunFolder::discard() const { erase_run_folder(path_); }

void RunFolder::mark_latest() const { link_latest(path_); }

void RunFolder::write_run_json(RunRecord const* record)
{
    Json json;
    json["schema"] = run_schema;
    json["version"] = version;
    json["build"] = build;
    json["scenario"] = scenario_.name;
    json["variant"] = scenario_.variant;
    json["seed"] = std::to_string(seed_);
    if (real_)
        json["real"] = {{"kafka", real_->release},
                        {"virtualTime", real_->virtual_time},
                        {"servers", real_->servers},
                        {"zeroMs", real_->zero_ms},
                        {"metadataEnd", real_->metadata_end}};
    if (scenario_.external || scenario_.has_program_workload())
        json["recordingBytes"] = recorded_input_bytes(path_);
    json["complete"] = false;
    if (record != nullptr) {
        bool const ended = record->outcome != Outcome::broken &&
                           record->outcome != Outcome::interrupted &&
                           record->result.inconclusive_because.empty();
        json["complete"] = ended;
        json["outcome"] = to_string(record->outcome);
        json["digest"] = record->result.digest;
        json["events"] = record->result.events;
        json["endNs"] = record->result.end.ns;
    }
    write_file((fs::path(path_) / "run.json").string(), dump(json));
}

void RunFolder::point_latest(std::string const& out, kafka::Scenario const& scenario,
                             std::uint64_t seed, RealOrigin const* real)
{
    link_latest(run_folder_path(out, scenario, seed, real));
}

namespace {

constexpr char const* how_to_write = "pass a folder written by `odradek run FILE --out DIR`";

std::string text_of(Json const& json, char const* key)
{
    bool const is_there = json.is_object() && json.contains(key) && json[key].is_string();
    return is_there ? json[key].get<std::string>() : std::string{};
}

// `--out DIR` holds the folders of runs: all of them, if this is such a DIR.
std::vector<std::string> runs_below(fs::path const& folder)
{
    std::error_code error;
    std::vector<std::string> found;
    fs::recursive_directory_iterator const end;
    for (fs::recursive_directory_iterator at(folder, error); !error && at != end;
         at.increment(error)) {
        if (at.depth() == 3)
            at.disable_recursion_pending();
        if (at->path().filename() == "run.json")
            found.push_back(at->path().parent_path().string());
    }
    std::sort(found.begin(), found.end());
    return found;
}

// run.json, or what is wrong with it.
Json read_run_json(fs::path const& folder)
{
    std::error_code error;
    std::string const file = (folder / "run.json").string();
    if (!fs::exists(file, error)) {
        std::vector<std::string> const below = runs_below(folder);
        throw UserError{ExitCode::io, folder.string(), "is not a run folder (it has no run.json)",
                        below.empty()
                            ? how_to_write
                            : "pass one of the run folders inside it, such as " + below.front()};
    }
    std::string const text = read_file(file);
    Json json;
    try {
        json = Json::parse(text);
    } catch (Json::parse_error const& problem) {
        throw UserError{ExitCode::io, file,
                        problem.byte > text.size()
                            ? fmt::format("is truncated after {} bytes", text.size())
                            : fmt::format("is corrupt at byte {}", problem.byte),
                        "run the scenario again with --out"};
    }
    std::string const schema = text_of(json, "schema");
    if (schema == run_schema)
        return json;
    if (schema.starts_with("odradek/run/"))
        throw UserError{
            ExitCode::io, file,
            fmt::format("has the format {}, but this build reads {}", schema, run_schema),
            fmt::format("replay it with odradek {} (build {}), which wrote it",
                        text_of(json, "version"), text_of(json, "build"))};
    throw UserError{ExitCode::io, file, "does not describe a run", how_to_write};
}

}  // namespace

static std::optional<RealOrigin> real_origin_in(Json const& json)
{
    if (!json.contains("real") || !json["real"].is_object())
        return std::nullopt;
    Json const& real = json["real"];
    RealOrigin origin;
    origin.release = text_of(real, "kafka");
    origin.servers = real.value("servers", std::vector<std::string>{});
    origin.virtual_time = real.value("virtualTime", false);
    origin.zero_ms = real.value("zeroMs", std::int64_t{0});
    origin.metadata_end = real.value("metadataEnd", std::int64_t{0});
    return origin;
}

SavedRun read_run_folder(std::string const& path)
{
    fs::path const folder(path);
    std::error_code error;
    if (!fs::is_directory(folder, error))
        throw UserError{ExitCode::io, path, "is not a folder", how_to_write};
    Json const json = read_run_json(folder);
    for (char const* name : our_files)
        note_input((folder / name).string());
    std::string const run_file = (folder / "run.json").string();
    SavedRun saved;
    std::string const seed = text_of(json, "seed");
    try {
        saved.seed = std::stoull(seed);
    } catch (std::exception const&) {
        throw io_error(run_file,
                       seed.empty() ? "has no seed" : "\"" + seed + "\" is not a valid seed");
    }
    saved.complete = json.contains("complete") && json["complete"] == true;
    saved.digest = text_of(json, "digest");
    saved.outcome = text_of(json, "outcome");
    if (json.contains("events") && json["events"].is_number_unsigned())
        saved.events = json["events"].get<std::uint64_t>();
    if (!saved.complete && json.contains("endNs") && json["endNs"].is_number_integer())
        saved.end = sim::Instant{json["endNs"].get<std::int64_t>()};
    saved.build = text_of(json, "build");
    saved.real = real_origin_in(json);
    saved.served = json.contains("recordingBytes");
    if (saved.served && json["recordingBytes"] == recorded_input_bytes(folder) &&
        json.contains("endNs") && json["endNs"].is_number_integer() && saved.events != 0)
        saved.recorded_until = sim::Instant{
            std::clamp<std::int64_t>(json["endNs"].get<std::int64_t>(), 0, INT64_MAX - 1) + 1};
    saved.scenario_path = (folder / "scenario.json").string();
    if (!fs::exists(saved.scenario_path, error))
        throw UserError{ExitCode::io, path,
                        "has no scenario.json, which is needed to replay the run", how_to_write};
    saved.scenario_text = read_file(saved.scenario_path);
    return saved;
}

std::optional<std::string> newest_run(std::string const& out)
{
    std::optional<std::string> newest;
    fs::file_time_type written;
    for (std::string const& folder : runs_below(out)) {
        std::error_code error;
        fs::file_time_type const time = fs::last_write_time(fs::path(folder) / "run.json", error);
        if (!error && (!newest || time >= written)) {
            newest = folder;
            written = time;
        }
    }
    return newest;
}

void refuse_real_run(SavedRun const& saved, std::string const& given)
{
    if (saved.real)
        throw usage_error(
            fmt::format("{} is a run on real Kafka {} and cannot be replayed", given,
                        saved.real->release),
            fmt::format("simulate its scenario, {}, or run that again with --real {}{}",
                        saved.scenario_path, saved.real->release,
                        saved.real->virtual_time ? " --virtual-time" : ""));
}

std::shared_ptr<kafka::Scenario const> scenario_to_replay(kafka::Scenario scenario, SavedRun& saved,
                                                          std::string const& folder)
{
    if (!saved.served)
        return std::make_shared<kafka::Scenario const>(std::move(scenario));
    require_complete_program();
    // A run that was stopped before the end of its duration must have recorded its `settle` input.
    bool const settled_early =
        saved.complete &&
        saved.recorded_until <= sim::Instant{} + scenario.run.duration + scenario.run.settle;
    auto replayed = entry_points.recording(scenario, folder,
                                           settled_early ? sim::Instant{} : saved.recorded_until);
    if (std::string const& gap = replayed->external->recording_gap; !gap.empty()) {
        fmt::print(stderr, "odradek: {}: {}\n", folder, gap);
        saved.complete = false;
        saved.digest.clear();
        saved.end.reset();
    }
    return replayed;
}

void refuse_change_of_served_run(std::string_view change)
{
    throw usage_error(
        fmt::format("{} is not available for a served run, because its recording "
                    "cannot show how the clients would react to a change",
                    change),
        "make the change in `odradek serve` or `odradek test`, and run the clients again");
}

bool is_of_this_build(SavedRun const& saved) { return saved.build == build; }

std::string cause_of_difference(SavedRun const& saved)
{
    return is_of_this_build(saved)
               ? "this build saved the run, so this is a bug in odradek"
               : fmt::format("build {} saved the run, and this build ({}) may behave differently; "
                             "result.json, history.ndjson and story.txt in the run folder have the "
                             "original results",
                             saved.build, build);
}

void warn_of_todays_rules(SavedRun const& saved, std::string const& given)
{
    if (!is_of_this_build(saved))
        fmt::print(stderr,
                   "odradek: {}: saved by build {}; this output comes from a new simulation with "
                   "build {}\n",
                   given, saved.build, build);
}

std::string text_of_left_out(std::vector<kafka::Diagnostic> const& diagnostics)
{
    std::string text;
    for (kafka::Diagnostic const& one : diagnostics)
        if (one.left_out)
            text += kafka::render(one);
    return text;
}

}  // namespace odradek::cli
