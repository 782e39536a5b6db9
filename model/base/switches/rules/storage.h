// The switches that model/base/switches/storage.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum StorageRule : SwitchId {
    retention_below_high_watermark = first_switch_of(SwitchTable::storage),
    recovery_point_after_flush,
    compaction_below_high_watermark,
    leader_epochs_fsynced,
    appends_fenced_after_error,
    producers_outlive_records,
    high_watermark_follows_roll,
    high_watermark_follows_full_cut,
    load_error_is_of_directory,
    first_batch_spans_log_start,
    markers_have_no_key,
    aborted_to_segment_end,
    transactions_across_groups,
    last_of_producer_by_offset,
    log_end_before_index,
    high_watermark_without_leader,
    retention_ends_before_logs,
};

}  // namespace odradek::kafka::rule
