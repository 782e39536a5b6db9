#include "tools/cli/real/measurement/run_metrics.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

using Is = RunMetric::Is;

class RunMetricWriter {
public:
    void about(std::string name) { about_ = std::move(name); }
    void add(std::string name, Is is, std::int64_t value)
    {
        list_.push_back({about_, std::move(name), is, value});
    }
    void add(std::string name, Is is, std::uint64_t value)
    {
        add(std::move(name), is, static_cast<std::int64_t>(value));
    }
    std::vector<RunMetric> take() { return std::move(list_); }

private:
    std::string about_;
    std::vector<RunMetric> list_;
};

void add_cluster(RunMetricWriter& figures, kafka::RunResult const& result)
{
    figures.about("cluster");
    figures.add("elections", Is::count, result.elections);
    figures.add("unclean elections", Is::count, result.unclean_elections);
    figures.add("ISR shrinks", Is::count, result.isr_shrinks);
    figures.add("ISR expansions", Is::count, result.isr_expansions);
    figures.add("truncations", Is::count, result.truncations);
    figures.add("without a controller", Is::times, result.availability.without_controller.ns);
    for (kafka::AvailabilityResult::Request const& request : result.availability.requests)
        if (request.topic_operation)
            figures.add(request.what, Is::time, request.took.ns);
}

// For each topic, the longest time for which one of its partitions had no leader.
void add_topics(RunMetricWriter& figures,
                std::map<std::string, sim::Duration> const& without_leader)
{
    std::map<std::string, sim::Duration> longest;
    for (auto const& [partition, time] : without_leader) {
        sim::Duration& of_topic = longest[partition.substr(0, partition.rfind('-'))];
        of_topic = std::max(of_topic, time);
    }
    for (auto const& [topic, time] : longest) {
        figures.about("topic " + topic);
        figures.add("without a leader", Is::times, time.ns);
    }
}

void add_workloads(RunMetricWriter& figures, kafka::RunResult const& result)
{
    std::vector<WorkloadSum> sums;
    add_clients(sums, result.clients);
    for (WorkloadSum const& workload : sums) {
        ClientSum const& sum = workload.of;
        figures.about(workload.name);
        if (workload.consumer)
            figures.add("records consumed", Is::records, sum.consumed);
        if (!workload.producer)
            continue;
        figures.add("records sent", Is::records, sum.sent);
        figures.add("acknowledged", Is::records, sum.acknowledged);
        figures.add("failed", Is::records, sum.failed);
        figures.add("unknown", Is::records, sum.unknown);
        if (sum.acknowledged == 0)
            continue;
        figures.add("latency avg", Is::time, sum.latency_avg_us() * 1000);
        figures.add("latency p99", Is::time, sum.p99_us * 1000);
        figures.add("latency max", Is::time, sum.max_us * 1000);
    }
}

// The errors of sends and transaction calls. Real clients do not report all those that they retry,
// nor those of polls and offset commits.
void add_client_errors(RunMetricWriter& figures, kafka::RunResult const& result)
{
    std::map<std::string, std::uint64_t> counts;
    for (kafka::ClientErrorResult const& error : result.client_errors)
        if (error.call == "send")
            counts[error.workload + " " + error.error] += error.count;
        else if (error.call == "transaction" || error.call.find("Transaction") != std::string::npos)
            counts[fmt::format("{} {} {}", error.workload, error.call, error.error)] += error.count;
    figures.about(about_errors);
    for (auto const& [name, count] : counts)
        figures.add(name, Is::records, count);
}

void add_groups(RunMetricWriter& figures, kafka::RunResult const& result)
{
    for (kafka::GroupResult const& group : result.groups) {
        figures.about("group " + group.name);
        // Rebalance durations are omitted: a real coordinator does not report when one begins.
        figures.add("rebalances", Is::count, group.rebalances);
        figures.add("without a consumer", Is::times, group.idle.ns);
        figures.add("worked on twice", Is::records, group.repeated);
        figures.add("lost", Is::records, group.delivery.lost);
    }
}

// A row of a result table, by column key.
using KeyedRow = std::map<std::string, kafka::ResultCell>;

std::vector<KeyedRow> keyed_rows(kafka::RunResult const& result, std::string_view path)
{
    std::vector<KeyedRow> rows;
    for (kafka::ResultSection const& section : result.sections)
        for (kafka::ResultTable const& table : section.tables) {
            if (section.key + "/" + table.key != path)
                continue;
            for (std::vector<kafka::ResultCell> const& cells : table.rows) {
                KeyedRow& row = rows.emplace_back();
                for (std::size_t i = 0; i < cells.size(); ++i)
                    row[table.columns[i].key] = cells[i];
            }
        }
    return rows;
}

void add_cell(RunMetricWriter& figures, std::string name, kafka::ResultCell const& cell,
              Is is = Is::final_state)
{
    if (auto const* const value = std::get_if<std::int64_t>(&cell))
        figures.add(std::move(name), is, *value);
}

