#include "tools/cli/runner/results/variants_table.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

#include "sim/trace/one_line.h"
#include "tools/cli/runner/results/client_sum.h"

namespace odradek::cli {

namespace {

using Is = TableColumn::Is;
using Better = TableColumn::Better;

constexpr std::string_view bound_key_prefix = "bound:";

// The totals over a variant's runs. A `has_` flag is false if no run provided those values.
struct VariantAggregates {
    VariantRuns const* variant;
    std::size_t runs{0};
    ClientSum clients{};
    bool has_record_counts{false};
    kafka::check::RecordAccount records{};
    sim::Duration leaderless{};
    sim::Duration unwritable{};
    bool has_groups{false};
    GroupTotals groups{};

    void add(RunRecord const& run)
    {
        ++runs;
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

TableCell count_cell(std::uint64_t value, bool is_known = true)
{
    return is_known ? TableCell{static_cast<std::int64_t>(value)} : TableCell{};
}

TableCell latency_cell(VariantAggregates const& row, std::int64_t us)
{
    return row.clients.acknowledged == 0 ? TableCell{} : TableCell{us * 1000};
}

std::vector<MetricColumn<VariantAggregates>> variant_columns(bool has_pipelines)
{
    using Row = VariantAggregates const&;
    std::vector<MetricColumn<VariantAggregates>> columns;
    auto const add = [&](TableColumn column, TableCell (*cell)(Row)) {
        columns.push_back({std::move(column), cell});
    };
    add({"", "variant", Is::text}, [](Row row) { return TableCell{row.variant->name}; });
    if (has_pipelines) {  // These two then matter most, so they come first.
        add({"results lost", "resultsLost", Is::count, Better::less},
            [](Row row) { return count_cell(row.groups.results_lost, row.groups.has_pipelines); });
        add({"results duplicated", "resultsDoubled", Is::count, Better::less}, [](Row row) {
            return count_cell(row.groups.results_doubled, row.groups.has_pipelines);
        });
    }
    add({"runs", "runs"}, [](Row row) { return count_cell(row.runs); });
    add({"acked", "acknowledged", Is::count, Better::more},
        [](Row row) { return count_cell(row.clients.acknowledged); });
    add({"failed", "failed", Is::count, Better::less},
        [](Row row) { return count_cell(row.clients.failed); });
    add({"lost", "lost", Is::count, Better::less},
        [](Row row) { return count_cell(row.records.lost, row.has_record_counts); });
    add({"duplicated", "doubled", Is::count, Better::less},
        [](Row row) { return count_cell(row.records.duplicated, row.has_record_counts); });
    add({"p50", "latencyP50", Is::time, Better::less},
        [](Row row) { return latency_cell(row, row.clients.p50_us); });
    add({"p99", "latencyP99", Is::time, Better::less},
        [](Row row) { return latency_cell(row, row.clients.p99_us); });
    add({"max", "latencyMax", Is::time, Better::less},
        [](Row row) { return latency_cell(row, row.clients.max_us); });
    add({"no leader", "leaderless", Is::time, Better::less},
        [](Row row) { return TableCell{row.leaderless.ns}; });
    add({"not writable", "unwritable", Is::time, Better::less},
        [](Row row) { return TableCell{row.unwritable.ns}; });
    add({"rebalances", "rebalances", Is::count, Better::less},
        [](Row row) { return count_cell(row.groups.rebalances, row.has_groups); });
    add({"unassigned", "withoutOwner", Is::time, Better::less}, [](Row row) {
        return row.has_groups ? TableCell{row.groups.without_owner.ns} : TableCell{};
    });
    add({"processed twice", "repeated", Is::count, Better::less},
        [](Row row) { return count_cell(row.groups.repeated, row.has_groups); });
    return columns;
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
    std::size_t max_runs = 0;
    bool has_pipelines = false;
    std::vector<VariantAggregates> rows;
    std::vector<VariantRuns const*> shown;
    for (VariantRuns const& variant : variants) {
        VariantAggregates row{&variant};
        for (RunRecord const* run : variant.runs)
            if (run->outcome != Outcome::broken)
                row.add(*run);
        if (row.runs == 0)
            continue;
        max_runs = std::max(max_runs, row.runs);
        has_pipelines |= row.groups.has_pipelines;
        rows.push_back(std::move(row));
        shown.push_back(&variant);
    }
    Table table = comparison_table(rows, variant_columns(has_pipelines));
    for (std::size_t i = 0; i < shown.size(); ++i) {
        table.rows[i].group = shown[i]->comparison_set;
        table.rows[i].run = shown[i]->run;
    }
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
