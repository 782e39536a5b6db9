// The switches that model/base/switches/open.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum OpenRule : SwitchId {
    proposal_outlives_equal_epoch = first_switch_of(SwitchTable::open),
    reelected_leader_forgets_followers,
    recovery_stops_at_a_gap,
    stale_epoch_registers_again,
    log_start_written_at_once,
    coordinator_loads_committed,
    late_commit_fenced,
    unclean_leader_cuts_to_stable,
    commits_in_order,
    revoked_is_committed,
    coordinator_awaits_its_record,
    deposed_coordinator_silent,
    every_member_has_a_session,
    forgotten_member_owns_nothing,
    answers_before_leaving_ignored,
    target_counts_as_owned,
    removed_replica_not_eligible,
    leadership_awaits_registration,
    static_rejoin_heeds_subscription,
    retried_commit_is_worked_on,
    auto_commit_omits_current_poll,
    written_isr_recognized,
    states_in_zookeepers_epoch,
    last_in_sync_not_called_off,
    bump_waits_for_earlier,
    copy_found_in_log,
    driver_begins_anew,
    producer_begins_at_zero,
    shared_quota_is_owed,
    reassignment_keeps_leader,
};

}  // namespace odradek::kafka::rule
