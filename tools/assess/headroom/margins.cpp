#include "tools/assess/headroom/margins.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/scenario/conditions/needs.h"
#include "tools/assess/explore/settings/safe_settings.h"
#include "tools/assess/headroom/groups.h"
#include "tools/assess/headroom/rows.h"
#include "tools/assess/plan/plan.h"

namespace odradek::cli::assess {

namespace {

// A producer with Kafka's defaults gives up a record after three minutes. So a limit that concerns
// only its retries loses nothing by shrinking to this time, which is our choice.
constexpr std::int64_t ample_retry_seconds = 3600;

std::int64_t whole_seconds(sim::Duration time)
{
    return time == sim::Duration::forever() ? unlimited_seconds : time.ms() / 1000;
}

std::vector<kafka::BrokerConfig> distinct_broker_configs(kafka::Scenario const& file)
{
    std::set<kafka::ConfigMap> seen;
    std::vector<kafka::BrokerConfig> configs;
    for (std::int32_t i = 0; i < file.cluster.brokers.count; ++i)
        if (auto const [config, is_new] =
                seen.insert(file.cluster.config_of_broker(file.cluster.brokers.first_id + i));
            is_new)
            configs.push_back(kafka::resolve_broker_config(file.run.kafka, *config));
    return configs;
}

class MarginList {
public:
    explicit MarginList(kafka::Scenario const& file) : file_(file)
    {
        for (kafka::BrokerConfig const& broker : distinct_broker_configs(file)) {
            add(state_expiry, "an idle producer's sequence numbers are kept for",
                std::min(whole_seconds(broker.producer_id_expiration), ample_retry_seconds),
                "producer.id.expiration.ms");
            for (kafka::Workload const& workload : file.workloads)
                if (workload.count != 0) {
                    add_transactions(workload, broker);
                    add_group(workload, broker);
                }
        }
    }

    void add_topics(std::vector<ReplicaUsage> const& topics)
    {
        for (ReplicaUsage const& topic : topics) {
            kafka::TopicConfig const& config = *topic.config;
            auto const [kept, key] = retained_seconds(topic);
            add(state_expiry, fmt::format("the records of {} are kept for", topic.topic), kept,
                key);
            for (auto const& [group, lag] : initial_lags(file_, topic.topic))
                if (kept != unlimited_seconds)
                    add(state_expiry,
                        fmt::format("the unread records of group {} in {} are kept for", group,
                                    topic.topic),
                        std::max<std::int64_t>(kept - lag, 0), key);
            if (config.cleanup_policy.compacts)
                add(state_expiry, fmt::format("the tombstones of {} are kept for", topic.topic),
                    whole_seconds(config.delete_retention), "delete.retention.ms");
            std::int64_t const max_age =
                config.message_timestamp_type == kafka::TimestampType::create_time
                    ? whole_seconds(config.message_timestamp_before_max)
                    : unlimited_seconds;
            add(state_expiry,
                fmt::format("a record for {} may wait in its producer for", topic.topic),
                std::clamp<std::int64_t>(max_age - whole_seconds(topic.writers.most_behind), 0,
                                         ample_retry_seconds),
                "message.timestamp.before.max.ms");
        }
    }

    std::vector<Margin> all() const
    {
        return margins_ | std::views::values | std::ranges::to<std::vector>();
    }

private:
    void add(Resource resource, std::string const& subject, std::int64_t seconds,
             std::string setting)
    {
        Margin margin{resource, subject, seconds, std::move(setting)};
        Margin& known = margins_.try_emplace(subject, margin).first->second;
        if (resource == client_stall ? seconds > known.seconds : seconds < known.seconds)
            known = std::move(margin);
    }

    void add_transactions(kafka::Workload const& workload, kafka::BrokerConfig const& broker)
    {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
        if (!explore::writes_transactions(workload))
            return;
        sim::Duration const timeout =
            kafka::resolve_producer_config(file_.run.kafka, producer != nullptr
                                                                ? producer->config
                                                                : transform->producer_config)
                .transaction_timeout;
        add(client_stall,
            fmt::format("if {} dies, its transaction blocks committed reads for", workload.name),
            whole_seconds(timeout + broker.transaction_abort_interval),
            timeout >= broker.transaction_abort_interval
                ? "transaction.timeout.ms"
                : "transaction.abort.timed.out.transaction.cleanup.interval.ms");
        add(state_expiry, "an idle transactional ID is kept for",
            whole_seconds(broker.transactional_id_expiration), "transactional.id.expiration.ms");
    }

