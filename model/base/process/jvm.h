// The timing of a server's JVM.
#pragma once

#include "sim/time.h"

namespace odradek::kafka {

// Runtime.halt() waits this long for threads in native code, such as epoll_wait(). Until then the
// sockets stay open, so clients can send further requests. Source: HotSpot's VM_Exit.
inline constexpr sim::Duration jvm_halt_time{300'000'000};

}  // namespace odradek::kafka
