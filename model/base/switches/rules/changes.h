// The switches that model/base/switches/changes.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ChangesRule : SwitchId {
    controller_looks_at_the_beat = first_switch_of(SwitchTable::changes),
    session_of_each_life,
    heartbeat_interval_after_failure,
    producer_ids_in_log,
    concurrent_transactions_told,
    produce_by_topic_id,
    reassignment_waits_for_added_only,
    index_files_fsynced,
    quota_removal_stops_metering,
    begin_epoch_skips_active_voters,
    observer_retries_leader,
    classic_join_needs_migration,
    revocation_starts_in_poll,
};

}  // namespace odradek::kafka::rule
