// The switches that model/base/switches/share_coordinator.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ShareCoordinatorRule : SwitchId {
    share_initialization_retried = first_switch_of(SwitchTable::share_coordinator),
    share_write_keeps_epochs,
    share_added_partitions_start_at_zero,
    share_stored_start_never_falls,
    share_reset_bumps_epoch,
    share_initialization_idempotent,
};

}  // namespace odradek::kafka::rule
