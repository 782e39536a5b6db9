#include "tools/cli/real/comparison/real_json.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

#include <nlohmann/json.hpp>

#include "model/base/versions/version.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/real/comparison/compared_metrics.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

Json number_or_null(std::optional<std::int64_t> number)
{
    return number ? Json(*number) : Json(nullptr);
}

std::string_view unit_of(RunMetric::Is is)
{
    switch (is) {
    case RunMetric::Is::count:
        return "times";
    case RunMetric::Is::records:
    case RunMetric::Is::final_state:
        return "records";
    case RunMetric::Is::time:
    case RunMetric::Is::times:
        return "ns";
    }
    return "?";
}

Json figures_json(RealComparison const& sides)
{
    Json list = Json::array();
    for (ComparedMetric const& compared : compare_metrics(sides))
        list.push_back({
            {"about", compared.figure.about},
            {"name", compared.figure.name},
            {"unit", unit_of(compared.figure.is)},
            {"simulated", number_or_null(compared.simulated)},
            {"lowest", number_or_null(compared.lowest)},
            {"highest", number_or_null(compared.highest)},
            {"seeds", compared.seeds},
            {"real", compared.is_real ? Json(compared.figure.value) : Json(nullptr)},
            {"judged", compared.judged},
            {"outside", compared.outside},
        });
    return list;
}

Json match_json(RealComparison const& sides)
{
    SeedMatch const match = match_seeds(sides);
    Json differences = Json::array();
    for (ComparedMetric const& compared : match.differences)
        differences.push_back({{"about", compared.figure.about},
                               {"name", compared.figure.name},
                               {"simulated", compared.values[match.closest]},
                               {"real", compared.figure.value}});
    return {{"seeds", match.matching},
            {"closestSeed", sides.simulated[match.closest].record.seed},
            {"differences", differences}};
}

// The number of seeds with each outcome.
Json outcomes_json(std::vector<SimulatedRun> const& runs)
{
    Json json = Json::object();
    for (SimulatedRun const& run : runs) {
        std::string const outcome{to_string(run.record.outcome)};
        json[outcome] = json.value(outcome, 0) + 1;
    }
    return json;
}

}  // namespace

std::string comparison_json(RealComparison const& sides)
{
    kafka::Scenario const& scenario = *sides.scenario;
    ExitCode const code = code_of(sides);
    Json json;
    json["schema"] = "odradek/real/1";
    json["version"] = version;
    json["build"] = build;
    json["verdict"] = verdict_word(code);
    json["exitCode"] = static_cast<int>(code);
    json["scenario"] = scenario.name;
    json["variant"] = scenario.variant;
    json["kafka"] = kafka::to_string(scenario.run.kafka);
    json["release"] = sides.release;
    json["virtualTime"] = sides.real.virtual_time;
    json["brokers"] = scenario.cluster.brokers.count;
    json["controllers"] = scenario.cluster.controllers.count;
    json["durationNs"] = scenario.run.duration.ns;
    json["settleNs"] = scenario.run.settle.ns;
    json["seeds"] = outcomes_json(sides.simulated);
    json["figures"] = figures_json(sides);
    if (!sides.simulated.empty())
        json["match"] = match_json(sides);
    json["beganAfterNs"] = sides.real.began_after.ns;
    json["happened"] = Json::array();
    for (RealRun::TimelineEntry const& happening : sides.real.happened)
        json["happened"].push_back({{"atNs", happening.at.ns}, {"what", happening.what}});
    json["starts"] = Json::array();
    for (ServerStart const& start : sides.real.starts)
        json["starts"].push_back(
            {{"server", start.server}, {"atNs", start.at.ns}, {"tookNs", start.took.ns}});
    // Both have the fields of a run in `odradek/result/1`. The seed, digest and events are empty
    // for a run in real time.
    if (!sides.simulated.empty())
        json["simulated"] = run_json(sides.simulated.front().record, sides.repeat_simulated);
    json["real"] = run_json(sides.real.record, sides.repeat_real);
    json["repeat"] = sides.repeat_real;
    return dump(json);
}

}  // namespace odradek::cli
