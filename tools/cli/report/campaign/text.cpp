#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/markdown.h"
#include "tools/cli/report/campaign/error_path_output.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/search_output.h"
#include "tools/cli/report/campaign/test_table.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/runner/results/cause_summary.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/result_numbers.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/runner/results/summary_table.h"
#include "tools/cli/runner/results/symptoms/symptom_output.h"
#include "tools/cli/runner/results/variants_table.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

// In lines. Rows of variants, the first failures and reasons for a verdict are never omitted.
constexpr std::size_t sweep_screen_height = 36;
constexpr std::size_t step_summary_height = 200;

std::string header(CampaignResult const& result, Paint const& paint)
{
    Campaign const& campaign = *result.campaign;
    std::string text = paint.strong(campaign.has_programs() ? "test" : "sweep") + "  " +
                       counted(campaign.sweeps().size(), "scenario") + ", " +
                       counted(campaign.parts().size(), "variant") + ", " +
                       campaign.count_text(campaign.run_count());
    if (campaign.is_guided())
        text += fmt::format(" of {} runs", campaign.runs_per_search());
    if (result.shard != Shard{})
        text += fmt::format("  shard {} of {}: {}", result.shard.number, result.shard.of,
                            result.campaign->count_text(result.planned_count()));
    return text + "\n\n";
}

void remove_column(Table& table, std::string_view key)
{
    auto const column = std::ranges::find(table.columns, key, &TableColumn::key);
    if (column == table.columns.end())
        return;
    for (TableRow& row : table.rows)
        row.cells.erase(row.cells.begin() + (column - table.columns.begin()));
    table.columns.erase(column);
}

// Omits the least important columns until the table fits the page in one block.
std::string narrow_table_text(Table table)
{
    std::string note;
    for (char const* const key : {"withoutOwner", "leaderless", "latencyMax", "runs", "rebalances",
                                  "latencyP50", "repeated", "acknowledged", "failed"}) {
        std::string const text = table_text(table);
        auto const column = std::ranges::find(table.columns, key, &TableColumn::key);
        if (text.find("\n\n") == text.size() - 2 || column == table.columns.end())
            break;
        remove_column(table, key);
        note = "  Add -v for more columns.\n";
    }
    std::string text = table_text(table);
    return text.insert(text.size() - 1, note);
}

std::string accepted_lines(CampaignResult const& result)
{
    std::string text;
    for (std::string const& line : accepted_cause_lines(result.records()))
        text += "  " + line + "\n";
    return text;
}

std::string rows(CampaignResult const& result, Paint const& paint)
{
    Campaign const& campaign = *result.campaign;
    TextRows cells;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        Variant const& variant = campaign.variant_of(campaign.parts()[part]);
        cells.push_back({title_of(variant), seeds_text(variant),
                         outcomes_text(result.of_part(part), result.planned[part], paint)});
    }
    return aligned_text(cells, "l") + accepted_lines(result);
}

// An explanation, and behind it a line more.
std::string explained(RunRecord const& run, std::string const& title, std::string const& more,
                      Paint const& paint)
{
    std::string text = explanation(run, title + ": ", paint);
    if (!text.empty())
        text.pop_back();  // Its empty line.
    return fmt::format("{}    {}\n\n", text, more);
}

std::string every_failure(CampaignResult const& result, Paint const& paint)
{
    Campaign const& campaign = *result.campaign;
    std::string text;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part)
        for (RunRecord const* run : result.of_part(part)) {
            std::size_t const number = campaign.run_of(part, run->seed);
            if (has_failed(*run))
                text += explained(*run, campaign.title(number),
                                  "repeat: " + campaign.command(number), paint);
        }
    return text;
}

// Of a single variant all that there is to notice, of many what has left them inconclusive.
std::string notices(CampaignResult const& result, Paint const& paint)
{
    Campaign const& campaign = *result.campaign;
    std::string text;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        std::string const whose = title_of(campaign.variant_of(campaign.parts()[part])) + ": ";
        text += notices_text(result.of_part(part), whose, paint, campaign.parts().size() > 1);
    }
    return text;
}

std::string all_failures_and_notices(CampaignResult const& result, Paint const& paint)
{
    if (result.campaign->is_guided())
        return every_search_failure(result, paint) +
               fit_on_screen({sweep_notice_section(result.reports, result.campaign->is_guided())},
                             0);
    return every_failure(result, paint) + notices(result, paint);
}

