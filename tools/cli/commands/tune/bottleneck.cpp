#include "tools/cli/commands/tune/bottleneck.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/runner/results/delays/delay_text.h"

namespace odradek::cli {

namespace {

// A machine resource, its display name, and the remedy when it is saturated.
struct ResourceText {
    std::string_view part;
    std::string_view label;
    std::string_view remedy;
};
constexpr std::array resource_texts{
    ResourceText{"request handlers", "request handlers",
                 "use larger batches or raise num.io.threads"},
    ResourceText{"network threads", "network threads",
                 "use larger batches or raise num.network.threads"},
    ResourceText{"replica fetchers", "replica fetchers",
                 "use larger batches or raise num.replica.fetchers"},
    ResourceText{"cores", "cores", "use larger batches or add brokers"},
    ResourceText{"network in", "network card (in)", "use compression or a faster network card"},
    ResourceText{"network out", "network card (out)", "use compression or a faster network card"},
    ResourceText{"disk", "disk", "use compression or a faster disk"},
    ResourceText{"log", "log of one partition", "add partitions or use larger batches"},
    ResourceText{"sender", "sender thread", "use larger batches or add producers"},
    ResourceText{"send()", "application thread in send()", "add producers"},
    ResourceText{"poll()", "thread in poll()", "add consumers"},
};

// The utilization at which a resource counts as saturated, and work starts to queue.
constexpr std::int64_t busy_thousandths = 800;

struct Busiest {
    std::string machine;
    kafka::MachineResult::Part part;
};

Busiest busiest_of(kafka::RunResult const& result)
{
    Busiest busiest;
    for (kafka::MachineResult const& machine : result.machines)
        for (kafka::MachineResult::Part const& part : machine.parts)
            if (part.thousandths > busiest.part.thousandths)
                busiest = {sim::one_line(machine.name), part};
    return busiest;
}

ResourceText resource_text(std::string_view part)
{
    auto const* const known =
        std::find_if(resource_texts.begin(), resource_texts.end(),
                     [&](ResourceText const& entry) { return entry.part == part; });
    return known != resource_texts.end() ? *known : ResourceText{part, part, ""};
}

// Whether every producer reached its configured rate.
bool keeps_up(kafka::Scenario const& scenario, kafka::RunResult const& result)
{
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        if (producer == nullptr)
            continue;
        if (!producer->rate)
            return false;
        for (kafka::ClientResult const& client : result.clients) {
            // Require 95 % of the expected records, or fewer if random variation explains it.
            double const expected = static_cast<double>(client.sending.ns) /
                                    static_cast<double>(producer->rate->per.ns) *
                                    static_cast<double>(producer->rate->events);
            if (client.workload == workload.name &&
                static_cast<double>(client.records_acknowledged) <
                    std::min(0.95 * expected, expected - 3 * std::sqrt(expected) - 1))
                return false;
        }
    }
    return true;
}

// The wait that takes most of the usual delay of a workload; null if no delay is long.
std::pair<kafka::WorkloadDelays const*, kafka::DelayPart const*>
longest_usual_wait(kafka::RunResult const& result)
{
    std::pair<kafka::WorkloadDelays const*, kafka::DelayPart const*> found;
    sim::Duration longest{100'000'000};
    if (result.delays)
        for (kafka::WorkloadDelays const& workload : result.delays->workloads)
            for (kafka::DelayPart const& part : workload.usual)
                // A full buffer only passes on the wait of the batches in it.
                if (part.time > longest && part.reason.kind != kafka::delays::WaitKind::buffer) {
                    longest = part.time;
                    found = {&workload, &part};
                }
    return found;
}

}  // namespace

std::string bottleneck_of(kafka::Scenario const& scenario, kafka::RunResult const& result)
{
    auto const [waiter, wait] = longest_usual_wait(result);
    std::string reason =
        wait != nullptr ? sim::one_line(waiter->name + ": " + reason_text(wait->reason)) : "";
    if (wait != nullptr && wait->reason.kind == kafka::delays::WaitKind::quota)
        return reason + ": raise the quota";
    Busiest const busiest = busiest_of(result);
    ResourceText const resource = resource_text(busiest.part.name);
    std::string const utilization = fmt::format(
        "{}'s {}, {} % busy", busiest.machine, resource.label, (busiest.part.thousandths + 5) / 10);
    if (busiest.part.thousandths >= busy_thousandths)
        return resource.remedy.empty() ? utilization
                                       : fmt::format("{}: {}", utilization, resource.remedy);
    if (auto const* const slow =
            find_named(result.findings, kafka::Finding::Source::balance, "consumer-behind"))
        return sim::one_line(slow->sentence());
    if (wait != nullptr && keeps_up(scenario, result))
        return reason;
    if (keeps_up(scenario, result))
        return busiest.machine.empty()
                   ? std::string{"no bottleneck at this rate"}
                   : fmt::format("no bottleneck at this rate (busiest: {})", utilization);
    return "waiting for responses on each connection: use larger batches or add producers";
}

}  // namespace odradek::cli
