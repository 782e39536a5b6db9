// The switches that model/base/switches/replica_moves.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ReplicaMovesRule : SwitchId {
    future_log_truncation = first_switch_of(SwitchTable::replica_moves),
    move_survives_leader_change,
    startup_keeps_current_log,
    promotion_keeps_leader_epoch,
};

}  // namespace odradek::kafka::rule
