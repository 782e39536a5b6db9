// The switches that model/base/switches/kraft.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum KraftRule : SwitchId {
    pre_vote = first_switch_of(SwitchTable::kraft),
    pre_vote_refused_by_followers,
    check_quorum,
    check_quorum_not_alone,
    check_quorum_without_leader,
    resigned_after_restart,
    voter_may_fall_back,
    flush_before_fetch,
    commit_in_own_epoch,
    leader_counts_if_voter,
    unknown_voters_accepted,
    voter_directory,
    durable_vote,
    snapshot_fsync,
    flush_before_commit,
};

}  // namespace odradek::kafka::rule
