#include "sim/engine/agenda.h"

#include "sim/ensure.h"

namespace odradek::sim {

char const* to_string(EventKind kind)
{
    switch (kind) {
    case EventKind::network:
        return "network";
    case EventKind::timer:
        return "timer";
    case EventKind::flushed:
        return "flushed";
    case EventKind::disk_error:
        return "disk error";
    case EventKind::process:
        return "process";
    case EventKind::fault:
        return "fault";
    case EventKind::tick:
        return "tick";
    case EventKind::read:
        return "read";
    }
    return "?";
}

void Agenda::advance_to(Instant time)
{
    ENSURE(time >= now_, "simulated time must not move backward");
    ENSURE(time <= queue_.next_time(), "simulated time must not advance past a pending event");
    now_ = time;
    current_ = 0;
}

}  // namespace odradek::sim
