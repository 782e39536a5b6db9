// The result for programs: JSON (odradek/assess/1) and JUnit.
#include <algorithm>

#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/assess/findings/result_output.h"
#include "tools/assess/output/comparison.h"
#include "tools/assess/output/headroom_text.h"
#include "tools/assess/output/origins.h"
#include "tools/assess/output/reasons.h"
#include "tools/assess/output/sentences.h"
#include "tools/assess/plan/input_text.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/report/campaign/junit.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::assess {

namespace {

using Json = nlohmann::ordered_json;

Json row_json(Output const& output, std::size_t index)
{
    Row const& row = output.result.rows[index];
    Json json{{"name", row.failure->name},
              {"title", row.failure->title},
              {"result", json_result(row_result(output.result, index))},
              {"reason", null_if_empty(row.skipped + row.gap)},
              {"explanation", null_if_empty(row_reason(output.result, index))},
              {"runs", row.runs}};
    if (!output.result.options.symptom.empty())
        json["symptom"] = {{"runs", row.symptom_runs},
                           {"relatedRuns", row.related_runs},
                           {"max", row.worst_symptom.size},
                           {"lines", row.worst_symptom.lines}};
    for (std::size_t i = 0;
         i < columns.size() && row.runs != 0 && row.failure->severity != Severity::race; ++i) {
        Cell const& cell = row.cells.at(i);
        Json& own = json[columns.at(i).key];
        own = i == delay_column
                  ? Json{{"minNs", cell.least}, {"maxNs", cell.most}}
                  : Json{{"runs", cell.hits}, {"max", cell.most}, {"harm", cell.is_harm}};
        own["file"] = null_if_empty(output.file_of(cell.example));
    }
    return json;
}

Json change_json(Output const& output, SafeSetting const& change)
{
    Json json{{"key", change.key},
              {"from", null_if_empty(change.value)},
              {"to", null_if_empty(change.replacement)},
              {"place", change.place},
              {"pointer", change.pointer},
              {"location", null_if_empty(output.locate(change.pointer))},
              {"operation", null_if_empty(change.operation)}};
    if (output.sources)
        add_origin_members(json, place_change(*output.sources, change));
    return json;
}

Json headroom_json(Output const& /*output*/, HeadroomRow const& row)
{
    constexpr std::array results{"ok", "risk", "failed", "accepted", "unknown"};
    auto const percent = [](std::optional<std::int64_t> value) {
        return value ? Json(*value) : Json();
    };
    return {{"resource", row.resource.name},
            {"result", results.at(static_cast<std::size_t>(row.result))},
            {"broker", null_if_empty(row.broker)},
            {"now", percent(row.now)},
            {"withoutBroker", percent(row.without_broker)},
            {"withoutZone", percent(row.without_zone)},
            {"text", row.text}};
}

Json limits_json()
{
    Json limits = Json::object();
    for (std::string_view const resource : resource_names())
        limits[std::string{resource}] = limit_keys(resource);
    return limits;
}

template <class Item>
Json list_json(Output const& output, std::vector<Item> const& items,
               Json (*convert)(Output const&, Item const&))
{
    Json list = Json::array();
    for (Item const& item : items)
        list.push_back(convert(output, item));
    return list;
}

Json finding_json(Output const& output, Finding const& finding)
{
    Harm const& harm = finding.harm;
    auto const& compared = finding.comparison;
    return {{"row", all_failures()[finding.row].name},
            {"harm", harm_name(harm)},
            {"kind", harm.kind_name()},
            {"subject", null_if_empty(harm.subject_name())},
            {"name", null_if_empty(harm.name)},
            {"text", harm.what},
            {"cause", harm.attribution ? cause_json(*cause_of(harm)) : Json()},
            {"status", status_names.at(static_cast<std::size_t>(finding.status))},
            {"new", finding.is_new},
            {"recurrence", recurrence_json(finding.recurrence)},
            {"comparison", compared ? Json{{"own", recurrence_json(compared->first)},
                                           {"control", recurrence_json(compared->second)}}
                                    : Json()},
            {"settings", list_json(output, finding.settings, change_json)},
            {"exhaustion",
             finding.exhausted.empty() ? Json() : Json(finding.exhausted.begin()->second)},
            {"remedy", finding.remedy ? Json(*finding.remedy) : Json()},
            {"accept", null_if_empty(accept_value(harm))},
            {"file", null_if_empty(output.file_of(finding.example))}};
}

Json remedy_json(Output const& output, Remedy const& remedy)
{
    return {{"changes", list_json(output, remedy.changes, change_json)},
            {"alternative", list_json(output, remedy.alternative, change_json)},
            {"finding", finding_json(output, remedy.finding)},
            {"after", recurrence_json(remedy.after)},
            {"prices", remedy.prices},
            {"followUp", remedy.is_follow_up},
            {"partial", remedy.is_partial}};
}

Json patch_json(Output const& output)
{
    if (!output.patch)
        return {};
    Patch const& patch = *output.patch;
    Json json{{"file", null_if_empty(patch.file)},
              {"command", patch.file.empty() ? Json() : Json(apply_command(patch))},
              {"error", null_if_empty(patch.error)},
              {"verdict", patch.result ? Json(json_verdict(patch.result->exit_code())) : Json()}};
    for (char const* const list : {"changes", "manual", "remaining", "risks"})
        json[list] = Json::array();
    for (auto const& [setting, placement] : patch.changes) {
        Json change = change_json(output, setting);
        add_origin_members(change, placement);
        json[placement.obstacle.empty() ? "changes" : "manual"].push_back(std::move(change));
    }
    for (std::size_t row = 0; patch.result && row < patch.result->rows.size(); ++row)
        if (RowResult const found = row_result(*patch.result, row); found >= RowResult::risk)
            json[found == RowResult::risk ? "risks" : "remaining"].push_back(
                {{"row", patch.result->rows[row].failure->name},
                 {"explanation", row_reason(*patch.result, row)}});
    for (std::size_t i = 0; patch.result && i < patch.result->headroom.size(); ++i)
        if (HeadroomRow const& row = patch.result->headroom[i];
            row.result == HeadroomRow::Result::failed)
            json["remaining"].push_back({{"row", headroom_name}, {"explanation", row.text}});
    return json;
}

bool is_unavoidable_loss(Finding const& finding)
{
    return finding.harm.kind == kafka::FindingKind::lost &&
           (finding.status == Status::shared || finding.status == Status::rare);
}

}  // namespace

