#include "tools/cli/runner/results/summary.h"

#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/cluster/storage_check.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/screen.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/folders/data_storage.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/cause_summary.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/findings/failure_counts.h"
#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/headline.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/required_acls.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/result_numbers.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/results/section_output.h"
#include "tools/cli/runner/results/step_text.h"
#include "tools/cli/runner/results/summary_table.h"
#include "tools/cli/runner/results/symptoms/symptom_output.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

using SummaryRuns = std::vector<RunRecord const*>;

// Failures and notices are then counted by kind, instead of described run by run.
bool has_many_seeds(Report const& report)
{
    return report.sweep->run_count() > report.sweep->variants.size();
}

// Whether the run's violations are merely allowed, and so get one line each. A violation that the
// scenario requires is the point of that scenario, and is described in detail.
bool is_only_accepted(Report const& report, RunRecord const& run)
{
    return run.outcome == Outcome::expected && !has_failed(run) &&
           report.sweep->variants[run.variant].scenario->expect.require.empty();
}

// The run to describe in detail; null if no run has a failure or a required violation.
RunRecord const* featured_run(Report const& report)
{
    RunRecord const* featured = report.culprit();
    if (featured != nullptr && has_failed(*featured))
        return featured;
    for (RunRecord const& run : report.runs) {
        if (has_failed(run))
            return &run;
        if (featured == nullptr && run.outcome == Outcome::expected &&
            !is_only_accepted(report, run))
            featured = &run;
    }
    return featured;
}

// The index in explainable_findings() of the most harmful unexpected violation. An expected one is
// chosen only if the run passed, because it does not explain a failure.
std::optional<std::size_t> featured_violation(RunRecord const& run)
{
    kafka::Findings const all = explainable_findings(run);
    kafka::Findings by_harm = all;
    report::sort_by_harm(by_harm);
    for (kafka::Finding const& worst : by_harm)
        if (!worst.is_allowed() || run.outcome == Outcome::expected)
            for (std::size_t i = 0; i < all.size(); ++i)
                if (all[i].name == worst.name && all[i].acceptance == worst.acceptance)
                    return i;
    return std::nullopt;
}

bool has_answered_headline(Report const& report, RunRecord const& run)
{
    auto const index = run.symptom ? featured_violation(run) : std::nullopt;
    return index && is_answered(report, run, explainable_findings(run)[*index]);
}

// "acks=1, seed 7: ", or empty if there is only one run.
std::string run_prefix(Report const& report, std::size_t variant, std::uint64_t seed)
{
    Variant const& chosen = report.sweep->variants[variant];
    std::string text = report.sweep->variants.size() > 1 ? short_variant_name(chosen) : "";
    if (chosen.seeds > 1)
        text += fmt::format("{}seed {}", text.empty() ? "" : ", ", seed);
    return text.empty() ? text : text + ": ";
}

std::string first_few(std::vector<std::string> const& names)
{
    constexpr std::size_t shown = 4;
    std::string text;
    for (std::size_t i = 0; i < names.size() && i < shown; ++i)
        text += (i == 0 ? "" : ", ") + names[i];
    return names.size() > shown ? fmt::format("{} and {} more", text, names.size() - shown) : text;
}

// Unexpected violations and unmet expectations, then expected violations.
std::string violated_names(Report const& report, SummaryRuns const& runs)
{
    std::vector<BrokenLaw> const totals = broken_laws(runs);
    std::vector<std::string> failed;
    std::vector<std::string> expected;
    for (FailureCount const& kind : count_failures(runs)) {
        std::string name = kind.name;
        for (BrokenLaw const& total : totals)
            if (total.name == kind.name)
                name += " (" + counted(total.count, total.unit) + ")";
        for (kafka::Finding const& entry : kind.first->result.findings)
            if (entry.name == kind.name && entry.is_unmet() &&
                entry.source == kafka::Finding::Source::requirement)
                name = "missing required " + kind.name;
        (kind.expected ? expected : failed).push_back(name);
    }
    for (SweepFinding const& finding : report.findings)
        failed.push_back((finding.violates ? "missing required " : "not reached: ") + finding.name);
    // After the word "inconclusive", a name without a label would read as its reason.
    if (expected.empty() || (failed.empty() && report.code != ExitCode::inconclusive))
        return first_few(failed) + first_few(expected);
    return first_few(failed) + (failed.empty() ? "" : "; ") + "expected: " + first_few(expected);
}

