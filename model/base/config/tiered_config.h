// The broker and topic configuration of tiered storage (KIP-405). Sources: RemoteLogManagerConfig,
// TopicBasedRemoteLogMetadataManagerConfig and LogConfig.RemoteLogConfig.
#pragma once

#include <cstdint>

#include "model/base/config/config_map.h"
#include "model/base/config/keyed.h"
#include "sim/time.h"

namespace odradek::kafka {

// The numbers keep Kafka's special values, -1 and -2.
struct TieredTopicKeys {
    bool remote_storage_enable{false};
    bool remote_log_copy_disable{false};
    bool remote_log_delete_on_disable{false};
    std::int64_t local_retention_ms{-2};
    std::int64_t local_retention_bytes{-2};
    std::int64_t remote_copy_lag_ms{0};
    std::int64_t remote_copy_lag_bytes{-1};

    bool operator==(TieredTopicKeys const&) const = default;
};
KEYED(TieredTopicKeys, remote_storage_enable, remote_log_copy_disable, remote_log_delete_on_disable,
      local_retention_ms, local_retention_bytes, remote_copy_lag_ms, remote_copy_lag_bytes)

struct TieredKeys {
    bool remote_log_storage_system_enable;
    bool follower_fetch_last_tiered_offset_enable;
    sim::Duration remote_log_manager_task_interval;
    // The pool sizes include each version's fallback to remote.log.manager.thread.pool.size.
    std::int32_t remote_log_manager_copier_thread_pool_size;
    std::int32_t remote_log_manager_expiration_thread_pool_size;
    std::int64_t remote_log_manager_copy_max_bytes_per_second;
    std::int32_t remote_log_manager_copy_quota_window_num;
    sim::Duration remote_log_manager_copy_quota_window_size;
    std::int64_t remote_log_manager_fetch_max_bytes_per_second;
    std::int32_t remote_log_manager_fetch_quota_window_num;
    sim::Duration remote_log_manager_fetch_quota_window_size;
    std::int32_t remote_log_reader_threads;
    std::int32_t remote_log_reader_max_pending_tasks;
    std::int64_t remote_log_index_file_cache_total_size_bytes;
    sim::Duration remote_log_index_file_cache_ttl;  // Unlimited before 4.3.
    sim::Duration remote_fetch_max_wait;
    sim::Duration remote_list_offsets_request_timeout;
};
KEYED(TieredKeys, remote_log_storage_system_enable, follower_fetch_last_tiered_offset_enable,
      remote_log_manager_task_interval, remote_log_manager_copier_thread_pool_size,
      remote_log_manager_expiration_thread_pool_size, remote_log_manager_copy_max_bytes_per_second,
      remote_log_manager_copy_quota_window_num, remote_log_manager_copy_quota_window_size,
      remote_log_manager_fetch_max_bytes_per_second, remote_log_manager_fetch_quota_window_num,
      remote_log_manager_fetch_quota_window_size, remote_log_reader_threads,
      remote_log_reader_max_pending_tasks, remote_log_index_file_cache_total_size_bytes,
      remote_log_index_file_cache_ttl, remote_fetch_max_wait, remote_list_offsets_request_timeout)

// rlmm.config.remote.log.metadata.*
struct RemoteLogMetadataConfig {
    std::int32_t topic_num_partitions{0};
    std::int32_t topic_replication_factor{0};
    ConfigMap topic_config;  // The configuration with which __remote_log_metadata is created.
    sim::Duration consume_wait;
    sim::Duration initialization_retry_max_timeout;
    sim::Duration initialization_retry_interval;
};

}  // namespace odradek::kafka
