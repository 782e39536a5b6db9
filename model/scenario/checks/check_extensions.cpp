// Checks of tiered storage, share groups and controller auto-join that need the complete scenario.
#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/check_storage.h"
#include "model/base/config/reconfiguration.h"
#include "model/base/config/values.h"
#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/share_state.h"
#include "model/base/versions/metadata_version.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

namespace {

// The value at `pointer`, or its nearest ancestor.
Node const& nearest_node(Decoder const& decoder, std::string pointer)
{
    while (!pointer.empty() && value_at(decoder.root(), pointer) == nullptr)
        pointer.erase(pointer.rfind('/'));
    return pointer.empty() ? decoder.root() : *value_at(decoder.root(), pointer);
}

Node const& server_key_node(Decoder const& decoder, std::string_view key)
{
    return nearest_node(decoder, fmt::format("/cluster/config/{}", key));
}

void check_broker_storage(Decoder& decoder)
{
    ClusterSpec const& cluster = decoder.scenario().cluster;
    bool const tiered = uses_tiered_storage(decoder.scenario());
    bool checked_common = false;
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i) {
        std::int32_t const id = cluster.brokers.first_id + i;
        if (!cluster.broker_config.contains(id) && std::exchange(checked_common, true))
            continue;
        ConfigMap const config = cluster.config_of_broker(id);
        auto const problems = check_storage_rules(decoder.kafka(), config);
        for (ConfigProblem const& problem : problems) {
            Node const* const own = value_at(
                decoder.root(), fmt::format("/cluster/nodeConfig/broker:{}/{}", id, problem.key));
            decoder.error(own != nullptr ? *own : server_key_node(decoder, problem.key),
                          problem.message.substr(0, problem.message.find_last_not_of('.') + 1),
                          problem.suggestion);
        }
        if (!problems.empty())
            return;
        if (ConfigValues{decoder.kafka(), Scope::broker, config}.truth(tiered_storage_key) !=
            tiered)
            return decoder.not_simulated(
                nearest_node(decoder, "/cluster/nodeConfig"),
                "tiered storage on only some brokers is not simulated",
                fmt::format("set {} in cluster.config only", tiered_storage_key));
    }
    if (tiered && cluster.zookeeper)
        decoder.not_simulated(server_key_node(decoder, tiered_storage_key),
                              "tiered storage is not simulated in ZooKeeper mode",
                              "use KRaft mode");
    if (Node const* const store = value_at(decoder.root(), "/cluster/remoteStore");
        store != nullptr && !tiered)
        decoder.warning(*store, "\"remoteStore\" has no effect without tiered storage",
                        fmt::format("set \"{}\": true in cluster.config", tiered_storage_key));
}

void warn_of_static_throttles(Decoder& decoder)
{
    std::vector<std::string> pointers{"/cluster/config"};
    for (auto const& [id, config] : decoder.scenario().cluster.broker_config)
        pointers.push_back(fmt::format("/cluster/nodeConfig/broker:{}", id));
    for (std::string const& pointer : pointers)
        for (char const* const key : dynamic_only_keys)
            if (Node const* const value =
                    value_at(decoder.root(), fmt::format("{}/{}", pointer, key)))
                decoder.warning(*value, fmt::format("Kafka ignores a static {}", key),
                                "set it with a \"config\" step");
}

void check_auto_join(Decoder& decoder)
{
    constexpr std::string_view key = "controller.quorum.auto.join.enable";
    ClusterSpec const& cluster = decoder.scenario().cluster;
    auto const is_on = [&](ConfigMap const& config) {
        return ConfigValues{decoder.kafka(), Scope::controller, config}.truth(key);
    };
    for (auto const& [id, config] : cluster.broker_config)
        if (is_on(config) && (!cluster.controllers.combined ||
                              id - cluster.brokers.first_id >= cluster.controllers.count))
            decoder.error(
                nearest_node(decoder, fmt::format("/cluster/nodeConfig/broker:{}/{}", id, key)),
                fmt::format(
                    "{} is only supported when process.roles contains the 'controller' role", key),
                "set it in cluster.config, where it applies only to the controllers");
    auto const level = cluster.features.find(kraft_version_feature);
    if (is_on(cluster.config) && (level == cluster.features.end() || level->second != "1"))
        decoder.warning(server_key_node(decoder, key),
                        fmt::format("{} has no effect while the quorum is static", key),
                        R"(set "features": { "kraft.version": 1 })");
}

bool ever_enables_share_groups(Decoder& decoder)
{
    for (Step const& step : decoder.scenario().timeline)
        if (auto const* const update = std::get_if<UpdateFeaturesDetails>(&step.action.with);
            update != nullptr && update->levels.contains(std::string{share_version_feature}))
            return true;
    FeatureLevels levels = feature_levels(decoder.kafka(), decoder.scenario().cluster.features);
    MetadataVersion const metadata{levels.find(metadata_version_feature)->second};
    levels.emplace(share_version_feature, default_feature_level(metadata, share_version_feature));
    return levels.find(share_version_feature)->second > 0 ||
           decoder.broker_config()->group_share_enable;
}