std::string assessment_json(Output const& output)
{
    Assessment const& result = output.result;
    ExitCode const code = result.exit_code();
    Json rows = Json::array();
    for (std::size_t i = 0; i < result.rows.size(); ++i)
        rows.push_back(row_json(output, i));
    Json fixed;
    if (result.fixed)
        fixed = {
            {"file", output.file_of(result.fixed)},
            {"passes", result.fixed_passes ? Json(*result.fixed_passes) : Json()},
            {"remaining", list_json(output, result.remaining, finding_json)},
            {"risks", list_json(output, result.remaining_risks, finding_json)},
            {"hasRemainingLoss", std::ranges::any_of(result.remaining_risks, is_unavoidable_loss)}};
    return dump(
        {{"schema", "odradek/assess/1"},
         {"scenario", result.file.name},
         {"verdict", json_verdict(code)},
         {"exitCode", static_cast<int>(code)},
         {"strict", result.options.is_strict},
         {"stopped", result.is_stopped},
         {"internalError", result.internal_error
                               ? Json{{"text", result.internal_error->text},
                                      {"file", output.file_of(result.internal_error->scenario)}}
                               : Json()},
         {"reference", comparison_json(result)},
         {"rows", rows},
         {"headroom", list_json(output, result.headroom, headroom_json)},
         {"limits", limits_json()},
         {"notTested", untested_parts(result)},
         {"findings", list_json(output, result.findings, finding_json)},
         {"remedies", list_json(output, result.remedies, remedy_json)},
         {"fixed", fixed},
         {"confirm", confirmation_json(output)},
         {"unusual", list_json(output, result.unusual, change_json)},
         {"patch", patch_json(output)},
         {"precautions", list_json(output, result.precautions, remedy_json)},
         {"assumptions", assumptions_json(output)},
         {"differences", output.differences},
         {"reduction", null_if_empty(result.plan.reduction)},
         {"raceReduction", null_if_empty(result.race_reduction)},
         {"changes", result.plan.changes},
         {"cost", {{"runs", output.workers.runs}, {"events", output.workers.events}}},
         {"input", input_text_of(result.file, result.options.states_disk_rate)}});
}

std::string assessment_junit(Output const& output, bool verbose)
{
    Assessment const& result = output.result;
    JunitSuite suite{
        "assess " + sim::one_line(result.file.name), {}, assessment_text(output, verbose, {})};
    for (std::size_t i = 0; i < result.rows.size(); ++i) {
        Row const& row = result.rows[i];
        RowResult const found = row_result(result, i);
        JunitCase& test = suite.cases.emplace_back(
            JunitCase{std::string{row.failure->title}, junit_status(found),
                      found == RowResult::fails ? "" : row.skipped + row.gap});
        for (Finding const& finding : result.findings)
            if (finding.row == i) {
                test.message = test.message.empty() ? finding_sentence(finding) : test.message;
                test.text += finding_details(output, finding);
            }
    }
    for (HeadroomRow const& row : result.headroom)
        suite.cases.push_back(
            {"headroom: " + std::string{row.resource.title}, junit_status(row_result(row)),
             row.regressions.empty() ? headroom_cells(row).back() : row.regressions.front()});
    if (result.internal_error)
        suite.cases.push_back(
            {internal_error_name, JunitCase::Status::failed, internal_error_note(output)});
    if (result.exit_code() != ExitCode::held &&
        std::ranges::count(suite.cases, JunitCase::Status::failed, &JunitCase::status) == 0)
        suite.cases.push_back({"the verdict", JunitCase::Status::failed, verdict_sentence(result)});
    return junit_xml({suite});
}

}  // namespace odradek::cli::assess
