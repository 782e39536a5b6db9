#include "tools/cli/commands/tune/tuning.h"

#include <algorithm>
#include <cmath>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/versions/version.h"
#include "model/cluster/outcome/amount_text.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/tune/bottleneck.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using Is = TableColumn::Is;
using Better = TableColumn::Better;
using TunedColumns = std::vector<MetricColumn<TunedRow>>;

// The distinct names of the violated invariants.
std::string violated_invariants_text(kafka::RunResult const& result)
{
    std::vector<std::string> names;
    for (kafka::Finding const& violation :
         from_source(result.findings, kafka::Finding::Source::violation))
        if (!std::ranges::contains(names, violation.name))
            names.push_back(violation.name);
    return fmt::format("{}", fmt::join(names, ", "));
}

std::int64_t share_busy(kafka::MachineResult const& machine, std::string_view name)
{
    auto const part = std::ranges::find(machine.parts, name, &kafka::MachineResult::Part::name);
    return part != machine.parts.end() ? part->thousandths : 0;
}

double share(std::int64_t thousandths) { return static_cast<double>(thousandths) / 1000; }

// The columns that text and CSV share.
TunedColumns measured_columns()
{
    auto const latency = [](char const* name, char const* key, std::int64_t ClientSum::* us,
                            bool needs_consumer = false) {
        return MetricColumn<TunedRow>{
            {name, key, Is::time, Better::less}, [=](TunedRow const& row) {
                return needs_consumer && !row.has_consumer ? TableCell{} : row.clients.*us * 1000;
            }};
    };
    auto const use = [](char const* name, char const* key, std::int64_t HostUse::* resource) {
        return MetricColumn<TunedRow>{{name, key, Is::share},
                                      [=](TunedRow const& row) { return row.busiest.*resource; }};
    };
    return {{{"sent", "bytesPerSecond", Is::rate, Better::more},
             [](TunedRow const& row) { return std::int64_t{std::llrint(row.bytes_per_second)}; }},
            latency("p50", "latencyP50", &ClientSum::p50_us),
            latency("p99", "latencyP99", &ClientSum::p99_us),
            latency("p99.9", "latencyP999", &ClientSum::p999_us),
            latency("max", "latencyMax", &ClientSum::max_us),
            latency("e2e p50", "endToEndP50", &ClientSum::end_to_end_p50_us, true),
            latency("e2e p99", "endToEndP99", &ClientSum::end_to_end_p99_us, true),
            use("CPU", "cpu", &HostUse::cpu),
            use("net", "network", &HostUse::network),
            use("disk", "disk", &HostUse::disk)};
}

std::string tuned_row_notes(TunedRow const& row, std::string const& name, bool verbose,
                            Paint const& paint)
{
    if (!row.error.empty())
        return fmt::format("  {}: {}\n", name, paint.bad(sim::one_line(row.error)));
    std::string text = paragraph("  " + name + ":", 4, row.bottleneck);
    if (!row.violated.empty())
        text += "    " + paint.warning("violated: " + row.violated) + "\n";
    if (row.cross_rack)
        text += fmt::format("    between racks: producing {}, replication {}, consuming {}\n",
                            kafka::byte_text(row.cross_rack->producing),
                            kafka::byte_text(row.cross_rack->replication),
                            kafka::byte_text(row.cross_rack->consuming));
    if (!verbose)
        return text;
    for (HostUse const& host : row.hosts)
        text += fmt::format("    {:<16} CPU {:>3}%  network {:>3}%  disk {:>3}%\n",
                            sim::one_line(host.name), (host.cpu + 5) / 10, (host.network + 5) / 10,
                            (host.disk + 5) / 10);
    return text + "    " + row.repeat + "\n";
}

Json tuned_row_json(Comparison const& comparison, TunedRow const& row)
{
    Json json;
    json["settings"] = comparison.settings_json(row.index);
    if (!row.error.empty()) {
        json["error"] = row.error;
        return json;
    }
    ClientSum const& sum = row.clients;
    json["recordsPerSecond"] = row.records_per_second;
    json["bytesPerSecond"] = row.bytes_per_second;
    json["latencyUs"] = {
        {"p50", sum.p50_us}, {"p99", sum.p99_us}, {"p999", sum.p999_us}, {"max", sum.max_us}};
    if (row.has_consumer)
        json["endToEndUs"] = {{"p50", sum.end_to_end_p50_us}, {"p99", sum.end_to_end_p99_us}};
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
    json["repeat"] = row.repeat;
    return json;
}

}  // namespace

