// The typed configuration of brokers, controllers, topics and groups, built from the version's
// defaults and from overrides validated by config/check.h. `Duration::forever()` stands for Kafka's
// 2^63-1 or unset.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/config/keyed.h"
#include "model/base/config/share_config.h"
#include "model/base/config/tiered_config.h"
#include "model/base/protocol/codec.h"
#include "model/base/versions/version.h"
#include "sim/containers/ref.h"
#include "sim/random/ratio.h"
#include "sim/time.h"

namespace odradek::kafka {

class ConfigValues;

// cleanup.policy. Both flags can be set.
struct CleanupPolicy {
    bool compacts{false};
    bool deletes{true};

    bool operator==(CleanupPolicy const&) const = default;
};

struct TopicKeys {
    std::int32_t min_insync_replicas;
    bool unclean_leader_election_enable;
    std::int32_t max_message_bytes;
    std::int64_t flush_messages;
    sim::Duration flush;
    std::int64_t segment_bytes;
    sim::Duration file_delete_delay;
    std::optional<Codec> compression_type;  // Empty: keep the producer's codec.
    TimestampType message_timestamp_type;
    sim::Duration segment;
    sim::Duration segment_jitter;
    std::int64_t segment_index_bytes;  // The limit for each offset index and time index.
    std::int32_t index_interval_bytes;
    sim::Duration retention;       // forever(): no limit.
    std::int64_t retention_bytes;  // Negative: no limit.
    CleanupPolicy cleanup_policy{};
    sim::Duration delete_retention;  // How long tombstones are kept.
    sim::Duration min_compaction_lag;
    sim::Duration max_compaction_lag{sim::Duration::forever()};
    sim::Ratio min_cleanable_dirty_ratio{1, 2};
    // The maximum difference between a record's timestamp and the broker's clock.
    sim::Duration message_timestamp_before_max{sim::Duration::forever()};
    sim::Duration message_timestamp_after_max{sim::Duration::forever()};
    bool errors_deadletterqueue_group_enable{false};

