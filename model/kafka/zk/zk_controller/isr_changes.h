// Leaders ask the controller to change their ISRs. Source: KafkaController.processAlterPartition;
// KIP-497, KIP-841, KAFKA-14144, KAFKA-14154.
#pragma once

#include "model/base/messages/alter_partition.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

void on_alter_partition(ControllerThread& thread, RequestId request,
                        AlterPartitionRequest const& message);

}  // namespace odradek::kafka
