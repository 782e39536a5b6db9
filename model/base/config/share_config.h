// The broker and group configuration of share groups (KIP-932, KIP-1191). Sources:
// ShareGroupConfig, ShareCoordinatorConfig, GroupCoordinatorConfig and GroupConfig.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/config/keyed.h"
#include "sim/time.h"

namespace odradek::kafka {

struct ShareGroupKeys {
    sim::Duration share_session_timeout;
    sim::Duration share_heartbeat_interval;
    sim::Duration share_assignment_interval;  // 0 before 4.3.
    sim::Duration share_record_lock_duration;
    std::int32_t share_delivery_count_limit{0};
    std::int32_t share_partition_max_record_locks{0};
    bool share_renew_acknowledge_enable{true};
    std::string errors_deadletterqueue_topic_name;  // Empty: none.
    bool errors_deadletterqueue_copy_record_enable{false};
};
KEYED(ShareGroupKeys, share_session_timeout, share_heartbeat_interval, share_assignment_interval,
      share_record_lock_duration, share_delivery_count_limit, share_partition_max_record_locks,
      share_renew_acknowledge_enable, errors_deadletterqueue_topic_name,
      errors_deadletterqueue_copy_record_enable)

enum class ShareOffsetReset : std::uint8_t { latest, earliest, by_duration };

struct ShareGroupConfig : ShareGroupKeys {
    ShareOffsetReset auto_offset_reset{ShareOffsetReset::latest};
    sim::Duration auto_offset_reset_duration;
    bool read_committed{false};  // share.isolation.level
};

struct ShareKeys {
    bool group_share_enable;  // Before 4.3, enables share groups regardless of share.version.
    std::int32_t group_share_max_size;
    std::int32_t group_share_max_share_sessions;
    sim::Duration group_share_initialize_retry_interval;
    bool errors_deadletterqueue_auto_create_topics_enable;
    std::string errors_deadletterqueue_topic_name_prefix;
    std::int32_t share_coordinator_state_topic_num_partitions;
    std::int32_t share_coordinator_state_topic_replication_factor;
    std::int32_t share_coordinator_state_topic_min_isr;
    std::int64_t share_coordinator_state_topic_segment_bytes;
    sim::Duration share_coordinator_state_topic_prune_interval;
    std::int32_t share_coordinator_snapshot_update_records_per_snapshot;
    sim::Duration share_coordinator_cold_partition_snapshot_interval;
    sim::Duration share_coordinator_write_timeout;
    sim::Duration share_coordinator_append_linger;  // The setting -1 (adaptive) is stored as 0.
};
KEYED(ShareKeys, group_share_enable, group_share_max_size, group_share_max_share_sessions,
      group_share_initialize_retry_interval, errors_deadletterqueue_auto_create_topics_enable,
      errors_deadletterqueue_topic_name_prefix, share_coordinator_state_topic_num_partitions,
      share_coordinator_state_topic_replication_factor, share_coordinator_state_topic_min_isr,
      share_coordinator_state_topic_segment_bytes, share_coordinator_state_topic_prune_interval,
      share_coordinator_snapshot_update_records_per_snapshot,
      share_coordinator_cold_partition_snapshot_interval, share_coordinator_write_timeout,
      share_coordinator_append_linger)

}  // namespace odradek::kafka