void add_storage(RunMetricWriter& figures, kafka::RunResult const& result)
{
    for (KeyedRow const& row : keyed_rows(result, "tieredStorage/partitions")) {
        figures.about("tiers of " + std::get<std::string>(row.at("partition")));
        add_cell(figures, "log start offset", row.at("logStartOffset"));
        add_cell(figures, "local start offset", row.at("localStartOffset"));
        add_cell(figures, "highest remote offset", row.at("highestRemoteOffset"));
        add_cell(figures, "log end offset", row.at("logEndOffset"));
        add_cell(figures, "remote segments", row.at("remoteSegments"), Is::count);
    }
    for (KeyedRow const& row : keyed_rows(result, "logDirectories/directories")) {
        figures.about(
            fmt::format("replicas on broker-{}", std::get<std::int64_t>(row.at("broker"))));
        add_cell(figures, fmt::format("in directory {}", std::get<std::int64_t>(row.at("index"))),
                 row.at("replicas"), Is::count);
    }
}

void add_scaling(RunMetricWriter& figures, kafka::RunResult const& result)
{
    for (KeyedRow const& row : keyed_rows(result, "scaling/steps")) {
        figures.about(std::get<std::string>(row.at("action")) + " " +
                      std::get<std::string>(row.at("brokers")));
        add_cell(figures, "moved replicas", row.at("replicas"), Is::count);
        if (auto const* const time = std::get_if<sim::Duration>(&row.at("copyNs")))
            figures.add("copy time", Is::time, time->ns);
        add_cell(figures, "stranded partitions", row.at("stranded"), Is::count);
        add_cell(figures, "offline partitions", row.at("offline"), Is::count);
    }
}

void add_share_groups(RunMetricWriter& figures, kafka::RunResult const& result)
{
    auto const number = [](KeyedRow const& row, char const* key) {
        return std::get<std::int64_t>(row.at(key));
    };
    for (KeyedRow const& group : keyed_rows(result, "shareGroups/groups")) {
        std::string const name = std::get<std::string>(group.at("group"));
        figures.about("share group " + name);
        for (char const* const state : {"accepted", "rejected", "exhausted", "unfinished",
                                        "deleted", "skipped", "redelivered"})
            add_cell(figures, state, group.at(state));
        add_cell(figures, "before the start", group.at("beforeStart"));
        add_cell(figures, "dead letters", group.at("deadLetters"));
        std::int64_t deliveries = 0;
        std::int64_t failed = 0;
        std::int64_t most = 0;
        for (KeyedRow const& member : keyed_rows(result, "shareGroups/members"))
            if (std::get<std::string>(member.at("group")) == name) {
                deliveries += number(member, "deliveries");
                failed += number(member, "failedAcknowledgements");
            }
        for (KeyedRow const& range : keyed_rows(result, "shareGroups/records"))
            if (std::get<std::string>(range.at("group")) == name)
                most = std::max(most, number(range, "deliveries"));
        figures.add("deliveries", Is::final_state, deliveries);
        figures.add("most for one record", Is::count, most);
        figures.add("failed acks", Is::final_state, failed);
    }
}

}  // namespace

std::vector<RunMetric> run_metrics(RunRecord const& run,
                                   std::map<std::string, sim::Duration> const& without_leader)
{
    RunMetricWriter figures;
    for (BrokenLaw const& law : broken_laws({&run})) {
        figures.about(about_violations);
        figures.add(law.name, Is::records, law.count);
    }
    if (run.result.records) {
        figures.about("records");
        figures.add("lost", Is::records, run.result.records->lost);
    }
    add_cluster(figures, run.result);
    add_topics(figures, without_leader);
    add_workloads(figures, run.result);
    add_client_errors(figures, run.result);
    add_groups(figures, run.result);
    add_storage(figures, run.result);
    add_scaling(figures, run.result);
    add_share_groups(figures, run.result);
    return figures.take();
}

std::string value_text(RunMetric::Is is, std::int64_t value)
{
    if (!is_time(is))
        return std::to_string(value);
    if (value == 0)
        return "0 s";
    // The precision is 0.1 ms below 10 ms, and 0.1 s from one second on.
    constexpr std::int64_t ms = 1'000'000;
    if (value < 10 * ms)
        return fmt::format("{}.{} ms", value / ms, value % ms * 10 / ms);
    if (value < 1000 * ms)
        return fmt::format("{} ms", value / ms);
    std::int64_t const tenths = (value + 50 * ms) / (100 * ms);
    return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

std::string moment_text(sim::Instant at)
{
    constexpr std::int64_t tenth = 100'000'000;
    std::int64_t const tenths = (at.ns + tenth / 2) / tenth;
    return fmt::format("{}.{} s", tenths / 10, tenths % 10);
}

}  // namespace odradek::cli