// The kinds of harm of the runs that pass.
std::string harm_names(SummaryRuns const& runs)
{
    std::set<kafka::FindingKind> kinds;
    for (RunRecord const* run : runs)
        for (kafka::Finding const& finding :
             from_source(run->result.findings, kafka::Finding::Source::balance))
            if (run->outcome == Outcome::held && !finding.is_harmless() && !finding.is_allowed())
                kinds.insert(finding.kind);
    std::vector<std::string> names;
    for (kafka::FindingKind const kind : kinds)
        names.emplace_back(row_of(kind).name);
    return first_few(names);
}

// Empty if consumers lost nothing that the log has.
std::string consumer_loss(SummaryRuns const& runs)
{
    std::uint64_t records = 0;
    std::size_t affected = 0;
    for (RunRecord const* run : runs) {
        std::uint64_t const before = records;
        for (kafka::Finding const& finding : run->result.findings)
            records += kafka::is_consumer_loss(finding) ? finding.count : 0;
        affected += records != before ? 1 : 0;
    }
    return records == 0 ? ""
                        : fmt::format("Consumers lost {} in {} of {}. ", counted(records, "record"),
                                      affected, counted(runs.size(), "run"));
}

// Uses the record accounts, so it does not depend on the invariants that the scenario checks.
std::string total_loss(SummaryRuns const& runs)
{
    kafka::check::RecordAccount total;
    std::size_t checked = 0;
    std::size_t affected = 0;
    for (RunRecord const* run : runs)
        if (run->result.records) {
            total += *run->result.records;
            ++checked;
            affected += run->result.records->lost + run->result.records->unreadable != 0;
        }
    if (checked == 0)
        return "Records were not checked for loss.";
    std::string const by_consumers = consumer_loss(runs);
    std::string text = by_consumers;
    text += affected != 0          ? counted(total.lost, "acknowledged record") + " lost"
            : by_consumers.empty() ? "No acknowledged record was lost"
                                   : "The log lost no acknowledged record";
    if (total.unreadable != 0)
        text += fmt::format(" and {} unreadable", total.unreadable);
    text +=
        (affected == 0 ? " in " : fmt::format(" in {} of ", affected)) + counted(checked, "run");
    if (checked != runs.size())
        text += "; " + counted(runs.size() - checked, "more run") + " not checked";
    return text + ".";
}

std::string verdict_lines(Report const& report, SummaryRuns const& runs, Paint const& paint)
{
    std::size_t const planned = report.sweep->run_count();
    bool const single = planned == 1 && runs.size() == 1;
    auto const outcome = [&](Paint const& with) {
        return single ? run_word(report, *runs.front(), with) : outcome_counts(runs, planned, with);
    };
    std::string const variant =
        report.sweep->variants.size() == 1 ? short_variant_name(report.sweep->variants[0]) : "";
    std::string const plain = outcome({});
    std::string line = (variant.empty() ? "" : variant + "  ") + plain;
    for (std::string const& names :
         {violated_names(report, runs), single ? deciding_notices(runs.front()->result) : "",
          report.code == ExitCode::held ? harm_names(runs) : ""})
        line += names.empty() ? "" : "  " + names;
    std::string headline = single ? report::headline_of(*runs.front()) : total_loss(runs);
    if (single && runs.front()->outcome == Outcome::held && report.findings.empty() &&
        !has_harm(*runs.front()))
        line += "  " + std::exchange(headline, {});
    // Color is added after wrapping, so that it does not move line breaks.
    std::string text = screen_lines(2, line, 4);
    if (std::size_t const at = text.find(plain, variant.size() + 2); at != std::string::npos)
        text.replace(at, plain.size(), outcome(paint));

    if (!headline.empty() && !(single && (report::has_defining_headline(*runs.front()) ||
                                          has_answered_headline(report, *runs.front()))))
        text += screen_lines(2, headline);
    for (RunRecord const* run : runs)
        if (!run->result.inconclusive_because.empty() && !has_many_seeds(report))
            return text + screen_lines(2, run_prefix(report, run->variant, run->seed) +
                                              run->result.inconclusive_because);
    return text;
}

