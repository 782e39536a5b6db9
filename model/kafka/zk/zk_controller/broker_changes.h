// Brokers come, go and bounce, and their log directories fail. Source: KafkaController's
// processBrokerChange, onBrokerStartup, onBrokerFailure, onReplicasBecomeOffline; KIP-380, KIP-112.
#pragma once

#include <vector>

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

// As they are registered now; the epoch is the change that made the node. Watches who comes and
// goes.
std::vector<BrokerRegistration> read_brokers(ControllerThread& thread);

void on_broker_change(ControllerThread& thread);
void on_log_dir_event(ControllerThread& thread);
void on_leader_and_isr_response(ControllerThread& thread,
                                controller_event::LeaderAndIsrResponseReceived const& event);

}  // namespace odradek::kafka
