#include "tools/cli/commands/test/program_executor.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/findings/finding_list.h"
#include "tools/cli/commands/test/cpu_limit.h"
#include "tools/cli/commands/test/rerun_difference.h"
#include "tools/cli/host/path_part.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/report/campaign/output.h"
#include "tools/cli/runner/campaign/conductor.h"
#include "tools/cli/runner/campaign/test_details.h"
#include "tools/cli/runner/execution/execute_run.h"
#include "tools/cli/runner/results/findings/failure_counts.h"
#include "tools/cli/runner/results/required_acls.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/symptoms/symptoms.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/results/words.h"
#include "tools/cli/runner/runs/determinism.h"
#include "tools/programs/run/slow_run_monitor.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;

fs::path rerun_directory(std::string const& folder)
{
    return fs::path(folder) / program_output_directory / "rerun";
}

std::vector<std::string> program_logs_in(std::string const& folder)
{
    std::vector<std::string> logs;
    std::error_code absent;
    for (auto const& entry :
         fs::directory_iterator(fs::path(folder) / program_output_directory, absent))
        if (entry.path().extension() == ".log")
            logs.push_back(entry.path().lexically_relative(folder).string());
    std::sort(logs.begin(), logs.end());
    return logs;
}

TestDetails describe_program_run(ProgramRun const& run, ProgramSettings const& settings,
                                 std::string const& folder)
{
    kafka::RunResult const& result = run.record.result;
    TestDetails details;
    details.folder = folder;
    details.logs = program_logs_in(folder);
    details.is_recorded = run.recorded != nullptr;
    details.real_time = settings.real_time;
    details.unknown_ports = run.unknown_ports;
    details.has_check = settings.check.has_value();
    details.programs_finished = result.end;
    details.required_acls = required_acl_commands(result);
    if (result.external) {
        details.programs_finished = result.external->programs_finished.value_or(result.end);
        if (result.external->error_paths)
            details.cells = result.external->error_paths->cells;
        for (auto const& flow : result.external->flows)
            details.flows.push_back(
                {flow.name, flow.inputs, flow.outputs, flow.missing, flow.duplicated});
    }
    for (std::size_t i = 0; run.recorded && i < details.flows.size(); ++i)
        details.flows[i].description = run.recorded->application.flows.at(i).description;
    return details;
}

// The first program log that differs in the rerun, or an empty string. The digest covers the times
// of printed lines, but not their text.
std::string first_changed_log(TestDetails const& details)
{
    using Bytes = std::istreambuf_iterator<char>;
    for (std::string const& log : details.logs) {
        std::ifstream first(fs::path(details.folder) / log);
        std::ifstream second(rerun_directory(details.folder) / log);
        // The check command runs in real time.
        if (!log.ends_with("/check.log") && !std::equal(Bytes{first}, {}, Bytes{second}, {}))
            return log;
    }
    return {};
}

TestDetails::Repeat classify_rerun(RunRecord const& first, RunRecord const& second)
{
    if (first.outcome == second.outcome && !first.result.digest.empty() &&
        first.result.digest == second.result.digest && first_changed_log(*first.test).empty())
        return TestDetails::Repeat::exact;
    auto const failure_names = [](RunRecord const& run) {
        std::vector<std::string> names;
        for (FailureCount const& kind : count_failures({&run}))
            if (!kind.expected)
                names.push_back(kind.name);
        return names;
    };
    std::vector<std::string> const before = failure_names(first);
    std::vector<std::string> const after = failure_names(second);
    return !before.empty() && std::find(after.begin(), after.end(), before.front()) != after.end()
               ? TestDetails::Repeat::same_violation
               : TestDetails::Repeat::different;
}

// Writes the trace by replaying the run, so that passing runs do not pay for tracing. The replay
// also verifies the recording.
void save_replayed_trace(ProgramRun& run, RunFolder& folder)
{
    RunRecord& record = run.record;
    Watch watch{interrupted_flag()};
    RunRecord const replay =
        run_one(with_trace({run.recorded, record.seed, {}, {}}, folder), watch);
    if (record.outcome == Outcome::broken)
        return;
    if (replay.outcome == Outcome::broken)
        record.storage_failure = "the replay for the trace failed: " + replay.error;
    else if (replay.result.digest != record.result.digest)
        record.divergence += fmt::format(
            "the digest was {}, but the recording replays with {}; this is a bug in odradek\n",
            record.result.digest, replay.result.digest);
}

// The episodes come from a replay. The findings about the programs exist only in the run itself.
SymptomAnswer answer_from_replay(std::string const& symptom, ProgramRun const& run)
{
    RunRecord record = run.record;
    if (!run.recorded)
        return {symptom};
    Watch watch{interrupted_flag()};
    RunRecord const replay =
        run_one({.scenario = run.recorded, .seed = record.seed, .tracks_episodes = true}, watch);
    if (replay.result.digest != record.result.digest)
        return {symptom};
    record.result.delays = replay.result.delays;
    kafka::explain::FailedRun const again{run.recorded, record.seed};
    return answer_symptom(symptom, record, &again);
}

