#include "tools/cli/commands/tune/row.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"
#include "tools/cli/commands/tune/bottleneck.h"

namespace odradek::cli {

namespace {

// The distinct names of the violated invariants.
std::string violated_invariants_text(kafka::RunResult const& result)
{
    std::vector<std::string> names;
    for (kafka::Finding const& violation :
         from_source(result.findings, kafka::Finding::Source::violation))
        if (std::find(names.begin(), names.end(), violation.name) == names.end())
            names.push_back(violation.name);
    return fmt::format("{}", fmt::join(names, ", "));
}

void add_producer(TunedRow& row, kafka::ClientResult const& client)
{
    if (client.sending > sim::Duration{}) {
        double const seconds = static_cast<double>(client.sending.ns) / 1e9;
        row.records_per_second += static_cast<double>(client.records_acknowledged) / seconds;
        row.bytes_per_second += static_cast<double>(client.bytes_acknowledged) / seconds;
    }
    row.p50_us = std::max(row.p50_us, client.latency_p50_us);
    row.p99_us = std::max(row.p99_us, client.latency_p99_us);
    row.p999_us = std::max(row.p999_us, client.latency_p999_us);
    row.max_us = std::max(row.max_us, client.latency_max_us);
}

std::int64_t share_busy(kafka::MachineResult const& machine, std::string_view name)
{
    for (kafka::MachineResult::Part const& part : machine.parts)
        if (part.name == name)
            return part.thousandths;
    return 0;
}

}  // namespace

HostUse TunedRow::busiest() const
{
    HostUse peak;
    for (HostUse const& host : hosts) {
        // A client's name ends with its index, and may begin like a broker's.
        if (!host.name.starts_with("broker-") || host.name.ends_with(']'))
            continue;
        peak.cpu = std::max(peak.cpu, host.cpu);
        peak.network = std::max(peak.network, host.network);
        peak.disk = std::max(peak.disk, host.disk);
    }
    return peak;
}

TunedRow row_of(Trial const& trial, kafka::Scenario const& scenario, RunRecord const& run)
{
    TunedRow row;
    row.trial = trial;
    row.error = run.error;
    kafka::RunResult const& result = run.result;
    row.cross_rack = result.cross_rack;
    row.violated = violated_invariants_text(result);
    for (kafka::ClientResult const& client : result.clients) {
        if (client.producer)
            add_producer(row, client);
        if (client.reading) {
            row.read_p50_us = std::max(row.read_p50_us.value_or(0), client.reading->latency_p50_us);
            row.read_p99_us = std::max(row.read_p99_us.value_or(0), client.reading->latency_p99_us);
        }
    }
    for (kafka::MachineResult const& machine : result.machines)
        row.hosts.push_back({.name = machine.name,
                             .cpu = share_busy(machine, "cores"),
                             .network = std::max(share_busy(machine, "network in"),
                                                 share_busy(machine, "network out")),
                             .disk = share_busy(machine, "disk"),
                             .collections = machine.use.collections,
                             .paused = machine.use.paused});
    row.bottleneck = bottleneck_of(scenario, result);
    return row;
}

}  // namespace odradek::cli
