#include "tools/assess/output/sentences.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/words/listed.h"
#include "tools/assess/output/headroom_text.h"
#include "tools/assess/output/origins.h"
#include "tools/assess/output/reasons.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli::assess {

namespace {

std::string delay_range(Cell const& cell)
{
    auto const seconds = [](std::int64_t ns) {
        double const value = static_cast<double>(ns) / 1e9;
        return fmt::format("{:.{}f}", value, value < 0.05 || value >= 3 ? 0 : 1);
    };
    std::string const least = seconds(cell.least);
    std::string const most = seconds(cell.most);
    if (most == "0")
        return fmt::format("{} ms", (cell.most + 999'999) / 1'000'000);
    return (least == most ? most : least + "-" + most) + " s";
}

std::string races_text(Assessment const& result, std::size_t row)
{
    std::size_t found = 0;
    Recurrence most;
    for (Finding const& finding : result.findings)
        if (finding.row == row) {
            ++found;
            Recurrence const own = finding.recurrence;
            if (most.runs == 0 || own.hits * most.runs > most.hits * own.runs)
                most = own;
        }
    if (found == 0)
        return fmt::format("nothing new in {}", counted(result.rows[row].runs, "run"));
    char const* const lead = found > 1 ? "the likeliest in " : "in ";
    return fmt::format("{} found; {}{}", found, most.hits == 0 ? "" : lead, timings_text(most));
}

std::string changes_text(Output const& output, std::vector<SafeSetting> const& changes)
{
    std::vector<std::string> parts;
    for (SafeSetting const& change : changes) {
        if (std::string text = imported_change_text(output, change); !text.empty()) {
            parts.push_back(std::move(text));
            continue;
        }
        std::string location = output.locate(change.pointer);
        if (!location.empty() && output.is_inherited(change.pointer))
            location = "not set in " + location.substr(0, location.rfind(':'));
        bool const is_removed = change.replacement.empty();
        std::string const assumption = output.result.file.assumptions.text_for(change.pointer);
        parts.push_back(fmt::format("{} {} of {}{} ({})",
                                    !is_removed                            ? "change"
                                    : change.key.starts_with("processing") ? "shorten"
                                                                           : "remove",
                                    change.text(), change.place,
                                    is_removed ? "" : " to " + change.replacement,
                                    !assumption.empty() ? assumption
                                    : location.empty()  ? change.pointer
                                                        : location));
    }
    return kafka::words::listed(parts, SIZE_MAX, ", and ");
}

Advice remedy_advice(Output const& output, Remedy const& remedy)
{
    std::string price =
        "Price: " +
        (remedy.prices.empty() ? "none measured" : fmt::to_string(fmt::join(remedy.prices, "; "))) +
        ".";
    std::string action = as_sentence(
        changes_text(output, remedy.changes) +
        (remedy.alternative.empty() ? "" : "; or " + changes_text(output, remedy.alternative)));
    for (SafeSetting const& change : remedy.changes)
        if (std::string const text = as_sentence(change.operation);
            !change.operation.empty() && action.find(text) == std::string::npos)
            action += " " + text;
    return {action,
            fmt::format("{}, {}; with it, in {}.",
                        remedy.is_follow_up ? "With only the changes above" : "Without it",
                        finding_sentence(remedy.finding), share_text(remedy.after)),
            price};
}

// The worst finding for each cause, or for each kind of harm that has none.
template <class Filter>
std::vector<Finding const*> distinct_findings(std::vector<Finding> const& findings, Filter filter)
{
    std::vector<Finding const*> distinct;
    std::set<std::string> seen;
    for (Finding const& finding : findings)
        if (Harm const& harm = finding.harm;
            filter(finding) && seen.insert(!finding.settings.empty() ? harm.settings
                                           : harm.cause.empty()      ? harm_name(harm) + harm.name
                                                                     : harm.cause)
                                   .second)
            distinct.push_back(&finding);
    return distinct;
}

}  // namespace

std::string as_sentence(std::string text)
{
    if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
        text[0] = static_cast<char>(text[0] - 'a' + 'A');
    return text + ".";
}

std::vector<Finding const*> with_status(Assessment const& result, Status status)
{
    return distinct_findings(result.findings,
                             [&](Finding const& finding) { return finding.status == status; });
}

std::vector<Finding const*> deciding_findings(Assessment const& result, std::size_t row)
{
    std::vector<Finding const*> found;
    for (Finding const& finding : result.findings)
        if (finding.row == row && (found.empty() || found.front()->status == finding.status))
            found.push_back(&finding);
    std::stable_partition(found.begin(), found.end(), [](Finding const* finding) {
        Harm const& harm = finding->harm;
        return !harm.attribution || !is_known_bug(*harm.attribution) ||
               harm.kind == kafka::FindingKind::lost;
    });
    return found;
}

std::string heading(Assessment const& result)
{
    kafka::Scenario const& file = result.file;
    return fmt::format(
        "{}: Kafka {}{}, {}, faults of up to {} s", file.name, to_string(file.run.kafka),
        file.cluster.zookeeper ? " with ZooKeeper" : "",
        counted(static_cast<std::uint64_t>(file.cluster.brokers.initial_count()), "broker"),
        result.plan.times.longest.ms() / 1000);
}

std::string verdict_word(Assessment const& result) { return cli::verdict_word(result.exit_code()); }

std::string verdict_sentence(Assessment const& result)
{
    std::map<RowResult, std::size_t> marks;
    for (std::size_t row = 0; row < result.rows.size(); ++row)
        ++marks[row_result(result, row)];
    std::vector<std::string> risks;
    for (Status const status : risk_statuses)
        if (!with_status(result, status).empty())
            risks.push_back(status_label(status));
    std::string const harmed = fmt::format("with harm ({})", fmt::join(risks, ", "));
    std::string text;
    for (auto const& [mark, state] : {std::pair{RowResult::ok, "survived"},
                                      {RowResult::fails, "failed"},
                                      {RowResult::undecided, "in doubt"},
                                      {RowResult::risk, harmed.c_str()},
                                      {RowResult::skipped, "not run"}})
        if (marks[mark] != 0)
            text += text.empty() ? fmt::format("{} {}", counted(marks[mark], "row"), state)
                                 : fmt::format(", {} {}", marks[mark], state);
    for (auto const& [state, title] : {std::pair{HeadroomRow::Result::failed, "no headroom"},
                                       {HeadroomRow::Result::risk, "at risk"}}) {
        std::vector<std::string_view> resources;
        for (HeadroomRow const& row : result.headroom)
            if (row.result == state)
                resources.push_back(row.resource.title);
        if (!resources.empty())
            text += fmt::format("; {}: {}", title, fmt::join(resources, ", "));
    }
    if (std::vector<std::string> const untested = untested_parts(result); !untested.empty())
        text += fmt::format("; not tested: {}", fmt::join(untested, ", "));
    return text + (result.is_stopped ? "; stopped early" : "");
}

std::vector<std::string> row_cells(Assessment const& result, std::size_t row)
{
    Row const& own = result.rows[row];
    if (own.runs == 0)
        return {"not run: " + own.skipped + own.gap};
    if (own.failure->severity == Severity::race)
        return {races_text(result, row)};
    std::vector<std::string> texts;
    for (std::size_t i = 0; i < shown_columns; ++i) {
        Cell const& cell = own.cells.at(i);
        std::string const share = fmt::format("{}/{}", cell.hits, own.runs);
        texts.push_back(cell.hits == 0 ? "-" : cell.is_harm ? share : "(" + share + ")");
    }
    texts[delay_column] = delay_range(own.cells[delay_column]);
    return texts;
}

std::string finding_sentence(Finding const& finding)
{
    Failure const& failure = all_failures()[finding.row];
    Recurrence const& found = finding.recurrence;
    if (failure.severity != Severity::race)
        return fmt::format("{} in {} runs of \"{}\"", finding.harm.what, share_text(found),
                           failure.title);
    return found.hits == 0
               ? fmt::format("{} in a race that is {}", finding.harm.what, timings_text(found))
               : fmt::format("{} in {} of a race", finding.harm.what, timings_text(found));
}

std::string accept_value(Harm const& harm)
{
    if (harm.cause.empty() && std::ranges::count(acceptable_harms, harm_name(harm)) == 0)
        return "";
    return (harm.cause.empty() ? harm_name(harm) : harm.cause) +
           (harm.subject_name().empty() ? "" : ":" + harm.subject_name());
}

std::string finding_details(Output const& output, Finding const& finding)
{
    Harm const& harm = finding.harm;
    std::string text =
        fmt::format("{}: {}\n", status_names.at(static_cast<std::size_t>(finding.status)),
                    finding_sentence(finding));
    if (!harm.cause.empty() || is_unexplained(harm))
        text += fmt::format("  cause: {}\n",
                            harm.attribution ? cause_title(*harm.attribution) : "unknown");
    if (auto const& compared = finding.comparison)
        text += fmt::format("  control: {} runs, against {}\n", share_text(compared->second),
                            share_text(compared->first));
    if (finding.remedy)
        text += fmt::format("  remedy: {}\n",
                            changes_text(output, output.result.remedies[*finding.remedy].changes));
    if (output.result.fails(finding) && !accept_value(harm).empty())
        text += fmt::format("  to accept it: --accept {}\n", shell_word(accept_value(harm)));
    if (std::string const file = output.file_of(finding.example); !file.empty())
        text += "  repeat: " + repeat_command(file, output.run_options) + "\n";
    return text;
}

std::vector<Advice> advice_of(Output const& output)
{
    Assessment const& result = output.result;
    std::vector<Advice> advice;
    for (Remedy const& remedy : result.remedies)
        advice.push_back(remedy_advice(output, remedy));
    auto const is_open = [&](Finding const& finding) {
        return !finding.remedy && (result.fails(finding) || finding.status == Status::undecided);
    };
    bool const has_searched = result.options.finds_remedies && !result.is_stopped;
    for (Finding const* finding :
         distinct_findings(result.fixed_passes ? result.remaining : result.findings, is_open)) {
        Harm const& harm = finding->harm;
        advice.push_back({fmt::format("{}: {}.",
                                      finding->status == Status::undecided ? "In doubt"
                                      : has_searched                       ? "No remedy was found"
                                                                           : "Failure",
                                      finding_sentence(*finding)),
                          harm.attribution
                              ? fmt::format("Cause: {}.", cause_title(*harm.attribution))
                          : is_unexplained(harm) ? "The cause is unknown."
                                                 : "",
                          accept_value(harm).empty()
                              ? ""
                              : "To accept it: --accept " + shell_word(accept_value(harm))});
    }
    return advice;
}

std::string column_legend(Assessment const& result)
{
    bool const has_parentheses = std::ranges::any_of(result.rows, [](Row const& row) {
        return std::any_of(row.cells.begin(), row.cells.begin() + delay_column,
                           [](Cell const& cell) { return cell.hits != 0 && !cell.is_harm; });
    });
    return has_parentheses ? "Cells count runs. ( ): normal for that failure, and no harm." : "";
}

std::string internal_error_note(Output const& output)
{
    auto const& error = output.result.internal_error;
    return !error
               ? ""
               : fmt::format("A run ended with a bug in Odradek, not in your cluster: {}. Please "
                             "report it, with {}",
                             error->text.substr(0, error->text.find('\n')),
                             output.file_of(error->scenario));
}

std::vector<std::string> scope_notes(Assessment const& result)
{
    std::vector<std::string> notes;
    if (!result.plan.reduction.empty())
        notes.push_back(result.plan.reduction);
    std::vector<std::string> unusual;
    for (SafeSetting const& setting : result.unusual)
        unusual.push_back(setting.text() + " of " + setting.place);
    if (!unusual.empty())
        notes.push_back(
            fmt::format("Unlike the usual safe settings: {}.", fmt::join(unusual, ", ")));
    kafka::ClusterSpec const& cluster = result.file.cluster;
    if (!cluster.brokers.racks.empty() && !cluster.controllers.combined &&
        (cluster.zookeeper ? cluster.zookeeper->racks : cluster.controllers.racks).empty())
        notes.emplace_back(
            "The metadata quorum has no racks, so it survives every zone's failure.");
    if (!result.plan.changes.empty())
        notes.push_back(fmt::format("Unlike the file: {}.", fmt::join(result.plan.changes, "; ")));
    return notes;
}

std::string remaining_risks_text(std::vector<Finding> const& findings)
{
    constexpr std::size_t max_risks = 3;
    std::vector<Finding const*> risks = distinct_findings(
        findings, [](Finding const& finding) { return finding.status >= Status::tuning; });
    std::ranges::stable_sort(risks, {}, [](Finding const* finding) { return finding->harm.kind; });
    std::vector<std::string> texts;
    texts.reserve(risks.size());
    for (Finding const* finding : risks)
        texts.push_back(finding_sentence(*finding) +
                        (finding->harm.cause.empty() ? "" : " (" + finding->harm.cause + ")"));
    return texts.empty()
               ? ""
               : fmt::format(" Even then, {}.", kafka::words::listed(texts, max_risks, ", and "));
}

std::vector<FixedNote> fixed_notes(Output const& output)
{
    Assessment const& result = output.result;
    std::vector<FixedNote> notes;
    if (result.fixed)
        notes.push_back({fmt::format("With {}, it {}: {}",
                                     result.remedies.size() == 1 ? "that change" : "these changes",
                                     !result.fixed_passes ? "was not assessed again before the stop"
                                     : *result.fixed_passes ? "passes"
                                                            : "does not pass yet",
                                     output.file_of(result.fixed)),
                         true});
    for (std::string const& doubt : result.open_doubts())
        notes.push_back({fmt::format("By hand, before it can pass: {}.", doubt)});
    auto const& patch = output.patch;
    bool const patch_passes =
        patch && patch->result && patch->result->exit_code() == ExitCode::held;
    if (std::string const risks = remaining_risks_text(result.remaining_risks);
        !risks.empty() && !patch_passes)  // Otherwise the patch's note has them.
        notes.push_back({risks.substr(1)});
    if (patch && !patch->file.empty())
        notes.push_back({"Patch your files: " + apply_command(*patch), true});
    for (std::string& note : patch_notes(output))
        notes.push_back({std::move(note)});
    for (Remedy const& precaution : result.precautions) {
        Advice const advice = remedy_advice(output, precaution);
        notes.push_back({fmt::format(
            "Optional: {} {}{}{}", advice.action, advice.evidence,
            precaution.is_partial ? " Other faults of that row still lose records." : "",
            precaution.prices.empty() ? "" : " " + advice.price)});
    }
    return notes;
}

}  // namespace odradek::cli::assess
