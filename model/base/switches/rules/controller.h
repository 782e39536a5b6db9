// The switches that model/base/switches/controller.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ControllerRule : SwitchId {
    partition_epoch_compare_and_set = first_switch_of(SwitchTable::controller),
    newer_epochs_mean_not_controller,
    isr_members_active,
    isr_member_epochs,
    no_epoch_bump_on_shrink,
    last_known_leader_must_be_acceptable,
    unclean_shutdown_detected,
    former_life_leaves_isr,
    reassignment_complete_all_targets,
    one_broker_fenced_per_event,
    same_incarnation_keeps_epoch,
    unfence_at_own_registration,
};

}  // namespace odradek::kafka::rule