// Shows the delays of the run with the longest one. A violation takes priority for the space,
// unless delays can explain it: most work failed, or no fault was injected (one sentence only).
void show_delays(ScreenSection& section, Report const& report)
{
    RunRecord const* const featured = featured_run(report);
    if (report.runs.empty())
        return;
    if (featured != nullptr &&
        std::ranges::any_of(featured->result.findings, [](auto const& entry) {
            return entry.is_violation() && entry.name != "work-mostly-fails";
        })) {
        if (auto const delays = notable_delays(featured->result);
            featured->result.faults == 0 && !delays.empty() &&
            !is_in_symptom(*featured, delay_key(*delays.front().workload)))
            section.entries.push_back({screen_lines(2, delay_sentence(delays.front())),
                                       Relevance::detail,
                                       "delay of " + delays.front().workload->name});
        return;
    }
    RunRecord const& run = *std::ranges::max_element(report.runs, {}, [](RunRecord const& entry) {
        ChosenDelay const chosen = featured_delay(entry.result);
        return chosen.delay != nullptr ? chosen.delay->total() : sim::Duration{};
    });
    section.entries.append_range(
        delay_entries(run.result, run_prefix(report, run.variant, run.seed),
                      [&](kafka::WorkloadDelays const& workload) {
                          return !has_many_seeds(report) && is_in_symptom(run, delay_key(workload));
                      }));
}

// Violations that the scenario allows by name, with the cause that was found for them.
void show_allowed_causes(ScreenSection& section, Report const& report)
{
    std::set<std::string> seen;
    for (RunRecord const& run : report.runs)
        for (kafka::Finding const& violation :
             from_source(run.result.findings, kafka::Finding::Source::violation))
            if (auto const* const found = violation.attribution.get();
                found != nullptr && is_only_accepted(report, run) && !found->cause.allowed &&
                !is_answered(report, run, violation) && seen.insert(found->cause.name).second)
                section.entries.push_back(
                    {screen_lines(2, fmt::format("accepted: {}; cause: {}", found->invariant,
                                                 found->cause.name)),
                     Relevance::important, found->cause.name});
}

bool has_failed_sends(SummaryRuns const& runs, std::string const& workload)
{
    return std::ranges::any_of(runs.front()->result.clients,
                               [&](kafka::ClientResult const& client) {
                                   return client.workload == workload &&
                                          client.records_failed + client.records_unknown != 0;
                               });
}

// The first notice of each kind is preferred. Omitted kinds are listed by name.
void show_notices(ScreenSection& section, Report const& report)
{
    std::set<std::string> seen;
    std::vector<ScreenEntry> repeated;
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v) {
        SummaryRuns const runs = report.of_variant(v);
        for (NoticeKind const& kind : notice_kinds(runs)) {
            Remark const& notice = kind.first;
            // A step that no run has reached is among the failures.
            if ((runs.size() == 1 && is_in_symptom(*runs.front(), notice.what)) ||
                (notice.kind == kafka::FindingKind::unreached && runs.size() == 1 &&
                 !report.findings.empty()) ||
                (report.sweep->run_count() == 1 && notice.is_in_headline))
                continue;
            std::string text = run_prefix(report, v, kind.seed) + notice.what;
            if (notice.is_allowed())
                text += " (expected)";
            bool const first = seen.insert(notice.name + (kind.decides() ? "!" : "")).second;
            Relevance const relevance =
                kind.decides() || (notice.step && notice.is_doubt())
                    ? Relevance::essential
                    : notice.relevance.value_or(notice_relevance(notice.name));
            bool const is_needed =
                repeated.size() < 2 && (notice.step || notice.relevance == Relevance::harm ||
                                        has_failed_sends(runs, notice.about()));
            (first ? section.entries : repeated)
                .push_back({screen_lines(2, text, 4),
                            first ? relevance : std::min(relevance, important_if(is_needed)),
                            notice.name});
        }
    }
    section.entries.insert(section.entries.end(), repeated.begin(), repeated.end());
}

