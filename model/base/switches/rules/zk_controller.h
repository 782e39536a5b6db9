// The switches that model/base/switches/zk_controller.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ZkControllerRule : SwitchId {
    controller_writes_fenced = first_switch_of(SwitchTable::zk_controller),
    brokers_told_before_leaders,
    former_reassignments_forgotten,
    quick_restart_noticed,
    leaving_broker_told,
    every_death_told,
    raised_epoch_remembered,
    isr_written_already_is_success,
};

}  // namespace odradek::kafka::rule
