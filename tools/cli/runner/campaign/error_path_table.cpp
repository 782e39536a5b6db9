#include "tools/cli/runner/campaign/error_path_table.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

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

// A client without a timeout waits for every request to its server.
void mark_dependent_hangs(ErrorPathTable& table, JudgedCell const& failed)
{
    for (JudgedCell& cell : table.cells)
        if (cell.result == CellResult::not_run && cell.fault == kafka::OperationFault::hangs &&
            cell.program == failed.program && cell.server == failed.server) {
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

// The `fails` cell shows whether a flow depends on an operation, possibly in another run.
void mark_unchecked_cells(ErrorPathTable& table, kafka::ErrorPathSpec const& spec)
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
        bool const lacks_flow =
            cell.check != Check::count && cell.check != Check::flow &&
            std::ranges::count(table.gaps, tag, &ErrorPathTable::Gap::name) != 0;
        // A recovery that was too slow for the table may have left no time for new inputs.
        if (cell.result == CellResult::survived && cell.progress == CellProgress::healed &&
            cell.doubt.empty() &&
            std::ranges::count(cell.run->result.notices, "recovery-not-tested",
                               &kafka::Notice::name) != 0)
            cell.doubt = "no new input succeeded after the fault; raise application.drain";
        if (cell.result == CellResult::survived && std::ranges::count(spec.accepted, tag) == 0 &&
            (is_unobserved || lacks_flow || !cell.doubt.empty()))
            cell.result = CellResult::unchecked;
    }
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
            else if (judged.result > known->result)
                *known = judged;
        }
    std::ranges::stable_sort(table.cells, {}, &JudgedCell::program);
    add_unchecked_programs(table, scenario);
    if (!spec.is_enabled)
        return table;
    mark_unchecked_cells(table, spec);
    for (JudgedCell& cell : table.cells)
        if (cell.result == CellResult::failed) {
            cell.harm = harm_of_cell(cell);
            if (is_waiting(cell) && (cell.parent.empty() || kafka::serving::is_at_start(cell)))
                mark_dependent_hangs(table, cell);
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
