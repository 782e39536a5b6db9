#include "tools/cli/runner/results/summary_table.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/words/listed.h"
#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/symptoms/symptom_output.h"
#include "tools/cli/runner/results/variants_table.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

void append_column(TextRows& rows, std::vector<std::string> const& cells)
{
    for (std::size_t i = 0; i < cells.size(); ++i)
        rows[i].push_back(cells[i]);
}

// The p99 and the maximum of a workload's end-to-end delay, over all runs.
std::optional<std::array<sim::Duration, 2>> reading_delay(Report const& report,
                                                          WorkloadSum const& workload)
{
    std::optional<std::array<sim::Duration, 2>> worst;
    for (RunRecord const& run : report.runs)
        if (run.result.delays)
            for (kafka::WorkloadDelays const& delays : run.result.delays->workloads)
                if (delays.role == kafka::WorkloadDelays::Role::consumer &&
                    delays.name == workload.name && delays.longest) {
                    auto& [p99, longest] = worst ? *worst : worst.emplace();
                    p99 = std::max(p99, delays.p99);
                    longest = std::max(longest, delays.longest->total());
                    if (delays.unfinished)
                        longest = std::max(longest, delays.unfinished->total());
                }
    return worst;
}

bool is_harmed(WorkloadSum const& workload)
{
    return workload.of.failed + workload.of.unknown != 0;
}

std::vector<ScreenEntry> workload_rows(Report const& report)
{
    constexpr std::ptrdiff_t max_harmed = 4;
    std::vector<WorkloadSum> workloads;
    for (RunRecord const& run : report.runs)
        if (run.outcome != Outcome::broken)
            add_clients(workloads, run.result.clients);
    TextRows rows{
        {"workload", "sent", "acked", "failed", "unknown", "consumed", "p99 latency", "max"}};
    std::erase_if(workloads, [](auto const& entry) { return !entry.producer && !entry.consumer; });
    if (report.runs.size() == 1)
        for (kafka::Finding const& finding : report.runs.front().result.findings)
            if (std::string const slowest = slowest_workload(report, report.runs.front(), finding);
                !slowest.empty())
                std::ranges::stable_partition(
                    workloads, [&](WorkloadSum const& entry) { return entry.name == slowest; });
    std::ranges::stable_partition(workloads, is_harmed);
    for (WorkloadSum const& workload : workloads) {
        ClientSum const& sum = workload.of;
        std::vector<std::string>& row = rows.emplace_back(1, workload.name);
        for (std::uint64_t const count : {sum.sent, sum.acknowledged, sum.failed, sum.unknown})
            row.push_back(workload.producer ? std::to_string(count) : "-");
        row.push_back(workload.consumer
                          ? std::to_string(sum.consumed) + (workload.external ? " fetched" : "")
                          : "-");
        auto times = reading_delay(report, workload);
        if (!times && sum.acknowledged != 0)
            times = std::array{sim::Duration{sum.p99_us * 1000}, sim::Duration{sum.max_us * 1000}};
        for (std::size_t i = 0; i < 2; ++i)
            row.push_back(times ? rounded_duration(times->at(i).ns) : "-");
    }
    std::vector<ScreenEntry> entries;
    std::ptrdiff_t const harmed = std::min(std::ranges::count_if(workloads, is_harmed), max_harmed);
    if (!workloads.empty())
        for (std::string const& line : aligned_lines(rows, "lr"))
            entries.push_back({line, harmed != 0 && std::ssize(entries) <= harmed
                                         ? Relevance::essential
                                         : important_if(entries.size() < 2)});
    if (!entries.empty())
        entries.front().rows = entries.size() - 1;
    return entries;
}

// Why the group rebalanced, and why that took long, unless a delay above has that reason.
std::string rebalance_text(kafka::GroupResult const& group, kafka::RunResult const& result,
                           ShownReasons const& shown)
{
    if (!result.delays || !result.delays->rebalances.contains(group.name))
        return {};
    auto const& triggers = result.delays->rebalances.at(group.name).triggers;
    auto const& wait = result.delays->rebalances.at(group.name).main_wait;
    std::string text;
    bool const is_brief = group.longest_rebalance < kafka::notable_delay * 7;
    auto const held_records = [&](kafka::WorkloadDelays const& delays) {
        return delays.group == group.name &&
               std::ranges::any_of(delays.notable, [&](kafka::DelayPart const& part) {
                   return part.reason.limit == wait->limit;
               });
    };
    if (wait && !shown.contains(*wait) &&
        (!is_brief || std::ranges::any_of(result.delays->workloads, held_records)))
        text = is_brief ? suffix_of(wait->limit) : ": " + reason_text(*wait);
    if (group.rebalances > 1 && !triggers.empty())
        text += fmt::format("; triggers: {}", fmt::join(triggers, "; "));
    return text;
}