    void add_group(kafka::Workload const& workload, kafka::BrokerConfig const& broker)
    {
        std::string const id = kafka::group_id_of(workload);
        if (id.empty())
            return;
        ConsumerProfile const member = consumer_profile(workload, file_.run.kafka);
        kafka::ConfigMap const own =
            file_.groups.contains(id) ? file_.groups.at(id) : kafka::ConfigMap{};
        auto const add_stall = [&](char const* state, sim::Duration time, char const* setting) {
            add(client_stall,
                fmt::format("a {} member of {} holds up its records for", state, member.title),
                whole_seconds(time), setting);
        };
        if (member.is_share)
            return add_stall(
                "hung", kafka::resolve_share_group_config(own, broker).share_record_lock_duration,
                "share.record.lock.duration.ms");
        add(state_expiry, "the offsets of a stopped group are kept for",
            whole_seconds(broker.offsets_retention), "offsets.retention.minutes");
        if (!has_group_membership(workload))
            return;
        add_stall("hung", member.config.max_poll_interval, "max.poll.interval.ms");
        if (member.config.consumer_protocol)
            add_stall("dead", kafka::resolve_group_config(own, broker).consumer_session_timeout,
                      "consumer.session.timeout.ms");
        else
            add_stall("dead", member.config.session_timeout, "session.timeout.ms");
    }

    kafka::Scenario const& file_;
    std::map<std::string, Margin> margins_;  // By subject.
};

}  // namespace

std::vector<ReplicaUsage> configured_topics(kafka::Scenario const& file)
{
    std::map<std::string, TopicWriters> writers = topic_writers(file);
    std::vector<ReplicaUsage> topics;
    for (kafka::BrokerConfig const& broker : distinct_broker_configs(file))
        for (auto const& [name, topic] : user_topics(file))
            topics.push_back(
                {.topic = name,
                 .config = kafka::resolve_topic_config(file.run.kafka, topic.config, broker),
                 .writers = writers[name]});
    return topics;
}

std::map<std::string, std::int64_t> initial_lags(kafka::Scenario const& file,
                                                 std::string const& topic,
                                                 std::optional<std::int32_t> partition)
{
    std::map<std::string, std::int64_t> lags;
    auto const declared = std::ranges::find(file.topics, topic, &kafka::Topic::name);
    if (declared == file.topics.end() || !declared->stored)
        return lags;
    auto const is_selected = [&](kafka::PartitionsOfTopic const& listed) {
        return listed.topic == topic && (!partition || listed.partitions.empty() ||
                                         std::ranges::contains(listed.partitions, *partition));
    };
    for (kafka::Step const& step : file.timeline) {
        auto const* const reset = std::get_if<kafka::ResetOffsetsDetails>(&step.action.with);
        auto const* const time = std::get_if<kafka::At>(&step.trigger);
        if (reset != nullptr && time != nullptr && reset->to.kind == kafka::NewOffsets::Kind::ago &&
            std::ranges::any_of(reset->topics, is_selected) &&
            std::ranges::all_of(file.workloads, [&](kafka::Workload const& workload) {
                return kafka::group_id_of(workload) != reset->group || time->at < workload.start;
            })) {
            std::int64_t const lag = std::min(reset->to.value, declared->stored->age.value().ms());
            lags[reset->group] = std::max(lags[reset->group], lag / 1000);
        }
    }
    return lags;
}

std::vector<Margin> measured_margins(Demand& demand)
{
    std::vector<ReplicaUsage> topics = configured_topics(demand.file);
    std::map<std::string, std::int64_t> rates;  // Of each topic's busiest partition.
    if (std::ranges::any_of(topics, [](auto& topic) { return topic.config->retention_bytes >= 0; }))
        for (auto const& [id, broker] : demand.now().brokers)
            for (ReplicaUsage const& replica : broker.replicas)
                rates[replica.topic] = std::max(rates[replica.topic], replica.write_rate);
    for (ReplicaUsage& topic : topics)
        topic.write_rate = rates[topic.topic];
    MarginList margins(demand.file);
    margins.add_topics(topics);
    return margins.all();
}

std::vector<Margin> default_margins(kafka::Scenario const& file)
{
    kafka::Scenario plain = file;
    for (explore::SafeSetting const& setting : explore::safe_settings(file))
        if (setting.tier == explore::SafeSetting::Tier::revert)
            setting.apply(plain);
    MarginList margins(plain);
    margins.add_topics(configured_topics(plain));
    return margins.all();
}

std::optional<HeadroomRow> stall_row(Demand& demand)
{
    std::vector<Margin> stalls = MarginList(demand.file).all();
    std::erase_if(stalls, [](Margin const& margin) { return margin.resource != client_stall; });
    if (stalls.empty())
        return std::nullopt;
    Margin const& longest = *std::ranges::max_element(stalls, {}, &Margin::seconds);
    return HeadroomRow{.resource = client_stall,
                       .result = HeadroomResult::ok,
                       .text = fmt::format("{} {} ({})", longest.subject,
                                           span_text(longest.seconds), longest.setting),
                       .has_only_margins = true};
}

}  // namespace odradek::cli::assess