ScreenSection verdict_section(Report const& report, SummaryRuns const& runs, Paint const& paint)
{
    ScreenSection section{"notice", {{verdict_lines(report, runs, paint), Relevance::essential}}};
    if (report.sweep->run_count() == 1 && runs.size() == 1 &&
        report::has_defining_headline(*runs.front()) &&
        !has_answered_headline(report, *runs.front()))
        section.entries.push_back(
            {screen_lines(2, report::headline_of(*runs.front())), Relevance::remark});
    for (std::string const& line : accepted_cause_lines(runs))
        section.entries.push_back({screen_lines(2, line), Relevance::important});
    show_allowed_causes(section, report);
    show_delays(section, report);
    if (has_many_seeds(report))
        std::ranges::copy(sweep_notice_section({&report, 1}).entries,
                          std::back_inserter(section.entries));
    else
        show_notices(section, report);
    auto const add_names = [&](char const* title, std::vector<std::string> const& names) {
        if (!names.empty())
            section.entries.push_back(
                {screen_lines(2, title + first_few(names)), Relevance::important});
    };
    std::vector<std::string> missed;
    for (SweepFinding const& finding : unreached(report))
        missed.push_back(finding.name);
    if (runs.size() < report.sweep->run_count())  // Afterwards, report.findings lists these.
        add_names("not reached so far: ", missed);
    if (runs.empty())
        return section;
    add_names("expectations with nothing to check: ", untested_states(runs));
    if (std::string const checked = outcome_digest_text(runs); !checked.empty())
        section.entries.push_back({checked.substr(2), Relevance::important});
    return section;
}

std::string missing_record_lines(kafka::Finding const& violation)
{
    constexpr std::size_t max_shown = 3;
    std::string list;
    for (std::size_t i = 0; i < std::min(violation.missing.size(), max_shown); ++i) {
        auto const& record = violation.missing[i];
        list += (i == 0 ? "missing: " : ", ") + record.name +
                (record.key ? " (key " + *record.key + ")" : "");
    }
    if (violation.missing.size() > max_shown)
        list += ", and more under missingRecords in result.json";
    return list.empty() ? "" : screen_lines(4, list);
}

std::string violation_lines(Report const& report, RunRecord const& run,
                            kafka::Finding const& violation, bool in_detail)
{
    std::string text =
        screen_lines(2, run_prefix(report, run.variant, run.seed) + violation.name +
                            (violation.partition.empty() ? "" : ", " + violation.partition) +
                            extent_text(violation.count, violation.unit) +
                            (violation.is_allowed() ? " (expected)" : ""));
    if (in_detail)
        text += screen_lines(4, violation.what) + missing_record_lines(violation);
    auto const* const found = violation.attribution.get();
    if (found == nullptr)
        return text;
    kafka::explain::Cause const& cause = found->cause;
    bool const needs_title = !in_detail && cause.kind != kafka::explain::Cause::Kind::known_bug &&
                             cause.kind != kafka::explain::Cause::Kind::client_bug &&
                             !cause.title.empty() && cause.pointer.empty();
    text += screen_lines(
        4, "cause: " + cause_title(*found) + (needs_title ? ": " + cause.title : "") +
               (needs_title && !cause.settings.empty()
                    ? fmt::format(" (see {})", fmt::join(kafka::split(cause.settings, ' '), ", "))
                    : ""));
    if (in_detail)
        text += screen_lines(4, cause_description(found->cause));
    else if (!violation.is_allowed() && !found->cause.workaround.empty())
        text += screen_lines(4, workaround_sentence(found->cause));
    if (std::string const others = other_causes_text(*found); !others.empty())
        text += screen_lines(4, others);
    if (!violation.is_allowed() && can_be_allowed(found->cause))
        text += fmt::format("    to allow it, add to expect.allow:{}{}\n",
                            in_detail ? "\n      " : " ", allow_text(*found));
    return text;
}

