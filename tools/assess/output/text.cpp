// The result for a terminal, and for a pull request.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"
#include "tools/assess/output/comparison.h"
#include "tools/assess/output/headroom_text.h"
#include "tools/assess/output/origins.h"
#include "tools/assess/output/reasons.h"
#include "tools/assess/output/sentences.h"
#include "tools/assess/output/symptom_text.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/markdown.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/screen.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/result_text.h"

namespace odradek::cli::assess {

namespace {

constexpr std::ptrdiff_t assessment_height = 50;
constexpr std::ptrdiff_t min_advice_height = 14;  // Below the tables, however long they are.

std::string table_lines(Output const& output, Paint const& paint)
{
    constexpr std::size_t table_width = 96;
    constexpr std::array<std::size_t, shown_columns> widths{7, 12, 10, 9, 9, 7, 0};
    Assessment const& result = output.result;
    auto const line = [&](RowResult mark, std::string_view title,
                          std::vector<std::string> const& cells) {
        std::string text = fmt::format("{}{:<31}", terminal_mark(mark, paint), title);
        for (std::size_t i = 0; i < cells.size(); ++i)
            text += i + 1 == cells.size() ? sim::one_line(cells[i])
                                          : fmt::format("{:<{}} ", cells[i], widths.at(i) - 1);
        return text + "\n";
    };
    std::vector<std::string> titles;
    for (std::size_t i = 0; i < shown_columns; ++i)
        titles.emplace_back(columns.at(i).title);
    std::string text = line(RowResult::skipped, "failure", titles);
    for (std::size_t row = 0; row < result.rows.size(); ++row) {
        Failure const& failure = *result.rows[row].failure;
        bool const is_foreign = output.is_imported && failure.severity == Severity::own &&
                                !result.rows[row].skipped.empty();
        if (is_foreign ||
            (!result.options.only.empty() && !result.options.only.contains(failure.name)))
            continue;
        text += line(row_result(result, row), failure.title, row_cells(result, row));
        if (std::string const reason = unshared_row_reason(result, row); !reason.empty())
            text += paragraph("       ", 9, sim::one_line(reason), table_width);
    }
    std::string const legend = column_legend(result);
    text += legend.empty() ? "" : screen_lines(5, legend);
    std::string shared;
    for (auto const& [mark, reason] : shared_reasons(output))
        shared += terminal_mark(mark, paint) +
                  paragraph("", mark_width, sim::one_line(reason), table_width).substr(mark_width);
    return text + (shared.empty() ? "" : "\n" + shared);
}

// A row without figures has its text in their place.
std::string headroom_lines(Assessment const& result, Paint const& paint)
{
    constexpr std::size_t table_width = 96;
    if (result.headroom.empty())
        return "";
    auto const figures = [](auto const& cells) {
        return fmt::format("{:<7}{:<18}{:<16}", cells[1], cells[2], cells[3]);
    };
    std::string text = fmt::format("     {:<23}{}{}\n", headroom_titles.front(),
                                   figures(headroom_titles), headroom_titles.back());
    for (HeadroomRow const& row : result.headroom) {
        RowResult const mark = row_result(row);
        std::vector<std::string> cells = headroom_cells(row);
        // Resources that lack the same input share a line.
        auto const shares_line = [&](HeadroomRow const& other) {
            return &other == &row || (mark == RowResult::skipped && other.text == row.text &&
                                      row.broker.empty() && other.broker.empty());
        };
        if (&*std::ranges::find_if(result.headroom, shares_line) != &row)
            continue;
        for (HeadroomRow const& other : result.headroom)
            if (&other != &row && shares_line(other))
                cells.front() += fmt::format(", {}", other.resource.title);
        std::string const start =
            fmt::format("{:<22} {}", cells.front(), row.now ? figures(cells) : "");
        std::string const limit = sim::one_line(cells.back());
        text += terminal_mark(mark, paint);
        if (mark_width + start.size() + limit.size() <= table_width)
            text += start + limit + "\n";
        else
            text += start.substr(0, start.find_last_not_of(' ') + 1) + "\n" +
                    paragraph("       ", 9, limit, table_width);
    }
    return text + "\n";
}

std::string titled_lines(std::vector<std::string> const& lines, Paint const& paint)
{
    std::string text;
    for (std::string const& line : lines)
        text += text.empty() ? paint.strong(screen_lines(0, line, SIZE_MAX))
                             : screen_lines(2, line, SIZE_MAX);
    return text.empty() ? text : text + "\n";
}

// Only the first `detailed` entries have their evidence and price.
std::string advice_lines(std::vector<Advice> const& advice, std::size_t detailed)
{
    std::string text;
    for (std::size_t i = 0; i < advice.size(); ++i) {
        text += paragraph(fmt::format("{}. ", i + 1), 3, sim::one_line(advice[i].action));
        std::string const details =
            advice[i].evidence + (advice[i].evidence.empty() ? "" : " ") + advice[i].price;
        if (i < detailed && !details.empty())
            text += paragraph("   ", 3, sim::one_line(details));
    }
    return text;
}

std::string repeat_line(Output const& output)
{
    Assessment const& result = output.result;
    RunScenario example;
    if (!result.findings.empty())
        example = deciding_findings(result, result.findings.front().row).front()->example;
    for (Row const& row : result.rows)
        if (!example && row.failure->severity == Severity::single)
            example = row.cells[delay_column].example;
    std::string const file = output.file_of(example);
    return file.empty() ? "" : "Repeat a cell: " + repeat_command(file, output.run_options) + "\n";
}

}  // namespace

std::string assessment_text(Output const& output, bool verbose, Paint const& paint)
{
    Assessment const& result = output.result;
    bool const has_only_headroom =
        result.options.only.size() == 1 && result.options.only.contains(headroom_name);
    std::string const top = fmt::format(
        "{}\n\n{}{}{}", paint.strong(sim::one_line(heading(result))),
        titled_lines(comparison_lines(result), paint) + titled_lines(symptom_lines(result), paint),
        has_only_headroom ? "" : table_lines(output, paint) + "\n", headroom_lines(result, paint));
    std::string bottom;
    if (result.internal_error)
        bottom += screen_lines(0, internal_error_note(output), SIZE_MAX);
    for (std::string const& note : scope_notes(result))
        bottom += screen_lines(0, note, SIZE_MAX);
    if (verbose && !result.race_reduction.empty())
        bottom += screen_lines(0, "Rare races: " + result.race_reduction, SIZE_MAX);
    for (std::size_t i = 0; verbose && i < result.findings.size(); ++i)
        bottom += finding_details(output, result.findings[i]);
    bottom += fmt::format("{}{}{}  {}\n", repeat_line(output), confirmation_text(output),
                          painted_verdict(result.exit_code(), paint), verdict_sentence(result));

    // Every remedy is named. To fit the screen, the risks go first, and then the remedies' details.
    std::vector<Advice> const advice = advice_of(output);
    std::vector<std::string> const risks = risk_notes(output);
    std::string fixed;
    for (FixedNote const& note : fixed_notes(output))
        fixed += note.has_command ? sim::one_line(note.text) + "\n"
                                  : screen_lines(0, note.text, SIZE_MAX);
    // These are never shortened, so they must not displace the details.
    std::string assumptions;
    for (std::string const& note : assumption_notes(output, verbose))
        assumptions += screen_lines(0, note, SIZE_MAX);
    std::ptrdiff_t const height =
        std::max(assessment_height, std::ranges::count(top, '\n') + min_advice_height) +
        std::ranges::count(assumptions, '\n') +
        (output.patch ? std::ranges::count(fixed, '\n') : 0);
    for (std::size_t omitted = 0;; ++omitted) {
        std::size_t const shown = advice.size() + risks.size() - omitted;
        std::string text = top + advice_lines(advice, shown) + fixed;
        for (std::size_t i = 0; i + omitted < risks.size(); ++i)
            text += screen_lines(0, risks[i], SIZE_MAX);
        if (omitted != 0)
            text += fmt::format("-v shows the details of all {}.\n",
                                counted(result.findings.size(), "finding"));
        text += assumptions + bottom;
        if (verbose || shown == 0 || std::ranges::count(text, '\n') <= height)
            return text;
    }
}

std::string assessment_markdown(Output const& output, bool verbose)
{
    Assessment const& result = output.result;
    std::string text =
        fmt::format("### {}: {}\n\n{}.\n\n", verdict_word(result), markdown_text(heading(result)),
                    markdown_text(verdict_sentence(result)));
    for (auto const& lines : {comparison_lines(result), symptom_lines(result)})
        for (std::string const& line : lines)
            text += markdown_text(line) + "\n\n";
    for (auto const& [mark, reason] : shared_reasons(output))
        text += fmt::format("**{}** {}\n\n", mark_of(mark), markdown_text(reason));
    text += "| failure | result |";
    for (std::size_t i = 0; i < shown_columns; ++i)
        text += fmt::format(" {} |", columns.at(i).title);
    text += " reason |\n|---|---|---|---|---|---|---|---|---|---|\n";
    for (std::size_t row = 0; row < result.rows.size(); ++row) {
        std::vector<std::string> cells = row_cells(result, row);
        cells.resize(shown_columns);
        cells.push_back(unshared_row_reason(result, row));
        std::ranges::transform(cells, cells.begin(), markdown_text);
        text += fmt::format("| {} | {} | {} |\n", result.rows[row].failure->title,
                            markdown_mark(row_result(result, row)), fmt::join(cells, " | "));
    }
    if (!result.headroom.empty())
        text += fmt::format("\n| result | {} |\n|---|---|---|---|---|---|\n",
                            fmt::join(headroom_titles, " | "));
    for (HeadroomRow const& row : result.headroom) {
        std::vector<std::string> cells = headroom_cells(row);
        std::ranges::transform(cells, cells.begin(), markdown_text);
        text +=
            fmt::format("| {} | {} |\n", markdown_mark(row_result(row)), fmt::join(cells, " | "));
    }
    for (std::string const& note : {column_legend(result), internal_error_note(output)})
        text += note.empty() ? "" : "\n" + markdown_text(note) + "\n";
    text += "\n";
    for (int number = 0; Advice const& advice : advice_of(output))
        text += fmt::format("{}. **{}** {}\n", ++number, markdown_text(advice.action),
                            markdown_text(advice.evidence + " " + advice.price));
    for (FixedNote const& note : fixed_notes(output))
        text += "\n" + markdown_text(note.text) + "\n";
    text += "\n";
    for (auto const& notes :
         {risk_notes(output), assumption_notes(output, verbose), scope_notes(result)})
        for (std::string const& note : notes)
            text += "- " + markdown_text(note) + "\n";
    return text + confirmation_markdown(output);
}

}  // namespace odradek::cli::assess
