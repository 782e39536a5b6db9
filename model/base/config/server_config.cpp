#include "model/base/config/server_config.h"

#include <algorithm>

#include "model/base/config/check_storage.h"
#include "model/base/config/fill.h"

namespace odradek::kafka {

std::string normalized_log_dir(std::string_view path)
{
    while (path.starts_with(' ') || path.starts_with('/'))
        path.remove_prefix(1);
    while (path.ends_with(' ') || path.ends_with('/'))
        path.remove_suffix(1);
    return std::string(path);
}

namespace {

std::vector<std::string> configured_log_dirs(ConfigValues const& values)
{
    std::vector<std::string> directories;
    std::string const list = values.is_set("log.dirs") ? values.text("log.dirs").value_or("") : "";
    for (std::size_t at = 0; at < list.size();) {
        std::size_t const comma = std::min(list.find(',', at), list.size());
        directories.push_back(normalized_log_dir(std::string_view(list).substr(at, comma - at)));
        at = comma + 1;
    }
    if (directories.empty())
        directories.emplace_back();
    return directories;
}

std::string metadata_directory(ConfigValues const& values)
{
    return values.is_set("metadata.log.dir")
               ? normalized_log_dir(values.text("metadata.log.dir").value_or(""))
               : configured_log_dirs(values).front();
}

// ConsumerGroupMigrationPolicy: one direction, or both.
bool allows_group_migration(ConfigValues const& values, std::string_view direction)
{
    std::string const policy = lower(values.text("group.consumer.migration.policy").value_or(""));
    return policy == "bidirectional" || policy == direction;
}

// Bytes per second; Kafka's default is the largest double.
std::int64_t cleaner_rate(ConfigValues const& values)
{
    sim::Ratio const rate = values["log.cleaner.io.max.bytes.per.second"].decimal();
    std::uint64_t const bytes = rate.numerator / rate.denominator;
    return bytes >= std::uint64_t{1} << 62
               ? 0
               : std::max<std::int64_t>(1, static_cast<std::int64_t>(bytes));
}

// Sets the limits on record timestamps. In 3.9, one key is the fallback for both directions
// (KafkaConfig.logMessageTimestampBeforeMaxMs). `prefix` is "log." for the broker's keys.
void limit_timestamps(TopicKeys& config, ConfigValues const& values, std::string const& prefix)
{
    std::string const both = prefix + "message.timestamp.difference.max.ms";
    auto const limit = [&](std::string const& key, sim::Duration& field) {
        if (values.is_set(key) || values.is_set(both))
            field = values.time(values.time(key) == sim::Duration::forever() ? both : key);
    };
    limit(prefix + "message.timestamp.before.max.ms", config.message_timestamp_before_max);
    limit(prefix + "message.timestamp.after.max.ms", config.message_timestamp_after_max);
}

// Fills in the topic or group defaults from the broker synonym of each key, in whichever unit it is
// set.
template <Scope scope, class Keyed>
void fill_defaults(Keyed& config, ConfigValues const& server)
{
    for_each_key<scope>(config, [&](ConfigKey const& key, auto& field) {
        if (key.broker_synonym.empty())
            return;
        for (std::string_view const name : server_synonyms(key.broker_synonym))
            if (ConfigValue const value = server[name]; value.text())
                return read(value, field);
        read(server[key.broker_synonym], field);
    });
}

template <Scope scope, class Keyed>
void fill_overrides(Keyed& config, ConfigValues const& own)
{
    for_each_key<scope>(config, [&](ConfigKey const& key, auto& field) {
        if (own.is_set(key.name))
            read(own[key], field);
    });
}

void fill_tiered_storage(BrokerConfig& config, ConfigValues const& values)
{
    fill<Scope::broker, TieredKeys>(config, values);
    if (!config.remote_log_storage_system_enable)
        return;
    for (std::int32_t* const size : {&config.remote_log_manager_copier_thread_pool_size,
                                     &config.remote_log_manager_expiration_thread_pool_size})
        if (*size < 1)  // The default of Kafka 3.9.
            read(values["remote.log.manager.thread.pool.size"], *size);
    if (!values.exists("remote.log.index.file.cache.ttl.ms"))
        config.remote_log_index_file_cache_ttl = sim::Duration::forever();
    std::string const prefix = "rlmm.config.remote.log.metadata.";
    RemoteLogMetadataConfig& metadata = config.remote_log_metadata;
    read(values[prefix + "topic.num.partitions"], metadata.topic_num_partitions);
    read(values[prefix + "topic.replication.factor"], metadata.topic_replication_factor);
    metadata.consume_wait = values.time(prefix + "consume.wait.ms");
    metadata.initialization_retry_max_timeout =
        values.time(prefix + "initialization.retry.max.timeout.ms");
    metadata.initialization_retry_interval =
        values.time(prefix + "initialization.retry.interval.ms");
    metadata.topic_config = {{"cleanup.policy", "delete"}, {"remote.storage.enable", "false"}};
    read(values[prefix + "topic.retention.ms"], metadata.topic_config["retention.ms"]);
    if (values.exists(prefix + "topic.min.isr"))
        read(values[prefix + "topic.min.isr"], metadata.topic_config["min.insync.replicas"]);
}

void fill_share_groups(BrokerConfig& config, ConfigValues const& values)
{
    fill<Scope::broker, ShareKeys>(config, values);
    fill_defaults<Scope::group, ShareGroupKeys>(config.share_group, values);
    if (!values.exists("group.share.assignment.interval.ms"))
        config.share_group.share_assignment_interval = {};
    if (values.number("share.coordinator.append.linger.ms") < 0)
        config.share_coordinator_append_linger = {};
}

void fill_log_directories(BrokerConfig& config, ConfigValues const& values)
{
    config.log_dirs = configured_log_dirs(values);
    config.metadata_log_dir = metadata_directory(values);
    if (config.num_replica_alter_log_dirs_threads < 1)
        config.num_replica_alter_log_dirs_threads =
            static_cast<std::int32_t>(config.log_dirs.size());
    ConfigValue const cordoned = values["cordoned.log.dirs"];
    if (cordoned.is(""))
        return;
    if (cordoned.is("*") || !values.is_set("log.dirs"))
        config.cordoned_log_dirs = config.log_dirs;
    else
        for (std::string const& path : cordoned.words())
            config.cordoned_log_dirs.push_back(normalized_log_dir(path));
}

}  // namespace

ConfigValues BrokerConfig::values() const { return {version, Scope::broker, overrides}; }

BrokerConfig resolve_broker_config(KafkaVersion version, ConfigMap const& overrides)
{
    ConfigValues const values{version, Scope::broker, overrides};
    BrokerConfig config{};
    config.version = version;
    config.overrides = overrides;
    fill<Scope::broker, ServerKeys>(config, values);
    fill<Scope::broker, ReplicationKeys>(config, values);
    fill<Scope::broker, LogKeys>(config, values);
    fill<Scope::broker, TransactionKeys>(config, values);
    fill<Scope::broker, GroupKeys>(config, values);
    if (version < KafkaVersion{4, 0})
        fill<Scope::broker, ZooKeeperKeys>(config, values);
    auto& topic = sim::own(config.topic);
    fill_defaults<Scope::topic, TopicKeys>(topic, values);
    fill_defaults<Scope::topic, TieredTopicKeys>(topic, values);
    if (version < KafkaVersion{4, 0})
        limit_timestamps(topic, values, "log.");
    fill_defaults<Scope::group>(config.group, values);
    if (version < KafkaVersion{4, 3})
        config.group.consumer_assignment_interval = {};

    // AutoTopicCreationManager.creatableTopic: since 4.3, sends only explicit values (KIP-1211).
    auto const sends = [&](std::string_view key) {
        return version < KafkaVersion{4, 3} || values.is_set(key);
    };
    config.asked_topic_partitions = sends("num.partitions") ? config.num_partitions : -1;
    config.asked_topic_replicas = static_cast<std::int16_t>(
        sends("default.replication.factor") ? config.default_replication_factor : -1);
    fill_log_directories(config, values);
    fill_tiered_storage(config, values);
    fill_share_groups(config, values);
    config.rack_aware_replica_selector =
        values.text("replica.selector.class").value_or("").ends_with("RackAwareReplicaSelector");
    config.log_cleaner_io_max_bytes_per_second = cleaner_rate(values);
    config.transaction_abort_interval =
        values.time("transaction.abort.timed.out.transaction.cleanup.interval.ms");
    config.transaction_expiration_interval =
        values.time("transaction.remove.expired.transaction.cleanup.interval.ms");
    config.transaction_verification_enable =
        values.truth("transaction.partition.verification.enable");
    if (version >= KafkaVersion{4, 0}) {
        config.add_partitions_retry_backoff = values.time("add.partitions.to.txn.retry.backoff.ms");
        config.add_partitions_retry_backoff_max =
            values.time("add.partitions.to.txn.retry.backoff.max.ms");
    }
    config.group_consumer_protocol =
        values["group.coordinator.rebalance.protocols"].has_word("consumer");
    for (std::string const& name : values["group.consumer.assignors"].words())
        config.group_consumer_assignors.push_back(server_assignor(name));
    config.group_consumer_upgrade = allows_group_migration(values, "upgrade");
    config.group_consumer_downgrade = allows_group_migration(values, "downgrade");
    config.group_consumer_regex_refresh =
        version >= KafkaVersion{4, 1} ? values.time("group.consumer.regex.refresh.interval.ms")
                                      : sim::Duration::forever();
    config.group_consumer_tracks_racks = version != KafkaVersion{4, 0};
    // -1 lingers until the event queue is empty, which is immediate here (KIP-1224). Before 4.0,
    // only the KIP-848 coordinator batches writes; kafka.coordinator.group.GroupMetadataManager
    // does not.
    if (values.number("group.coordinator.append.linger.ms") >= 0 &&
        (version >= KafkaVersion{4, 0} || config.group_consumer_protocol))
        config.group_append_linger = values.time("group.coordinator.append.linger.ms");
    return config;
}

sim::Ref<BrokerConfig> BrokerConfigs::resolved(ConfigMap const& overrides)
{
    sim::Ref<BrokerConfig>& config = known_[overrides];
    if (!config)
        config = sim::share<BrokerConfig>(resolve_broker_config(version_, overrides));
    return config;
}

sim::Ref<TopicConfig> resolve_topic_config(KafkaVersion version, ConfigMap const& overrides,
                                           BrokerConfig const& server)
{
    if (overrides.empty())
        return server.topic;
    auto resolved = sim::share<TopicConfig>(*server.topic);
    TopicConfig& config = sim::own(resolved);
    ConfigValues const own{version, Scope::topic, overrides};
    fill_overrides<Scope::topic, TopicKeys>(config, own);
    fill_overrides<Scope::topic, TieredTopicKeys>(config, own);
    if (version < KafkaVersion{4, 0})
        limit_timestamps(config, own, "");
    return resolved;
}

sim::Duration TopicConfig::local_retention() const
{
    if (local_retention_ms == -2)
        return retention;
    return ConfigValue{"local.retention.ms", std::to_string(local_retention_ms)}.time();
}

std::int64_t TopicConfig::local_retention_size() const
{
    return local_retention_bytes == -2 ? retention_bytes : local_retention_bytes;
}

// GroupConfigManager.updateGroupConfig
GroupConfig resolve_group_config(ConfigMap const& overrides, BrokerConfig const& server)
{
    GroupConfig config = server.group;
    fill_overrides<Scope::group>(config, {{}, Scope::group, overrides});
    return config;
}

ShareGroupConfig resolve_share_group_config(ConfigMap const& overrides, BrokerConfig const& server)
{
    ShareGroupConfig config = server.share_group;
    if (overrides.empty())
        return config;
    ConfigValues const own{default_version, Scope::group, overrides};
    fill_overrides<Scope::group, ShareGroupKeys>(config, own);
    config.read_committed = own["share.isolation.level"].is("read_committed");
    std::string const reset = own.text("share.auto.offset.reset").value_or("");
    if (reset == "earliest") {
        config.auto_offset_reset = ShareOffsetReset::earliest;
    } else if (auto const duration = to_iso_duration(reset.substr(reset.find(':') + 1))) {
        config.auto_offset_reset = ShareOffsetReset::by_duration;
        config.auto_offset_reset_duration = *duration;
    }
    return config;
}

ConfigMap share_state_topic_config(ShareKeys const& broker)
{
    return {{"cleanup.policy", "delete"},
            {"compression.type", "producer"},
            {"min.insync.replicas", std::to_string(broker.share_coordinator_state_topic_min_isr)},
            {"retention.ms", "-1"},
            {"segment.bytes", std::to_string(broker.share_coordinator_state_topic_segment_bytes)}};
}

ControllerConfig resolve_controller_config(KafkaVersion version, ConfigMap const& overrides)
{
    ControllerConfig config{};
    fill<Scope::controller, ControllerKeys>(config, {version, Scope::controller, overrides});
    config.group_bounds = resolve_group_bounds(version, overrides);
    if (overrides.contains(tiered_storage_key))
        config.properties = overrides;
    if (version < KafkaVersion{4, 0})
        config.leader_imbalance_per_broker_percentage =
            static_cast<std::int32_t>(ConfigValues{version, Scope::controller, overrides}.number(
                "leader.imbalance.per.broker.percentage"));
    return config;
}

GroupBounds resolve_group_bounds(KafkaVersion version, ConfigMap const& server)
{
    GroupBounds bounds{version, {}};
    for (auto const& entry : server)
        if (entry.first.starts_with("group.consumer.") || entry.first.starts_with("group.share."))
            bounds.server.insert(entry);
    return bounds;
}

QuorumConfig resolve_quorum_config(KafkaVersion version, ConfigMap const& overrides)
{
    ConfigValues const values{version, Scope::controller, overrides};
    constexpr std::int64_t fixed = 8 * 1024 * 1024;  // KafkaRaftClient.MAX_FETCH_SIZE_BYTES
    auto const limit = [&](std::string_view key) {
        return static_cast<std::int32_t>(version >= KafkaVersion{4, 3} ? values.number(key)
                                                                       : fixed);
    };
    QuorumConfig config{};
    fill<Scope::controller, QuorumKeys>(config, values);
    config.metadata_log_dir = metadata_directory(values);
    config.fetch_max_bytes = limit("controller.quorum.fetch.max.bytes");
    config.fetch_snapshot_max_bytes = limit("controller.quorum.fetch.snapshot.max.bytes");
    return config;
}

}  // namespace odradek::kafka
