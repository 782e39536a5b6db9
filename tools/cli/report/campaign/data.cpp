// A sweep's result as data: JSON with what matters, CSV with everything.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/versions/version.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/report/campaign/error_path_output.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/search_output.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/cli/runner/campaign/test_details.h"
#include "tools/cli/runner/results/cause_counts.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/counts.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using kafka::ClientResult;

Json outcomes_json(std::vector<RunRecord const*> const& runs)
{
    Json json = Json::object();
    for (RunRecord const* run : runs) {
        std::string const name{to_string(run->outcome)};
        json[name] = json.value(name, 0) + 1;
    }
    return json;
}

// In how many runs something was seen that must be seen sometimes.
Json sometimes_json(std::vector<RunRecord const*> const& runs)
{
    Json json = Json::object();
    for (RunRecord const* run : runs)
        for (kafka::Finding const& each :
             from_source(run->result.findings, kafka::Finding::Source::sometimes))
            json[each.name] = json.value(each.name, 0) + (each.is_met() ? 1 : 0);
    return json;
}

Json variant_json(CampaignResult const& result, std::size_t part)
{
    Campaign const& campaign = *result.campaign;
    Variant const& variant = campaign.variant_of(campaign.parts()[part]);
    kafka::Scenario const& scenario = *variant.scenario;
    std::vector<RunRecord const*> const runs = result.of_part(part);
    Json json;
    json["file"] = campaign.sweep_of(campaign.parts()[part]).file;
    json["scenario"] = scenario.name;
    json["variant"] = scenario.variant;
    json["kafka"] = kafka::to_string(scenario.run.kafka);
    json["firstSeed"] = std::to_string(variant.first_seed);
    json["seeds"] = variant.seeds;
    json["runs"] = complete_count(runs);
    json["outcomes"] = outcomes_json(runs);
    json["causes"] = cause_counts_json(count_causes(runs));
    json["notices"] = Json::array();
    for (NoticeKind const& kind : notice_kinds(runs))
        json["notices"].push_back({{"name", kind.first.name},
                                   {"about", kind.first.about()},
                                   {"what", kind.first.what},
                                   {"untried", kind.first.is_doubt()},
                                   {"expected", kind.first.is_allowed()},
                                   {"firstSeed", std::to_string(kind.seed)},
                                   {"runs", kind.runs}});
    json["sometimes"] = sometimes_json(runs);
    json["lawsNeverTested"] = Json::array();
    for (TestedLaws::Law const& law : result.laws.of_part(part))
        if (!law.tested)
            json["lawsNeverTested"].push_back(law.name);
    return json;
}

Json failure_json(Campaign const& campaign, std::size_t part, RunRecord const& run)
{
    kafka::Scenario const& scenario = *campaign.variant_of(campaign.parts()[part]).scenario;
    Json json{{"scenario", scenario.name},
              {"variant", scenario.variant},
              {"seed", std::to_string(run.seed)},
              {"outcome", to_string(run.outcome)}};
    if (!run.error.empty())
        json["error"] = run.error;
    if (!run.divergence.empty())
        json["divergence"] = run.divergence;
    json["digest"] = run.result.digest;
    json["violations"] = violations_json(run);
    json["expectations"] = Json::array();
    for (kafka::Finding const& each : run.result.findings)
        if (each.is_unmet()) {
            json["expectations"].push_back({{"name", each.name}, {"detail", each.what}});
            if (auto const* const found = each.attribution.get())
                json["expectations"].back()["cause"] = cause_json(*found);
        }
    json["repeat"] = repeat_command(campaign, part, run);
    return json;
}

std::string client_cells(std::vector<ClientResult> const& clients)
{
    ClientSum sum;
    for (ClientResult const& client : clients)
        sum.add(client);
    std::string text = fmt::format(",{},{},{},{},{}", sum.sent, sum.acknowledged, sum.failed,
                                   sum.unknown, sum.consumed);
    if (sum.acknowledged == 0)
        text += ",,,";
    else
        text += fmt::format(",{},{},{}", sum.latency_avg_us(), sum.p99_us, sum.max_us);
    return text;
}
constexpr char const* client_columns =
    ",recordsSent,recordsAcknowledged,recordsFailed,recordsUnknown,recordsConsumed,latencyAvgUs,"
    "latencyP99Us,latencyMaxUs";

}  // namespace