// Groups with the same metrics share a row.
void add_group_rows(ScreenSection& section, RunRecord const& run)
{
    kafka::RunResult const& result = run.result;
    ShownReasons const shown = reasons_in_summary(result);
    std::map<std::string, std::vector<std::string>> groups;
    for (kafka::GroupResult const& group : result.groups)
        if (group.rebalances != 0 && !is_in_symptom(run, rebalance_key(group.name)))
            groups[fmt::format("{}, longest {}{}", counted(group.rebalances, "rebalance"),
                               rounded_duration(group.longest_rebalance.ns),
                               rebalance_text(group, result, shown) +
                                   final_lag_text(group, result))]
                .push_back(group.name);
    for (auto const& [metrics, names] : groups) {
        std::string text = "  ";
        flow(text, 4, 4,
             sim::one_line(fmt::format("group{} {}: {}", names.size() > 1 ? "s" : "",
                                       kafka::words::listed(names, 3), metrics)),
             100);
        section.entries.push_back({text});
    }
}

// Details of a single run: its consumer groups, and the throughput of a performance scenario.
void add_run_rows(ScreenSection& section, RunRecord const& run, kafka::Scenario const& scenario)
{
    kafka::RunResult const& result = run.result;
    add_group_rows(section, run);
    bool const is_benchmark = std::ranges::count(scenario.tags, "performance") != 0;
    for (kafka::ClientResult const& client : result.clients)
        if (is_benchmark && !client.perf_lines.empty())
            section.entries.push_back(
                {screen_lines(2, client.name + ": " + client.perf_lines.back())});
        else if (double const seconds = static_cast<double>(client.sending.ns) / 1e9;
                 seconds > 0 && !result.machines.empty())
            section.entries.push_back({screen_lines(
                2, fmt::format("{}: {:.0f} records/s, {:.2f} MB/s", client.name,
                               static_cast<double>(client.records_acknowledged) / seconds,
                               static_cast<double>(client.bytes_acknowledged) / 1e6 / seconds))});
}

ScreenSection workloads_section(Report const& report)
{
    ScreenSection section{"row", workload_rows(report)};
    if (report.runs.size() == 1)
        add_run_rows(section, report.runs.front(), *report.sweep->variants.front().scenario);
    std::uint64_t faults = 0;
    std::uint64_t elections = 0;
    std::int64_t outage_ns = 0;
    for (RunRecord const& run : report.runs) {
        faults += run.result.faults;
        elections += run.result.elections;
        outage_ns = std::max(outage_ns, run.result.availability.outages.unwritable.longest.ns);
    }
    if (report.sweep->run_count() == 1 && !report.runs.empty() &&
        (report.runs.front().outcome == Outcome::held ||
         report.runs.front().result.availability.outages.unwritable.reached_healing))
        outage_ns = 0;  // The headline or a step has it.
    if (faults != 0 || elections != 0 || outage_ns != 0)
        section.entries.push_back(
            {fmt::format(
                 "  {}, {}{}\n", counted(faults, "fault"), counted(elections, "leader election"),
                 outage_ns == 0 ? "" : ", longest write outage " + rounded_duration(outage_ns)),
             report.runs.size() > 1 ? Relevance::important
             : outage_ns != 0       ? Relevance::detail
                                    : Relevance::remark});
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

bool append_if_fits(TextRows& rows, std::vector<std::string> const& cells)
{
    TextRows wider = rows;
    append_column(wider, cells);
    bool const fits = aligned_lines(wider, "llr").front().size() <= page_width + 1;
    if (fits)
        rows = std::move(wider);
    return fits;
}

// Appends the metrics that the scenario bounds. Returns, for each row, those that do not fit.
std::vector<std::string> append_bounded_metrics(TextRows& rows, Table const& table)
{
    std::vector<std::string> further(rows.size());
    for (TableColumn const& column : std::views::filter(table.columns, is_bound_column))
        if (auto const cells = metric_column(table, column.key); !append_if_fits(rows, cells))
            for (std::size_t i = 1; i < cells.size(); ++i)
                further[i] +=
                    fmt::format("{}{}: {}", further[i].empty() ? "" : "; ", cells[0], cells[i]);
    return further;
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
            if (has_value && differs == differing)
                append_if_fits(rows, cells);
        }
}

// Empty if no variant has a notable delay.
std::vector<std::string> delay_column(Report const& report, Table const& table)
{
    std::vector<std::string> cells{"max delay"};
    bool any_notable = false;
    for (TableRow const& row : table.rows) {
        sim::Duration longest;
        for (RunRecord const* run : report.of_variant(report.runs[*row.run].variant)) {
            any_notable = any_notable || !notable_delays(run->result).empty();
            if (ChosenDelay const chosen = featured_delay(run->result); chosen.delay != nullptr)
                longest = std::max(longest, chosen.delay->total());
        }
        cells.push_back(rounded_duration(longest.ns));
    }
    return any_notable ? cells : std::vector<std::string>{};
}