    bool operator==(TopicKeys const&) const = default;
};
KEYED(TopicKeys, min_insync_replicas, unclean_leader_election_enable, max_message_bytes,
      flush_messages, flush, segment_bytes, file_delete_delay, compression_type,
      message_timestamp_type, segment, segment_jitter, segment_index_bytes, index_interval_bytes,
      retention, retention_bytes, cleanup_policy, delete_retention, min_compaction_lag,
      max_compaction_lag, min_cleanable_dirty_ratio, message_timestamp_before_max,
      message_timestamp_after_max, errors_deadletterqueue_group_enable)

// Shared by a topic's partitions, and by all topics that have no overrides.
struct TopicConfig : sim::Shared, TopicKeys, TieredTopicKeys {
    // local.retention.*, with -2 replaced by the total retention.
    sim::Duration local_retention() const;      // forever(): no limit.
    std::int64_t local_retention_size() const;  // Negative: no limit.
};

// The configuration of one KIP-848 group.
struct GroupConfig {
    sim::Duration consumer_session_timeout;
    sim::Duration consumer_heartbeat_interval;
    sim::Duration consumer_assignment_interval;  // KIP-1263
};
KEYED(GroupConfig, consumer_session_timeout, consumer_heartbeat_interval,
      consumer_assignment_interval)

// -- Broker keys, by subject
struct ServerKeys {
    std::int32_t default_replication_factor;
    std::int32_t num_partitions;
    bool auto_create_topics_enable;
    sim::Duration request_timeout;
    sim::Duration connections_max_idle;
    sim::Duration broker_heartbeat_interval;
    sim::Duration broker_session_timeout;
    sim::Duration initial_broker_registration_timeout;
    bool controlled_shutdown_enable;
};
KEYED(ServerKeys, default_replication_factor, num_partitions, auto_create_topics_enable,
      request_timeout, connections_max_idle, broker_heartbeat_interval, broker_session_timeout,
      initial_broker_registration_timeout, controlled_shutdown_enable)

struct ReplicationKeys {
    sim::Duration replica_lag_time_max;
    sim::Duration replica_fetch_wait_max;
    sim::Duration replica_fetch_backoff;
    std::int32_t replica_fetch_min_bytes;
    std::int32_t replica_fetch_max_bytes;
    std::int32_t replica_fetch_response_max_bytes;
    sim::Duration replica_socket_timeout;
    std::int32_t fetch_max_bytes;  // The size limit of a fetch response to a client.
    std::int32_t max_incremental_fetch_session_cache_slots;
    std::int64_t leader_replication_throttled_rate;  // Bytes per second.
    std::int64_t follower_replication_throttled_rate;
    std::int32_t replication_quota_window_num;
    sim::Duration replication_quota_window_size;
    std::int32_t quota_window_num;
    sim::Duration quota_window_size;
    std::int64_t replica_alter_log_dirs_io_max_bytes_per_second;
    std::int32_t alter_log_dirs_replication_quota_window_num;
    sim::Duration alter_log_dirs_replication_quota_window_size;
    std::int32_t num_replica_alter_log_dirs_threads;  // By default, the number of log directories.
};
KEYED(ReplicationKeys, replica_lag_time_max, replica_fetch_wait_max, replica_fetch_backoff,
      replica_fetch_min_bytes, replica_fetch_max_bytes, replica_fetch_response_max_bytes,
      replica_socket_timeout, fetch_max_bytes, max_incremental_fetch_session_cache_slots,
      leader_replication_throttled_rate, follower_replication_throttled_rate,
      replication_quota_window_num, replication_quota_window_size, quota_window_num,
      quota_window_size, replica_alter_log_dirs_io_max_bytes_per_second,
      alter_log_dirs_replication_quota_window_num, alter_log_dirs_replication_quota_window_size,
      num_replica_alter_log_dirs_threads)

struct LogKeys {
    sim::Duration replica_high_watermark_checkpoint_interval;
    sim::Duration log_flush_offset_checkpoint_interval;
    sim::Duration log_flush_start_offset_checkpoint_interval;
    sim::Duration log_flush_scheduler_interval;
    sim::Duration log_retention_check_interval;
    sim::Duration log_initial_task_delay;
    std::int32_t num_recovery_threads_per_data_dir;
    sim::Duration log_dir_failure_timeout;
    sim::Duration producer_id_expiration;
    bool log_cleaner_enable;
    std::int32_t log_cleaner_threads;
    std::int64_t log_cleaner_dedupe_buffer_size;
    sim::Ratio log_cleaner_io_buffer_load_factor;
    std::int32_t log_cleaner_io_buffer_size;
    sim::Duration log_cleaner_backoff;
};
KEYED(LogKeys, replica_high_watermark_checkpoint_interval, log_flush_offset_checkpoint_interval,
      log_flush_start_offset_checkpoint_interval, log_flush_scheduler_interval,
      log_retention_check_interval, log_initial_task_delay, num_recovery_threads_per_data_dir,
      log_dir_failure_timeout, producer_id_expiration, log_cleaner_enable, log_cleaner_threads,
      log_cleaner_dedupe_buffer_size, log_cleaner_io_buffer_load_factor, log_cleaner_io_buffer_size,
      log_cleaner_backoff)

struct TransactionKeys {
    std::int32_t transaction_state_log_num_partitions;
    std::int32_t transaction_state_log_replication_factor;
    std::int32_t transaction_state_log_min_isr;
    std::int64_t transaction_state_log_segment_bytes;
    sim::Duration transaction_max_timeout;
    sim::Duration transactional_id_expiration;
};
KEYED(TransactionKeys, transaction_state_log_num_partitions,
      transaction_state_log_replication_factor, transaction_state_log_min_isr,
      transaction_state_log_segment_bytes, transaction_max_timeout, transactional_id_expiration)

struct GroupKeys {
    sim::Duration group_initial_rebalance_delay;
    sim::Duration group_min_session_timeout;
    sim::Duration group_max_session_timeout;
    std::int32_t group_max_size;
    std::int32_t group_consumer_max_size;
    std::int32_t offset_metadata_max_bytes;
    sim::Duration offsets_commit_timeout;
    sim::Duration offsets_retention;
    sim::Duration offsets_retention_check_interval;
    std::int32_t offsets_topic_num_partitions;
    std::int32_t offsets_topic_replication_factor;
    std::int64_t offsets_topic_segment_bytes;
};
KEYED(GroupKeys, group_initial_rebalance_delay, group_min_session_timeout,
      group_max_session_timeout, group_max_size, group_consumer_max_size, offset_metadata_max_bytes,
      offsets_commit_timeout, offsets_retention, offsets_retention_check_interval,
      offsets_topic_num_partitions, offsets_topic_replication_factor, offsets_topic_segment_bytes)

// Keys that apply only in ZooKeeper mode, before 4.0.
struct ZooKeeperKeys {
    sim::Duration zookeeper_session_timeout;
};
KEYED(ZooKeeperKeys, zookeeper_session_timeout)

// The number of segments at which a broker runs out of file descriptors, or of memory mappings for
// indexes. 0 means no limit.
struct SegmentLimits {
    std::int64_t open{0};
    std::int64_t mapped{0};
};

// The full configuration of one broker. Copies of a simulated world share it.
struct BrokerConfig : sim::Shared,
                      ServerKeys,
                      ReplicationKeys,
                      LogKeys,
                      TransactionKeys,
                      GroupKeys,
                      TieredKeys,
                      ShareKeys,
                      ZooKeeperKeys {
    // Finds any key by its name. Prefer this to a new field, which recompiles most of the program,
    // unless the key is read for each request.
    ConfigValues values() const;
    KafkaVersion version;
    ConfigMap overrides;

    // The defaults for topics and groups.
    sim::Ref<TopicConfig> topic;
    GroupConfig group;
    ShareGroupConfig share_group;
    RemoteLogMetadataConfig remote_log_metadata;  // Only with tiered storage.
    SegmentLimits segment_limits;

    // -- Values that depend on several keys or on the version
    // For auto-created topics; -1 selects the controller's default (KIP-1211).
    std::int32_t asked_topic_partitions;
    std::int16_t asked_topic_replicas;
    // log.dirs, relative to the broker's disk, without a '/' at either end; "" is the disk itself:
    // the only directory of a broker that names none.
    std::vector<std::string> log_dirs;
    std::vector<std::string> cordoned_log_dirs;  // A subset of `log_dirs` (KIP-1066).
    std::string metadata_log_dir;
    bool rack_aware_replica_selector;                  // replica.selector.class (KIP-392)
    std::int64_t log_cleaner_io_max_bytes_per_second;  // 0: no limit.
    // transaction.{abort.timed.out,remove.expired}.transaction.cleanup.interval.ms
    sim::Duration transaction_abort_interval;
    sim::Duration transaction_expiration_interval;
    bool transaction_verification_enable;  // transaction.partition.verification.enable
    // add.partitions.to.txn.retry.backoff[.max].ms; 0 disables retries.
    sim::Duration add_partitions_retry_backoff;
    sim::Duration add_partitions_retry_backoff_max;
    bool group_consumer_protocol;  // KIP-848 is enabled; off by default before 4.0.
    std::vector<std::string> group_consumer_assignors;  // The default first.
    bool group_consumer_upgrade;    // A live classic group may convert to KIP-848.
    bool group_consumer_downgrade;  // A live KIP-848 group may convert to classic.
    sim::Duration group_consumer_regex_refresh;
    // A change in the replicas' racks triggers a new assignment of a KIP-848 group: in 3.9, and
    // again since 4.1 (KIP-1101).
    bool group_consumer_tracks_racks;
    sim::Duration group_append_linger;  // group.coordinator.append.linger.ms
};

// The server's defaults and limits for group configurations.
struct GroupBounds {
    struct Range {
        std::int64_t by_default{0};
        std::int64_t min{0};
        std::int64_t max{0};
    };
    KafkaVersion version{default_version};
    ConfigMap server;  // The controller's group.* keys.

