// The switches that model/base/switches/replication.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ReplicationRule : SwitchId {
    truncate_in_each_epoch = first_switch_of(SwitchTable::replication),
    epoch_start_persisted,
    trim_epoch_cache_at_end,
    epoch_answer_matches_current,
    no_position_from_diverging_fetch,
    no_position_from_failed_fetch,
    no_high_watermark_while_diverging,
    last_fetched_epoch_kept,
    out_of_range_before_divergence,
    recheck_before_truncating,
    append_only_own_epoch,
    recover_epoch_zero,
    out_of_range_keeps_log,
    follower_ahead_not_fatal,
    isr_join_at_epoch_start,
    isr_join_at_high_watermark,
    high_watermark_by_maximal_isr,
    isr_change_pending_till_answered,
    equal_epoch_completes_isr_change,
    high_watermark_after_isr_change,
    leader_checks_eligibility,
    leader_checks_broker_epoch,
    isr_change_from_one_snapshot,
    high_watermark_stands_below_min_isr,
    high_watermark_ignores_ineligible,
    demoted_while_shutting_down,
    latest_offset_waits_for_epoch_start,
    session_caches_leader_epoch,
};

}  // namespace odradek::kafka::rule