// The featured violation, and one violation for every other cause.
void show_violations(ScreenSection& section, Report const& report, RunRecord const& featured,
                     bool in_detail)
{
    std::set<std::string> causes;
    kafka::Findings const all = explainable_findings(featured);
    if (auto const index = featured_violation(featured);
        index && all[*index].is_violation() && !is_answered(report, featured, all[*index])) {
        section.entries.push_back(
            {violation_lines(report, featured, all[*index], in_detail), Relevance::essential});
        causes.insert(all[*index].cause);
        causes.erase("");
    }
    std::size_t total = 0;
    for (RunRecord const& run : report.runs) {
        for (kafka::Finding const& violation : run.result.findings)
            total += violation.is_violation() && !is_answered(report, run, violation) ? 1 : 0;
        if (!has_failed(run))
            continue;
        for (kafka::Finding const& violation :
             from_source(run.result.findings, kafka::Finding::Source::violation))
            if (auto const* const found = violation.attribution.get();
                found != nullptr && !violation.is_allowed() &&
                !is_answered(report, run, violation) && causes.insert(found->cause.name).second)
                section.entries.push_back(
                    {violation_lines(report, run, violation, false),
                     important_if(is_known_bug(*found) || causes.size() <= 2),
                     fmt::format("{} ({})", found->invariant, found->cause.name)});
    }
    if (std::size_t const shown = section.entries.size(); total > shown)
        section.entries.push_back(
            {fmt::format("  {} not shown\n",
                         counted(total - shown, shown == 0 ? "violation" : "more violation")),
             Relevance::important});
}

ScreenSection cause_section(Report const& report, bool in_detail, Paint const& paint)
{
    ScreenSection section = has_many_seeds(report) ? sweep_failure_section({&report, 1}, paint)
                                                   : ScreenSection{"failure"};
    bool first = true;
    auto const add_unmet = [&](std::string const& text) {
        section.entries.push_back({screen_lines(2, text), section.entries.empty()
                                                              ? Relevance::essential
                                                              : important_if(first)});
        first = false;
    };
    if (RunRecord const* const run = featured_run(report);
        run != nullptr && section.entries.empty()) {
        show_violations(section, report, *run, in_detail);
        std::string const prefix = run_prefix(report, run->variant, run->seed);
        for (kafka::Finding const& entry : run->result.findings)
            if (entry.is_unmet()) {
                add_unmet(prefix + entry.name + unmet_text(entry) + ": " + entry.what);
                if (std::string const name = slowest_workload(report, *run, entry); !name.empty())
                    section.entries.back().text +=
                        screen_lines(4, "slowest workload: " + name +
                                            (run->result.delays ? "; add -v for its waits" : ""));
                if (auto const* const found = entry.attribution.get())
                    for (kafka::explain::Cause const& cause : found->causes())
                        section.entries.back().text +=
                            screen_lines(4, "cause: " + cause_title(cause));
            }
        section.entries.push_back(
            {internal_failure_text(*run, prefix, paint), Relevance::essential});
    }
    for (SweepFinding const& finding : report.findings)
        add_unmet(finding.name + ": " + finding.detail);
    return section;
}

std::vector<ScreenSection> summary_sections(Report const& report, SummaryRuns const& runs,
                                            bool in_detail, Paint const& paint)
{
    std::vector<ScreenSection> sections{symptom_section(report, paint),
                                        verdict_section(report, runs, paint),
                                        cause_section(report, in_detail, paint)};
    if (has_many_seeds(report) && !sections.back().entries.empty()) {
        // The failures of a sweep come between its verdict and its notices.
        ScreenSection notices = sections[1];
        notices.entries.erase(notices.entries.begin());
        sections[1].entries.resize(1);
        sections.push_back(std::move(notices));
    }
    if (runs.size() == 1)
        sections.push_back(step_section(runs.front()->result));
    sections.push_back(summary_table(report));
    if (runs.size() == 1)
        sections.push_back(section_summaries(runs.front()->result.sections));
    yield_to_symptom(std::span{sections}.subspan(1), report);
    return sections;
}

}  // namespace

