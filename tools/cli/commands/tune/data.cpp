// The machine-readable output of `odradek tune`: JSON with every host, and CSV with a line per row.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/versions/version.h"
#include "tools/cli/commands/tune/table.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

double share(std::int64_t thousandths) { return static_cast<double>(thousandths) / 1000; }

Json row_json(Tuning const& tuning, TunedRow const& row)
{
    Json json;
    json["settings"] = Json::object();
    for (std::size_t i = 0; i < tuning.grid.keys.size(); ++i)
        if (!row.trial.values[i].empty())
            json["settings"][tuning.grid.keys[i]] = row.trial.values[i];
    if (!row.error.empty()) {
        json["error"] = row.error;
        return json;
    }
    json["recordsPerSecond"] = row.records_per_second;
    json["bytesPerSecond"] = row.bytes_per_second;
    json["latencyUs"] = {
        {"p50", row.p50_us}, {"p99", row.p99_us}, {"p999", row.p999_us}, {"max", row.max_us}};
    if (row.read_p50_us)
        json["endToEndUs"] = {{"p50", *row.read_p50_us}, {"p99", *row.read_p99_us}};
    if (row.cross_rack)
        json["crossRackBytes"] = {{"producing", row.cross_rack->producing},
                                  {"replication", row.cross_rack->replication},
                                  {"consuming", row.cross_rack->consuming},
                                  {"other", row.cross_rack->other}};
    json["bottleneck"] = row.bottleneck;
    if (!row.violated.empty())
        json["notKept"] = row.violated;
    json["hosts"] = Json::array();
    for (HostUse const& host : row.hosts)
        json["hosts"].push_back({{"name", host.name},
                                 {"cpu", share(host.cpu)},
                                 {"network", share(host.network)},
                                 {"disk", share(host.disk)},
                                 {"collections", host.collections},
                                 {"collectionsNs", host.paused.ns}});
    json["repeat"] = tuning.command(row);
    return json;
}

}  // namespace

std::string Tuning::command(TunedRow const& row) const
{
    std::string text = fmt::format("odradek run {} --seed {}{}", shell_word(file), seed, settings);
    for (std::string const& set : row.trial.sets)
        text += " --set " + shell_word(set);
    return text;
}

std::string tuning_json(Tuning const& tuning)
{
    Json json{{"schema", "odradek/tune/1"},
              {"scenario", tuning.scenario->name},
              {"variant", tuning.scenario->variant},
              {"kafka", kafka::to_string(tuning.scenario->run.kafka)},
              {"seed", std::to_string(tuning.seed)},
              {"rows", Json::array()}};
    for (TunedRow const& row : tuning.rows)
        json["rows"].push_back(row_json(tuning, row));
    return dump(json);
}

std::string tuning_csv(Tuning const& tuning)
{
    std::string text;
    for (std::string const& key : tuning.grid.keys)
        text += csv_cell(key) + ",";
    text += "recordsPerSecond,bytesPerSecond,latencyP50Us,latencyP99Us,latencyP999Us,latencyMaxUs,"
            "endToEndP50Us,endToEndP99Us,cpu,network,disk,bottleneck,notKept,error\n";
    for (TunedRow const& row : tuning.rows) {
        for (std::string const& value : row.trial.values)
            text += csv_cell(value) + ",";
        HostUse const peak = row.busiest();
        auto const optional = [](std::optional<std::int64_t> const& us) {
            return us ? std::to_string(*us) : std::string{};
        };
        text += fmt::format("{:.1f},{:.0f},{},{},{},{},{},{},{},{},{},{},{},{}\n",
                            row.records_per_second, row.bytes_per_second, row.p50_us, row.p99_us,
                            row.p999_us, row.max_us, optional(row.read_p50_us),
                            optional(row.read_p99_us), share(peak.cpu), share(peak.network),
                            share(peak.disk), csv_cell(row.bottleneck), csv_cell(row.violated),
                            csv_cell(row.error));
    }
    return text;
}

}  // namespace odradek::cli
