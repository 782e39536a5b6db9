#include "tools/assess/plan/scale_factors.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/cluster/figures/metrics.h"
#include "model/scenario/properties/condition_parts.h"
#include "sim/random/distribution.h"
#include "sim/wide.h"
#include "tools/assess/explore/space/reduction.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

// These limits are our choices. Each one keeps more real records, at the cost of time.
constexpr std::int64_t min_scale_factor = 5;  // Less is not worth the differences.
constexpr std::int64_t min_topic_rate = 50;   // Records per second; at least one per partition.
constexpr std::int64_t min_client_rate = 2;   // A fault must meet the work of every producer.
// With longer times, the chance arrival of a few records would look like a backlog.
constexpr sim::Duration max_scaled_work = 50_ms;
constexpr std::int64_t batch_header_room = 1000;  // The header of a batch has 61 bytes.
// Rounding to whole scaled records may waste this part of a limit on records, and on bytes.
constexpr std::int64_t count_slack_divisor = 1000;
constexpr std::int64_t byte_slack_divisor = 8;
constexpr std::int64_t min_buffered_records = 16;  // A producer's buffer holds as many scaled ones.
constexpr std::int64_t max_tail_factor = 10;  // The 99th percentile of a time, over its median.

// Whole scaled records must fill `capacity`, except for `slack`.
struct RecordContainer {
    std::int64_t capacity{0};
    std::int64_t record{1};  // The share of one real record.
    std::int64_t slack{0};
};

struct TopicLimits {
    std::int64_t most{0};
    std::vector<RecordContainer> containers{};

    void cap(std::int64_t factor) { most = std::min(most, factor); }
    void require(bool condition) { cap(condition ? most : 1); }
    void add_count(std::int64_t records)
    {
        containers.push_back({records, 1, records / count_slack_divisor});
    }
    void add_bytes(std::int64_t bytes, std::int64_t record_bytes)
    {
        containers.push_back({bytes, record_bytes, bytes / byte_slack_divisor});
    }
    std::int64_t largest_up_to(std::int64_t factor) const
    {
        for (factor = std::min(factor, most); factor >= min_scale_factor; --factor)
            if (std::ranges::all_of(containers, [&](RecordContainer const& one) {
                    return one.capacity % (one.record * factor) <= one.slack;
                }))
                return factor;
        return 1;
    }
};

// The sum of many times would hide a rare, very slow record.
bool has_short_tail(kafka::DurationSpec const& time)
{
    using enum kafka::DurationSpec::Kind;
    return time.kind == lognormal ? time.p99 <= max_tail_factor * time.median
                                  : time.kind == constant || time.kind == uniform ||
                                        time.kind == exponential || time.kind == normal;
}

void limit_by_work(TopicLimits& limits, kafka::DurationSpec const& each)
{
    limits.require(has_short_tail(each));
    kafka::DurationSpec const one = total_time(each, 1);
    limits.cap(max_scaled_work / std::max({one.value, one.mean, sim::Duration{1}}));
}

// A lognormal size exceeds this once in 600,000 records.
std::int64_t largest_value(kafka::SizeSpec const& size)
{
    std::int64_t const highest = size.distribution().highest();
    return size.kind != kafka::SizeSpec::Kind::lognormal
               ? highest
               : static_cast<std::int64_t>(
                     std::min<sim::Wide>(highest, sim::Wide{size.p99} * size.p99 /
                                                      std::max<std::int64_t>(size.median, 1)));
}

bool counts_no_records(kafka::Condition const& condition)
{
    return std::ranges::all_of(kafka::condition_leaves(condition), kafka::is_about_leadership);
}

// Its polls take a time that does not depend on their records.
bool pays_for_each_poll(kafka::ReaderWorkload const& reader)
{
    return (reader.processing && !reader.per_record) ||
           (reader.group && reader.group->commit == kafka::GroupSpec::Commit::synchronous);
}

class LimitFinder {
public:
    LimitFinder(kafka::Scenario const& scenario, RecordSizes const& sizes)
        : scenario_(scenario), sizes_(sizes)
    {
        kafka::ClusterSpec const& cluster = scenario.cluster;
        std::set<kafka::ConfigMap> configs;
        for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
            configs.insert(cluster.config_of_broker(cluster.brokers.first_id + i));
        for (kafka::ConfigMap const& config : configs)
            brokers_.push_back(kafka::resolve_broker_config(scenario.run.kafka, config));
    }

