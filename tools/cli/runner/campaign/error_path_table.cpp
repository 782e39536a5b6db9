#include "tools/cli/runner/campaign/error_path_table.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/serving/error_paths/operation.h"
#include "model/serving/error_paths/start_rows.h"
#include "tools/cli/runner/campaign/test_details.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli {

namespace {

using CellProgress = kafka::ErrorPathCell::Progress;

CellResult judge_cell(kafka::ErrorPathCell const& cell, RunRecord const& run,
                      kafka::ErrorPathSpec const& spec)
{
    if (!spec.is_enabled)
        return cell.progress == CellProgress::met ? CellResult::met : CellResult::not_reached;
    if (!spec.only.empty() && !cell.matches_any(spec.only))
        return CellResult::omitted;
    if (cell.matches_any(spec.accepted))
        return CellResult::accepted;
    if (cell.progress <= CellProgress::not_reached)
        return cell.progress == CellProgress::waiting ? CellResult::not_run
                                                      : CellResult::not_reached;
    if (run.outcome == Outcome::violated && unrecovered_cell(run) != nullptr)
        return cell.progress == CellProgress::recovered ? CellResult::survived : CellResult::failed;
    if (run.outcome == Outcome::expected && cell.progress != CellProgress::recovered)
        return CellResult::accepted;
    bool const has_passed = run.outcome == Outcome::held || run.outcome == Outcome::expected;
    return has_passed && cell.progress != CellProgress::injected ? CellResult::survived
                                                                 : CellResult::undecided;
}

// The inputs of a stalled program also lack their outputs, but a restart could still deliver them.
CellHarm harm_of_cell(JudgedCell const& cell)
{
    CellHarm harm = CellHarm::other;
    for (kafka::Finding const& finding : findings_of(*cell.run)) {
        if (finding.acceptance != kafka::Acceptance::none)
            continue;
        if (finding.name == "group-stuck" || finding.name == "work-not-resumed")
            return CellHarm::stall;
        if (finding.kind == kafka::FindingKind::lost)
            harm = CellHarm::loss;
    }
    return is_waiting(cell) ? CellHarm::stall : harm;
}

// The row whose work a kill prevents: its own, or the program's next one. Empty for other cells.
std::string prevented_row(ErrorPathTable const& table, JudgedCell const& kill)
{
    using enum kafka::OperationFault;
    auto const is_usual = [&](JudgedCell const& cell) {
        return cell.program == kill.program && cell.parent.empty() &&
               !cell.operation.ends_with(" connection") && !kafka::serving::is_at_start(cell);
    };
    if (kill.fault < killed_before || !is_usual(kill))
        return {};
    if (kill.fault == killed_before)
        return kill.row_name();
    auto const next = std::find_if(
        std::ranges::find(table.cells, kill.name(), &JudgedCell::name), table.cells.end(),
        [&](JudgedCell const& cell) { return is_usual(cell) && cell.fault == killed_before; });
    return next == table.cells.end() ? "" : next->row_name();
}

// A kill has lost the work that this one would prevent.
bool repeats_lost_work(ErrorPathTable const& table, JudgedCell const& cell,
                       JudgedCell const& failed)
{
    if (cell.program != failed.program || failed.fault != kafka::OperationFault::killed_before ||
        failed.harm != CellHarm::loss || failed.passes_alone)
        return false;
    std::string const lost = prevented_row(table, failed);
    std::string const prevented = prevented_row(table, cell);
    return !lost.empty() && (prevented == lost || std::ranges::contains(failed.dropped, prevented));
}

bool repeats_failure(JudgedCell const& cell, JudgedCell const& failed)
{
    using enum kafka::OperationFault;
    if (cell.program != failed.program || cell.server != failed.server)
        return false;
    // A client without a timeout waits for every request to its server.
    if (is_waiting(failed))
        return cell.fault == hangs &&
               (failed.parent.empty() || kafka::serving::is_at_start(failed));
    // A program that drops an input when an operation fails does so in each cell that makes that
    // operation fail. A Kafka client hides most faults by its own retries.
    if (failed.fault != fails || failed.harm != CellHarm::loss || !failed.parent.empty() ||
        failed.passes_alone)
        return false;
    if (cell.server == kafka::serving::kafka_server_name)
        return cell.row() == failed.row() && cell.fault == stopped;
    if (cell.operation.starts_with(cell.server + " connection"))
        return true;
    return cell.row() == failed.row() && (is_persistent(cell.fault) || cell.fault == stopped);
}

void mark_dependent_cells(ErrorPathTable& table, JudgedCell const& failed)
{
    for (JudgedCell& cell : table.cells)
        if (cell.result == CellResult::not_run &&
            (repeats_failure(cell, failed) || repeats_lost_work(table, cell, failed))) {
            cell.result = CellResult::dependent;
            cell.depends_on = failed.name();
        }
}

void add_unchecked_programs(ErrorPathTable& table, kafka::Scenario const& scenario)
{
    for (std::string const& tag : std::set(scenario.tags.begin(), scenario.tags.end()))
        if (tag.starts_with(unchecked_tag) &&
            std::ranges::count(scenario.application.error_paths.accepted, tag) == 0)
            table.gaps.push_back({tag, fmt::format("no flow would show a loss in {}",
                                                   tag.substr(unchecked_tag.size()))});
}

bool is_accepted_as_unchecked(JudgedCell const& cell, kafka::ErrorPathSpec const& spec)
{
    return std::ranges::any_of(spec.accepted, [&](std::string_view pattern) {
        return pattern.starts_with(unchecked_tag) &&
               cell.matches(pattern.substr(unchecked_tag.size()));
    });
}

// The `fails` cell shows whether a flow depends on an operation, possibly in another run.
void mark_unchecked_cells(ErrorPathTable& table, kafka::Scenario const& scenario)
{
    using Check = kafka::ErrorPathCell::Check;
    std::set<std::string> observed;
    for (JudgedCell const& cell : table.cells)
        if (cell.check == Check::flow)
            observed.insert(cell.row_name());
    for (JudgedCell& cell : table.cells) {
        if (cell.check == Check::none && observed.contains(cell.row_name()))
            cell.check = Check::flow;
        std::string const tag = std::string{unchecked_tag} + cell.program;
        bool const is_unobserved = cell.check == Check::none && !test_details(*cell.run).has_check;
        bool const lacks_flow = cell.check != Check::count && cell.check != Check::flow &&
                                std::ranges::count(scenario.tags, tag) != 0;
        // A recovery that was too slow for the table may have left no time for new inputs.
        if (cell.result == CellResult::survived && cell.progress == CellProgress::healed &&
            cell.doubt.empty() &&
            find_named(cell.run->result.findings, kafka::Finding::Source::notice,
                       "recovery-not-tested") != nullptr)
            cell.doubt = "no new input succeeded after the fault; raise application.drain";
        if (cell.result == CellResult::survived &&
            (is_unobserved || lacks_flow || !cell.doubt.empty()))
            cell.result = is_accepted_as_unchecked(cell, scenario.application.error_paths)
                              ? CellResult::accepted_unchecked
                              : CellResult::unchecked;
    }
}

bool has_begun(kafka::ErrorPathCell const& cell)
{
    return cell.progress != CellProgress::waiting && cell.progress != CellProgress::met;
}

// A failure in a run of its own replaces one that followed other faults.
void merge_cell(JudgedCell& known, JudgedCell const& later)
{
    bool const is_suspected =
        known.result == CellResult::failed && may_need_earlier_faults(*known.run);
    if (later.result > known.result || (is_suspected && later.result == CellResult::failed))
        known = later;
    else if (is_suspected && later.result == CellResult::survived)
        known.passes_alone = true;
}

}  // namespace

