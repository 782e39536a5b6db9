// What brokers and operators ask of the controller: each request is an event in its queue. Source:
// KafkaApis, ControllerEvent.preempt.
#pragma once

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

void on_controller_request(ControllerThread& thread, controller_event::Request const& event);

// Why a request is not worked on to its end.
enum class Interrupted : std::uint8_t {
    while_waiting,  // In the queue of a controller that resigns.
    by_expiry,      // The session ended under its hands.
    by_successor,   // ZooKeeper refuses what it writes.
};
// What is said then. Nothing for some: who asked finds out by himself.
std::optional<Message> refusal_of(Message const& request, Interrupted why);

}  // namespace odradek::kafka
