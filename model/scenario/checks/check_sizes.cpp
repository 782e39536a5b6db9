// Totals that would exhaust memory, although each field is within its own range.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/scenario/decoder.h"

namespace odradek::kafka {

namespace {

// A total over several fields. A diagnostic points at the field that contributes most.
class SizeTotal {
public:
    // `noun` names the counted items. More than a tenth of `limit` is a warning.
    SizeTotal(std::string_view noun, std::int64_t limit) : noun_{noun}, limit_{limit} {}

    void add(std::int64_t count, std::string const& pointer)
    {
        constexpr std::int64_t saturated = 1'000'000'000'000'000'000;
        sum_ = std::min(sum_ + std::clamp<std::int64_t>(count, 0, saturated), saturated);
        if (count > largest_) {
            largest_ = count;
            pointer_ = pointer;
        }
    }

    void report(Decoder& decoder) const
    {
        if (sum_ <= limit_ / 10)
            return;
        Node const* const found = value_at(decoder.root(), pointer_);
        Node const& at = found == nullptr ? decoder.root() : *found;
        std::string const message = fmt::format("the scenario has {} {}", sum_, noun_);
        if (sum_ > limit_)
            decoder.error(at, message, fmt::format("at most {} can be simulated", limit_));
        else
            decoder.warning(at, message, "a run may need gigabytes of memory");
    }

private:
    std::string_view noun_;
    std::int64_t limit_;
    std::int64_t sum_{0};
    std::int64_t largest_{0};
    std::string pointer_;
};

// A typical interval in nanoseconds; exact enough for an order of magnitude.
std::int64_t typical_interval(DurationSpec const& spec)
{
    sim::Duration typical = std::max(
        {spec.value, spec.mean, spec.stddev, spec.median, spec.min.value_or(sim::Duration{})});
    for (sim::Duration const value : spec.values)
        typical = std::max(typical, value);
    for (DurationSpec const& part : spec.of)
        typical = std::max(typical, sim::Duration{typical_interval(part)});
    if (spec.max)
        typical =
            spec.kind == DurationSpec::Kind::uniform ? *spec.max : std::min(typical, *spec.max);
    return typical.ns;
}

void check_repetitions(Decoder& decoder, Scenario const& scenario)
{
    SizeTotal total{"repetitions of steps and faults", 5'000'000};
    // For `odradek serve` without a duration, the limit applies to one hour.
    sim::Duration const duration =
        scenario.has_external_workload() && scenario.run.duration == open_ended_duration
            ? sim::Duration{3'600'000'000'000}
            : scenario.run.duration;
    auto const add = [&](DurationSpec const& every, sim::Duration from, sim::Duration until,
                         std::optional<std::int64_t> max_count, Source const& source) {
        std::int64_t const interval = typical_interval(every);
        if (interval == 0 && every.kind == DurationSpec::Kind::constant)
            return;  // Reported already.
        std::int64_t const times =
            std::min(std::min(until, scenario.run.duration) - from, duration).ns /
            std::max<std::int64_t>(interval, 1);
        total.add(std::min(times, max_count.value_or(times)), source.pointer + "/every");
    };
    for (Step const& step : scenario.timeline)
        if (auto const* const every = std::get_if<Every>(&step.trigger))
            add(every->every, every->from, every->until.value_or(scenario.run.duration),
                every->count, step.source);
    if (scenario.chaos)
        for (Fault const& fault : scenario.chaos->faults)
            if (!fault.when)
                add(fault.every, scenario.chaos->from, scenario.chaos->until, fault.limit,
                    fault.source);
    total.report(decoder);
}

}  // namespace

void Decoder::check_sizes()
{
    SizeTotal replicas{"partition replicas", 5'000'000};
    SizeTotal threads{"server threads", 1'000'000};
    SizeTotal clients{"clients", 500'000};
    ClusterSpec const& cluster = scenario_.cluster;
    auto const add_topic = [&](std::int64_t partitions, std::int32_t factor,
                               std::string const& pointer) {
        replicas.add(partitions * std::min(factor, cluster.brokers.count), pointer);
    };
    for (Topic const& topic : scenario_.topics)
        add_topic(topic.partitions, topic.replication_factor, topic.source.pointer);
    for (Topic const& topic : topics_by_asking_)
        add_topic(topic.partitions, topic.replication_factor, "/cluster/config/num.partitions");
    for (Step const& step : scenario_.timeline)
        if (auto const* const created = std::get_if<CreateTopicDetails>(&step.action.with))
            add_topic(created->topic.partitions, created->topic.replication_factor,
                      step.source.pointer);
        else if (auto const* const added = std::get_if<AddPartitionsDetails>(&step.action.with))
            if (Topic const* const topic = topic_named(added->topic))
                add_topic(added->partitions - topic->partitions, topic->replication_factor,
                          step.source.pointer);

    auto const add_keys = [&](ConfigMap const& config, std::string const& pointer) {
        for (auto const& [key, value] : config) {
            std::int64_t const count = to_number(value).value_or(0);
            if (key == "offsets.topic.num.partitions")
                add_topic(count, broker_config()->offsets_topic_replication_factor, pointer + key);
            else if (key == "transaction.state.log.num.partitions")
                add_topic(count, broker_config()->transaction_state_log_replication_factor,
                          pointer + key);
            else if (cluster.has_machines() &&
                     (key.find(".threads") != std::string::npos || key == "num.replica.fetchers"))
                threads.add(count, pointer + key);
        }
    };
    add_keys(cluster.config, "/cluster/config/");
    for (auto const& [id, config] : cluster.broker_config)
        add_keys(config, fmt::format("/cluster/nodeConfig/broker:{}/", id));
    for (auto const& [id, config] : cluster.controller_config)
        add_keys(config, fmt::format("/cluster/nodeConfig/controller:{}/", id));
    for (Workload const& workload : scenario_.workloads)
        clients.add(workload.count + workload.later, workload.source.pointer);
    for (SizeTotal const* const total : {&replicas, &threads, &clients})
        total->report(*this);
    check_repetitions(*this, scenario_);
}

}  // namespace odradek::kafka
