#include "tools/assess/plan/scaling.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/librdkafka.h"
#include "model/base/words/listed.h"
#include "model/scenario/named_subject.h"
#include "tools/assess/explore/space/reduction.h"

namespace odradek::cli::assess {

namespace {

// Records per second, of all producers. Our choice, for the CPU time: 200,000 with six groups were
// measured at about 2 CPU seconds for each virtual second.
constexpr std::int64_t max_unscaled_rate = 1000;
// The defaults of `max.request.size` and `message.max.bytes`, about 1 MiB, accept this size. So a
// control can use the same factors.
constexpr std::int64_t max_scaled_record_bytes = 1'030'000;
constexpr std::int64_t own_header_bytes = 70;  // Of a batch with one record.

void cap_record_size(TopicFactors& factors, kafka::Scenario const& scenario,
                     RecordScaling const& scaling, std::int64_t bytes)
{
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const own = scaling.real.sizes.find(workload.name);
            own != scaling.real.sizes.end())
            for (std::string const& topic : kafka::declared_outputs(workload))
                factors[topic] = std::min(factors[topic], bytes / own->second);
}

// The measured size already includes the compression, the headers and the tombstones.
void enlarge_values(kafka::ValueSpec& value, kafka::ConfigMap& config, std::int64_t bytes)
{
    value = {};
    value.size = kafka::SizeSpec::constant(std::max(bytes - own_header_bytes, bytes / 2));
    config.erase(
        kafka::uses_librdkafka(config)
            ? kafka::librdkafka_spelling(config, kafka::Scope::producer, "compression.type")
            : "compression.type");
}

void shorten_polls(kafka::ConfigMap& config, kafka::KafkaVersion version, std::int64_t factor)
{
    config["max.poll.records"] =
        std::to_string(kafka::resolve_consumer_config(version, config).max_poll_records / factor);
}

void scale_producer(kafka::ProducerWorkload& producer, std::int64_t factor, std::int64_t bytes)
{
    producer.rate = writable_rate({producer.rate->events, producer.rate->per * factor});
    producer.arrival = kafka::Arrival::steady;  // The sum of many gaps hardly varies.
    producer.processing = producer.processing * factor;
    if (producer.config.contains("transactional.id"))
        producer.transactions.records /= factor;
    if (kafka::uses_librdkafka(producer.config))
        producer.config["queue.buffering.max.messages"] = std::to_string(std::min<std::int64_t>(
            kafka::resolve_librdkafka_producer(producer.config).librdkafka.queue_max_messages /
                factor,
            INT32_MAX));
    enlarge_values(producer.value, producer.config, bytes);
}

void scale_transform(kafka::TransformWorkload& transform, kafka::KafkaVersion version,
                     std::int64_t factor, std::int64_t bytes)
{
    shorten_polls(transform.consumer_config, version, factor);
    if (transform.processing && transform.per_record)
        transform.processing = total_time(*transform.processing, factor);
    transform.keeps_size = false;
    enlarge_values(transform.value, transform.producer_config, bytes);
}

// `factors` has the reader's topics.
void scale_reader(kafka::ReaderWorkload& reader, kafka::KafkaVersion version,
                  TopicFactors const& factors)
{
    if (factors.empty() || !has_timed_polls(reader))
        return;
    auto const [least, most] =
        std::ranges::minmax_element(factors, {}, &TopicFactors::value_type::second);
    if (most->second == 1)
        return;
    shorten_polls(reader.config, version, most->second);
    for (auto& [topic, time] : reader.processing_by_topic)
        time = total_time(time, most->second);
    if (!reader.processing || !reader.per_record)
        return;
    for (auto const& [topic, factor] : factors)
        if (factor != least->second)
            reader.processing_by_topic[topic] = total_time(*reader.processing, factor);
    if (least->second != 1)
        reader.processing = total_time(*reader.processing, least->second);
}

void scale_workload(kafka::Workload& workload, kafka::KafkaVersion version,
                    TopicFactors const& factors, RecordScaling const& scaling)
{
    if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is)) {
        TopicFactors own;
        for (auto const& entry : factors)
            if (explore::reads_topic(workload, entry.first))
                own.insert(entry);
        return scale_reader(*reader, version, own);
    }
    auto const outputs = kafka::declared_outputs(workload);
    std::int64_t const factor = outputs.empty() ? 1 : factors.at(outputs.front());
    if (factor == 1)
        return;
    std::int64_t const bytes = factor * scaling.real.sizes.at(workload.name);
    if (auto* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
        scale_producer(*producer, factor, bytes);
    else
        scale_transform(std::get<kafka::TransformWorkload>(workload.is), version, factor, bytes);
}