// Includes the partitions that steps add.
bool can_have_partition(Decoder& decoder, std::string const& name, std::int32_t partition)
{
    for (Step const& step : decoder.scenario().timeline) {
        auto const* const added = std::get_if<AddPartitionsDetails>(&step.action.with);
        auto const* const created = std::get_if<CreateTopicDetails>(&step.action.with);
        if ((added != nullptr && added->topic == name && partition < added->partitions) ||
            (created != nullptr && created->topic.name == name &&
             partition < created->topic.partitions))
            return true;
    }
    Topic const* const topic = decoder.topic_named(name);
    return topic == nullptr || partition < topic->partitions ||
           decoder.scenario().has_external_workload();
}

void check_share_rule_targets(Decoder& decoder, Workload const& workload,
                              ReaderWorkload const& reader)
{
    for (std::size_t i = 0; i < reader.share->rules.size(); ++i) {
        ShareRule const& rule = reader.share->rules[i];
        Node const& at =
            nearest_node(decoder, fmt::format("{}/rules/{}", workload.source.pointer, i));
        if (std::none_of(reader.topics.begin(), reader.topics.end(), [&](std::string const& topic) {
                return (rule.topic.empty() || rule.topic == topic) &&
                       can_have_partition(decoder, topic, rule.partition.value_or(0));
            }))
            decoder.error(at, "this rule matches no partition that the workload consumes",
                          R"(correct its "topic" or "partition")");
        if (rule.member >= workload.count + workload.later)
            decoder.error(
                at, fmt::format("member {} does not exist", *rule.member),
                fmt::format("members are numbered 0 to {}", workload.count + workload.later - 1));
    }
}

// A label that selects nothing would measure 0, which passes every upper bound.
void check_storage_labels(Decoder& decoder, MetricBound const& bound, std::size_t index)
{
    if (!bound.metric.starts_with("tiered.") && !bound.metric.starts_with("directory."))
        return;
    ClusterSpec::Brokers const& brokers = decoder.scenario().cluster.brokers;
    for (auto const& [name, text] : bound.labels) {
        if (name != "broker" && name != "partition")
            continue;
        auto const number = static_cast<std::int32_t>(to_number(text).value_or(-1));
        bool exists = number >= 0 && std::to_string(number) == text;
        if (exists && name == "broker")
            exists = number >= brokers.first_id && number - brokers.first_id < brokers.count;
        else if (exists && bound.labels.contains("topic"))
            exists = can_have_partition(decoder, bound.labels.at("topic"), number);
        if (!exists)
            decoder.error(
                nearest_node(decoder, fmt::format("/expect/metrics/{}/labels/{}", index, name)),
                fmt::format("{} \"{}\" does not exist", name, text),
                fmt::format("use the number of an existing {}", name));
    }
}

// Checks a consumer that is not in a share group.
void refuse_share_settings(Decoder& decoder, Workload const& workload, std::string const& group,
                           ConfigMap const& config, std::string_view field)
{
    if (!group.empty() && is_share_group(decoder.scenario(), group))
        decoder.error(nearest_node(decoder, workload.source.pointer + "/group"),
                      fmt::format("{} cannot be both a consumer group and a share group", group),
                      "use different group IDs");
    for (auto const& [key, value] : config)
        if (key.starts_with("share.") && (value == "explicit" || value == "record_limit"))
            decoder.error(
                nearest_node(decoder, fmt::format("{}/{}/{}", workload.source.pointer, field, key)),
                fmt::format("{} can be set only for a share consumer", key),
                "remove it, or use the type \"share-group\"");
}

void check_extension_step(Decoder& decoder, Action const& action, Source const& source)
{
    auto const with = [&](char const* field) -> Node const& {
        return nearest_node(decoder, source.pointer + "/with/" + field);
    };
    if (auto const* const deletion = std::get_if<DeleteOffsetsDetails>(&action.with))
        for (PartitionsOfTopic const& topic : deletion->topics)
            if (!topic.partitions.empty() && is_share_group(decoder.scenario(), deletion->group))
                return decoder.error(with("topics"),
                                     "Kafka deletes a share group's offsets only for whole topics",
                                     "list the topics by name");
    if (auto const* const restart = std::get_if<CleanRestartDetails>(&action.with);
        restart != nullptr && restart->kafka && *restart->kafka < KafkaVersion{4, 1} &&
        uses_share_groups(decoder.scenario()))
        decoder.not_simulated(with("kafka"), "share groups are not simulated before Kafka 4.1");
    if (auto const* const move = std::get_if<MoveReplicaDetails>(&action.with);
        move != nullptr && move->partition &&
        !can_have_partition(decoder, move->topic, *move->partition))
        decoder.error(with("partition"),
                      fmt::format("partition {}-{} does not exist", move->topic, *move->partition));
}

}  // namespace