// Sends the main process a result that stands if the run never ends.
struct CellReporter {
    void operator()(std::vector<kafka::ErrorPathCell> cells)
    {
        using Progress = kafka::ErrorPathCell::Progress;
        std::size_t finished = 0;
        for (kafka::ErrorPathCell& cell : cells)
            if (cell.progress == Progress::recovered)
                ++finished;
            else if (cell.progress != Progress::not_reached || cell.end == sim::Instant::never())
                cell.progress = Progress::waiting;
        if (std::pair const counts{cells.size(), finished}; std::exchange(sent, counts) == counts)
            return;
        RunRecord record;
        record.seed = seed;
        record.outcome = Outcome::inconclusive;
        kafka::leave_unfinished(record.result, "the run was stopped before its final checks");
        TestDetails details;
        details.has_check = has_check;
        details.cells = std::move(cells);
        set_test_details(record, std::move(details));
        send_partial_result(run, std::move(record));
    }

    std::size_t run;
    std::uint64_t seed;
    bool has_check;
    std::pair<std::size_t, std::size_t> sent{};  // All cells, and the finished ones.
};

// Locks the scenario's output directory, because concurrent tests must not mix their files.
FileLock reserve_scenario_directory(std::string const& directory)
{
    if (auto lock = FileLock::reserve_output(directory))
        return std::move(*lock);
    throw UserError{ExitCode::io, directory, "is in use by another test",
                    "choose another --out directory"};
}

}  // namespace

ProgramExecutor::ProgramExecutor(Campaign const& campaign, SweepArguments const& arguments,
                                 SweepOptions const& options, std::vector<ProgramChoice> choices)
    : campaign_(campaign),
      options_(options),
      choices_(std::move(choices)),
      out_(arguments.out.empty() ? default_test_directory : arguments.out),
      symptom_(arguments.symptom)
{
    if (arguments.plan_only)
        return;
    SlowRunListener const printer = arguments.quiet ? nullptr : make_slow_run_printer();
    for (ProgramChoice& choice : choices_)
        choice.settings.on_slow_run = printer;
    // A report needs a recording of each variant, even if all runs pass.
    bool const keeps_first = campaign.run_count() == 1 || reports_show_runs(arguments);
    for (Campaign::Part const& part : campaign.parts()) {
        Variant const& variant = campaign.variant_of(part);
        std::string const directory = (fs::path(out_) / path_part(variant.scenario->name)).string();
        if (!locks_.contains(directory))
            locks_.emplace(directory, reserve_scenario_directory(directory));
        for (std::size_t run = part.first_run; keeps_first && run < part.first_run + variant.seeds;
             ++run)
            if (campaign.is_in(options.shard, campaign.turn_of(run))) {
                always_kept_.insert(run);
                break;
            }
    }
}

std::string ProgramExecutor::folder_of(std::size_t run) const
{
    return run_folder_path(out_, campaign_.scenario_of(run), campaign_.seed_of(run));
}

ProgramRun ProgramExecutor::run_with_limit(std::size_t run, ProgramSettings const& settings,
                                           std::string const& folder) const
{
    CpuLimit const limit{std::optional<std::chrono::seconds>{options_.run_limit_s}};
    Watch watch{limit.exceeded()};
    ProgramRun result = run_programs(campaign_.request_of(run), settings, folder, watch);
    RunRecord& record = result.record;
    if (options_.run_limit_s && record.outcome == Outcome::interrupted) {
        record.outcome = Outcome::violated;
        std::erase_if(record.result.findings, std::mem_fn(&kafka::Finding::is_expect_entry));
        record.result.findings.push_back(kafka::Finding::expectation(
            kafka::Finding::Source::bound, "run-limit", false,
            fmt::format("the programs and the cluster used more than {} s of CPU time",
                        *options_.run_limit_s)));
        kafka::leave_unfinished(record.result, "stopped by --run-limit");
    }
    return result;
}

