// The JSON result; tools/manual/reference/explore.md describes its fields.
#include <nlohmann/json.hpp>

#include "tools/assess/explore/output/formats.h"
#include "tools/assess/explore/output/text.h"
#include "tools/assess/findings/result_output.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

namespace {

using nlohmann::ordered_json;

ordered_json explored_fault_json(Fault const& fault, FaultSpace const& space)
{
    std::vector<std::string> targets;
    for (std::size_t const server : fault.targets)
        targets.push_back(space.servers[server].selector);
    if (!fault.selector.empty())
        targets = {fault.selector};
    return {{"kind", name_of(fault.kind)},
            {"targets", targets},
            {"atNs", fault.at.ns},
            {"durationNs", fault.duration.ns},
            {"text", fault_text(fault)}};
}

ordered_json explored_finding_json(Finding const& finding, Exploration const& all)
{
    ordered_json json{{"category", name_of(category_of(finding.symptom)).key},
                      {"fails", fails_search(finding.symptom)},
                      {"confirmed", finding.confirmed},
                      {"attempts", finding.attempts},
                      {"result", finding.symptom.what},
                      {"recurrence", nullptr},
                      {"faults", ordered_json::array()},
                      {"topics", all.topics_of(finding)},
                      {"partitions", all.partitions_of(finding)},
                      {"classes", finding.classes},
                      {"file", null_if_empty(finding.file)},
                      {"reducedFile", null_if_empty(finding.reduced_file)},
                      {"remediesTried", finding.remedies_tried},
                      {"remedy", nullptr}};
    for (Fault const& fault : finding.confirmed ? finding.faults : finding.reduced_faults)
        json["faults"].push_back(explored_fault_json(fault, all.context.space));
    if (finding.recurrence.runs != 0)
        json["recurrence"] = recurrence_json(finding.recurrence);
    if (finding.symptom.attribution)
        json["cause"] = cause_json(*finding.symptom.attribution);
    constexpr std::array others{"not-searched", "none-found", "found"};
    if (auto const& remedy = finding.remedy)
        json["remedy"] = {{"change", remedy->change},
                          {"file", null_if_empty(remedy->file)},
                          {"operations", remedy->operations},
                          {"remainingFailures", remedy->remaining},
                          {"otherCombinations", others[static_cast<std::size_t>(remedy->others)]}};
    return json;
}

}  // namespace

std::string exploration_json(Exploration const& all, bool with_cost)
{
    ExitCode const code = all.exit_code();
    ordered_json json{{"schema", "odradek/explore/1"},
                      {"scenario", all.baseline.scenario.name},
                      {"seed", std::to_string(*all.baseline.scenario.run.seed)},
                      {"verdict", json_verdict(code)},
                      {"exitCode", static_cast<int>(code)},
                      {"maxFaults", all.context.max_faults},
                      {"faultsCovered", all.faults_covered()},
                      {"findings", ordered_json::array()},
                      {"causes", ordered_json::object()},
                      {"accepted", ordered_json::array()},
                      {"classes", ordered_json::array()},
                      {"covered", covered(all)},
                      {"notCovered", not_covered(all)},
                      {"gaps", all.gaps}};
    for (Finding const& finding : all.findings)
        json["findings"].push_back(explored_finding_json(finding, all));
    for (auto const& [name, findings] : all.findings_by_cause())
        json["causes"][name] = findings;
    for (auto const& [name, failure] : all.accepted) {
        json["accepted"].push_back({{"violations", failure.violations}, {"runs", failure.runs}});
        if (failure.cause)
            json["accepted"].back()["cause"] = cause_json(*failure.cause);
    }
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        json["classes"].push_back({{"settings", all.classes[i].description()},
                                   {"topics", all.classes[i].topics},
                                   {"partitions", all.classes[i].partitions},
                                   {"replicas", all.classes[i].full.replicas},
                                   {"afterOperations", all.classes[i].is_after_operations},
                                   {"faultsCovered", all.coverage[i].faults},
                                   {"runs", all.coverage[i].runs},
                                   {"pruned", all.coverage[i].pruned}});
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        if (auto const wider = all.coverage[i].covered_by)
            json["classes"][i]["coveredBy"] = *wider;
    if (SearchCost const& cost = *all.context.cost; with_cost)
        json["cost"] = {{"runs", cost.runs.load()},
                        {"events", cost.events + cost.cause_events},
                        {"causeEvents", cost.cause_events.load()}};
    return dump(json);
}

}  // namespace odradek::cli::explore
