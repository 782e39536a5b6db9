// A broker that was elected takes over: it reads the cluster from ZooKeeper, tells the brokers, and
// goes on with what its predecessor has left. In Kafka's order, in steps of which each is kept.
// Source: KafkaController.onControllerFailover, initializeControllerContext.
#pragma once

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

void fail_over(ControllerThread& thread, int step);

}  // namespace odradek::kafka
