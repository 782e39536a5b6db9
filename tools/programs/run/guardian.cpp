// This code runs after fork() in a process with threads, so it must not allocate or lock.
#include "tools/programs/run/guardian.h"

#include <array>
#include <charconv>
#include <csignal>
#include <cstring>

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/select.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

namespace odradek::cli::guardian {

namespace {

constexpr int guardian_socket = ChildSetup::extra_number;

void send_guardian_reply(Reply const& reply)
{
    [[maybe_unused]] ssize_t const written = ::write(guardian_socket, &reply, sizeof reply);
}

// Returns the ID of a child in one of the `states`, 0 if there is none, or -1 if no child matches.
// The child is not reaped, so no other process can get its ID.
pid_t peek_at_child(idtype_t type, pid_t id, int states = WEXITED)
{
    siginfo_t info{};
    return ::waitid(type, static_cast<id_t>(id), &info, states | WNOHANG | WNOWAIT) == 0
               ? info.si_pid
               : -1;
}

void signal_guarded_program(pid_t program, int number, bool is_foreground)
{
    ::kill(is_foreground || number == SIGSTOP || number == SIGCONT ? -program : program, number);
    // Threads stop asynchronously. The wait is bounded, because one in vfork() cannot stop.
    for (int ms = 0;
         number == SIGSTOP && ms < 200 && peek_at_child(P_PID, program, WEXITED | WSTOPPED) == 0;
         ++ms)
        ::poll(nullptr, 0, 1);
}

// Returns when the program has exited or the control socket has closed. The result is true if the
// program has exited after a signal.
bool watch_guarded_program(pid_t program, bool is_foreground)
{
    bool was_signalled = false;
    sigset_t all_but_child;
    sigfillset(&all_but_child);
    sigdelset(&all_but_child, SIGCHLD);
    for (pid_t ended = 0; (ended = peek_at_child(P_ALL, 0)) != program;) {
        if (ended > 0) {
            ::waitpid(ended, nullptr, 0);
            continue;
        }
        fd_set readable;
        FD_ZERO(&readable);
        FD_SET(guardian_socket, &readable);
        if (::pselect(guardian_socket + 1, &readable, nullptr, nullptr, nullptr, &all_but_child) <
            0)
            continue;
        unsigned char number = 0;
        if (::read(guardian_socket, &number, 1) != 1)
            return false;
        signal_guarded_program(program, number, is_foreground);
        was_signalled = was_signalled || number != SIGQUIT;
        send_guardian_reply({Reply::Kind::done});
    }
    return was_signalled;
}

// Reaps the program, and waits for the rest of its group or for the control socket to close.
int await_guarded_group(pid_t program)
{
    int status = 0;
    ::waitpid(program, &status, 0);
    for (pollfd control{guardian_socket, POLLIN, 0}; ::kill(-program, 0) == 0;) {
        unsigned char number = 0;
        if (::waitpid(-1, nullptr, WNOHANG) > 0 || ::poll(&control, 1, 10) <= 0)
            continue;
        if (::read(guardian_socket, &number, 1) != 1) {
            ::kill(-program, SIGKILL);
            break;
        }
        ::kill(-program, number);
        send_guardian_reply({Reply::Kind::done});
    }
    return status;
}

// Returns the number of killed children. When one dies, this process adopts its children in turn.
int kill_adopted_children()
{
    int killed = 0;
#ifdef __linux__
    if (peek_at_child(P_ALL, 0) < 0)
        return 0;
    int const processes = ::open("/proc", O_RDONLY | O_DIRECTORY);
    alignas(dirent64) std::array<char, 8192> entries{};
    long size = 0;
    while ((size = ::syscall(SYS_getdents64, processes, entries.data(), entries.size())) > 0) {
        for (long offset = 0; offset < size;) {
            auto const* const entry = reinterpret_cast<dirent64 const*>(entries.data() + offset);
            offset += entry->d_reclen;
            pid_t id = 0;
            std::from_chars(entry->d_name, entry->d_name + std::strlen(entry->d_name), id);
            if (id > 0 && peek_at_child(P_PID, id) >= 0 && ::kill(id, SIGKILL) == 0)
                ++killed;
        }
    }
    ::close(processes);
#endif
    return killed;
}

int end_guarded_program(pid_t program, bool awaits_group)
{
    int status = 0;
    if (awaits_group) {
        status = await_guarded_group(program);
    } else {
        ::kill(-program, SIGKILL);
        ::kill(program, SIGKILL);  // The program may have left its process group.
        ::waitpid(program, &status, 0);
    }
    while (int const killed = kill_adopted_children())
        for (int i = 0; i < killed; ++i)
            ::wait(nullptr);
    return WIFSIGNALED(status) ? -WTERMSIG(status) : WEXITSTATUS(status);
}

}  // namespace

int run(Plan const& plan)
{
    // The guardian must outlive signals that are aimed at Odradek's process group, terminal or
    // name.
    sigset_t all;
    sigfillset(&all);
    ::sigprocmask(SIG_SETMASK, &all, nullptr);
#ifdef __linux__
    ::prctl(PR_SET_NAME, "guardian");
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
    struct sigaction wake{};
    wake.sa_handler = [](int) {};
    ::sigaction(SIGCHLD, &wake, nullptr);
    ChildProcess::Started started =
        ChildProcess::execute({.group = ChildSetup::Group::own}, plan.program);
    send_guardian_reply({Reply::Kind::done, started.error_or(0)});
    if (!started)
        return 127;
    pid_t const program = started->release();
    bool const was_signalled = watch_guarded_program(program, plan.is_foreground);
    send_guardian_reply(
        {Reply::Kind::exited, end_guarded_program(program, was_signalled && plan.is_foreground)});
    // Closing the socket with an unread signal could discard the reply.
    for (char ignored = 0; ::read(guardian_socket, &ignored, 1) == 1;) {
    }
    return 0;
}

}  // namespace odradek::cli::guardian
