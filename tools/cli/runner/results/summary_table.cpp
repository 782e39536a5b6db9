#include "tools/cli/runner/results/summary_table.h"

#include <algorithm>

#include <fmt/format.h>

#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/variants_table.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

// "6.3 ms", "430 ms", "8.2 s", "27.2 s".
std::string rounded_duration(std::int64_t ns)
{
    if (ns < 50'000)
        return ns == 0 ? "0" : "<0.1 ms";
    bool const in_seconds = ns >= 999'500'000;
    double const value = static_cast<double>(ns) / (in_seconds ? 1e9 : 1e6);
    return fmt::format("{:.{}f} {}", value, in_seconds || value < 9.95 ? 1 : 0,
                       in_seconds ? "s" : "ms");
}

void append_column(TextRows& rows, std::vector<std::string> const& cells)
{
    for (std::size_t i = 0; i < cells.size(); ++i)
        rows[i].push_back(cells[i]);
}

std::vector<std::string> workload_lines(Report const& report)
{
    std::vector<WorkloadSum> workloads;
    for (RunRecord const& run : report.runs)
        if (run.outcome != Outcome::broken)
            add_clients(workloads, run.result.clients);
    TextRows rows{
        {"workload", "sent", "acked", "failed", "unknown", "consumed", "p99 latency", "max"}};
    for (WorkloadSum const& workload : workloads) {
        if (!workload.producer && !workload.consumer)
            continue;
        ClientSum const& sum = workload.of;
        std::vector<std::string>& row = rows.emplace_back(1, workload.name);
        for (std::uint64_t const count : {sum.sent, sum.acknowledged, sum.failed, sum.unknown})
            row.push_back(workload.producer ? std::to_string(count) : "-");
        row.push_back(workload.consumer
                          ? std::to_string(sum.consumed) + (workload.external ? " fetched" : "")
                          : "-");
        for (std::int64_t const us : {sum.p99_us, sum.max_us})
            row.push_back(sum.acknowledged != 0 ? rounded_duration(us * 1000) : "-");
    }
    return rows.size() > 1 ? aligned_lines(rows, "lr") : std::vector<std::string>{};
}

// Details of a single run: its consumer groups, and the throughput of a performance scenario.
void add_run_rows(ScreenSection& section, kafka::RunResult const& result,
                  kafka::Scenario const& scenario)
{
    for (kafka::GroupResult const& group : result.groups)
        section.entries.push_back(
            {screen_lines(2, fmt::format("group {}: {}, longest {}", group.name,
                                         counted(group.rebalances, "rebalance"),
                                         rounded_duration(group.longest_rebalance.ns)))});
    if (result.machines.empty() &&
        std::find(scenario.tags.begin(), scenario.tags.end(), "performance") == scenario.tags.end())
        return;
    for (kafka::ClientResult const& client : result.clients)
        if (!client.perf_lines.empty())
            section.entries.push_back(
                {screen_lines(2, client.name + ": " + client.perf_lines.back())});
}

ScreenSection workloads_section(Report const& report)
{
    ScreenSection section{"row"};
    for (std::string const& line : workload_lines(report))
        section.entries.push_back({line, section.entries.size() < 2});
    if (report.runs.size() == 1)
        add_run_rows(section, report.runs.front().result, *report.sweep->variants.front().scenario);
    std::uint64_t faults = 0;
    std::uint64_t elections = 0;
    std::int64_t outage_ns = 0;
    for (RunRecord const& run : report.runs) {
        faults += run.result.faults;
        elections += run.result.elections;
        outage_ns = std::max(outage_ns, run.result.availability.outages.unwritable.longest.ns);
    }
    if (faults != 0 || elections != 0 || outage_ns != 0)
        section.entries.push_back(
            {fmt::format(
                 "  {}, {}{}\n", counted(faults, "fault"), counted(elections, "leader election"),
                 outage_ns == 0 ? "" : ", longest write outage " + rounded_duration(outage_ns)),
             true});
    return section;
}

// The title and the cells of the column with this key; empty if there is no such column.
std::vector<std::string> metric_column(Table const& table, std::string_view key)
{
    std::vector<std::string> cells;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        if (table.columns[i].key != key)
            continue;
        bool const is_time = table.columns[i].is == TableColumn::Is::time;
        cells.push_back(table.columns[i].name + (key.starts_with("latency") ? " latency" : ""));
        for (TableRow const& row : table.rows) {
            auto const* const value = std::get_if<std::int64_t>(&row.cells[i]);
            cells.push_back(value == nullptr ? "-"
                            : is_time        ? rounded_duration(*value)
                                             : std::to_string(*value));
        }
    }
    return cells;
}

// As many metrics as fit, beginning with those that distinguish the variants.
void append_metrics(TextRows& rows, Table const& table)
{
    for (bool const differing : {true, false})
        for (char const* key :
             {"resultsLost", "resultsDoubled", "doubled", "failed", "repeated", "withoutOwner",
              "unwritable", "latencyP99", "acknowledged", "rebalances", "latencyP50"}) {
            std::vector<std::string> const cells = metric_column(table, key);
            bool differs = false;
            bool has_value = false;
            for (std::size_t i = 1; i < cells.size(); ++i) {
                differs = differs || cells[i] != cells[1];
                has_value = has_value || (cells[i] != "0" && cells[i] != "-");
            }
            if (!has_value || differs != differing)
                continue;
            TextRows wider = rows;
            append_column(wider, cells);
            if (aligned_lines(wider, "llr").front().size() <= page_width + 1)
                rows = wider;
        }
}

ScreenSection variants_section(Report const& report)
{
    Table const table = variants_table(report);
    TextRows rows;
    rows.push_back({"variant", "result"});
    ScreenSection section{"variant", {{"", true}}};
    RunRecord const* const culprit = report.culprit();
    for (TableRow const& row : table.rows) {
        std::size_t const index = report.runs[*row.run].variant;
        Variant const& variant = report.sweep->variants[index];
        rows.push_back({short_variant_name(variant),
                        variant.seeds == 1
                            ? word(report.runs[*row.run], {})
                            : outcome_counts(report.of_variant(index), variant.seeds, {})});
        section.entries.push_back(
            {"", variant.seeds > 1 || index == (culprit != nullptr ? culprit->variant : 0)});
    }
    append_column(rows, metric_column(table, "lost"));
    append_metrics(rows, table);
    std::vector<std::string> const lines = aligned_lines(rows, "llr");
    for (std::size_t i = 0; i < lines.size(); ++i)
        section.entries[i].text = lines[i];
    return table.rows.empty() ? ScreenSection{} : section;
}

}  // namespace

std::string short_variant_name(Variant const& variant)
{
    constexpr std::size_t widest = 44;
    std::string name = variant_text(variant);
    if (name.size() <= widest)
        return name;
    // The end of the name has the value. Start at a UTF-8 character boundary.
    std::size_t begin = name.size() - widest + 8;
    while ((static_cast<unsigned char>(name[begin]) & 0xC0U) == 0x80U)
        ++begin;
    return fmt::format("#{} ...{}", variant.number, name.substr(begin));
}

ScreenSection summary_table(Report const& report)
{
    std::size_t const variants = report.sweep->variants.size();
    ScreenSection section = variants > 1 ? variants_section(report) : workloads_section(report);
    if (report.sweep->run_count() > variants && !section.entries.empty())
        section.entries.push_back(
            {"  Counts are totals and times are maximums over all seeds.\n", true});
    return section;
}

}  // namespace odradek::cli
