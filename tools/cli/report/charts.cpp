#include "tools/cli/report/charts.h"

#include <algorithm>
#include <utility>

#include "model/analysis/explain/planned_end.h"
#include "model/analysis/view/nodes.h"
#include "model/base/observations/clients.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/conditions.h"
#include "model/scenario/extensions.h"
#include "sim/random/ratio.h"

namespace odradek::report {

sim::Duration chart_step(sim::Duration run)
{
    constexpr std::int64_t steps = 400;
    std::int64_t unit = 1'000'000;  // 1 ms
    for (;; unit *= 10)
        for (std::int64_t const times : {1, 2, 5})
            if (run.ns / (unit * times) <= steps)
                return sim::Duration{unit * times};
}

Charts::Charts(kafka::Cluster& cluster)
    : step_(chart_step(kafka::explain::planned_end(cluster.scenario()) - sim::Instant{})),
      before_(totals_of(cluster))
{
}

Charts::Totals Charts::totals_of(kafka::Cluster& cluster) const
{
    Totals totals;
    kafka::Situation const situation = cluster.situation();
    for (kafka::Roster::Client const& client : situation.roster.plans()) {
        std::string const& workload = situation.workload(client).name;
        kafka::view::Client const state = kafka::view::client(cluster, client.node);
        if (kafka::ProducerStatistics const* const statistics = state.producer) {
            totals.written[workload] += static_cast<std::int64_t>(statistics->records_acknowledged);
            totals.latency[workload].add(statistics->latency);
        }
        if (state.records_consumed)
            totals.read[workload] += static_cast<std::int64_t>(*state.records_consumed);
    }
    if (cluster.scenario().external)
        totals.written["external clients"] = external_written_;
    for (kafka::NodeId const broker : cluster.brokers()) {
        std::string const& name = cluster.name(broker);
        totals.busy_ns[name] = cluster.disk(broker).busy().ns;
        if (auto const use = kafka::view::machine_use(cluster, broker)) {
            for (kafka::MachineUse::Kind const& kind : use->threads)
                totals.threads_ns[name + " " + std::string(kind.name)] =
                    kind.busy.ns / std::max<std::int64_t>(kind.threads, 1);
            totals.sent[name] = static_cast<std::int64_t>(use->bytes_out);
        }
    }
    totals.bytes = static_cast<std::int64_t>(cluster.network_bytes());
    return totals;
}

void Charts::observe(kafka::Observation const& observation)
{
    if (auto const* const acknowledged = get_if<kafka::RecordsAcknowledged>(&observation);
        acknowledged != nullptr && acknowledged->batch->external())
        external_written_ += acknowledged->batch->record_count;
}

void Charts::observe(kafka::Cluster& cluster)
{
    for (;;) {
        sim::Instant const end =
            sim::Instant{} + sim::Duration{step_.ns * static_cast<std::int64_t>(closed_ + 1)};
        if (end > cluster.end() || cluster.next_event_time() < end)
            return;
        close_step(cluster);
    }
}

std::int64_t Charts::per_second(std::int64_t count) const
{
    // Steps are whole milliseconds. A restart may reset a counter, which makes `count` negative.
    return std::max<std::int64_t>(count, 0) * 1000 / (step_.ns / 1'000'000);
}

std::int64_t Charts::percent(std::int64_t busy_ns) const
{
    return std::clamp<std::int64_t>(busy_ns * 100 / step_.ns, 0, 100);
}

void Charts::close_step(kafka::Cluster& cluster)
{
    Totals totals = totals_of(cluster);
    for (auto const& [workload, records] : totals.written)
        add("written", "records/s", workload, per_second(records - before_.written[workload]));
    for (auto const& [workload, records] : totals.read)
        add("read", "records/s", workload, per_second(records - before_.read[workload]));
    for (auto const& [workload, latency] : totals.latency) {
        kafka::LatencyHistogram const step_latency = latency.since(before_.latency[workload]);
        auto const percentile = [&](std::uint64_t percent) -> std::optional<std::int64_t> {
            if (step_latency.count() == 0)
                return std::nullopt;
            return static_cast<std::int64_t>(step_latency.percentile_us({percent, 100}));
        };
        add("latency", "us", workload + " p50", percentile(50));
        add("latency", "us", workload + " p99", percentile(99));
    }
    for (auto const& [broker, busy] : totals.busy_ns)
        add("disk", "%", broker, percent(busy - before_.busy_ns[broker]));
    for (auto const& [threads, busy] : totals.threads_ns)
        add("threads", "%", threads, percent(busy - before_.threads_ns[threads]));
    for (auto const& [broker, bytes] : totals.sent)
        add("network", "B/s", broker, per_second(bytes - before_.sent[broker]));
    if (totals.sent.empty())
        add("network", "B/s", "all", per_second(totals.bytes - before_.bytes));
    add_feature_samples(cluster);
    before_ = std::move(totals);
    ++closed_;
}

void Charts::add_feature_samples(kafka::Cluster const& cluster)
{
    auto const sample = [&](std::string metric, kafka::Labels labels = {}) {
        kafka::MetricCondition condition;
        condition.metric = std::move(metric);
        condition.labels = std::move(labels);
        return cluster.metrics().value(condition);
    };
    if (cluster.situation().roster.remote_store()) {
        add("tiers", "B", "local", sample("tiered.local.bytes"));
        add("tiers", "B", "remote", sample("tiered.remote.bytes"));
        add("tiers", "B", "awaiting upload", sample("tiered.copy-lag.bytes"));
    }
    for (kafka::Workload const& workload : cluster.scenario().workloads)
        if (kafka::ShareSpec const* const share = kafka::share_spec_of(workload))
            add("lag", "records", share->group, sample("share.lag", {{"group", share->group}}));
    if (!cluster.scenario().storage.directories.empty())
        for (kafka::NodeId const node : cluster.brokers())
            add("fullest disk", "B", cluster.situation().name(node),
                sample("directory.disk.bytes",
                       {{"broker", std::to_string(cluster.broker_id(node).value)}}));
}

void Charts::add(std::string const& chart, std::string const& unit, std::string const& series,
                 std::optional<std::int64_t> value)
{
    auto const is_named = [](std::string const& name) {
        return [&name](auto const& entry) { return entry.name == name; };
    };
    auto found = std::find_if(charts_.begin(), charts_.end(), is_named(chart));
    if (found == charts_.end())
        found = charts_.insert(charts_.end(), {chart, unit, {}});
    auto line = std::find_if(found->series.begin(), found->series.end(), is_named(series));
    if (line == found->series.end())
        line = found->series.insert(found->series.end(), {series, {}});
    line->values.resize(closed_);
    line->values.push_back(value);
}

void Charts::finish(kafka::RunResult const& result, RecordedRun& run) &&
{
    std::size_t const steps = closed_;
    for (kafka::GroupResult const& group : result.groups)
        for (std::size_t step = 0, sample = 0; step < steps && !group.lag.empty(); ++step) {
            sim::Instant const end =
                sim::Instant{} + sim::Duration{step_.ns * static_cast<std::int64_t>(step + 1)};
            while (sample + 1 < group.lag.size() && group.lag[sample + 1].at < end)
                ++sample;
            closed_ = step;
            add("lag", "records", group.name,
                group.lag[sample].at < end ? std::optional{group.lag[sample].records}
                                           : std::nullopt);
        }
    run.chart_step = step_;
    run.charts = std::move(charts_);
}

}  // namespace odradek::report