    TopicLimits limits_of(kafka::Topic const& topic, std::int64_t most)
    {
        limits_ = {most};
        record_bytes_ = largest_value_ = 1;
        std::int64_t rate = 0;
        bool has_transform = false;
        for (kafka::Workload const& workload : scenario_.workloads) {
            if (!explore::writes_topic(workload, topic.name))
                continue;
            if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is)) {
                rate += record_rate(workload) / std::ssize(producer->topics);
                add_producer(workload, *producer);
            } else {
                auto const& transform = std::get<kafka::TransformWorkload>(workload.is);
                add_writer(workload, transform.value, transform.producer_config);
                has_transform = true;  // Its rate follows from that of its input.
            }
        }
        if (!has_transform)
            limits_.cap(rate / std::max<std::int64_t>(min_topic_rate, topic.partitions));
        add_brokers(topic);
        for (kafka::Workload const& workload : scenario_.workloads)
            if (explore::reads_topic(workload, topic.name))
                add_reader(workload, topic.name);
            else if (explore::transforms_topic(workload, topic.name))
                add_transform_input(std::get<kafka::TransformWorkload>(workload.is));
        return limits_;
    }

private:
    // A real record that is too large must still be rejected.
    void add_size_limit(std::int64_t bytes)
    {
        limits_.require(largest_value_ + batch_header_room <= bytes);
        limits_.cap((bytes - batch_header_room) / record_bytes_);
    }

    void add_writer(kafka::Workload const& workload, kafka::ValueSpec const& value,
                    kafka::ConfigMap const& settings)
    {
        auto const measured = sizes_.find(workload.name);
        // A client's machine computes for each record.
        if (measured == sizes_.end() || workload.machine)
            return limits_.cap(1);
        record_bytes_ = std::max(record_bytes_, measured->second);
        largest_value_ = std::max(largest_value_, largest_value(value.size));
        auto const config = kafka::resolve_producer_config(scenario_.run.kafka, settings);
        add_size_limit(config.max_request_size);
        add_size_limit(
            (config.is_librdkafka ? config.librdkafka.queue_max_bytes : config.buffer_memory) /
            min_buffered_records);
        if (config.is_librdkafka)
            limits_.cap(config.librdkafka.queue_max_messages / min_buffered_records);
    }

    void add_producer(kafka::Workload const& workload, kafka::ProducerWorkload const& producer)
    {
        add_writer(workload, producer.value, producer.config);
        limits_.require(!producer.record_template && !producer.awaits_send);
        limits_.cap(record_rate(workload) / (min_client_rate * std::max(workload.count, 1)));
        if (producer.config.contains("transactional.id"))
            limits_.add_count(producer.transactions.records);
    }

    void add_brokers(kafka::Topic const& topic)
    {
        for (kafka::BrokerConfig const& broker : brokers_) {
            auto const config =
                kafka::resolve_topic_config(scenario_.run.kafka, topic.config, broker);
            limits_.require(!config->cleanup_policy.compacts && !config->compression_type &&
                            config->flush_messages == INT64_MAX);
            add_size_limit(config->max_message_bytes);
            for (std::int64_t const bytes :
                 {config->segment_bytes, std::int64_t{broker.replica_fetch_max_bytes},
                  std::int64_t{broker.replica_fetch_response_max_bytes},
                  std::int64_t{broker.fetch_max_bytes}})
                limits_.add_bytes(bytes, record_bytes_);
        }
    }

    void add_consumer(kafka::ConfigMap const& settings, bool counts_polls)
    {
        auto const config = kafka::resolve_consumer_config(scenario_.run.kafka, settings);
        limits_.add_bytes(config.max_partition_fetch_bytes, record_bytes_);
        limits_.add_bytes(config.fetch_max_bytes, record_bytes_);
        if (counts_polls)
            limits_.add_count(config.max_poll_records);
    }

    void add_reader(kafka::Workload const& workload, std::string const& topic)
    {
        auto const& reader = std::get<kafka::ReaderWorkload>(workload.is);
        // A share group locks, counts and acknowledges single records.
        if (reader.share || workload.machine || (reader.from && reader.from->offset > 0))
            return limits_.cap(1);
        add_consumer(reader.config, has_timed_polls(reader));
        if (auto const own = reader.processing_by_topic.find(topic);
            own != reader.processing_by_topic.end())
            limit_by_work(limits_, own->second);
        else if (reader.processing && reader.per_record)
            limit_by_work(limits_, *reader.processing);
    }

    void add_transform_input(kafka::TransformWorkload const& transform)
    {
        add_consumer(transform.consumer_config, true);
        if (transform.processing && transform.per_record)
            limit_by_work(limits_, *transform.processing);
        // An output with the size of its input meets the limits of its own topic.
        limits_.require(!transform.keeps_size || largest_value_ <= 2 * record_bytes_);
    }

    kafka::Scenario const& scenario_;
    RecordSizes const& sizes_;
    std::vector<kafka::BrokerConfig> brokers_;
    // These describe the current topic.
    TopicLimits limits_;
    std::int64_t record_bytes_{1};
    std::int64_t largest_value_{1};
};

