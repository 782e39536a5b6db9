#include "tools/assess/headroom/demand.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::cli::assess {

namespace {

std::string missing_traffic_of(kafka::Scenario const& file)
{
    if (file.assumptions.reasons.contains("/workloads"))
        return "the byte rates of the workloads are assumed";
    bool has_producer = false;
    for (kafka::Workload const& workload : file.workloads)
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is)) {
            if (!producer->rate)
                return fmt::format("workload {} has no rate", workload.name);
            has_producer = has_producer || workload.count != 0;
        }
    return has_producer ? "" : "there is no producer";
}

PeakUse busiest_broker(Usage const& usage, Demand::Use const& use, BrokerIds const& stopped)
{
    PeakUse peak{.stopped = stopped};
    for (auto const& [id, broker] : usage.brokers)
        if (UsedPart const own = use(id, broker); own > peak.used)
            peak = {own, id, stopped};
    return peak;
}

}  // namespace

Demand::Demand(kafka::Scenario const& scenario, HeadroomOptions options, Workers& workers)
    : file(scenario),
      runs(scenario, options.seed, workers),
      missing_traffic(missing_traffic_of(scenario)),
      states_default_disk_rate(options.states_disk_rate || scenario.storage.by_default.bandwidth !=
                                                               kafka::usual_disk().bandwidth)
{
}

Usage const& Demand::without(BrokerIds const& stopped)
{
    if (!usage_.contains(stopped))
        usage_.emplace(stopped, runs.measure(stopped).value_or(Usage{}));
    return usage_.at(stopped);
}

// Those that remove the most traffic.
std::vector<BrokerIds> Demand::busiest_outages(std::vector<BrokerIds> outages)
{
    constexpr std::size_t max_outages = 4;  // Our choice: each one costs a run.
    std::ranges::stable_sort(outages, std::greater{}, [&](BrokerIds const& brokers) {
        std::int64_t traffic = 0;
        for (std::int32_t const id : brokers)
            traffic += now().brokers.at(id).in_rate + now().brokers.at(id).out_rate;
        return traffic;
    });
    outages.resize(outages.size() > 1 ? std::min(outages.size(), max_outages) : 0);
    return outages;
}

PeakUse Demand::compare_outages(HeadroomRow& row, Use const& use, std::int64_t limit)
{
    // Our choice: with less of the usual throughput, an outage understates the demand.
    constexpr std::int64_t min_throughput_percent = 80;
    PeakUse peak = busiest_broker(now(), use, {});
    row.broker = broker_title(peak.broker);
    row.now = peak.used.percent();
    auto const most_without = [&](std::vector<BrokerIds> const& outages, char const* kind) {
        std::optional<UsedPart> most;
        bool is_complete = outages.size() > 1;
        for (BrokerIds const& stopped : busiest_outages(outages)) {
            PeakUse const own = busiest_broker(without(stopped), use, stopped);
            is_complete = is_complete && without(stopped).acknowledged_rate * 100 >=
                                             now().acknowledged_rate * min_throughput_percent;
            most = std::max(most.value_or(UsedPart{}), own.used);
            peak = own.used > peak.used ? own : peak;
        }
        if (!is_complete)
            row.untested.push_back(fmt::format("the {} without a {}", row.resource.title, kind));
        return most && (is_complete || most->exceeds(limit)) ? std::optional{most->percent()}
                                                             : std::nullopt;
    };
    std::vector<BrokerIds> brokers;
    std::map<std::string, BrokerIds> by_rack;
    for (auto const& [id, broker] : now().brokers) {
        brokers.push_back({id});
        by_rack[file.cluster.rack_of_broker(id)].push_back(id);
    }
    std::vector<BrokerIds> zones;
    for (auto const& [rack, members] : by_rack)
        zones.push_back(members);
    row.without_broker = most_without(brokers, "broker");
    if (zones.size() == brokers.size())
        row.without_zone = row.without_broker;
    else if (zones.size() > 1)
        row.without_zone = most_without(zones, "zone");
    return peak;
}

kafka::MachineSpec const* Demand::stated_machine(std::int32_t broker, char const* field) const
{
    std::string const place = file.cluster.broker_machines.contains(broker)
                                  ? fmt::format("/cluster/nodeMachine/broker:{}/", broker)
                                  : "/cluster/brokers/machine/";
    return file.assumptions.text_for(place + field).empty() ? file.cluster.machine_of_broker(broker)
                                                            : nullptr;
}

bool Demand::states_machines(char const* field) const
{
    kafka::ClusterSpec::Brokers const& brokers = file.cluster.brokers;
    for (std::int32_t i = 0; i < brokers.count; ++i)
        if (stated_machine(brokers.first_id + i, field) == nullptr)
            return false;
    return true;
}

kafka::BrokerConfig Demand::broker_config(std::int32_t broker) const
{
    return kafka::resolve_broker_config(file.run.kafka, file.cluster.config_of_broker(broker));
}

HeadroomRow unknown_row(Resource resource, std::string reason)
{
    return {resource, HeadroomResult::unknown, std::move(reason)};
}

std::int64_t percent_of(std::int64_t part, std::int64_t whole)
{
    return UsedPart{part, whole}.percent();
}

std::string span_text(std::int64_t seconds)
{
    for (auto const& [unit, name] : {std::pair{86'400, "days"}, {3600, "h"}, {60, "min"}})
        if (std::int64_t const tenths = (seconds * 10 + unit / 2) / unit; seconds >= 2 * unit)
            return tenths >= 100 ? fmt::format("{} {}", (tenths + 5) / 10, name)
                                 : fmt::format("{}.{} {}", tenths / 10, tenths % 10, name);
    return fmt::format("{} s", seconds);
}

std::string broker_title(std::int32_t id) { return fmt::format("broker-{}", id); }

}  // namespace odradek::cli::assess
