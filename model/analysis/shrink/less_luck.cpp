#include <optional>
#include <variant>

#include "model/analysis/shrink/simpler.h"

namespace odradek::kafka::shrink {

namespace {

void make_constantly_slow(LinkSettings& link)
{
    if (!link.latency || link.latency->kind == DurationSpec::Kind::constant)
        return;
    std::optional<sim::Duration> const slow =
        link.latency->kind == DurationSpec::Kind::lognormal ? link.latency->p99 : link.latency->max;
    if (slow)
        link = {.latency = DurationSpec::constant(*slow), .bandwidth = link.bandwidth};
}

void make_busy(ProducerWorkload& producer)
{
    constexpr Rate busy{20, sim::Duration{1'000'000'000}};
    if (!producer.rate)
        return;
    if (producer.rate->per / producer.rate->events > busy.per / busy.events)
        producer.rate = busy;
    if (producer.key.gen != KeySpec::Gen::none)
        producer.key.cardinality = 1;
}

}  // namespace

Scenario with_less_luck(Scenario scenario)
{
    for (Step& step : scenario.timeline)
        if (auto* const link = std::get_if<LinkDetails>(&step.action.with))
            make_constantly_slow(link->is);
    for (Workload& workload : scenario.workloads)
        if (auto* const producer = std::get_if<ProducerWorkload>(&workload.is))
            make_busy(*producer);
    return scenario;
}

}  // namespace odradek::kafka::shrink