    Range of(std::string_view key) const;  // A group's key, such as "share.session.timeout.ms".
};

// For "share.session.timeout.ms" and "min.", returns "group.share.min.session.timeout.ms".
std::string broker_key_of(std::string_view group_key, std::string_view bound = {});

struct ControllerKeys {
    std::int32_t min_insync_replicas;
    std::int32_t default_replication_factor;
    std::int32_t num_partitions;
    bool unclean_leader_election_enable;
    sim::Duration broker_session_timeout;
    sim::Duration broker_heartbeat_interval;
    sim::Duration metadata_max_idle_interval;
    bool auto_leader_rebalance_enable;
    sim::Duration leader_imbalance_check_interval;
    sim::Duration unclean_leader_election_interval;
};
KEYED(ControllerKeys, min_insync_replicas, default_replication_factor, num_partitions,
      unclean_leader_election_enable, broker_session_timeout, broker_heartbeat_interval,
      metadata_max_idle_interval, auto_leader_rebalance_enable, leader_imbalance_check_interval,
      unclean_leader_election_interval)

struct ControllerConfig : ControllerKeys {
    GroupBounds group_bounds;
    ConfigMap properties;  // The static configuration, if it enables tiered storage.
    // The share of non-preferred leaders that a ZooKeeper-mode controller tolerates.
    std::int32_t leader_imbalance_per_broker_percentage{10};
};

// The keys of the metadata quorum and its log, which every server reads.
struct QuorumKeys {
    sim::Duration controller_quorum_election_timeout;
    sim::Duration controller_quorum_fetch_timeout;
    sim::Duration controller_quorum_election_backoff_max;
    sim::Duration controller_quorum_append_linger;
    sim::Duration controller_quorum_request_timeout;
    sim::Duration controller_quorum_retry_backoff;
    std::int64_t metadata_log_max_record_bytes_between_snapshots;
    sim::Duration metadata_log_max_snapshot_interval;  // 0: never by time.
    std::int64_t metadata_log_segment_bytes;
    sim::Duration metadata_log_segment;
    std::int64_t metadata_max_retention_bytes;  // Negative: no limit.
    sim::Duration metadata_max_retention;
    bool controller_quorum_auto_join_enable;  // KIP-1186
};
KEYED(QuorumKeys, controller_quorum_election_timeout, controller_quorum_fetch_timeout,
      controller_quorum_election_backoff_max, controller_quorum_append_linger,
      controller_quorum_request_timeout, controller_quorum_retry_backoff,
      metadata_log_max_record_bytes_between_snapshots, metadata_log_max_snapshot_interval,
      metadata_log_segment_bytes, metadata_log_segment, metadata_max_retention_bytes,
      metadata_max_retention, controller_quorum_auto_join_enable)

struct QuorumConfig : QuorumKeys {
    std::string metadata_log_dir;  // In the same form as in BrokerConfig.
    std::int32_t fetch_max_bytes;
    std::int32_t fetch_snapshot_max_bytes;
};

BrokerConfig resolve_broker_config(KafkaVersion version, ConfigMap const& overrides);
ControllerConfig resolve_controller_config(KafkaVersion version, ConfigMap const& overrides);
GroupBounds resolve_group_bounds(KafkaVersion version, ConfigMap const& server);
QuorumConfig resolve_quorum_config(KafkaVersion version, ConfigMap const& overrides);

// A cache that lets brokers with equal overrides share one BrokerConfig.
class BrokerConfigs {
public:
    explicit BrokerConfigs(KafkaVersion version) : version_(version) {}
    sim::Ref<BrokerConfig> resolved(ConfigMap const& overrides);

private:
    KafkaVersion version_;
    std::map<ConfigMap, sim::Ref<BrokerConfig>> known_;
};

// `server` is the configuration of the broker that hosts the topic or coordinates the group.
sim::Ref<TopicConfig> resolve_topic_config(KafkaVersion version, ConfigMap const& overrides,
                                           BrokerConfig const& server);
GroupConfig resolve_group_config(ConfigMap const& overrides, BrokerConfig const& server);
ShareGroupConfig resolve_share_group_config(ConfigMap const& overrides, BrokerConfig const& server);

// The configuration with which __share_group_state is created.
ConfigMap share_state_topic_config(ShareKeys const& broker);

// Converts an entry of log.dirs to its form in BrokerConfig: " /data/a/" becomes "data/a".
std::string normalized_log_dir(std::string_view path);

}  // namespace odradek::kafka
