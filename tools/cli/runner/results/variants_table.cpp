#include "tools/cli/runner/results/variants_table.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/client_sum.h"

namespace odradek::cli {

namespace {

using Is = TableColumn::Is;
using Better = TableColumn::Better;

constexpr std::string_view bound_key_prefix = "bound:";

// The totals over a variant's runs. A `has_` flag is false if no run provided those values.
struct VariantAggregates {
    ClientSum clients;
    bool has_record_counts{false};
    kafka::check::RecordAccount records;
    sim::Duration leaderless{};
    sim::Duration unwritable{};
    bool has_groups{false};
    GroupTotals groups;

    void add(RunRecord const& run)
    {
        for (kafka::ClientResult const& client : run.result.clients)
            clients.add(client);
        if (run.result.records) {
            has_record_counts = true;
            records += *run.result.records;
        }
        kafka::OutageResult const& outages = run.result.availability.outages;
        leaderless = std::max(leaderless, outages.leaderless.longest);
        unwritable = std::max(unwritable, outages.unwritable.longest);
        if (std::optional<GroupTotals> const totals = group_totals(run)) {
            has_groups = true;
            groups.has_pipelines |= totals->has_pipelines;
            groups.results_lost += totals->results_lost;
            groups.results_doubled += totals->results_doubled;
            groups.rebalances += totals->rebalances;
            groups.repeated += totals->repeated;
            groups.without_owner = std::max(groups.without_owner, totals->without_owner);
        }
    }
};

struct VariantMetrics {
    std::size_t runs{0};
    VariantAggregates sums;
};

TableCell count_cell(std::uint64_t value) { return static_cast<std::int64_t>(value); }

TableCell latency_cell(VariantMetrics const& row, std::int64_t us)
{
    return row.sums.clients.acknowledged == 0 ? TableCell{} : TableCell{us * 1000};
}

TableCell record_count_cell(VariantMetrics const& row, std::uint64_t value)
{
    return row.sums.has_record_counts ? count_cell(value) : TableCell{};
}

TableCell group_cell(VariantMetrics const& row, std::int64_t value)
{
    return row.sums.has_groups ? TableCell{value} : TableCell{};
}

struct MetricColumn {
    TableColumn column;
    TableCell (*cell)(VariantMetrics const&);
};

std::array<MetricColumn, 13> const& metric_columns()
{
    static std::array<MetricColumn, 13> const all{{
        {{"runs", "runs", Is::count, Better::neither},
         [](VariantMetrics const& row) { return count_cell(row.runs); }},
        {{"acked", "acknowledged", Is::count, Better::more},
         [](VariantMetrics const& row) { return count_cell(row.sums.clients.acknowledged); }},
        {{"failed", "failed", Is::count, Better::less},
         [](VariantMetrics const& row) { return count_cell(row.sums.clients.failed); }},
        {{"lost", "lost", Is::count, Better::less},
         [](VariantMetrics const& row) { return record_count_cell(row, row.sums.records.lost); }},
        {{"duplicated", "doubled", Is::count, Better::less},
         [](VariantMetrics const& row) {
             return record_count_cell(row, row.sums.records.duplicated);
         }},
        {{"p50", "latencyP50", Is::time, Better::less},
         [](VariantMetrics const& row) { return latency_cell(row, row.sums.clients.p50_us); }},
        {{"p99", "latencyP99", Is::time, Better::less},
         [](VariantMetrics const& row) { return latency_cell(row, row.sums.clients.p99_us); }},
        {{"max", "latencyMax", Is::time, Better::less},
         [](VariantMetrics const& row) { return latency_cell(row, row.sums.clients.max_us); }},
        {{"no leader", "leaderless", Is::time, Better::less},
         [](VariantMetrics const& row) { return TableCell{row.sums.leaderless.ns}; }},
        {{"not writable", "unwritable", Is::time, Better::less},
         [](VariantMetrics const& row) { return TableCell{row.sums.unwritable.ns}; }},
        {{"rebalances", "rebalances", Is::count, Better::less},
         [](VariantMetrics const& row) {
             return group_cell(row, static_cast<std::int64_t>(row.sums.groups.rebalances));
         }},
        {{"unassigned", "withoutOwner", Is::time, Better::less},
         [](VariantMetrics const& row) {
             return group_cell(row, row.sums.groups.without_owner.ns);
         }},
        {{"processed twice", "repeated", Is::count, Better::less},
         [](VariantMetrics const& row) {
             return group_cell(row, static_cast<std::int64_t>(row.sums.groups.repeated));
         }},
    }};
    return all;
}

// For a pipeline these two matter most, so they come first.
void add_pipeline_columns(Table& table, std::vector<VariantAggregates> const& rows)
{
    if (std::none_of(rows.begin(), rows.end(),
                     [](VariantAggregates const& sums) { return sums.groups.has_pipelines; }))
        return;
    table.columns.insert(
        table.columns.begin() + 1,
        {TableColumn{"results lost", "resultsLost", Is::count, Better::less},
         TableColumn{"results duplicated", "resultsDoubled", Is::count, Better::less}});
    for (std::size_t i = 0; i < rows.size(); ++i) {
        auto const cell = [&](std::uint64_t count) {
            return rows[i].groups.has_pipelines ? count_cell(count) : TableCell{};
        };
        std::vector<TableCell>& cells = table.rows[i].cells;
        cells.insert(cells.begin() + 1,
                     {cell(rows[i].groups.results_lost), cell(rows[i].groups.results_doubled)});
    }
}

// Appends the column if the table lacks it.
std::size_t bound_column(Table& table, BoundedMetric const& metric)
{
    std::string key = std::string{bound_key_prefix} + metric.name;
    std::ranges::replace(key, ' ', ':');
    key += metric.value.unit == kafka::Quantity::Unit::duration ? ":" : "";  // Before the unit.
    auto const index = static_cast<std::size_t>(
        std::ranges::find(table.columns, key, &TableColumn::key) - table.columns.begin());
    if (index < table.columns.size())
        return index;
    table.columns.push_back(
        {sim::one_line(metric.name), key,
         metric.value.unit == kafka::Quantity::Unit::duration ? Is::time : Is::count,
         metric.is_more_better ? Better::more : Better::less});
    for (TableRow& row : table.rows)
        row.cells.emplace_back();
    return index;
}

}  // namespace

void add_bound_columns(Table& table, std::vector<VariantRuns const*> const& rows)
{
    for (std::size_t row = 0; row < rows.size(); ++row)
        for (RunRecord const* run : rows[row]->runs)
            for (BoundedMetric const& metric : run->bounded) {
                std::size_t const column = bound_column(table, metric);
                TableCell& cell = table.rows[row].cells[column];
                std::int64_t const value = metric.value.value;
                auto const* const worst = std::get_if<std::int64_t>(&cell);
                bool const is_more_better = table.columns[column].better == Better::more;
                if (worst == nullptr || (is_more_better ? value < *worst : value > *worst))
                    cell = value;
            }
}

bool is_bound_column(TableColumn const& column) { return column.key.starts_with(bound_key_prefix); }

Table variants_table(std::vector<VariantRuns> const& variants)
{
    Table table;
    table.columns.push_back({"", "variant", Is::text, Better::neither});
    for (MetricColumn const& metric : metric_columns())
        table.columns.push_back(metric.column);
    std::size_t max_runs = 0;
    std::vector<VariantAggregates> sums;
    std::vector<VariantRuns const*> shown;
    for (VariantRuns const& variant : variants) {
        VariantMetrics row;
        for (RunRecord const* run : variant.runs)
            if (run->outcome != Outcome::broken) {
                ++row.runs;
                row.sums.add(*run);
            }
        max_runs = std::max(max_runs, row.runs);
        if (row.runs == 0)
            continue;
        sums.push_back(row.sums);
        shown.push_back(&variant);
        TableRow& cells = table.rows.emplace_back();
        cells.group = variant.comparison_set;
        cells.run = variant.run;
        cells.cells.emplace_back(variant.name);
        for (MetricColumn const& metric : metric_columns())
            cells.cells.push_back(metric.cell(row));
    }
    add_pipeline_columns(table, sums);
    add_bound_columns(table, shown);
    if (max_runs > 1)
        table.title = "Counts are totals and times are maximums over all runs of a variant.";
    if (max_runs > 1 && is_bound_column(table.columns.back()))
        table.title += " A metric with a bound shows its worst run.";
    return table;
}

Table variants_table(Report const& report)
{
    std::vector<VariantRuns> variants;
    for (std::size_t v = 0; v < report.sweep->variants.size(); ++v) {
        std::string const name = variant_text(report.sweep->variants[v]);
        std::optional<std::size_t> first;
        for (std::size_t run = 0; run < report.runs.size() && !first; ++run)
            if (report.runs[run].variant == v)
                first = run;
        variants.push_back({name.empty() ? "baseline" : name, report.of_variant(v), 0, first});
    }
    return variants_table(variants);
}

}  // namespace odradek::cli
