// Who is the controller: the broker that has made /controller, until its session is over. Whoever
// is first has it. Source: KafkaController.elect, maybeResign, onControllerResignation;
// KafkaZkClient.registerControllerAndIncrementControllerEpoch.
#pragma once

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

// The first look that a balance of leaders takes after an election, and each one after it.
inline constexpr Timer leader_balance_timer = timer(TimerKind::controller_event);

// /controller is watched from now on; if nobody has it, this broker tries to.
void take_part_in_elections(ControllerThread& thread);
// Looks whose /controller is, and resigns if it is not this broker's any more.
void maybe_resign(ControllerThread& thread);
void elect_controller(ControllerThread& thread);
// All that it knew is forgotten, and brokers are told no more.
void resign(ControllerThread& thread);

}  // namespace odradek::kafka
