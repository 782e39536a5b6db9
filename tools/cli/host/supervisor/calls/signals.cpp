// Signals. We send them while their receivers are stopped, so they arrive at repeatable points.
#include <algorithm>

#include <fmt/format.h>
#include <unistd.h>

#include "tools/cli/host/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

Outcome on_signal_action(Call& call)
{
    struct KernelAction {
        Address handler;  // 0 is SIG_DFL, and 1 is SIG_IGN.
        std::uint64_t flags;
    };
    if (auto const number = static_cast<unsigned>(call.integer(0));
        call.argument(1) != 0 && number < NSIG) {
        auto const action = call.tracee.read<KernelAction>(call.argument(1));
        call.process.signal_actions[number] = {action.handler > 1, action.flags};
    }
    return Continue{};
}

long deliver_signal(Call& call, int number, Process& process, Thread* thread = nullptr)
{
    if (number < 0 || number >= NSIG)
        return -EINVAL;
    if (number == SIGSTOP || number == SIGTSTP || number == SIGTTIN || number == SIGTTOU)
        throw unsupported(fmt::format("stops a process with signal {}", number));
    if (number == SIGKILL)
        call.machine.kill_process(process);
    else if (number != 0 && number != SIGCONT)  // No process is stopped.
        process.send_signal(number, thread);
    return 0;
}

// A program can signal only its own processes.
Outcome on_kill(Call& call)
{
    pid_t const target = call.program.to_real(call.integer(0));
    pid_t const group = target == 0 ? ::getpgid(call.tracee.id()) : -target;
    long result = call.program.zombies.contains(call.integer(0)) ? 0 : -ESRCH;
    for (Process& process : call.program.processes) {
        bool const matches = target > 0     ? process.leader().virtual_id == call.integer(0)
                             : target == -1 ? &process != &call.process
                                            : ::getpgid(process.leader().tracee.id()) == group;
        if (matches && !process.has_ended)
            result = deliver_signal(call, call.integer(1), process);
    }
    return result;
}

Outcome on_thread_kill(Call& call)
{
    int const first = call.number() == SYS_tgkill ? 1 : 0;
    Thread* const target = call.program.find_thread(call.integer(first));
    return target != nullptr
               ? deliver_signal(call, call.integer(first + 1), target->process, target)
               : -ESRCH;
}

// The C library ignores its internal signals unless the process itself has sent them.
void translate_sender(Process& receiver, siginfo_t& info)
{
    if (info.si_code == SI_USER || info.si_code == SI_TKILL) {
        info.si_pid = receiver.leader().virtual_id;
    } else if (info.si_signo == SIGCHLD) {
        info.si_pid = receiver.program.to_virtual(info.si_pid);
        info.si_utime = info.si_stime = 0;
    }
}

Outcome on_signal_wait(Call& call)
{
    Time const deadline = call.deadline_after(call.timespec_argument(2));
    call.replace_with_bytes(2, bytes_of(timespec{}));
    long const result = call.execute();
    if (result == -EAGAIN)
        return call.wait({.deadline = deadline, .timeout_result = -EAGAIN});
    if (result > 0 && call.argument(1) != 0) {
        auto info = call.tracee.read<siginfo_t>(call.argument(1));
        translate_sender(call.process, info);
        call.tracee.write(call.argument(1), info);
    }
    return result;
}

// rdtsc and rdtscp fault. They read the virtual clock as a counter of 1 GHz.
bool emulate_cycle_counter(VirtualClock& clock, Thread& thread)
try {
    Registers registers = thread.tracee.registers();
    auto const code = thread.tracee.read<std::array<char, 3>>(registers.rip);
    bool const reads_cpu = bytes_of(code) == "\x0f\x01\xf9";
    if (!reads_cpu && !bytes_of(code).starts_with("\x0f\x31"))
        return false;
    clock.charge_call();
    auto const cycles = static_cast<Address>((clock.now() + clock.origin(CLOCK_MONOTONIC)).count());
    registers.rax = cycles & UINT32_MAX;
    registers.rdx = cycles >> 32;
    if (reads_cpu)
        registers.rcx = 0;
    registers.rip += reads_cpu ? 3 : 2;
    thread.next_registers = registers;
    return true;
} catch (BadAddress) {
    return false;
}

void interrupt_wait(Thread& thread, SignalAction const& action, Time now)
try {
    Wait const& wait = *thread.wait;
    if (wait.is_restartable && (action.flags & SA_RESTART) != 0)
        return thread.wait.reset();
    thread.tracee.write_unless_null(wait.remaining_time,
                                    to_timespec(std::max(wait.deadline - now, Time{})));
    thread.finish(wait.transferred > 0 ? wait.transferred : -EINTR);
} catch (BadAddress) {
    thread.finish(-EFAULT);
}

}  // namespace

void handle_signal(Machine& machine, Thread& thread, int number)
{
    siginfo_t info = thread.tracee.signal_info();
    if (number == SIGSEGV && info.si_code == SI_KERNEL &&
        emulate_cycle_counter(machine.clock, thread))
        return;
    translate_sender(thread.process, info);
    thread.tracee.set_signal_info(info);
    thread.next_signal = number;
    SignalAction& action = thread.process.signal_actions.at(static_cast<std::size_t>(number));
    if (thread.wait && action.has_handler)
        interrupt_wait(thread, action, machine.clock.now());
    if ((action.flags & SA_RESETHAND) != 0)
        action = {};
}

void add_signal_calls(CallTable& table)
{
    table.add_untimed("rt_sigaction", on_signal_action);
    table.add("kill", on_kill);
    table.add("tkill tgkill", on_thread_kill);
    table.add("rt_sigtimedwait", on_signal_wait);
    table.add("pause rt_sigsuspend", [](Call& call) {
        if (!call.thread.wait)  // The call may unblock a pending signal.
            call.thread.must_repeat_call = true;
        std::optional<long> const error = call.attempt();
        return error ? Outcome{*error} : Wait{};
    });
}

}  // namespace odradek::supervisor