ScreenSection variants_section(Report const& report)
{
    Table const table = variants_table(report);
    TextRows rows;
    rows.push_back({"variant", "result"});
    ScreenSection section{"variant", {{"", Relevance::important}}};
    RunRecord const* const culprit = report.culprit();
    for (TableRow const& row : table.rows) {
        std::size_t const index = report.runs[*row.run].variant;
        Variant const& variant = report.sweep->variants[index];
        rows.push_back({short_variant_name(variant),
                        variant.seeds == 1
                            ? word(report.runs[*row.run], {})
                            : outcome_counts(report.of_variant(index), variant.seeds, {})});
        section.entries.push_back(
            {"", important_if(variant.seeds > 1 ||
                              index == (culprit != nullptr ? culprit->variant : 0))});
    }
    append_column(rows, metric_column(table, "lost"));
    std::vector<std::string> const further = append_bounded_metrics(rows, table);
    append_metrics(rows, table);
    append_column(rows, delay_column(report, table));
    std::vector<std::string> const lines = aligned_lines(rows, "llr");
    for (std::size_t i = 0; i < lines.size(); ++i)
        section.entries[i].text =
            lines[i] +
            (further[i].empty() ? "" : screen_lines(4, further[i], table.columns.size()));
    return table.rows.empty() ? ScreenSection{} : section;
}

// The median and the worst of each group's longest delay per seed, beginning with the worst group.
void add_group_delay_rows(ScreenSection& section, Report const& report, std::size_t variant)
{
    constexpr std::size_t max_groups = 3;
    using Sample = std::pair<sim::Duration, std::uint64_t>;  // With its seed.
    std::map<std::string, std::vector<Sample>> samples;
    for (RunRecord const* run : report.of_variant(variant))
        if (std::optional<GroupTotals> const totals = group_totals(*run))
            for (auto const& [group, delay] : totals->longest_delays)
                samples[group].emplace_back(delay, run->seed);
    std::multimap<sim::Duration, std::string, std::greater<>> rows;
    for (auto& [group, delays] : samples) {
        auto const [worst, seed] = *std::ranges::max_element(delays, {}, &Sample::first);
        std::ranges::sort(delays);
        if (delays.size() > 1 && worst >= kafka::notable_delay)
            rows.emplace(worst,
                         fmt::format("group {}: the longest delay after the acknowledgement is "
                                     "typically {}, and at worst {} (seed {})",
                                     group, rounded_duration(delays[delays.size() / 2].first.ns),
                                     rounded_duration(worst.ns), seed));
    }
    bool const is_only = report.sweep->variants.size() == 1;
    std::string const prefix =
        is_only ? "" : short_variant_name(report.sweep->variants[variant]) + ", ";
    std::size_t shown = 0;
    for (auto const& [worst, text] : rows)
        section.entries.push_back(
            {screen_lines(2, prefix + text), important_if(is_only && ++shown <= max_groups)});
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

std::string slowest_workload(Report const& report, RunRecord const& run,
                             kafka::Finding const& finding)
{
    if (finding.source != kafka::Finding::Source::bound || !finding.is_unmet() || !finding.bound ||
        !finding.measured)
        return {};
    kafka::MetricBound const& bound =
        report.sweep->variants[run.variant].scenario->expect.metrics.at(*finding.bound);
    std::optional<kafka::Quantity> const& limit = bound.bounds.at(finding.limit).max;
    bool const is_write = bound.metric == "produce.ack.latency";
    if ((!is_write && bound.metric != "consume.latency") || !limit ||
        finding.measured->value <= limit->value)
        return {};
    // A client's maximum is that of the whole run, which a narrower bound may not have measured.
    bool const covers_all = bound.workload.empty() && bound.labels.empty() && !bound.window;
    std::string name;
    std::int64_t longest_us = 0;
    for (kafka::ClientResult const& client : run.result.clients) {
        std::int64_t const us = is_write         ? client.latency_max_us
                                : client.reading ? client.reading->latency_max_us
                                                 : 0;
        if (us > longest_us && (covers_all || us * 1000 == finding.measured->value)) {
            name = client.workload;
            longest_us = us;
        }
    }
    return name;
}

std::string final_lag_text(kafka::GroupResult const& group, kafka::RunResult const& result)
{
    if (group.lag.size() < 10 || group.lag.back().records == 0 ||
        group.lag.end()[-10].records != group.lag.back().records)
        return {};
    kafka::check::Account const& account = result.consumer(group.name);
    if (!account.is_consumer() || account.consumption.committed_once != account.inputs.total() ||
        !std::ranges::contains(result.partitions, "__transaction_state-0",
                               &kafka::PartitionResult::name))
        return {};
    return fmt::format(
        "; its lag stays at {}, because transaction markers and aborted records have offsets too",
        group.lag.back().records);
}

ScreenSection summary_table(Report const& report)
{
    std::size_t const variants = report.sweep->variants.size();
    ScreenSection section = variants > 1 ? variants_section(report) : workloads_section(report);
    if (report.sweep->run_count() > variants && !section.entries.empty())
        section.entries.push_back(
            {"  Counts are totals and times are maximums over all seeds.\n", Relevance::important});
    for (std::size_t variant = 0; variant < variants; ++variant)
        add_group_delay_rows(section, report, variant);
    return section;
}

}  // namespace odradek::cli