// With fewer records, a short-lived producer would leave its state in fewer partitions.
bool restarts_clients_often(kafka::Step const& step)
{
    return std::holds_alternative<kafka::Every>(step.trigger) &&
           (step.action.verb == kafka::Verb::bounce ||
            step.action.verb == kafka::Verb::kill_client);
}

// A control or a remedy can have lower limits than the measured configuration.
void scale_records(Setup& setup, RecordScaling const& scaling, TopicFactors factors)
{
    kafka::Scenario& scenario = setup.scenario;
    if (scaling.factors.empty())
        return;
    std::erase_if(factors, [&](auto const& entry) {
        return std::ranges::count(scenario.topics, entry.first, &kafka::Topic::name) == 0;
    });
    factors = fit_factors(std::move(factors), scenario, scaling.real.sizes);
    for (kafka::Workload& workload : scenario.workloads)
        scale_workload(workload, scenario.run.kafka, factors, scaling);
    for (kafka::Topic& topic : scenario.topics) {
        std::int64_t const factor = factors.at(topic.name);
        setup.record_factor = std::max(setup.record_factor, factor);
        if (topic.stored)
            topic.stored->record_bytes = topic.stored->record_bytes.value() * factor;
    }
}

}  // namespace

RecordScaling measure_scaling(kafka::Scenario const& file, std::uint64_t seed)
{
    kafka::Scenario const scenario = make_setup(file, {}).scenario;
    std::int64_t rate = 0;
    for (kafka::Workload const& workload : scenario.workloads)
        rate += record_rate(workload);
    if (rate <= max_unscaled_rate || !can_scale_records(scenario) ||
        std::ranges::any_of(file.timeline, restarts_clients_often))
        return {};
    RecordScaling scaling{seed, probe_traffic(scenario, seed)};
    for (kafka::Topic const& topic : scenario.topics)
        scaling.factors[topic.name] = max_scaled_record_bytes;
    cap_record_size(scaling.factors, scenario, scaling, max_scaled_record_bytes);
    scaling.factors = fit_factors(std::move(scaling.factors), scenario, scaling.real.sizes);
    std::erase_if(scaling.factors, [](auto const& entry) { return entry.second == 1; });
    return scaling;
}

std::string scaling_text(RecordScaling const& scaling)
{
    constexpr std::size_t max_listed_topics = 3;
    std::vector<std::string> topics;
    std::int64_t most = 1;
    for (auto const& [topic, factor] : scaling.factors) {
        topics.push_back(topic);
        most = std::max(most, factor);
    }
    return topics.empty()
               ? ""
               : fmt::format("one record of {} represents up to {}, with their bytes and "
                             "processing time but not the brokers' CPU time (see --no-scaling)",
                             kafka::words::listed(topics, max_listed_topics), most);
}

void scale_for_faults(Setup& setup, RecordScaling const& scaling)
{
    scale_records(setup, scaling, scaling.factors);
}

void scale_for_counters(Setup& setup, RecordScaling const& scaling)
{
    // A broker's bytes of one minute then vary by 2 %, or by 1 % in a small cluster.
    constexpr std::int64_t min_broker_rate = 40;
    constexpr std::int64_t min_cluster_rate = 500;
    std::int64_t bytes = 0;
    for (kafka::Workload const& workload : setup.scenario.workloads)
        if (auto const own = scaling.real.sizes.find(workload.name);
            own != scaling.real.sizes.end())
            bytes += record_rate(workload) * own->second;
    TopicFactors factors = scaling.factors;
    cap_record_size(
        factors, setup.scenario, scaling,
        bytes / std::max(min_cluster_rate, min_broker_rate * setup.scenario.cluster.brokers.count));
    scale_records(setup, scaling, std::move(factors));
    if (setup.record_factor == 1)
        return;
    if (std::int64_t const scaled = probe_traffic(setup.scenario, scaling.seed).wire_bytes;
        scaled != 0)
        setup.wire_percent =
            std::max<std::int64_t>((scaling.real.wire_bytes * 100 + scaled / 2) / scaled, 100);
}

}  // namespace odradek::cli::assess
