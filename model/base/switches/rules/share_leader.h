// The switches that model/base/switches/share_leader.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ShareLeaderRule : SwitchId {
    share_unsent_acknowledgements_fail = first_switch_of(SwitchTable::share_leader),
    share_gaps_tracked,
    share_rollback_checks_lock,
    share_gap_stops_at_range,
    share_start_keeps_log_start,
    share_release_skips_other_members,
    share_acquire_from_start_offset,
    share_session_end_keeps_count,
    share_window_limits_fetch,
    share_redeliveries_shrink,
    share_start_persisted,
    share_aborted_moves_start,
    share_gap_follows_log_start,
    share_stale_epoch_reloads,
    share_truncation_resets_start,
    share_dead_letters_retried,
    share_start_passes_filled_gap,
    share_aborted_batch_spans_start,
    share_start_survives_clearing,
};

}  // namespace odradek::kafka::rule
