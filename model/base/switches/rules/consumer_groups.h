// The switches that model/base/switches/consumer_groups.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ConsumerGroupsRule : SwitchId {
    released_before_assigned = first_switch_of(SwitchTable::consumer_groups),
    commit_needs_member_epoch,
    rebalance_timeout_enforced,
    committed_before_fetched,
    refused_offsets_asked_again,
    balanced_assignment_stays,
    downgrade_heeds_subscription,
    fenced_member_joins_at_once,
    taken_back_at_once,
    epoch_stays_till_all_given,
    older_commit_of_owned,
    failed_heartbeat_backs_off,
    assignments_wait,
    unsubscribed_taken_at_once,
    full_group_takes_replacement,
    new_assignor_counts,
};

}  // namespace odradek::kafka::rule
