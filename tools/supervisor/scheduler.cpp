#include "tools/supervisor/scheduler.h"

#include <algorithm>
#include <utility>

#include <sys/ptrace.h>
#include <sys/wait.h>

#include "tools/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

using namespace std::chrono_literals;

constexpr Time slice_length = 200us;
constexpr Time context_switch = 5us;

// A thread that never waits is probably polling. Its time passes faster, so that the run ends.
Time tick_of(Thread const& thread)
{
    constexpr int slices_per_doubling = 8;
    constexpr int max_doublings = 8;
    return 1us * (1 << std::min(thread.busy_slices / slices_per_doubling, max_doublings));
}

}  // namespace

void Scheduler::collect_runnable(Process& process)
{
    Time const now = machine_.clock.now();
    if (process.alarm <= now) {
        process.alarm = process.alarm_interval > 0s ? now + process.alarm_interval : never;
        process.send_signal(SIGALRM);
    }
    for (Thread& thread : process.threads) {
        if (thread.state == Thread::State::waiting && thread.wait->deadline <= now) {
            if (thread.wait->timeout_result)
                thread.finish(*thread.wait->timeout_result);
            else
                thread.wake();
        }
        if (thread.state == Thread::State::runnable)
            runnable_.push_back(&thread);
    }
}

bool Scheduler::run_slice()
{
    runnable_.clear();
    for (auto& [id, program] : machine_.programs)
        if (!program.is_paused)
            for (Process& process : program.processes)
                collect_runnable(process);
    if (runnable_.empty())
        return false;
    Thread& thread = *runnable_[random_.below(runnable_.size())];
    try {
        run(thread);
    } catch (Error& error) {
        error.program = thread.process.program.id;
        throw;
    }
    machine_.channels.exchange();
    machine_.remove_ended();
    return true;
}

// Returns false if the thread has ended.
bool Scheduler::run_to_next_stop(Thread& thread)
{
    thread.resume();
    int const status = machine_.watchdog.wait(thread.tracee.id());
    if (!WIFSTOPPED(status))
        throw killed_from_outside();
    thread.has_unhandled_call = stop_event(status) == PTRACE_EVENT_SECCOMP;
    if (stop_event(status) == PTRACE_EVENT_EXIT)
        machine_.reap_process(thread.process);
    else if (stop_event(status) == 0)
        handle_signal(machine_, thread, WSTOPSIG(status));
    return thread.state != Thread::State::ended;
}

// A thread is preempted before a call is handled, because a handler may wake other threads for a
// call that the kernel has yet to execute.
void Scheduler::run(Thread& thread)
{
    constexpr std::int64_t min_ticks = 8;
    // Calls on plain files cost no ticks, so that the size of a file in /proc cannot change a run.
    // These two limit a loop that makes only such calls.
    constexpr int max_stops = 20'000;
    constexpr Time time_of_max_stops = 100ms;
    VirtualClock& clock = machine_.clock;
    clock.advance_to(clock.now() + context_switch);
    clock.begin_slice(tick_of(thread), std::max(slice_length / tick_of(thread), min_ticks));
    int stops = 0;
    for (; stops < max_stops && !clock.is_slice_over(); ++stops) {
        if (std::exchange(thread.has_unhandled_call, false))
            handle_call(machine_, thread);
        if (thread.state != Thread::State::runnable || !run_to_next_stop(thread)) {
            thread.busy_slices = 0;
            return;
        }
    }
    ++thread.busy_slices;
    if (stops == max_stops)
        clock.advance_to(clock.now() + time_of_max_stops);
}

Time Scheduler::next_wakeup() const
{
    Time next = never;
    for (auto& [id, program] : machine_.programs)
        if (!program.is_paused)
            program.for_each_thread([&](Thread const& thread) {
                next = std::min(next, thread.process.alarm);
                if (thread.state == Thread::State::runnable)
                    next = Time{};
                else if (thread.state == Thread::State::waiting)
                    next = std::min(next, thread.wait->deadline);
            });
    return std::max(next, machine_.clock.now());
}

}  // namespace odradek::supervisor
