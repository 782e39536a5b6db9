// The rows that depend on the brokers' machines: network, CPU, heap and open segments.
#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/cluster/broker_footprint.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/units.h"
#include "sim/wide.h"
#include "tools/assess/headroom/disks.h"
#include "tools/assess/headroom/rows.h"

namespace odradek::cli::assess {

namespace {

// Our choice: threads that are busier than this can delay requests.
constexpr std::int64_t saturated_percent = 90;
// Our choice: the CPU costs were measured on Kafka 4.1 without TLS, so a verdict leaves this factor
// on both sides.
constexpr std::int64_t cpu_error_factor = 2;

// Empty if all brokers state that field of their machines.
std::string missing_machine_field(Demand const& demand, char const* field, char const* hint = "")
{
    if (demand.states_machines(field))
        return "";
    return demand.file.cluster.has_machines()
               ? fmt::format("set the brokers' machine.{}{}", field, hint)
               : "set the brokers' machine, or --machine and --network-rate";
}

// Empty if the runs can measure the traffic.
std::string unmeasured_traffic(Demand& demand)
{
    if (!demand.missing_traffic.empty())
        return demand.missing_traffic;
    return demand.now().acknowledged_rate == 0 ? "no write was acknowledged" : "";
}

bool has_saturated_threads(std::pair<std::int32_t const, BrokerUsage> const& broker)
{
    return broker.second.busy.exceeds(saturated_percent);
}

// Fewer, larger records cost the brokers less CPU time.
bool runs_with_other_record_rates(Demand const& demand)
{
    auto const& workloads = demand.runs.scenario().workloads;
    return std::ranges::any_of(demand.file.workloads, [&](kafka::Workload const& workload) {
        auto const* const stated = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const used = std::ranges::find(workloads, workload.name, &kafka::Workload::name);
        return stated != nullptr &&
               (used == workloads.end() || used->count != workload.count ||
                std::get<kafka::ProducerWorkload>(used->is).rate != stated->rate);
    });
}

// Busy threads can still keep up, because batches grow under load. The CPU costs are also only an
// estimate. So the cluster must lose throughput even with cores that are twice as fast.
bool limits_throughput(Demand& demand, BrokerIds const& stopped)
{
    // Our choices: cores that limit nothing, and a loss well above the variation of a measurement.
    constexpr std::int64_t ample_speedup = 100;
    constexpr std::int64_t min_kept_percent = 90;
    std::optional<Usage> const doubled = demand.runs.measure(stopped, cpu_error_factor);
    if (!doubled || std::ranges::none_of(doubled->brokers, has_saturated_threads))
        return false;
    std::optional<Usage> const unlimited = demand.runs.measure(stopped, ample_speedup);
    return unlimited &&
           doubled->acknowledged_rate * 100 < unlimited->acknowledged_rate * min_kept_percent;
}

// The producer IDs that each replica of a topic has once every producer has reached it.
std::map<std::string, std::int64_t> steady_producers(Demand& demand, sim::Duration expiration)
{
    kafka::Scenario const& file = demand.file;
    std::map<std::string, std::int64_t> partitions;
    for (auto const& [id, partition] : demand.now().traffic.partitions)
        ++partitions[partition.topic];
    std::map<std::string, std::int64_t> producers;
    for (kafka::Workload const& workload : file.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
        if ((producer == nullptr && transform == nullptr) ||
            !kafka::resolve_producer_config(file.run.kafka, producer ? producer->config
                                                                     : transform->producer_config)
                 .enable_idempotence)
            continue;
        auto const topics = kafka::declared_outputs(workload);
        for (std::string const& topic : topics) {
            sim::Wide count = workload.count;
            if (producer != nullptr && producer->rate && partitions[topic] != 0)
                count = std::min(count, count * producer->rate->events * expiration.ns /
                                            producer->rate->per.ns / std::ssize(topics) /
                                            partitions[topic]);
            producers[topic] += static_cast<std::int64_t>(count);
        }
    }
    return producers;
}

struct HeapProjection {
    std::int32_t broker{0};
    std::int64_t size{0};
    std::int64_t steady{0};  // With the state of all running producers.
    std::int64_t peak{0};    // When the first abandoned producer IDs expire.
    std::int64_t expiration_seconds{0};
};

std::vector<HeapProjection> project_heaps(Demand& demand, AbandonedProducers const& abandoned)
{
    constexpr std::int64_t entry_bytes = kafka::BrokerFootprint::bytes_per_producer;
    std::map<sim::Duration, std::map<std::string, std::int64_t>> producers;  // By expiration.
    std::vector<HeapProjection> heaps;
    for (auto const& [id, broker] : demand.now().brokers) {
        kafka::BrokerConfig const config = demand.broker_config(id);
        sim::Duration const expiration = config.producer_id_expiration;
        if (!producers.contains(expiration))
            producers.emplace(expiration, steady_producers(demand, expiration));
        HeapProjection& heap =
            heaps.emplace_back(HeapProjection{.broker = id,
                                              .size = demand.stated_machine(id, "heap")->heap_bytes,
                                              .steady = broker.heap_bytes,
                                              .expiration_seconds = expiration.ms() / 1000});
        for (ReplicaUsage const& replica : broker.replicas)
            if (replica.write_rate != 0 || replica.producers != 0)
                heap.steady += entry_bytes *
                               std::max<std::int64_t>(
                                   producers.at(expiration)[replica.topic] - replica.producers, 0);
        sim::Wide growth = 0;
        if (auto const entries = abandoned.entries.find(id); entries != abandoned.entries.end())
            growth = sim::Wide{entries->second} * entry_bytes * expiration.ns / abandoned.within.ns;
        heap.peak =
            static_cast<std::int64_t>(std::min<sim::Wide>(heap.steady + growth, INT64_MAX / 1000));
    }
    return heaps;
}

}  // namespace

std::optional<HeadroomRow> network_row(Demand& demand)
{
    if (auto reason = missing_machine_field(demand, "network", ", or --network-rate");
        !reason.empty())
        return unknown_row(network_rate, std::move(reason));
    if (std::string reason = unmeasured_traffic(demand); !reason.empty())
        return unknown_row(network_rate, std::move(reason));
    auto const card = [&](std::int32_t id) {
        return demand.stated_machine(id, "network")->network;
    };
    HeadroomRow row{network_rate};
    PeakUse const peak = demand.compare_outages(
        row,
        [&](std::int32_t id, BrokerUsage const& broker) {
            return UsedPart{std::max(broker.in_rate, broker.out_rate),
                            std::max<std::int64_t>(card(id).bits_per_second / 8, 1)};
        },
        max_rate_percent);
    row.result = peak.used.exceeds(max_rate_percent) ? HeadroomResult::failed : HeadroomResult::ok;
    row.text = kafka::bandwidth_text(card(peak.broker));
    if (row.result == HeadroomResult::failed)
        row.text += " is too slow; add brokers, or use faster cards";
    else if (std::ranges::any_of(demand.now().brokers, has_saturated_threads))
        return unknown_row(network_rate, "the brokers' CPU may hold the traffic back");
    return row;
}

std::optional<HeadroomRow> cpu_row(Demand& demand)
{
    constexpr std::int64_t max_trusted_percent = 100 / cpu_error_factor;
    constexpr std::int64_t overloaded_percent = 100 * cpu_error_factor;
    if (std::string reason = missing_machine_field(demand, "cores"); !reason.empty())
        return unknown_row(broker_cpu, std::move(reason));
    if (std::string reason = unmeasured_traffic(demand); !reason.empty())
        return unknown_row(broker_cpu, std::move(reason));
    HeadroomRow row{broker_cpu};
    PeakUse const peak = demand.compare_outages(
        row, [](std::int32_t, BrokerUsage const& broker) { return broker.busy; },
        max_trusted_percent);
    row.text = "an estimate for its " +
               demand.without(peak.stopped).brokers.at(peak.broker).busiest_threads;
    if (peak.used.exceeds(saturated_percent) && limits_throughput(demand, peak.stopped)) {
        row.result = HeadroomResult::failed;
        row.text += "; writes fall behind, even at twice the speed";
    } else if (peak.used.exceeds(overloaded_percent)) {
        row.result = HeadroomResult::risk;
        row.text += ", far above their capacity; measure it";
    } else if (peak.used.exceeds(max_trusted_percent)) {
        row.text += ", too high to rely on; measure it";
    } else if (runs_with_other_record_rates(demand)) {
        row.text += ", with fewer records than the real traffic";
    } else {
        row.result = HeadroomResult::ok;
    }
    return row;
}

// A failover moves leaders, but no replicas, and followers keep the same state as leaders.
std::optional<HeadroomRow> heap_row(Demand& demand)
{
    if (std::string reason = missing_machine_field(demand, "heap"); !reason.empty())
        return unknown_row(broker_heap, std::move(reason));
    bool const has_traffic = demand.missing_traffic.empty();
    AbandonedProducers const abandoned =
        has_traffic ? demand.runs.abandoned_producers() : AbandonedProducers{};
    std::vector<HeapProjection> const heaps = project_heaps(demand, abandoned);
    if (heaps.empty())
        return unknown_row(broker_heap, "its run did not finish");
    HeapProjection const& worst = *std::ranges::max_element(
        heaps, {}, [](HeapProjection const& heap) { return UsedPart{heap.peak, heap.size}; });
    HeadroomRow row{.resource = broker_heap,
                    .result = HeadroomResult::failed,
                    .broker = broker_title(worst.broker),
                    .now =
                        percent_of(demand.now().brokers.at(worst.broker).heap_bytes, worst.size)};
    std::int64_t const peak_percent = percent_of(worst.peak, worst.size);
    row.projected = peak_percent;
    std::string const size = kafka::size_text(worst.size);
    if (worst.steady < worst.size && worst.peak > worst.size) {
        auto const seconds = sim::Wide{worst.size - worst.steady} * worst.expiration_seconds /
                             (worst.peak - worst.steady);
        row.text = fmt::format(
            "full in {} with the IDs of restarted producers; needs {}, and has {}",
            span_text(static_cast<std::int64_t>(seconds)), kafka::byte_text(worst.peak), size);
    } else if (UsedPart{worst.peak, worst.size}.exceeds(max_space_percent)) {
        row.text = fmt::format("partitions, producer IDs and the cleaner's buffer need {} % of {}",
                               peak_percent, size);
    } else if (std::string reason = unmeasured_traffic(demand); !reason.empty()) {
        row.result = HeadroomResult::unknown;
        row.text = std::move(reason);
    } else {
        row.result = HeadroomResult::ok;
        row.text = fmt::format("grows to {} % of {}", peak_percent, size);
        if (!abandoned.is_complete)
            row.untested.emplace_back("the heap after rare restarts of clients");
    }
    return row;
}

// A broker keeps a file and two memory maps open for each segment.
std::optional<HeadroomRow> segment_row(Demand& demand)
{
    if (std::string reason = missing_machine_field(demand, "nofile"); !reason.empty())
        return unknown_row(open_segments, std::move(reason));
    if (std::string reason = unmeasured_traffic(demand); !reason.empty())
        return unknown_row(open_segments, std::move(reason));
    std::vector<DiskUsage> const disks = disks_of(demand);
    auto const segments_after = [&](std::int32_t broker, std::int64_t seconds) {
        std::int64_t count = 0;
        for (DiskUsage const& disk : disks)
            count += disk.broker == broker ? disk.segments_after(seconds) : 0;
        return count;
    };
    HeadroomRow row{open_segments};
    std::pair<UsedPart, UsedPart> most{{-1}, {-1}};  // Within a year, and in the end.
    for (std::int32_t const id : demand.now().brokers | std::views::keys) {
        kafka::SegmentLimits const limits =
            kafka::with_limits(sim::share<kafka::BrokerConfig>(demand.broker_config(id)),
                               demand.file, demand.stated_machine(id, "nofile"))
                ->segment_limits;
        std::int64_t const limit = std::min(limits.open, limits.mapped);
        std::pair const used{UsedPart{segments_after(id, year_seconds), limit},
                             UsedPart{segments_after(id, DiskUsage::horizon_seconds), limit}};
        if (used <= most)
            continue;
        most = used;
        row.broker = broker_title(id);
        row.now = percent_of(segments_after(id, 0), limit);
        row.projected = used.first.percent();
        row.text = fmt::format(
            "grow to {} within a year{}, and {} allows {}", used.first.part,
            used.second > used.first ? fmt::format(", to {} within ten", used.second.part) : "",
            limits.open < limits.mapped ? "nofile" : "vm.max_map_count", limit);
    }
    row.result = most.first.exceeds(max_space_percent)    ? HeadroomResult::failed
                 : most.second.exceeds(max_space_percent) ? HeadroomResult::risk
                                                          : HeadroomResult::ok;
    if (row.is_harmful())
        row.text += "; raise it, or segment.bytes and segment.ms, or keep less data";
    if (std::ranges::any_of(disks, &DiskUsage::has_tiered_log))
        row.untested.emplace_back("the segments of tiered topics");
    return row;
}

}  // namespace odradek::cli::assess
