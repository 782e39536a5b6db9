// Handles the requests of brokers and admin clients, each as an event in the controller's queue.
// Source: KafkaApis, ControllerEvent.preempt.
#pragma once

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

void on_controller_request(ControllerThread& thread, controller_event::Request const& event);

// The reason why a request was not completed.
enum class Interrupted : std::uint8_t {
    while_queued,  // It was still queued when the controller resigned.
    by_expiry,     // The session expired while it was processed.
    by_fencing,    // ZooKeeper fenced the controller's write.
};
// The error response to an interrupted request, or nullopt if it gets no response.
std::optional<Message> interruption_response(Message const& request, Interrupted reason);

}  // namespace odradek::kafka
