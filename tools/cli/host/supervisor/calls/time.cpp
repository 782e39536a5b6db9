// Clocks, sleeps and alarms.
#include <algorithm>

#include "tools/cli/host/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

Time clock_reading(Call const& call, int clock_id)
{
    return call.now() + call.machine.clock.origin(clock_id);
}

Outcome wait_for_time(Call const& call, Time deadline, Address remaining)
{
    return call.wait({.deadline = deadline, .timeout_result = 0, .remaining_time = remaining});
}

Outcome on_clock_sleep(Call& call)
{
    Time const time = call.timespec_argument(2);
    if ((call.integer(1) & TIMER_ABSTIME) != 0)
        return wait_for_time(call, call.deadline_at(time, call.integer(0)), 0);
    return wait_for_time(call, call.deadline_after(time), call.argument(3));
}

Time alarm_remaining(Call const& call)
{
    return call.process.alarm == never ? Time{} : std::max(call.process.alarm - call.now(), Time{});
}

void set_alarm(Call& call, Time delay, Time interval)
{
    call.process.alarm = delay > Time{} ? call.deadline_after(delay) : never;
    call.process.alarm_interval = interval == never ? Time{} : interval;
}

Outcome on_interval_timer(Call& call)
{
    bool const sets = call.number() == SYS_setitimer;
    auto const next =
        sets && call.argument(1) != 0 ? call.tracee.read<itimerval>(call.argument(1)) : itimerval{};
    if (call.integer(0) != ITIMER_REAL) {
        if (to_time(next.it_value) > Time{})
            throw unsupported("sets a profiling timer with the system call setitimer");
        return Continue{};
    }
    call.tracee.write_unless_null(
        call.argument(sets ? 2 : 1),
        itimerval{to_timeval(call.process.alarm_interval), to_timeval(alarm_remaining(call))});
    if (sets)
        set_alarm(call, to_time(next.it_value), to_time(next.it_interval));
    return 0;
}

}  // namespace

void add_time_calls(CallTable& table)
{
    table.add("clock_gettime", [](Call& call) {
        call.tracee.write(call.argument(1), to_timespec(clock_reading(call, call.integer(0))));
        return 0;
    });
    table.add("clock_getres", [](Call& call) {
        call.tracee.write_unless_null(call.argument(1), timespec{0, 1});
        return 0;
    });
    table.add("gettimeofday", [](Call& call) {
        call.tracee.write_unless_null(call.argument(0),
                                      to_timeval(clock_reading(call, CLOCK_REALTIME)));
        call.tracee.write_unless_null<struct timezone>(call.argument(1), {});
        return 0;
    });
    table.add("time", [](Call& call) {
        long const seconds = to_timespec(clock_reading(call, CLOCK_REALTIME)).tv_sec;
        call.tracee.write_unless_null(call.argument(0), seconds);
        return seconds;
    });
    table.add("nanosleep", [](Call& call) {
        return wait_for_time(call, call.deadline_after(call.timespec_argument(0)),
                             call.argument(1));
    });
    table.add("clock_nanosleep", on_clock_sleep);
    table.add("sched_yield",
              [](Call& call) { return wait_for_time(call, call.deadline_after(Time{}), 0); });
    table.add("alarm", [](Call& call) {
        auto const remaining = std::chrono::ceil<std::chrono::seconds>(alarm_remaining(call));
        set_alarm(call, std::chrono::seconds{static_cast<unsigned>(call.integer(0))}, Time{});
        return remaining.count();
    });
    table.add("getitimer setitimer", on_interval_timer);
}

}  // namespace odradek::supervisor