bool is_waiting(kafka::ErrorPathCell const& cell)
{
    return cell.fault == kafka::OperationFault::hangs &&
           cell.reaction == kafka::ErrorPathCell::Reaction::retrying;
}

kafka::ErrorPathCell const* unrecovered_cell(RunRecord const& run)
{
    for (kafka::ErrorPathCell const& cell : test_details(run).cells)
        if (cell.progress == CellProgress::injected || cell.progress == CellProgress::healed)
            return &cell;
    return nullptr;
}

std::size_t earlier_fault_count(RunRecord const& run)
{
    kafka::ErrorPathCell const* const last = unrecovered_cell(run);
    return static_cast<std::size_t>(
        std::ranges::count_if(test_details(run).cells, [&](kafka::ErrorPathCell const& cell) {
            return last != nullptr && cell.progress == CellProgress::recovered &&
                   cell.name() != last->parent;
        }));
}

// A shortfall has followed its fault twice, with healthy rounds in between. An endless wait is for
// the cell's own request.
bool may_need_earlier_faults(RunRecord const& run)
{
    kafka::ErrorPathCell const* const cell = unrecovered_cell(run);
    return earlier_fault_count(run) != 0 && cell->dropped.empty() && !is_waiting(*cell);
}

// The same cells and seed give the same run.
std::vector<std::string> repeating_patterns(RunRecord const& run)
{
    if (auto const* const cell = unrecovered_cell(run);
        cell != nullptr && !may_need_earlier_faults(run))
        return cell->parent.empty() ? std::vector{cell->name()}
                                    : std::vector{cell->parent, cell->name()};
    std::vector<kafka::ErrorPathCell> const& cells = test_details(run).cells;
    auto const selects_only_begun_cells = [&](std::string const& pattern) {
        return std::ranges::all_of(
            cells, [&](auto const& cell) { return has_begun(cell) || !cell.matches(pattern); });
    };
    std::vector<std::string> patterns;
    for (kafka::ErrorPathCell const& cell : cells)
        for (std::string const& pattern :
             {fmt::format("*:*:{}", cell.fault_name()),
              fmt::format("{}:*:{}", cell.program, cell.fault_name()), cell.name()})
            if (!cell.matches_any(patterns) && has_begun(cell) && selects_only_begun_cells(pattern))
                patterns.push_back(pattern);
    return patterns;
}