std::string failures_and_notices(CampaignResult const& result, std::size_t height,
                                 Paint const& paint)
{
    return fit_on_screen({result.campaign->is_guided()
                              ? search_failure_section(result, paint)
                              : sweep_failure_section(result.reports, paint),
                          sweep_notice_section(result.reports, result.campaign->is_guided())},
                         height);
}

std::string inconclusive_lines(CampaignResult const& result)
{
    std::string text;
    if (result.code == ExitCode::inconclusive && result.run_count() < result.planned_count())
        text += fmt::format("  {} of {} did not {}, so the {} cannot pass\n",
                            result.planned_count() - result.run_count(),
                            result.campaign->count_text(result.planned_count()),
                            result.campaign->is_guided() ? "finish" : "run",
                            result.campaign->has_programs() ? "test" : "sweep");
    // A table of error paths can be inconclusive although all of its runs passed.
    bool const has_inconclusive_run = std::ranges::any_of(result.reports, [](Report const& report) {
        return report.count(Outcome::inconclusive) != 0;
    });
    if (result.code == ExitCode::inconclusive && has_inconclusive_run &&
        has_few_inconclusive_runs(result, {1, 100}))
        text += "  at most 1% of the runs are inconclusive; --max-inconclusive 1% accepts that\n";
    return text;
}

std::string findings(CampaignResult const& result, Paint const& paint)
{
    std::string text;
    for (Report const& report : result.reports)
        for (SweepFinding const& finding : report.findings)
            if (finding.violates)
                text += fmt::format("  {}: {}: {}\n",
                                    sim::one_line(report.sweep->variants.front().scenario->name),
                                    paint.bad(finding.name), finding.detail);
    for (NeverReached const& each : never_reached(result))
        text += fmt::format("  {}: {}: {} {}\n", sim::one_line(each.scenario),
                            each.counts ? paint.warning(sim::one_line(each.name))
                                        : sim::one_line(each.name),
                            each.counts ? "never reached in" : "not reached so far in",
                            result.campaign->count_text(each.runs)) +
                (each.counts ? "    " + sim::one_line(each.detail) + "\n" : "");
    text += inconclusive_lines(result);
    return text.empty() ? text : text + "\n";
}

std::string numbers(CampaignResult const& result)
{
    Campaign const& campaign = *result.campaign;
    std::string text;
    if (campaign.is_on_real_kafka())  // Such a run does not count its faults.
        return text;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        std::string const about =
            numbers_text(result.of_part(part), campaign.variant_of(campaign.parts()[part]), false);
        if (campaign.parts().size() > 1 && !about.empty())
            text += fmt::format("  {}\n", title_of(campaign.variant_of(campaign.parts()[part])));
        text += about;
    }
    return text;
}

std::string summary(CampaignResult const& result, bool is_markdown = false)
{
    std::size_t const planned = result.planned_count();
    std::string text = result.campaign->count_text(result.run_count());
    if (result.run_count() < planned)
        text += fmt::format(" of {}", planned);
    if (auto const names = unchecked_programs(*result.campaign);
        !names.empty() && result.code == ExitCode::held) {
        std::string const list = fmt::format("{}", fmt::join(names, ", "));
        text.insert(0, fmt::format("but losses in {} were NOT CHECKED  ",
                                   is_markdown ? in_markdown(list) : list));
    }
    if (ErrorPathTable const table = result.error_paths(0);
        table.is_systematic && result.campaign->parts().size() == 1)
        return text + "  " + error_path_totals(table);
    std::vector<TestedLaws::Law> const laws = result.laws.of_all();
    auto const unused =
        static_cast<std::size_t>(std::ranges::count(laws, false, &TestedLaws::Law::tested));
    return text + "  " + totals_text(result.records(), unused, laws.size());
}

}  // namespace

std::vector<NeverReached> never_reached(CampaignResult const& result)
{
    std::vector<NeverReached> all;
    // A shard sees a part only; whether something was reached is known when they are merged.
    if (result.shard != Shard{})
        return all;
    for (Report const& report : result.reports)
        for (SweepFinding const& each : unreached(report))
            all.push_back({report.sweep->variants.front().scenario->name, each.name,
                           report.runs.size(), has_all_runs(*result.campaign, report),
                           each.detail});
    return all;
}