// The topics that need the same factor because of this workload.
std::vector<std::string> tied_topics(kafka::Workload const& workload, TopicFactors const& factors)
{
    if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
        return producer->topics;
    std::vector<std::string> topics;
    if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is)) {
        topics = transform->topics;
        topics.insert(topics.end(), transform->to.begin(), transform->to.end());
    } else if (auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
               reader != nullptr &&
               (pays_for_each_poll(*reader) || !reader->processing_by_topic.empty())) {
        // Otherwise, the topic with the largest factor keeps the length of the longest poll.
        topics = reader->topics;
        for (auto const& [topic, factor] : factors)
            if (!reader->topic_pattern.empty() && explore::reads_topic(workload, topic))
                topics.push_back(topic);
    }
    return topics;
}

}  // namespace

bool can_scale_records(kafka::Scenario const& scenario)
{
    kafka::Expect const& expect = scenario.expect;
    auto const has_count = [](kafka::Allow const& entry) { return entry.max.has_value(); };
    auto const is_neutral = [](kafka::Step const& step) {
        auto const* const when = std::get_if<kafka::When>(&step.trigger);
        return (when == nullptr || counts_no_records(when->when)) &&
               !std::holds_alternative<kafka::ConfigDetails>(step.action.with) &&
               !std::holds_alternative<kafka::CreateTopicDetails>(step.action.with);
    };
    return std::ranges::all_of(expect.metrics, kafka::is_outage) &&
           std::ranges::all_of(expect.never, counts_no_records, kafka::whole_condition) &&
           std::ranges::none_of(expect.allow, has_count) &&
           std::ranges::none_of(expect.allow_causes, has_count) &&
           std::ranges::all_of(scenario.timeline, is_neutral) &&
           std::ranges::none_of(scenario.quotas, [](kafka::QuotaSpec const& quota) {
               return quota.config.contains("request_percentage");
           });
}

TopicFactors fit_factors(TopicFactors factors, kafka::Scenario const& scenario,
                         RecordSizes const& sizes)
{
    LimitFinder finder(scenario, sizes);
    std::map<std::string, TopicLimits> limits;  // An undeclared topic gets the factor 1.
    for (kafka::Topic const& topic : scenario.topics)
        if (std::int64_t const most = factors.try_emplace(topic.name, 1).first->second; most > 1)
            limits[topic.name] = finder.limits_of(topic, most);
    std::vector<std::vector<std::string>> ties;
    for (kafka::Workload const& workload : scenario.workloads)
        ties.push_back(tied_topics(workload, factors));
    for (TopicFactors before; std::exchange(before, factors) != factors;) {
        for (auto& [topic, factor] : factors)
            factor = limits[topic].largest_up_to(factor);
        for (std::vector<std::string> const& topics : ties) {
            std::int64_t least = INT64_MAX;
            for (std::string const& topic : topics)
                least = std::min(least, factors.try_emplace(topic, 1).first->second);
            for (std::string const& topic : topics)
                factors[topic] = least;
        }
    }
    return factors;
}

bool has_timed_polls(kafka::ReaderWorkload const& reader)
{
    return reader.processing || !reader.processing_by_topic.empty() || pays_for_each_poll(reader);
}

kafka::DurationSpec total_time(kafka::DurationSpec const& each, std::int64_t factor)
{
    constexpr std::int64_t draws = 1 << 14;
    sim::Distribution const distribution = each.distribution().at_least(0);
    if (distribution.is_constant())
        return kafka::DurationSpec::constant({distribution.lowest() * factor});
    sim::Wide sum = 0;
    sim::Wide squares = 0;
    sim::Words words{1};
    for (std::int64_t i = 0; i < draws; ++i) {
        sim::Wide const time = distribution.sample(words);
        sum += time;
        squares += time * time;
    }
    sim::Wide const variance = (squares / draws - (sum / draws) * (sum / draws)) * factor;
    sim::Wide deviation = 0;
    for (sim::Wide bit = sim::Wide{1} << 60; bit != 0; bit /= 2)
        deviation += (deviation + bit) * (deviation + bit) <= variance ? bit : 0;
    kafka::DurationSpec total;
    total.kind = kafka::DurationSpec::Kind::normal;
    total.mean = {static_cast<std::int64_t>(sum * factor / draws)};
    total.stddev = {static_cast<std::int64_t>(deviation)};
    total.min = 0_s;
    return total;
}

std::int64_t record_rate(kafka::Workload const& workload)
{
    auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
    if (producer == nullptr || !producer->rate)
        return 0;
    return static_cast<std::int64_t>(sim::Wide{producer->rate->events} * workload.count * (1_s).ns /
                                     producer->rate->per.ns);
}

}  // namespace odradek::cli::assess
