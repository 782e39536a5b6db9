// The scenario files and the HTML report of the findings.
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/assess/explore/output/formats.h"
#include "tools/assess/explore/output/text.h"
#include "tools/assess/findings/result_output.h"
#include "tools/cli/report/written_reports.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli::explore {

namespace {

// One for each step of a scenario with the finding's faults.
std::vector<std::string> step_notes(kafka::Scenario const& scenario, Finding const& finding)
{
    if (!finding.is_searched())
        return {};
    std::vector<std::string> notes;
    for (Fault const& fault : finding.faults)
        notes.push_back(fault_text(fault));
    notes.resize(scenario.timeline.size(), "tells --real which data the power loss discards");
    return notes;
}

}  // namespace

void save_findings(Exploration& all, FindingFolder& folder)
{
    std::map<Category, int> numbers;
    for (Finding& finding : all.findings) {
        Category const category = category_of(finding.symptom);
        int const number = ++numbers[category];
        auto const save = [&](kafka::Scenario scenario, char const* suffix, std::string note) {
            using enum FindingFolder::Form;
            scenario.description = fmt::format("{}, {}.", finding_title(finding), note);
            // The concise form takes time to find.
            return folder.save(scenario,
                               fmt::format("{}-{}{}", name_of(category).key, number, suffix),
                               all.context.runner->must_stop() ? resolved : concise,
                               step_notes(scenario, finding));
        };
        if (finding.confirmed)
            finding.file = save(finding.full.scenario, "", "found by odradek explore");
        if (finding.is_searched())
            finding.reduced_file = save(finding.reduced, "-reduced", "reduced to one partition");
        if (finding.remedy)
            finding.remedy->file =
                save(finding.remedy->scenario, "-fixed", "prevented by " + finding.remedy->change);
    }
}

void write_finding_reports(Exploration const& all, std::vector<ReportFile> const& files,
                           std::string const& command)
{
    constexpr std::size_t max_runs = 6;
    auto const [code, sentence] = search_verdict(all);
    report::ReportData data{.kind = "explore",
                            .title = all.baseline.scenario.name,
                            .command = command,
                            .text = exploration_text(all, true, Paint{}),
                            .summary = {fmt::format("{}: {}.", verdict_word(code), sentence)}};
    for (CategoryName const& name : categories)
        data.summary.push_back(
            fmt::format("{}: {}.", name.title, category_summary(all, name.category)));
    Table findings = table_of_texts(
        "Findings", {"finding", "faults", "prevented by", "result", "cause", "recurs"});
    std::vector<report::RunToRecord> runs;
    for (Finding const& finding : all.findings) {
        std::vector<std::string> faults;
        for (Fault const& fault : finding.faults)
            faults.push_back(fmt::format("{} {}", name_of(fault.kind), fault.target_text));
        findings.rows.push_back(
            {{finding_title(finding), fmt::to_string(fmt::join(faults, "; ")),
              finding.remedy ? finding.remedy->change : "", finding.symptom.what,
              finding.symptom.cause, recurrence_text(finding)}});
        if (finding.remedy)
            data.summary.push_back(finding_title(finding) + ": " + remedy_sentence(finding));
        if (!finding.confirmed || runs.size() == max_runs || all.context.runner->must_stop())
            continue;
        findings.rows.back().run = runs.size();
        auto scenario = std::make_shared<kafka::Scenario>(finding.full.scenario);
        scenario->variant = finding_title(finding);
        runs.push_back({.scenario = std::move(scenario), .seed = finding.full.run.seed});
    }
    if (!findings.rows.empty())
        data.tables.push_back(std::move(findings));
    Table& coverage = data.tables.emplace_back(table_of_texts("Coverage", {"status", "scope"}));
    for (auto const& [status, items] : {std::pair{"gap", all.gaps},
                                        {"accepted", accepted_lines(all)},
                                        {"covered", covered(all)},
                                        {"not covered", not_covered(all)}})
        for (std::string const& item : items)
            coverage.rows.push_back({{std::string{status}, item}});
    report::write_reports(files, std::move(data), std::move(runs));
}

}  // namespace odradek::cli::explore
