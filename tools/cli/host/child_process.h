// Starts, signals and waits for a child process. By default the child is killed when its
// ChildProcess is destroyed, and when the parent is killed. Only Linux can do the latter for a
// child that executes a program.
#pragma once

#include <csignal>
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <sys/types.h>

#include "sim/storage/posix_directory.h"
#include "sim/time.h"

namespace odradek::cli {

// Neither end has the number of a standard stream, and executed programs inherit neither.
struct Pipe {
    sim::Descriptor read{};
    sim::Descriptor write{};
};

std::optional<Pipe> open_pipe();  // Sets errno if it fails.

// The null-terminated array for exec(). It points into `strings`.
std::vector<char*> exec_array(std::span<std::string> strings);

std::string describe_end(int status);  // For a status of waitpid(): "was killed by SIGSEGV".

struct ChildSetup {
    // In a new group or session, the child does not receive the terminal's Ctrl-C, and signal() and
    // kill() also reach the processes that it has started.
    enum class Group : std::uint8_t { inherited, own, own_session };
    static constexpr int inherited = -1;
    static constexpr int null_device = -2;
    static constexpr int extra_number = 3;

    Group group{Group::inherited};
    // Otherwise, Linux kills the child as soon as the thread that started it exits.
    bool outlives_parent{false};
    // The parent's descriptors that become the child's stdin, stdout, stderr and `extra_number`.
    int input{inherited};
    int output{inherited};
    int errors{inherited};
    int extra{inherited};
    bool closes_other_descriptors{false};  // ChildProcess::execute() always closes them.
    // The child calls only async-signal-safe functions, so the parent may have other threads.
    bool is_signal_safe{false};
};

struct ChildProgram {
    char const* path;
    char* const* arguments;
    char* const* environment{nullptr};  // Null: it is inherited, and `path` is looked up in PATH.
    char const* directory{nullptr};     // Null: it is inherited.
    std::optional<unsigned> user{};     // The user ID to switch to, which is also the group ID.
};

class ChildProcess {
public:
    using Started = std::expected<ChildProcess, int>;  // The error is an errno.

    // Calls `main` in a copy of this process, which exits with its result. The copy never returns
    // or throws to the caller, because the destructors there would remove the parent's files.
    static Started fork(ChildSetup const& setup, std::function<int()> const& main);
    // The program starts with default signal handling. This function neither allocates nor locks.
    static Started execute(ChildSetup setup, ChildProgram const& program);

    ChildProcess() = default;
    ~ChildProcess() { kill(); }
    ChildProcess(ChildProcess&& other) noexcept;
    ChildProcess& operator=(ChildProcess&& other) noexcept;
    ChildProcess(ChildProcess const&) = delete;
    ChildProcess& operator=(ChildProcess const&) = delete;

    // False once the child has been reaped, and in every process but its parent. The functions
    // below then leave it alone.
    explicit operator bool() const;
    pid_t pid() const { return pid_; }
    pid_t release();  // Leaves the child running. The caller may reap it.

    bool is_running();
    void signal(int number);
    int wait();                        // Returns the status of waitpid().
    bool wait(sim::Duration timeout);  // Returns whether the child has exited.
    void end(sim::Duration timeout);   // Sends SIGTERM, and kills the child after `timeout`.
    void kill();                       // Also reaps the child, and its threads if they are traced.
    int exit_code() const;  // After the exit: the exit status, or 128 plus the signal number.

private:
    static Started start(ChildSetup const& setup, ChildProgram const* program,
                         std::function<int()> const& main);
    void reap(int flags);

    pid_t pid_{-1};
    pid_t parent_{-1};  // -1 once the child has been reaped or released.
    bool leads_group_{false};
    int status_{SIGKILL};  // An unknown status must not look like a success.
};

}  // namespace odradek::cli
