#include "tools/assess/plan/probe.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/observations/any.h"
#include "model/cluster/cluster.h"
#include "model/cluster/situation.h"
#include "sim/wide.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/assess/plan/setup.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

constexpr sim::Duration probe_start = cluster_startup;
constexpr sim::Duration probe_length =
    3_s;  // Our choice: each second has the real, costly traffic.
// A writer that is less than 200 ms behind after 3 s at 115 % of its rate can do at least 107 %.
constexpr std::int64_t probe_percent = 115;
constexpr sim::Duration probe_tolerance = 200_ms;

struct Acknowledged {
    std::int64_t records{0};
    std::int64_t bytes{0};
    bool has_failure{false};
};

struct ProbeCounts {
    std::vector<Acknowledged> workloads;
    std::map<std::string, std::int64_t> topic_records{};
    std::uint64_t wire_bytes{0};
};

void prepare_probe(kafka::Scenario& scenario)
{
    // Scaled traffic meets these limits just as well.
    lift_byte_rates(scenario);
    scenario.quotas.clear();
    scenario.timeline.clear();
    scenario.run.duration = probe_start + probe_length + 1_s;
    scenario.run.max_events = INT64_MAX;
    for (kafka::Workload& workload : scenario.workloads) {
        auto* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        workload.start = producer != nullptr ? probe_start : 3_s;
        if (producer != nullptr)
            producer->rate->per = producer->rate->per * 100 / probe_percent;
    }
}

ProbeCounts count_acknowledged(kafka::Scenario const& scenario, std::uint64_t seed)
{
    ProbeCounts counts{std::vector<Acknowledged>(scenario.workloads.size())};
    kafka::Cluster cluster(std::make_shared<kafka::Scenario const>(scenario), seed);
    auto const of_client = [&](std::uint32_t client) -> Acknowledged& {
        return counts.workloads.at(cluster.situation().roster.plans().at(client).workload);
    };
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        if (auto const* const write = get_if<kafka::RecordsAcknowledged>(&fact.is)) {
            Acknowledged& own = of_client(write->client);
            own.records += write->batch->record_count;
            own.bytes += write->batch->size_bytes;
            counts.topic_records[cluster.names().topic(write->partition.topic)] +=
                write->batch->record_count;
        } else if (auto const* const failed = get_if<kafka::RecordsFailed>(&fact.is)) {
            of_client(failed->client).has_failure = true;
        }
    });
    cluster.run_until(sim::Instant{} + probe_start);
    std::uint64_t const before = cluster.network_bytes();
    for (sim::Duration time = 100_ms; time <= probe_length && !interrupted_flag(); time += 100_ms)
        cluster.run_until(sim::Instant{} + probe_start + time);
    counts.wire_bytes = cluster.network_bytes() - before;
    return counts;
}

// The records that a writer must have had acknowledged; 0 for other workloads.
std::int64_t records_due(kafka::Workload const& workload, kafka::KafkaVersion version,
                         ProbeCounts const& counts)
{
    auto const due_time = [&](kafka::ConfigMap const& config) -> sim::Wide {
        return (probe_length - probe_tolerance -
                kafka::resolve_producer_config(version, config).linger)
            .ns;
    };
    if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
        return static_cast<std::int64_t>(due_time(producer->config) * workload.count *
                                         producer->rate->events / producer->rate->per.ns);
    auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    if (transform == nullptr)
        return 0;
    std::int64_t inputs = 0;
    for (auto const& [topic, records] : counts.topic_records)
        inputs += std::ranges::count(transform->topics, topic) * records;
    return static_cast<std::int64_t>(due_time(transform->producer_config) * inputs /
                                     probe_length.ns);
}

}  // namespace

ProbeResult probe_traffic(kafka::Scenario scenario, std::uint64_t seed)
{
    prepare_probe(scenario);
    ProbeResult result;
    RunRecord unused;  // Nothing is scaled after a bug, so the other runs meet and report it.
    keep_failure(unused, [&] {
        ProbeCounts const counts = count_acknowledged(scenario, seed);
        std::int64_t bytes = 0;
        for (std::size_t i = 0; i < scenario.workloads.size(); ++i) {
            Acknowledged const& own = counts.workloads[i];
            std::int64_t const due = records_due(scenario.workloads[i], scenario.run.kafka, counts);
            if (due > 0 && own.records >= due && !own.has_failure)
                result.sizes[scenario.workloads[i].name] =
                    std::max<std::int64_t>((own.bytes + own.records / 2) / own.records, 1);
            bytes += own.bytes;
        }
        if (bytes != 0)
            result.wire_bytes = static_cast<std::int64_t>(counts.wire_bytes) * 1000 / bytes;
    });
    return result;
}

}  // namespace odradek::cli::assess
