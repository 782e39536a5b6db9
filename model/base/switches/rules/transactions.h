// The switches that model/base/switches/transactions.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum TransactionsRule : SwitchId {
    timeout_abort_bumps_epoch = first_switch_of(SwitchTable::transactions),
    ongoing_in_same_epoch,
    last_stable_offset_exclusive,
    init_fences_by_epoch,
    end_txn_idempotent,
    marker_epoch_strictly_newer,
    marker_retry_idempotent,
    aborted_list_in_delayed_fetch,
    expired_batch_aborts,
    five_batches_remembered,
    duplicate_is_success,
    failed_fence_keeps_epoch,
    marker_time_counts,
    marker_coordinator_epoch_checked,
    marker_clears_sequences,
    verification_guard_unique,
    bump_only_when_next,
    transition_ignores_clock,
    epoch_before_verification,
    failed_batch_bumps_epoch,
    unmapped_id_is_fatal,
    pending_before_producer_id,
    fence_takes_one_epoch,
    fence_takes_new_id,
    few_epochs,
    completion_written_once,
    partitions_written_first,
    high_watermark_read_once,
    first_sequence_in_transaction,
    appended_is_not_refused,
    split_again_in_halves,
    partitioner_asked_once,
};

}  // namespace odradek::kafka::rule