std::pair<std::string, std::string> finding_group(kafka::ErrorPathCell const& cell)
{
    if (kafka::serving::is_at_start(cell))
        return {cell.program, cell.server + " at start"};
    if (kafka::is_kill(cell.fault))
        return {cell.program, cell.operation.ends_with(" connection") ? cell.name() : ""};
    if (cell.fault == kafka::OperationFault::leader_lost ||
        cell.fault == kafka::OperationFault::stopped)
        return {cell.program, cell.fault_name()};
    if (is_waiting(cell))
        return {cell.program, cell.server + " hangs"};
    if (!cell.dropped.empty())
        return {cell.program, std::ranges::min(cell.dropped)};
    bool const is_own = cell.operation.starts_with("produce ") || !cell.parent.empty();
    return {cell.program, is_own ? cell.operation : cell.server};
}

std::size_t ErrorPathTable::count(CellResult result) const
{
    return static_cast<std::size_t>(std::ranges::count(cells, result, &JudgedCell::result));
}

bool ErrorPathTable::is_incomplete() const
{
    return is_systematic && (!gaps.empty() || std::ranges::any_of(cells, &JudgedCell::is_gap));
}

ErrorPathTable error_path_table(kafka::Scenario const& scenario,
                                std::vector<RunRecord const*> const& runs)
{
    kafka::ErrorPathSpec const& spec = scenario.application.error_paths;
    ErrorPathTable table{spec.is_enabled, spec.limit, scenario.application.drain};
    for (RunRecord const* run : runs)
        for (kafka::ErrorPathCell const& cell : test_details(*run).cells) {
            JudgedCell const judged{cell, judge_cell(cell, *run, spec), run};
            auto const known = std::ranges::find(table.cells, cell.name(), &JudgedCell::name);
            if (known == table.cells.end())
                table.cells.push_back(judged);
            else
                merge_cell(*known, judged);
        }
    std::ranges::stable_sort(table.cells, {}, &JudgedCell::program);
    add_unchecked_programs(table, scenario);
    if (!spec.is_enabled)
        return table;
    mark_unchecked_cells(table, scenario);
    for (JudgedCell& cell : table.cells)
        if (cell.result == CellResult::failed) {
            cell.harm = harm_of_cell(cell);
            mark_dependent_cells(table, cell);
        }
    for (std::string const& pattern : spec.only)
        if (std::ranges::none_of(table.cells,
                                 [&](auto const& cell) { return cell.matches(pattern); }))
            table.gaps.push_back({"--only " + pattern, "it matches no cell"});
    if (table.cells.empty())
        table.gaps.push_back({"no fault", "the run ended before the first one"});
    return table;
}

}  // namespace odradek::cli