RunRecord ProgramExecutor::execute(std::size_t run) const
{
    ProgramChoice const& choice = choices_[campaign_.part_of(run)];
    bool const holds_input = is_input(folder_of(run) + "/scenario.json");
    RunFolder folder(out_, campaign_.scenario_of(run), campaign_.seed_of(run));
    save_programs(choice, folder.path());
    ProgramSettings settings = choice.settings;
    if (reports_cells_)
        settings.on_cells = CellReporter{run, campaign_.seed_of(run), settings.check.has_value()};
    ProgramRun result = run_with_limit(run, settings, folder.path());
    RunRecord& record = result.record;
    folder.commit(record);
    set_test_details(record, describe_program_run(result, choice.settings, folder.path()));
    if (reports_cells_ && has_failed(record))  // The replay for its trace takes time.
        send_partial_result(run, record);
    if (options_.run_twice && is_in_share(run, *options_.run_twice) && result.recorded)
        check_determinism(run, record);
    TestDetails details = *record.test;
    bool const is_kept = has_failed(record) || record.outcome == Outcome::inconclusive ||
                         always_kept_.contains(run) || holds_input;
    if (is_kept) {
        complete_folder(run, result, folder);
        for (kafka::Finding const& finding : record.result.findings)
            if (finding.attribution)
                details.causes.push_back(finding.name + ": " + cause_title(*finding.attribution));
    }
    if (!symptom_.empty())
        record.symptom = std::make_shared<SymptomAnswer>(answer_from_replay(symptom_, result));
    if (!is_kept) {
        discard(run);
        details.folder.clear();
        details.logs.clear();
    }
    set_test_details(record, std::move(details));
    return std::move(record);
}

void ProgramExecutor::check_determinism(std::size_t run, RunRecord& record) const
{
    RunRecord const second = rerun(run);
    compare(record, second);
    record.run_twice = true;
    if (record.test->repeat != TestDetails::Repeat::exact)
        record.divergence =
            fmt::format("a second run {}; the program may read files that changed{}\n",
                        second.result.digest == record.result.digest
                            ? "printed different lines"
                            : "did not have the digest " + record.result.digest,
                        processor_limit_text());
}

void ProgramExecutor::complete_folder(std::size_t run, ProgramRun& result, RunFolder& folder) const
{
    Campaign::Part const& part = campaign_.parts()[campaign_.part_of(run)];
    Sweep sweep = campaign_.sweep_of(part);
    RunRecord& record = result.record;
    record.variant = part.variant;
    try {
        if (result.recorded) {
            sweep.variants[part.variant].scenario = result.recorded;
            save_replayed_trace(result, folder);
            name_causes(record, {result.recorded, record.seed, std::nullopt});
        }
        folder.finish(one_run_json(sweep, record), record);
    } catch (UserError const& error) {
        record.storage_failure = error.file + ": " + error.message;
    }
}

RunRecord ProgramExecutor::rerun(std::size_t run) const
{
    try {
        fs::path const directory = rerun_directory(folder_of(run));
        fs::create_directories(directory);
        ProgramSettings const& settings = choices_[campaign_.part_of(run)].settings;
        ProgramRun second = run_with_limit(run, settings, directory.string());
        if (second.recorded && !settings.real_time)
            set_test_details(second.record,
                             {.first_difference = first_rerun_difference(
                                  campaign_.scenario_of(run), folder_of(run), directory)});
        return std::move(second.record);
    } catch (std::exception const& error) {  // A failed rerun must not hide the first run's result.
        RunRecord record;
        record.outcome = Outcome::broken;
        record.error = error.what();
        return record;
    }
}

void ProgramExecutor::discard(std::size_t run) const { remove_run_folder(folder_of(run)); }

std::vector<std::size_t> ProgramExecutor::choose_reruns(RunsDone const& done) const
{
    std::vector<std::size_t> runs;
    for (auto const& [run, record] : done.records)
        if (has_failed(record) && record.test && !record.run_twice &&
            !campaign_.scenario_of(run).application.error_paths.is_enabled)
            runs.push_back(run);
    return runs;
}

void ProgramExecutor::compare(RunRecord& first, RunRecord const& second) const
{
    TestDetails details = *first.test;
    details.repeat = classify_rerun(first, second);
    fs::path const directory = rerun_directory(details.folder);
    details.first_difference = test_details(second).first_difference;
    if (details.repeat == TestDetails::Repeat::different) {
        std::string const reason = remark(second);
        details.rerun_outcome = word(second, Paint{}) + (reason.empty() ? "" : ", " + reason);
        for (std::string const& log : program_logs_in(directory.string()))
            details.logs.push_back((rerun_directory({}) / log).string());
    } else if (details.repeat == TestDetails::Repeat::exact) {
        std::error_code ignored;
        fs::remove_all(directory, ignored);
    }
    set_test_details(first, std::move(details));
}

// `latest` links to the first failed run of each scenario, or else to its first saved run.
void ProgramExecutor::finish(RunsDone const& done) const
{
    std::error_code ignored;
    for (auto const& [directory, lock] : locks_)
        if (!interrupted_flag() && fs::is_symlink(directory + "/latest", ignored))
            fs::remove(directory + "/latest", ignored);
    std::set<std::string> linked;
    try {
        for (bool const failed : {true, false})
            for (auto const& [run, record] : done.records)
                if (has_failed(record) == failed && !test_details(record).folder.empty() &&
                    linked.insert(campaign_.scenario_of(run).name).second)
                    RunFolder::point_latest(out_, campaign_.scenario_of(run), record.seed);
    } catch (UserError const& error) {
        fmt::print(stderr, "odradek: {}: {}\n", error.file, error.message);
    }
}

}  // namespace odradek::cli