Table campaign_table(CampaignResult const& result)
{
    std::vector<VariantRuns> variants;
    for (std::size_t part = 0; part < result.campaign->parts().size(); ++part) {
        Campaign::Part const& which = result.campaign->parts()[part];
        Variant const& variant = result.campaign->variant_of(which);
        bool const is_known = result.campaign->sweeps().size() == 1;
        std::string const name = is_known ? variant_text(variant) : std::string{};
        variants.push_back(
            {name.empty() ? title_of(variant) : name, result.of_part(part), which.sweep});
    }
    if (result.campaign->is_guided())
        return search_table(variants);
    Table table = result.campaign->has_programs() ? test_table(variants) : variants_table(variants);
    if (result.campaign->is_on_real_kafka())  // Its results have no outages.
        for (char const* const key : {"leaderless", "unwritable"})
            remove_column(table, key);
    return table;
}

std::string campaign_text(CampaignResult const& result, bool verbose, Paint const& paint)
{
    bool const is_test = result.campaign->has_programs();
    bool const is_plain = !verbose && !is_test && !result.campaign->is_guided() &&
                          !result.campaign->is_on_real_kafka();
    std::string const footer = painted_verdict(result.code, paint) + "  " + summary(result) + "\n";
    Report const& first = result.reports.front();
    // `run` can make the same runs. Its summary of a single run needs more than a sweep stores.
    if (is_plain && result.reports.size() == 1 && result.shard == Shard{} &&
        result.planned_count() > 1)
        return summary_body(first, suggested_command(first, false), paint) +
               inconclusive_lines(result) + footer;
    Table const table = campaign_table(result);
    std::string text = header(result, paint);
    if (table.rows.size() > 1 && !verbose && !is_test)
        text += narrow_table_text(table);
    else if (verbose || result.campaign->is_guided())
        text += table_text(table);
    std::string end = findings(result, paint);
    if (verbose && !result.campaign->is_guided())
        end += numbers(result);
    else if (is_plain && result.campaign->parts().size() == 1)
        end += fit_on_screen({summary_table(first)}, sweep_screen_height / 4);
    if (is_test) {
        std::string symptoms;
        for (Report const& report : result.reports)
            symptoms += fit_on_screen({symptom_section(report, paint)}, sweep_screen_height,
                                      verbose ? Relevance::remark : Relevance::essential);
        text = symptoms + test_failures(result, verbose, paint) +
               (verbose || result.shard != Shard{} ? text : "") +
               (result.error_paths(0).is_systematic ? "" : rows(result, paint)) +
               test_coverage(result, verbose) + "\n";
    } else {
        text += rows(result, paint) + "\n";
        auto const used = static_cast<std::size_t>(std::ranges::count(text + end, '\n')) + 1;
        text += verbose
                    ? all_failures_and_notices(result, paint)
                    : failures_and_notices(
                          result, sweep_screen_height - std::min(used, sweep_screen_height), paint);
    }
    return text + end + footer;
}

std::string campaign_plan(CampaignResult const& nothing_done)
{
    Campaign const& campaign = *nothing_done.campaign;
    std::string text = header(nothing_done, Paint{});
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        Variant const& variant = campaign.variant_of(campaign.parts()[part]);
        text += fmt::format("  {}  {}  {}\n", title_of(variant), seeds_text(variant),
                            campaign.count_text(nothing_done.planned[part]));
    }
    return text;
}

std::string campaign_markdown(CampaignResult const& result)
{
    Campaign const& campaign = *result.campaign;
    std::string text = fmt::format("### {}: {}\n\n| scenario | seeds | |\n|---|---|---|\n",
                                   verdict_word(result.code), summary(result, true));
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        Variant const& variant = campaign.variant_of(campaign.parts()[part]);
        text += fmt::format(
            "| {} | {} | {} |\n", markdown_cell(in_markdown(title_of(variant))),
            seeds_text(variant).substr(5),
            markdown_text(outcomes_text(result.of_part(part), result.planned[part], Paint{})));
    }
    if (Table const table = campaign_table(result); !table.rows.empty())
        text += fmt::format("\n{}{}{}", markdown_text(table.title),
                            table.title.empty() ? "" : "\n\n", table_markdown(table));
    std::string const more =
        (campaign.has_programs()
             ? test_failures(result, false, Paint{}) + test_coverage(result, false)
             : failures_and_notices(result, step_summary_height, Paint{})) +
        accepted_lines(result) + findings(result, Paint{});
    std::string const fence = longer_than_any_in(more, 3);
    char const* const opening = campaign.has_programs() ? "<details open><summary>Details"
                                : result.code == ExitCode::held
                                    ? "<details><summary>Notices"
                                    : "<details open><summary>Failures and how to reproduce them";
    if (!more.empty())
        text +=
            fmt::format("\n{}</summary>\n\n{}\n{}{}\n\n</details>\n", opening, fence, more, fence);
    return text;
}

}  // namespace odradek::cli
