// The switches that model/base/switches/zookeeper_brokers.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum ZooKeeperBrokersRule : SwitchId {
    control_names_broker_epoch = first_switch_of(SwitchTable::zookeeper_brokers),
    later_broker_epoch_accepted,
    controller_epochs_compared,
    stop_replica_names_leader_epoch,
    stop_replica_in_same_epoch,
    epoch_taken_with_log,
    registers_over_former_session,
    stops_without_zookeeper,
};

}  // namespace odradek::kafka::rule