// Lets steps and selectors name the topic. If the file defines it, adds Kafka's configuration.
void Decoder::add_internal_topic(Topic topic, std::string_view key_prefix, bool must_work)
{
    for (Topic& defined : scenario_.topics) {
        if (defined.name != topic.name)
            continue;
        defined.config.merge(topic.config);
        if (defined.partitions != topic.partitions)
            error(nearest_node(*this, defined.source.pointer),
                  fmt::format("the partition count of {} is {}, but the brokers expect {}",
                              topic.name, defined.partitions, topic.partitions),
                  fmt::format("set \"{}num.partitions\": {} in cluster.config", key_prefix,
                              defined.partitions));
        return;
    }
    std::int32_t const brokers = scenario_.cluster.brokers.count;
    std::string const factor = fmt::format("{}replication.factor", key_prefix);
    if (brokers > 0 && topic.replication_factor > brokers && must_work)
        error(server_key_node(*this, factor),
              fmt::format("{} needs {} replicas, but the broker count is {}", topic.name,
                          topic.replication_factor, brokers),
              fmt::format("set \"{}\": {} in cluster.config", factor, brokers));
    topics_by_asking_.push_back(std::move(topic));
}

// Steps, selectors and expectations may name a coordinator's topic. Workloads must define it.
void Decoder::add_coordinator_topic(std::string const& name, std::int32_t partitions,
                                    std::int32_t replicas)
{
    auto const has_name = [&](auto const& use) { return use.first == name; };
    bool const used = std::any_of(used_topics_.begin(), used_topics_.end(), has_name) ||
                      std::any_of(used_selectors_.begin(), used_selectors_.end(),
                                  [&](auto const& use) { return use.first.name == name; });
    if (used && topic_named(name) == nullptr &&
        std::none_of(asked_topics_.begin(), asked_topics_.end(), has_name))
        topics_by_asking_.push_back({name, partitions, replicas, {}, {}, {}});
}

void Decoder::add_internal_topics()
{
    ClusterSpec const& cluster = scenario_.cluster;
    auto const broker = broker_config(cluster.config_of_broker(cluster.brokers.first_id));
    add_coordinator_topic("__consumer_offsets", broker->offsets_topic_num_partitions,
                          broker->offsets_topic_replication_factor);
    add_coordinator_topic("__transaction_state", broker->transaction_state_log_num_partitions,
                          broker->transaction_state_log_replication_factor);
    if (broker->remote_log_storage_system_enable) {
        RemoteLogMetadataConfig const& metadata = broker->remote_log_metadata;
        add_internal_topic({std::string{remote_log_metadata_topic_name},
                            metadata.topic_num_partitions,
                            metadata.topic_replication_factor,
                            {},
                            metadata.topic_config,
                            {}},
                           "rlmm.config.remote.log.metadata.topic.", !expects("topic-not-created"));
    }
    if (uses_share_groups(scenario_) || scenario_.has_external_workload())
        add_internal_topic({std::string{share_state_topic_name},
                            broker->share_coordinator_state_topic_num_partitions,
                            broker->share_coordinator_state_topic_replication_factor,
                            {},
                            share_state_topic_config(*broker),
                            {}},
                           "share.coordinator.state.topic.",
                           uses_share_groups(scenario_) && !expects("nothing-received"));
}

void Decoder::check_extensions()
{
    check_broker_storage(*this);
    warn_of_static_throttles(*this);
    check_auto_join(*this);
    for (std::size_t i = 0; i < scenario_.expect.metrics.size(); ++i)
        check_storage_labels(*this, scenario_.expect.metrics[i], i);
    Node const* share_type = nullptr;
    for (Workload const& workload : scenario_.workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is)) {
            refuse_share_settings(*this, workload, transform->group, transform->consumer_config,
                                  "consumerConfig");
        } else if (reader != nullptr && !reader->share) {
            refuse_share_settings(*this, workload, reader->group ? reader->group->group : "",
                                  reader->config, "config");
        } else if (reader != nullptr) {
            check_share_rule_targets(*this, workload, *reader);
            share_type = &nearest_node(*this, workload.source.pointer + "/type");
        }
    }
    if (kafka() < KafkaVersion{4, 1} &&
        (share_type != nullptr || broker_config()->group_share_enable))
        not_simulated(
            share_type != nullptr ? *share_type : server_key_node(*this, "group.share.enable"),
            "share groups are not simulated before Kafka 4.1", "set run.kafka to 4.2 or later");
    else if (share_type != nullptr && !ever_enables_share_groups(*this) &&
             !expects("nothing-received"))
        error(*share_type, "share groups are disabled, because share.version is 0",
              R"(set "cluster": { "features": { "share.version": 1 } })");
    for (Step const& step : scenario_.timeline)
        check_extension_step(*this, step.action, step.source);
    if (scenario_.chaos)
        for (Fault const& fault : scenario_.chaos->faults)
            check_extension_step(*this, fault.action, fault.source);
}

}  // namespace odradek::kafka
