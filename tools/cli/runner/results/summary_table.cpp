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
        auto times = reading_delay(report, workload);
        if (!times && sum.acknowledged != 0)
            times = std::array{sim::Duration{sum.p99_us * 1000}, sim::Duration{sum.max_us * 1000}};
        for (std::size_t i = 0; i < 2; ++i)
            row.push_back(times ? rounded_duration(times->at(i).ns) : "-");
    }
    return rows.size() > 1 ? aligned_lines(rows, "lr") : std::vector<std::string>{};
}

std::string outcome_row(kafka::OutcomeReason const& outcome)
{
    constexpr std::array outcomes{"done",          "repeated", "failed", "aborted",
                                  "dead-lettered", "skipped",  "lost",   "with an unknown result"};
    return screen_lines(
        2, fmt::format("{}{}: {} {}{}: {}",
                       outcome.role == kafka::WorkloadDelays::Role::consumer ? "group " : "",
                       outcome.name, counted(outcome.records, "record"),
                       outcomes.at(static_cast<std::size_t>(outcome.outcome)),
                       outcome.has_others ? ", most often" : "", reason_text(outcome.reason)));
}

// Why the group rebalanced, and why that took long, unless a delay above has that reason.
std::string rebalance_text(kafka::GroupResult const& group, kafka::RunResult const& result)
{
    if (!result.delays || !result.delays->rebalances.contains(group.name))
        return {};
    auto const& triggers = result.delays->rebalances.at(group.name).triggers;
    auto const& wait = result.delays->rebalances.at(group.name).main_wait;
    std::string text;
    bool const is_brief = group.longest_rebalance < kafka::notable_delay * 7;
    bool const held_records =
        std::ranges::any_of(result.delays->workloads, [&](kafka::WorkloadDelays const& delays) {
            return delays.group == group.name &&
                   std::ranges::any_of(delays.notable, [&](kafka::DelayPart const& part) {
                       return wait && part.reason.limit == wait->limit;
                   });
        });
    if (wait && (held_records || !is_brief) && !is_in_summary(*wait, result))
        text = is_brief ? suffix_of(wait->limit) : ": " + reason_text(*wait);
    if (group.rebalances > 1 + result.faults && !triggers.empty())
        text += fmt::format("; triggers: {}", fmt::join(triggers, "; "));
    return text;
}

// Explains a lag that remains although nothing is left to read. Empty unless transactions are used,
// the lag is nonzero and steady at the end, and the group has processed every acknowledged record.
std::string final_lag_text(kafka::GroupResult const& group, kafka::RunResult const& result)
{
    kafka::check::Account const& account = result.consumer(group.name);
    bool const has_transactions = std::ranges::count(result.partitions, "__transaction_state-0",
                                                     &kafka::PartitionResult::name) != 0;
    if (!has_transactions || group.lag.size() < 10 || group.lag.back().records == 0 ||
        group.lag.end()[-10].records != group.lag.back().records || !account.is_consumer() ||
        account.consumption.committed_once != account.inputs.total())
        return {};
    return fmt::format(
        "; its lag stays at {}, because transaction markers and aborted records have offsets too",
        group.lag.back().records);
}

// Groups with the same metrics share a row.
void add_group_rows(ScreenSection& section, kafka::RunResult const& result)
{
    std::map<std::string, std::vector<std::string>> groups;
    for (kafka::GroupResult const& group : result.groups)
        groups[fmt::format("{}, longest {}{}", counted(group.rebalances, "rebalance"),
                           rounded_duration(group.longest_rebalance.ns),
                           rebalance_text(group, result) + final_lag_text(group, result))]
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
void add_run_rows(ScreenSection& section, kafka::RunResult const& result,
                  kafka::Scenario const& scenario)
{
    if (result.delays)
        for (kafka::OutcomeReason const& outcome : result.delays->outcomes)
            section.entries.push_back(
                {outcome_row(outcome), &outcome == &result.delays->outcomes.front()});
    add_group_rows(section, result);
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
    if (report.sweep->run_count() == 1 && !report.runs.empty() &&
        report.runs.front().outcome == Outcome::held)
        outage_ns = 0;  // The headline has it.
    if (faults != 0 || elections != 0 || outage_ns != 0)
        section.entries.push_back(
            {fmt::format(
                 "  {}, {}{}\n", counted(faults, "fault"), counted(elections, "leader election"),
                 outage_ns == 0 ? "" : ", longest write outage " + rounded_duration(outage_ns)),
             report.runs.size() > 1});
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
    append_column(rows, delay_column(report, table));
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

std::string outcome_rows_text(kafka::RunResult const& result)
{
    std::string text;
    if (result.delays)
        for (kafka::OutcomeReason const& outcome : result.delays->outcomes)
            text += outcome_row(outcome);
    return text.empty() ? text : text + "\n";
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
