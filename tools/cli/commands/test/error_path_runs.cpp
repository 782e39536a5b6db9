#include "tools/cli/commands/test/error_path_runs.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/verbs.h"
#include "model/serving/error_paths/start_rows.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/error_path_output.h"
#include "tools/cli/report/campaign/output.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/runner/campaign/conductor.h"

namespace odradek::cli {

namespace {

// The table replaces the file's faults, and decides the length of the run. Steps that set up the
// cluster stay.
kafka::Scenario scenario_for_error_paths(kafka::Scenario scenario, ErrorPathArguments const& own)
{
    using namespace sim::literals;
    scenario.chaos.reset();
    std::set<std::string> omitted;
    std::erase_if(scenario.timeline, [&](kafka::Step const& step) {
        kafka::VerbRow const& row = verb_row(step.action.verb);
        if (row.has(kafka::VerbRow::fault) || row.ends_by_itself() || row.verb == kafka::Verb::heal)
            return true;
        if (step.action.target.empty() && std::holds_alternative<kafka::At>(step.trigger))
            return false;
        omitted.insert(fmt::format("the step {}", to_string(row.verb)));
        return true;
    });
    for (auto const& [name, count] :
         {std::pair{"expect.sometimes", scenario.expect.sometimes.size()},
          {"expect.never", scenario.expect.never.size()},
          {"expect.require", scenario.expect.require.size()},
          {"expect.metrics", scenario.expect.metrics.size()}})
        if (count != 0)
            omitted.insert(name);
    for (std::string const& part : omitted)
        fmt::print(stderr, "odradek: --error-paths leaves out {}; random seeds include it\n", part);
    scenario.expect.sometimes.clear();
    kafka::remove_properties(scenario.expect, [](kafka::Sometimes const&) { return true; });
    scenario.expect.require.clear();
    scenario.expect.metrics.clear();
    scenario.run.duration = 24 * 60_min;
    scenario.run.seeds = 1;
    kafka::ErrorPathSpec& spec = scenario.application.error_paths;
    spec.is_enabled = true;
    spec.tested.clear();
    spec.only = own.only.empty() ? spec.only : own.only;
    spec.accepted.insert(spec.accepted.end(), own.accepted.begin(), own.accepted.end());
    return scenario;
}

// A cell is repeated if the operations that it has revealed are untested. That waits until the
// other cells are done, because each failure among them would otherwise cost another repetition.
std::vector<std::string> tested_cells(ErrorPathTable const& table)
{
    bool const has_other_cells = std::ranges::any_of(table.cells, [](JudgedCell const& cell) {
        return cell.result == CellResult::not_run && cell.parent.empty() &&
               !kafka::serving::is_first_commit(cell);
    });
    std::vector<std::string> names;
    for (JudgedCell const& cell : table.cells)
        if (cell.result > CellResult::not_run &&
            (has_other_cells ||
             (cell.result != CellResult::survived && cell.result != CellResult::unchecked &&
              cell.result != CellResult::accepted_unchecked) ||
             std::ranges::none_of(table.cells, [&](JudgedCell const& other) {
                 return other.result == CellResult::not_run && other.parent == cell.name();
             })))
            names.push_back(cell.name());
    return names;
}

bool has_runnable_cell(ErrorPathTable const& table, std::vector<std::string> const& tested)
{
    return std::ranges::any_of(table.cells, [&](JudgedCell const& cell) {
        return cell.result == CellResult::not_run && std::ranges::count(tested, cell.parent) == 0;
    });
}

// The first commits come last, each in its own run.
kafka::Scenario next_scenario(kafka::Scenario scenario, std::vector<RunRecord const*> const& runs)
{
    kafka::ErrorPathSpec& spec = scenario.application.error_paths;
    ErrorPathTable table = error_path_table(scenario, runs);
    std::vector<std::string> first_commits;
    std::erase_if(table.cells, [&](JudgedCell const& cell) {
        if (cell.result == CellResult::not_run && kafka::serving::is_first_commit(cell))
            first_commits.push_back(cell.name());
        return kafka::serving::is_first_commit(cell);
    });
    if (!first_commits.empty() && !has_runnable_cell(table, spec.tested))
        spec.only = {first_commits.front()};
    return scenario;
}

kafka::Scenario with_only_cell(kafka::Scenario scenario, kafka::ErrorPathCell const& cell)
{
    kafka::ErrorPathSpec& spec = scenario.application.error_paths;
    spec.tested.clear();
    spec.only = {cell.name()};
    if (!cell.parent.empty())
        spec.only.push_back(cell.parent);
    return scenario;
}

// The run's failed cell if it must be tried alone, before a finding blames it; otherwise null.
kafka::ErrorPathCell const* suspected_cell(ErrorPathTable const& table, RunRecord const& run)
{
    if (run.outcome != Outcome::violated || !may_need_earlier_faults(run))
        return nullptr;
    kafka::ErrorPathCell const* const cell = unrecovered_cell(run);
    bool const has_finding = std::ranges::any_of(table.cells, [&](JudgedCell const& other) {
        return other.result == CellResult::failed && !may_need_earlier_faults(*other.run) &&
               finding_group(other) == finding_group(*cell);
    });
    return has_finding ? nullptr : cell;
}

void print_table_progress(ErrorPathTable const& table, RunRecord const& run)
{
    if (kafka::ErrorPathCell const* const cell = unrecovered_cell(run);
        cell != nullptr && has_failed(run))
        fmt::print(stderr, "odradek: FAIL {}: {}\n", cell_title(*cell), test_title(run));
    fmt::print(stderr, "odradek: {} so far; Ctrl-C prints the table\n", error_path_totals(table));
}

// "12 of 28 cells, 1 failed"
std::string cell_progress_text(kafka::Scenario const& scenario, std::vector<RunRecord const*> runs,
                               RunRecord const* current)
{
    if (current != nullptr)
        runs.push_back(current);
    ErrorPathTable const table = error_path_table(scenario, runs);
    if (table.cells.empty())
        return "finding the operations" + virtual_time_text();
    std::size_t const planned = table.cells.size() - table.count(CellResult::omitted);
    std::size_t const failed = table.count(CellResult::failed);
    return fmt::format("{} of {} cells{}{}", planned - table.count(CellResult::not_run), planned,
                       failed == 0 ? "" : fmt::format(", {} failed", failed), virtual_time_text());
}

// Throws a UserError unless it is about a file, such as a full disk, and there are cells to print.
// The last run then has it as its storage failure.
RunsDone run_error_paths(Sweep sweep, SweepArguments const& arguments, SweepOptions options,
                         ProgramChoice const& programs)
{
    Variant& variant = sweep.variants.front();
    kafka::Scenario scenario = *variant.scenario;
    RunsDone done;
    std::vector<RunRecord const*> runs;
    kafka::ErrorPathCell const* suspect = nullptr;
    bool has_failure = false;
    for (std::size_t finished_cells = 0;; ++variant.first_seed) {
        auto const start = std::chrono::steady_clock::now();
        variant.scenario = std::make_shared<kafka::Scenario const>(
            suspect != nullptr ? with_only_cell(scenario, *suspect)
                               : next_scenario(scenario, runs));
        Campaign const campaign({sweep}, "");
        ProgramExecutor executor{campaign, arguments, options, {programs}};
        executor.report_cells();
        Conductor conductor(campaign, options, executor, nullptr);
        conductor.set_progress_text(
            [&] { return cell_progress_text(scenario, runs, conductor.partial_result(0)); });
        RunsDone one;
        try {
            one = conductor.perform();
        } catch (UserError const& error) {
            if (RunRecord const* const partial = conductor.partial_result(0))
                done.records[runs.size()] = *partial;
            if (error.code != ExitCode::io || done.records.empty())
                throw;
            done.records.rbegin()->second.storage_failure = error.file + ": " + error.message;
            fmt::print(stderr, "odradek: {}; the table is incomplete\n",
                       done.records.rbegin()->second.storage_failure);
            return done;
        }
        if (conductor.runner().out_of_time() && !arguments.quiet)
            fmt::print(stderr, "odradek: the time budget of {} expired\n", arguments.time_budget);
        if (one.records.empty())
            return done;
        if (runs.empty())
            done.laws = std::move(one.laws);
        runs.push_back(&(done.records[runs.size()] = std::move(one.records.at(0))));
        ErrorPathTable const table = error_path_table(scenario, runs);
        auto const& tested = scenario.application.error_paths.tested = tested_cells(table);
        std::size_t const before =
            std::exchange(finished_cells, table.cells.size() - table.count(CellResult::not_run));
        if (conductor.runner().must_stop() || (suspect == nullptr && before == finished_cells))
            return done;
        suspect = suspected_cell(table, *runs.back());
        has_failure |= has_failed(*runs.back());
        if (suspect == nullptr &&
            (!has_runnable_cell(table, tested) || (has_failure && !options.keep_going)))
            return done;
        if (options.budget_ms)
            *options.budget_ms -= std::min<std::int64_t>(
                *options.budget_ms,
                (std::chrono::steady_clock::now() - start) / std::chrono::milliseconds{1});
        if (!arguments.quiet && suspect != nullptr)
            fmt::print(stderr, "odradek: {} failed after other faults; trying it alone\n",
                       sim::one_line(suspect->name()));
        else if (!arguments.quiet)
            print_table_progress(table, *runs.back());
    }
}

}  // namespace

void add_error_path_options(Options& options, ErrorPathArguments& arguments)
{
    options.flag("--error-paths", arguments.is_enabled,
                 "Aim faults at each operation of each program, instead of running the scenario's "
                 "faults, and print a table.");
    options.value("--only", arguments.only, "CELL",
                  "With --error-paths, test only PROGRAM[:OPERATION[:FAULT]], where * matches any "
                  "part. May be repeated.");
    options.value("--accept", arguments.accepted, "CELL",
                  "With --error-paths, pass without these cells. With the prefix unchecked:, run "
                  "them, and pass although they are unchecked. May be repeated.");
}

void check_error_path_options(ErrorPathArguments const& own, SweepArguments const& arguments)
{
    if (!own.is_enabled && !(own.only.empty() && own.accepted.empty()))
        throw usage_error("--only and --accept select error paths", "add --error-paths");
    if (own.is_enabled &&
        (!arguments.seeds.empty() || !arguments.shard.empty() || arguments.plan_only))
        throw usage_error(
            "--error-paths plans its own runs, so it takes no --seeds, --shard or --plan",
            "--seed sets the first seed, and --only selects a part of the table");
}

ExitCode test_error_paths(Campaign const& given, ErrorPathArguments const& own,
                          SweepArguments const& arguments, SweepOptions options,
                          ProgramChoice const& programs)
{
    if (given.parts().size() != 1)
        throw usage_error("--error-paths tests one scenario at a time",
                          "name one file, and choose its --variant");
    options.jobs = 1;
    Sweep sweep = given.sweeps().front();
    sweep.options += " --error-paths";
    for (std::string const& pattern : own.accepted)
        sweep.options += " --accept " + shell_word(pattern);
    Variant& variant = sweep.variants.front();
    variant.scenario =
        std::make_shared<kafka::Scenario const>(scenario_for_error_paths(*variant.scenario, own));
    variant.seeds = 1;
    variant.chosen.clear();
    RunsDone done = run_error_paths(sweep, arguments, options, programs);
    variant.seeds = std::max<std::uint64_t>(done.records.size(), 1);
    Campaign const campaign({sweep}, sweep.command(0));
    ProgramExecutor{campaign, arguments, options, {programs}}.finish(done);
    CampaignResult const result = sum_up(campaign, {}, std::move(done), interrupted_flag());
    put_out(result, arguments);
    return result.code;
}

}  // namespace odradek::cli