TunedRow::TunedRow(Comparison const& comparison, RunRecord const& run)
    : index(run.variant),
      repeat(comparison.command(index, run.seed)),
      error(run.error),
      violated(violated_invariants_text(run.result)),
      bottleneck(bottleneck_of(*comparison.sweep.variants[index].scenario, run.result)),
      cross_rack(run.result.cross_rack)
{
    for (kafka::ClientResult const& client : run.result.clients) {
        clients.add(client);
        has_consumer = has_consumer || client.reading;
        if (client.producer && client.sending > sim::Duration{}) {
            double const seconds = static_cast<double>(client.sending.ns) / 1e9;
            records_per_second += static_cast<double>(client.records_acknowledged) / seconds;
            bytes_per_second += static_cast<double>(client.bytes_acknowledged) / seconds;
        }
    }
    for (kafka::MachineResult const& machine : run.result.machines) {
        hosts.push_back({.name = machine.name,
                         .cpu = share_busy(machine, "cores"),
                         .network = std::max(share_busy(machine, "network in"),
                                             share_busy(machine, "network out")),
                         .disk = share_busy(machine, "disk"),
                         .collections = machine.use.collections,
                         .paused = machine.use.paused});
        // A client's name ends with its index, and may begin like a broker's.
        if (machine.name.starts_with("broker-") && !machine.name.ends_with(']'))
            for (auto const resource : {&HostUse::cpu, &HostUse::network, &HostUse::disk})
                busiest.*resource = std::max(busiest.*resource, hosts.back().*resource);
    }
}

std::string tuning_text(Comparison const& comparison, TunedRows const& rows, bool verbose,
                        Paint const& paint)
{
    // The keys of a cross product go into the title, which leaves room for the numbers.
    Grid const& grid = comparison.grid;
    auto const list = [](auto const& items) { return fmt::to_string(fmt::join(items, ", ")); };
    TunedColumns columns{{{grid.one_at_a_time ? "" : list(grid.keys), "configuration", Is::text},
                          [&](TunedRow const& row) {
                              return grid.one_at_a_time ? comparison.name(row.index)
                                                        : list(grid.trials[row.index].values);
                          }}};
    columns.append_range(measured_columns());
    TunedRows measured = rows;
    std::erase_if(measured, [](TunedRow const& row) { return !row.error.empty(); });
    Table table = comparison_table(measured, columns);
    table.compares_rows = false;  // Equal throughputs are a result too.
    std::string text = table_text(table);
    for (TunedRow const& row : rows)
        text += tuned_row_notes(row, comparison.name(row.index), verbose, paint);
    return text + "\n" +
           paragraph("  ", 2,
                     "Latencies run from send() to the acknowledgement, or end to end (e2e) to a "
                     "consumer. CPU, net and disk show the utilization of the busiest broker.");
}

std::string tuning_json(Comparison const& comparison, TunedRows const& rows)
{
    Json json{{"schema", "odradek/tune/1"},
              {"scenario", comparison.scenario.name},
              {"variant", comparison.scenario.variant},
              {"kafka", kafka::to_string(comparison.scenario.run.kafka)},
              {"seed", std::to_string(comparison.sweep.seed_of(0))},
              {"rows", Json::array()}};
    for (TunedRow const& row : rows)
        json["rows"].push_back(tuned_row_json(comparison, row));
    return dump(json);
}

std::string tuning_csv(Comparison const& comparison, TunedRows const& rows)
{
    TunedColumns columns;
    auto const add = [&](std::string const& key, std::function<TableCell(TunedRow const&)> cell) {
        columns.push_back({{"", key, Is::text}, std::move(cell)});
    };
    Grid const& grid = comparison.grid;
    for (std::size_t i = 0; i < grid.keys.size(); ++i)
        add(grid.keys[i], [&, i](TunedRow const& row) { return grid.trials[row.index].values[i]; });
    add("recordsPerSecond",
        [](TunedRow const& row) { return fmt::format("{:.1f}", row.records_per_second); });
    columns.append_range(measured_columns());
    add("bottleneck", &TunedRow::bottleneck);
    add("notKept", &TunedRow::violated);
    add("error", &TunedRow::error);
    return table_csv(comparison_table(rows, columns));
}

}  // namespace odradek::cli
