#include "tools/tune/bottleneck.h"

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
    PartWords{"request handlers", "request handlers", "larger batches, or more num.io.threads"},
    PartWords{"network threads", "network threads", "larger batches, or more num.network.threads"},
    PartWords{"replica fetchers", "replica fetchers",
              "larger batches, or more num.replica.fetchers"},
    PartWords{"cores", "cores", "larger batches, or more brokers"},
    PartWords{"network in", "network card (in)", "compression, or a faster card"},
    PartWords{"network out", "network card (out)", "compression, or a faster card"},
    PartWords{"disk", "disk", "compression, or a faster disk"},
    PartWords{"log", "log of one partition", "more partitions, or larger batches"},
    PartWords{"sender", "sender thread", "larger batches, or more producers"},
    PartWords{"send()", "application thread in send()", "more producers"},
    PartWords{"poll()", "thread in poll()", "more consumers"},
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
    return fmt::format("{}, for which {} waits: a higher quota", sim::one_line(longest->quota),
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
    if (keeps_up(scenario, result))
        return busiest.machine.empty()
                   ? std::string{"nothing: it gets what it sends"}
                   : fmt::format("nothing: it gets what it sends (most: {})", how_busy);
    return "waiting for answers, one connection at a time: larger batches, or more producers";
}

}  // namespace odradek::cli
