// The switches that model/base/switches/groups.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum GroupsRule : SwitchId {
    static_rejoin_rebalances = first_switch_of(SwitchTable::groups),
    member_id_required,
    static_member_replaced,
    static_member_id_written,
    former_claims_count,
    revoked_not_fetched,
    whole_log_loaded,
    rebalancing_groups_keep_offsets,
    loaded_offsets_keep_retention,
    failed_lookup_forgotten,
    position_validated,
    buffered_stay_in_session,
    dead_replicas_keep_racks,
    offsets_of_active_groups_kept,
    transactional_commit_fenced,
    exact_offset_errors,
    fetch_waits_for_transactions,
    later_commit_wins,
    commit_checked_when_written,
    marker_waits_for_offsets,
};

}  // namespace odradek::kafka::rule
