#include "tools/cli/commands/tune/bottleneck.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "sim/trace/one_line.h"

namespace odradek::cli {

namespace {

// A part of a machine that can be busy, as a sentence has it, and what gives more of it.
struct PartWords {
    std::string_view part;
    std::string_view words;
    std::string_view remedy;
};
constexpr std::array part_words{
    PartWords{"request handlers", "request handlers", "use larger batches or raise num.io.threads"},
    PartWords{"network threads", "network threads",
              "use larger batches or raise num.network.threads"},
    PartWords{"replica fetchers", "replica fetchers",
              "use larger batches or raise num.replica.fetchers"},
    PartWords{"cores", "cores", "use larger batches or add brokers"},
    PartWords{"network in", "network card (in)", "use compression or a faster network card"},
    PartWords{"network out", "network card (out)", "use compression or a faster network card"},
    PartWords{"disk", "disk", "use compression or a faster disk"},
    PartWords{"log", "log of one partition", "add partitions or use larger batches"},
    PartWords{"sender", "sender thread", "use larger batches or add producers"},
    PartWords{"send()", "application thread in send()", "add producers"},
    PartWords{"poll()", "thread in poll()", "add consumers"},
};

// From here on a part is short, and what comes queues for it.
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

PartWords words_for(std::string_view part)
{
    auto const* const known = std::find_if(part_words.begin(), part_words.end(),
                                           [&](PartWords const& one) { return one.part == part; });
    return known != part_words.end() ? *known : PartWords{part, part, ""};
}

// Nobody asked for more than the cluster gave.
bool keeps_up(kafka::Scenario const& scenario, kafka::RunResult const& result)
{
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        if (producer == nullptr)
            continue;
        if (!producer->rate)
            return false;
        for (kafka::ClientResult const& client : result.clients) {
            // 95 % of what its rate asks for in that time, or as few as chance gives.
            double const wanted = static_cast<double>(client.sending.ns) /
                                  static_cast<double>(producer->rate->per.ns) *
                                  static_cast<double>(producer->rate->events);
            if (client.workload == workload.name &&
                static_cast<double>(client.records_acknowledged) <
                    std::min(0.95 * wanted, wanted - 3 * std::sqrt(wanted) - 1))
                return false;
        }
    }
    return true;
}

// Who was made to wait longest for being beyond a quota; empty: nobody waited for long.
std::string quota_in_the_way(kafka::Scenario const& scenario, kafka::RunResult const& result)
{
    kafka::ClientResult const* longest = nullptr;
    for (kafka::ClientResult const& client : result.clients)
        if (client.throttled > (longest == nullptr ? sim::Duration{} : longest->throttled))
            longest = &client;
    constexpr std::int64_t noticed = 10;  // Of its time: a tenth.
    if (longest == nullptr || longest->throttled * noticed < scenario.run.duration)
        return {};
    return fmt::format("{} throttles {}: raise the quota", sim::one_line(longest->quota),
                       sim::one_line(longest->name));
}

}  // namespace

std::string bottleneck_of(kafka::Scenario const& scenario, kafka::RunResult const& result)
{
    if (std::string quota = quota_in_the_way(scenario, result); !quota.empty())
        return quota;
    Busiest const busiest = busiest_of(result);
    PartWords const words = words_for(busiest.part.name);
    std::string const how_busy = fmt::format("{}'s {}, {} % busy", busiest.machine, words.words,
                                             (busiest.part.thousandths + 5) / 10);
    if (busiest.part.thousandths >= busy_thousandths)
        return words.remedy.empty() ? how_busy : fmt::format("{}: {}", how_busy, words.remedy);
    if (auto const slow =
            std::ranges::find(result.notices, "consumer-too-slow", &kafka::Notice::name);
        slow != result.notices.end())
        return sim::one_line(slow->what);
    if (keeps_up(scenario, result))
        return busiest.machine.empty()
                   ? std::string{"no bottleneck at this rate"}
                   : fmt::format("no bottleneck at this rate (busiest: {})", how_busy);
    return "waiting for responses on each connection: use larger batches or add producers";
}

}  // namespace odradek::cli