std::string cause_cells(RunRecord const& run)
{
    std::vector<std::string> failing;
    std::vector<std::string_view> categories;
    std::vector<std::string> accepted;
    for (CauseCount const& each : count_causes({&run})) {
        if (!each.cause)
            continue;
        (each.accepted ? accepted : failing).push_back(each.name());
        if (!each.accepted)
            categories.push_back(category_name(*each.cause));
    }
    return fmt::format(",{},{},{}\n", fmt::join(failing, " "), fmt::join(categories, " "),
                       fmt::join(accepted, " "));
}

std::string campaign_json(CampaignResult const& result)
{
    Campaign const& campaign = *result.campaign;
    Json json;
    json["schema"] = "odradek/sweep-result/1";
    json["version"] = version;
    json["build"] = build;
    json["verdict"] = verdict_word(result.code);
    json["exitCode"] = static_cast<int>(result.code);
    if (result.shard != Shard{})
        json["shard"] = fmt::format("{}/{}", result.shard.number, result.shard.of);
    json["planned"] = result.planned_count();
    json["runs"] = result.run_count();
    json["variants"] = Json::array();
    json["failures"] = Json::array();
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        json["variants"].push_back(variant_json(result, part));
        if (campaign.has_programs())
            json["variants"].back()["errorPaths"] = error_path_json(result.error_paths(part));
        for (RunRecord const* run : result.of_part(part))
            if (has_failed(*run))
                json["failures"].push_back(failure_json(campaign, part, *run));
    }
    if (campaign.has_programs()) {
        if (auto const names = unchecked_programs(campaign); !names.empty())
            json["unchecked"] = names;
        json["results"] = Json::array();
        for (Report const& report : result.reports)
            for (RunRecord const& run : report.runs)
                json["results"].push_back(
                    test_result_json(*report.sweep->variants[run.variant].scenario, run));
    }
    if (campaign.is_guided())
        add_searches_json(json, result);
    Table const table = campaign_table(result);
    json["table"] = Json::array();
    for (TableRow const& row : table.rows)
        json["table"].push_back(table_row_json(table, row));
    json["findings"] = Json::array();
    for (Report const& report : result.reports)
        for (SweepFinding const& finding : report.findings)
            json["findings"].push_back({{"scenario", report.sweep->variants.front().scenario->name},
                                        {"name", finding.name},
                                        {"detail", finding.detail},
                                        {"violates", finding.violates}});
    json["lawsNeverTested"] = Json::array();
    for (TestedLaws::Law const& law : result.laws.of_all())
        if (!law.tested)
            json["lawsNeverTested"].push_back(law.name);
    json["repeat"] = result.repeat();
    return dump(json);
}

std::string campaign_csv(CampaignResult const& result)
{
    Campaign const& campaign = *result.campaign;
    if (campaign.is_guided())
        return searches_csv(result);
    std::string text = "file,scenario,variant,seed,outcome,violations,endNs,digest";
    auto const each = [](std::size_t from, std::size_t to, auto const& add) {
        std::for_each(run_counts.begin() + from, run_counts.begin() + to, add);
    };
    auto const name = [&](RunCount const& count) { text += fmt::format(",{}", count.name); };
    each(0, first_run_counts, name);
    text += client_columns;
    each(first_run_counts, run_counts.size(), name);
    text += ",recordsUnsettled,notices,recordsLost";
    bool const is_test = campaign.has_programs();
    text += is_test ? ",repeat,folder" : "";
    text += cause_columns;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        Campaign::Part const& which = campaign.parts()[part];
        kafka::Scenario const& scenario = *campaign.variant_of(which).scenario;
        std::string const head = fmt::format("{},{},{}", csv_cell(campaign.sweep_of(which).file),
                                             csv_cell(scenario.name), csv_cell(scenario.variant));
        for (RunRecord const* run : result.of_part(part)) {
            text += fmt::format("{},{},{},{},{},{}", head, run->seed, to_string(run->outcome),
                                csv_cell(violations_text({run})), run->result.end.ns,
                                run->result.digest);
            auto const value = [&](RunCount const& count) {
                text += fmt::format(",{}", run->result.*count.field);
            };
            each(0, first_run_counts, value);
            text += client_cells(run->result.clients);
            each(first_run_counts, run_counts.size(), value);
            ClientSum sum;
            for (ClientResult const& client : run->result.clients)
                sum.add(client);
            text +=
                fmt::format(",{},{},{}", sum.unsettled, csv_cell(deciding_notices(run->result)),
                            run->result.records ? std::to_string(run->result.records->lost) : "");
            if (is_test)
                text += fmt::format(",{},{}", repeat_name(test_details(*run).repeat),
                                    csv_cell(test_details(*run).folder));
            text += cause_cells(*run);
        }
    }
    return text;
}

}  // namespace odradek::cli
