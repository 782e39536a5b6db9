#include "tools/durability/process/store_tracer.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <string>

#include <fmt/format.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "tools/durability/process/file_calls.h"

namespace odradek::durability {

namespace {

// A thread that polls never sleeps, so nothing waits longer for that.
constexpr std::chrono::milliseconds max_wait_for_sleep{50};
constexpr int call_boundary_signal = SIGTRAP | 0x80;  // PTRACE_O_TRACESYSGOOD

struct ThreadEnded {};

// It can have been killed together with its process, which the next wait reports.
void resume_thread(pid_t thread, int signal = 0)
{
    ::ptrace(PTRACE_CONT, thread, 0L, long{signal});
}

bool is_asleep(pid_t thread)
{
    std::string line;
    std::getline(std::ifstream(fmt::format("/proc/{0}/task/{0}/stat", thread)), line, '\0');
    std::size_t const name_end = line.rfind(')');
    return name_end == std::string::npos || std::string_view("SZ").contains(line[name_end + 2]);
}

std::vector<sock_filter>& file_call_filter()
{
    static auto code = supervisor::compile_selective_filter(traced_file_calls());
    return code;
}

}  // namespace

void StoreTracer::prepare() { file_call_filter(); }

bool StoreTracer::request_tracing() { return ::ptrace(PTRACE_TRACEME, 0, 0L, 0L) == 0; }

bool StoreTracer::install_filter()
{
    std::vector<sock_filter>& code = file_call_filter();
    sock_fprog const filter{static_cast<unsigned short>(code.size()), code.data()};
    return ::prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 &&
           ::prctl(PR_SET_SECCOMP, long{SECCOMP_MODE_FILTER}, &filter, 0L, 0L) == 0;
}

StoreTracer::StoreTracer(pid_t process, ObservedDisk& disk)
    : process_(process), disk_(disk), threads_{process}
{
    constexpr long options = PTRACE_O_EXITKILL | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                             PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESECCOMP |
                             PTRACE_O_TRACESYSGOOD;
    ::ptrace(PTRACE_SETOPTIONS, process, 0L, options);
}

std::optional<StoreTracer::Event> StoreTracer::wait(int flags) const
{
    Event event;
    while ((event.thread = ::waitpid(-process_, &event.status, flags | __WALL)) < 0 &&
           errno == EINTR) {
    }
    return event.thread > 0 ? std::optional{event} : std::nullopt;
}

bool StoreTracer::all_threads_sleep(bool main_thread_runs) const
{
    return std::ranges::all_of(threads_, [&](pid_t thread) {
        return (thread == process_ && !main_thread_runs) || std::ranges::contains(held_, thread) ||
               is_asleep(thread);
    });
}

// While the main thread is stopped, it returns nothing once the others have no more work.
std::optional<StoreTracer::Event> StoreTracer::next_event(bool main_thread_runs)
{
    for (Clock::time_point since = Clock::now();;) {
        if (!postponed_.empty()) {
            Event const event = postponed_.front();
            postponed_.pop_front();
            return event;
        }
        bool const blocks = held_.empty() && main_thread_runs;
        if (std::optional<Event> const event = wait(blocks ? 0 : WNOHANG); event || blocks)
            return event;
        if (!all_threads_sleep(main_thread_runs) && Clock::now() - since < max_wait_for_sleep) {
            ::sched_yield();
            continue;
        }
        if (held_.empty())
            return std::nullopt;
        pid_t const thread = held_.front();
        held_.pop_front();
        execute_call(thread);
        since = Clock::now();
    }
}

void StoreTracer::execute_call(pid_t thread)
{
    auto const perform = [&] {
        supervisor::Tracee(thread).resume_to_call_boundary();
        while (std::optional<Event> const event = wait(0)) {
            bool const is_own = event->thread == thread;
            if (is_own && WIFSTOPPED(event->status) &&
                WSTOPSIG(event->status) == call_boundary_signal)
                return;
            postponed_.push_back(*event);
            if (is_own)
                break;
        }
        throw ThreadEnded{};
    };
    try {
        handle_file_call(supervisor::Tracee(thread), perform, disk_);
    } catch (ThreadEnded const&) {
        return;
    } catch (supervisor::Error const& error) {
        disk_.set_obstacle(fmt::format("its system calls cannot be traced ({})", error.what()));
    }
    resume_thread(thread);
}

void StoreTracer::handle(Event event)
{
    if (!WIFSTOPPED(event.status)) {
        threads_.erase(event.thread);
        std::erase(held_, event.thread);
        return;
    }
    threads_.insert(event.thread);
    int const cause = supervisor::stop_event(event.status);
    if (cause == PTRACE_EVENT_SECCOMP && event.thread != process_) {
        held_.push_back(event.thread);
    } else if (cause == PTRACE_EVENT_SECCOMP) {
        execute_call(event.thread);
    } else {
        if (unsigned long child = 0; cause >= PTRACE_EVENT_FORK && cause <= PTRACE_EVENT_CLONE &&
                                     ::ptrace(PTRACE_GETEVENTMSG, event.thread, 0L, &child) == 0)
            threads_.insert(static_cast<pid_t>(child));
        int const signal = WSTOPSIG(event.status);  // A new thread begins with a SIGSTOP.
        resume_thread(event.thread, cause != 0 || signal == SIGSTOP ? 0 : signal);
    }
}

int StoreTracer::run_until_stop()
{
    resume_thread(process_);
    while (std::optional<Event> const event = next_event(true)) {
        if (event->thread == process_ &&
            (!WIFSTOPPED(event->status) || WSTOPSIG(event->status) == SIGSTOP))
            return event->status;
        handle(*event);
    }
    return SIGKILL;
}

void StoreTracer::run_background_threads()
{
    constexpr int max_events = 10'000;  // A thread can have work forever.
    for (int count = 0; threads_.size() > 1 && count < max_events; ++count) {
        std::optional<Event> const event = next_event(false);
        if (!event)
            return;
        if (event->thread == process_)  // It has ended, which the next call reports.
            return postponed_.push_front(*event);
        handle(*event);
    }
}

}  // namespace odradek::durability
