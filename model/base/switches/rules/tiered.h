// The switches that model/base/switches/tiered.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum TieredRule : SwitchId {
    uploads_only_stable_segments = first_switch_of(SwitchTable::tiered),
    size_retention_finds_remote_offset,
    tiered_log_start_survives_restart,
    overlapping_remote_segment_expires,
    remote_read_skips_compacted_tail,
    copy_task_follows_log_directory,
    remote_size_ignores_failed_copies,
    unfinished_deletion_repeated,
    metadata_manager_failure_exits,
    remote_read_awaits_metadata,
    lists_pending_upload_offset,
    rebuild_downloads_first,
    deletion_lowers_remote_offset,
    rebuild_accepts_empty_store,
    truncation_lowers_remote_offset,
    remote_read_stops_at_epoch_end,
    remote_deletion_is_retried,
    max_timestamp_searches_remote,
    remote_overlaps_count_once,
    deep_truncation_rebuilds,
    disabling_raises_follower_start,
};

}  // namespace odradek::kafka::rule