std::string suggested_command(Report const& report, bool traced)
{
    if (report.runs.empty())
        return {};
    RunRecord const* const featured = featured_run(report);
    RunRecord const& run = featured != nullptr ? *featured : report.runs.front();
    if (run.outcome == Outcome::broken || !run.divergence.empty())
        return {};
    std::string const repeat = report.sweep->command(report.sweep->run_of(run.variant, run.seed));
    std::optional<std::size_t> const index = featured_violation(run);
    if (featured == nullptr && report.runs.size() > 1)
        return repeat;
    if (!index && traced)
        return repeat + " --report html=report.html";
    // `explain` accepts options such as --until only inside a quoted `run` command.
    std::string command =
        "odradek explain " + (report.sweep->options.empty()
                                  ? repeat.substr(repeat.find(' ', repeat.find(' ') + 1) + 1)
                                  : shell_word(repeat));
    if (!index)
        return command;
    kafka::Findings const all = explainable_findings(run);
    std::string const& name = all[*index].name;
    if (name == kafka::storage_mismatch && !has_plugin_options(*report.sweep))
        return {};
    if (all.size() > 1)
        command +=
            " --violation " + (choose_finding(all, {}, name) == index ? shell_word(name)
                                                                      : std::to_string(*index + 1));
    return command;
}

std::string summary_body(Report const& report, std::string const& next, Paint const& paint)
{
    constexpr std::ptrdiff_t max_lines = 23;  // The verdict follows.
    SummaryRuns runs;
    for (RunRecord const& run : report.runs)
        runs.push_back(&run);
    std::string const header = result_header(report, paint) + "\n";
    std::string const command = next.empty() ? "" : "  next: " + next + "\n";
    std::ptrdiff_t const height = max_lines - std::ranges::count(header + command, '\n');
    std::string body;
    // A failure's details go before any important entry does.
    for (auto const& [in_detail, kept] : {std::pair{true, Relevance::important},
                                          {false, Relevance::important},
                                          {false, Relevance::essential}}) {
        body = fit_on_screen(summary_sections(report, runs, in_detail, paint),
                             static_cast<std::size_t>(height), kept);
        if (std::ranges::count(body, '\n') <= height)
            break;
    }
    // Essential entries always stay, so only the blank lines between them can still go.
    for (std::size_t blank = 0; std::ranges::count(body, '\n') > height &&
                                (blank = body.rfind("\n\n")) != std::string::npos;)
        body.erase(blank, 1);
    std::ptrdiff_t const spare = next.empty() ? 0 : height - std::ranges::count(body, '\n');
    return header + body + (spare > 0 ? "  Add -v for the full result.\n" : "") + command +
           (spare > 1 ? "\n" : "");
}

std::string run_summary(Report const& report, std::string const& next, Paint const& paint)
{
    return summary_body(report, next, paint) + result_footer(report, paint);
}

void print_run_result(Report const& report, OutputArguments const& arguments, bool traced)
{
    Paint const paint{shows_color(arguments.color, stdout)};
    if (arguments.format == "json")
        fmt::print("{}", report_json(report));
    else if (arguments.verbose)
        fmt::print("{}", report_text(report, true, paint));
    else
        fmt::print("{}", run_summary(report, suggested_command(report, traced), paint));
    for (RunRecord const& run : report.runs)
        if (run.result.external && run.result.external->required_acls && arguments.format != "json")
            fmt::print("{}", required_acls_text(required_acl_commands(run.result)));
    std::fflush(stdout);
    for (RunRecord const& run : report.runs)
        if (!run.storage_failure.empty())
            fmt::print(
                stderr,
                "odradek: {}; the result is valid, but the files of the run are incomplete\n",
                run.storage_failure);
}

}  // namespace odradek::cli
