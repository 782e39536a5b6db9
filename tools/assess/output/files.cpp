// The scenario files that repeat the runs of an assessment, and its HTML report.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "tools/assess/findings/result_output.h"
#include "tools/assess/output/comparison.h"
#include "tools/assess/output/headroom_text.h"
#include "tools/assess/output/origins.h"
#include "tools/assess/output/reasons.h"
#include "tools/assess/output/sentences.h"
#include "tools/assess/output/symptom_text.h"
#include "tools/cli/report/written_reports.h"

namespace odradek::cli::assess {

void save_runs(Output& output, FindingFolder& folder)
{
    Assessment const& result = output.result;
    auto const save = [&](RunScenario const& run, std::string const& suffix) {
        using enum FindingFolder::Form;
        output.files.try_emplace(
            run, folder.save(*run, suffix, run == result.fixed ? concise : resolved));
    };
    auto const save_finding = [&](Finding const& finding, char const* prefix) {
        if (!output.files.contains(finding.example))
            save(finding.example, fmt::format("{}{}-{}", prefix, all_failures()[finding.row].name,
                                              harm_name(finding.harm)));
    };
    for (Row const& row : result.rows)
        for (std::size_t i = 0; i < columns.size(); ++i)
            if (RunScenario const& run = row.cells.at(i).example)
                save(run, fmt::format("{}-{}", row.failure->name, columns.at(i).name));
    for (Finding const& finding : result.findings)
        save_finding(finding, "");
    for (Remedy const& remedy : result.remedies)
        save_finding(remedy.finding, "partly-fixed-");
    for (Finding const& finding : result.remaining)
        save_finding(finding, "fixed-");
    if (output.patch && output.patch->result)
        output.patch->file =
            folder.write(folder.file_name("remedies.patch"), patch_file_text(output));
    if (result.internal_error)
        save(result.internal_error->scenario, "internal-error");
    if (result.fixed)
        save(result.fixed, "fixed");
    add_confirmation(output, save);
}

void write_run_reports(Output const& output, std::vector<ReportFile> const& files,
                       std::string const& command)
{
    Assessment const& result = output.result;
    report::ReportData data{
        .kind = "assess",
        .title = result.file.name,
        .command = command,
        .text = assessment_text(output, true, {}),
        .summary = {fmt::format("{}: {}.", verdict_word(result), verdict_sentence(result))}};
    for (std::string const& note : {internal_error_note(output), column_legend(result)})
        if (!note.empty())
            data.summary.push_back(note);
    data.summary.append_range(comparison_lines(result));
    data.summary.append_range(symptom_lines(result));
    for (auto const& [mark, reason] : shared_reasons(output))
        data.summary.push_back(fmt::format("[{}] {}", mark_of(mark), reason));
    for (int number = 0; Advice const& advice : advice_of(output))
        data.summary.push_back(
            fmt::format("{}. {} {} {}", ++number, advice.action, advice.evidence, advice.price));
    for (FixedNote const& note : fixed_notes(output))
        data.summary.push_back(note.text);
    for (auto const& notes :
         {risk_notes(output), assumption_notes(output, false), scope_notes(result)})
        data.summary.insert(data.summary.end(), notes.begin(), notes.end());

    std::vector<report::RunToRecord> runs;
    std::map<RunScenario, std::size_t> indexes;
    auto const index_of = [&](RunScenario const& run,
                              std::size_t row) -> std::optional<std::size_t> {
        if (!run || result.is_stopped)
            return {};
        if (indexes.try_emplace(run, runs.size()).second) {
            auto named = std::make_shared<kafka::Scenario>(*run);
            named->variant = result.rows[row].failure->title;
            runs.push_back({.scenario = std::move(named), .seed = run->run.seed.value_or(1)});
            if (auto const file = output.files.find(run); file != output.files.end())
                runs.back().command = repeat_command(file->second, output.run_options);
        }
        return indexes[run];
    };
    if (!result.findings.empty())  // The page opens with the first run.
        index_of(result.findings.front().example, result.findings.front().row);

    Table& table = data.tables.emplace_back(table_of_texts(heading(result), {"failure", "result"}));
    for (std::size_t i = 0; i < shown_columns; ++i)
        table.columns.push_back({columns.at(i).title, columns.at(i).key, TableColumn::Is::text});
    table.columns.push_back({"reason", "reason", TableColumn::Is::text});
    for (std::size_t i = 0; i < result.rows.size(); ++i) {
        Row const& row = result.rows[i];
        auto const worst = std::ranges::find(result.findings, i, &Finding::row);
        TableRow& line = table.rows.emplace_back(
            TableRow{{std::string{row.failure->title}, mark_of(row_result(result, i))}});
        line.cell_runs = {std::nullopt,
                          index_of(worst == result.findings.end() ? nullptr : worst->example, i)};
        std::vector<std::string> texts = row_cells(result, i);
        texts.resize(shown_columns);
        texts.push_back(row_reason(result, i));
        line.cells.insert(line.cells.end(), texts.begin(), texts.end());
        for (std::size_t column = 0; column < shown_columns; ++column)
            line.cell_runs.push_back(index_of(row.cells.at(column).example, i));
        line.cell_runs.emplace_back();
    }
    if (!result.headroom.empty()) {
        std::vector<char const*> titles{"result"};
        titles.append_range(headroom_titles);
        Table& headroom = data.tables.emplace_back(table_of_texts("Headroom", titles));
        for (HeadroomRow const& row : result.headroom) {
            TableRow& line = headroom.rows.emplace_back(TableRow{{mark_of(row_result(row))}});
            std::ranges::copy(headroom_cells(row), std::back_inserter(line.cells));
        }
    }
    report::write_reports(files, std::move(data), std::move(runs));
}

}  // namespace odradek::cli::assess
