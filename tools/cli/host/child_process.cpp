#include "tools/cli/host/child_process.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <exception>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

std::string signal_name(int signal)
{
    for (auto const& [number, name] :
         {std::pair{SIGSEGV, "SIGSEGV"}, std::pair{SIGABRT, "SIGABRT"}, std::pair{SIGFPE, "SIGFPE"},
          std::pair{SIGBUS, "SIGBUS"}, std::pair{SIGILL, "SIGILL"}, std::pair{SIGKILL, "SIGKILL"},
          std::pair{SIGXCPU, "SIGXCPU"}, std::pair{SIGTRAP, "SIGTRAP"}})
        if (number == signal)
            return name;
    return fmt::format("signal {}", signal);
}

// The child between fork() and its own code. Another thread of the parent may have held any lock at
// the time of the fork, so this class must not allocate or lock. On the pipe `report`, it sends the
// errno of a failed step, or 0 when a copy is ready. A successful exec() closes the pipe.
class StartingChild {
public:
    StartingChild(ChildSetup const& setup, pid_t parent, sim::Descriptor report)
        : setup_(setup), parent_(parent), report_(std::move(report))
    {
        if (setup.group != ChildSetup::Group::inherited)
            require((setup.group == ChildSetup::Group::own ? ::setpgid(0, 0) : ::setsid()) >= 0);
        arrange_descriptors();
    }

    [[noreturn]] void execute(ChildProgram const& program) const
    {
        require(!program.user || (::setgroups(0, nullptr) == 0 && ::setgid(*program.user) == 0 &&
                                  ::setuid(*program.user) == 0));
        exit_with_parent();                            // Linux forgets it when the user changes.
        for (int number = 1; number < NSIG; ++number)  // Workers ignore SIGTERM, for example.
            std::signal(number, SIG_DFL);
        sigset_t none;
        sigemptyset(&none);
        ::sigprocmask(SIG_SETMASK, &none, nullptr);
        require(program.directory == nullptr || ::chdir(program.directory) == 0);
        if (program.environment == nullptr)
            ::execvp(program.path, program.arguments);
        else
            ::execve(program.path, program.arguments, program.environment);
        fail();
    }

    [[noreturn]] void call(std::function<int()> const& main) noexcept
    try {
        exit_with_parent();
        send(0);
        report_ = {};
        ::_exit(main());
    } catch (std::exception const& error) {
        if (is_too_little_memory(error))
            ::_exit(static_cast<int>(ExitCode::memory));
        std::terminate();
    }

private:
    static constexpr int first_other_descriptor = ChildSetup::extra_number + 1;

    void send(int error) const
    {
        [[maybe_unused]] ssize_t const written = ::write(report_.number(), &error, sizeof error);
    }

    [[noreturn]] void fail() const
    {
        send(errno);
        ::_exit(127);
    }

    void require(bool has_succeeded) const
    {
        if (!has_succeeded)
            fail();
    }

    // A source may have the number of a target, so each one is first copied above the targets.
    sim::Descriptor copy_above_targets(int source) const
    {
        sim::Descriptor const opened{source == ChildSetup::null_device ? ::open("/dev/null", O_RDWR)
                                                                       : -1};
        require(opened || source != ChildSetup::null_device);
        sim::Descriptor copy{
            ::fcntl(opened ? opened.number() : source, F_DUPFD_CLOEXEC, first_other_descriptor)};
        require(static_cast<bool>(copy));
        return copy;
    }

    void arrange_descriptors()
    {
        report_ = copy_above_targets(report_.number());
        std::array const sources{setup_.input, setup_.output, setup_.errors, setup_.extra};
        std::array<sim::Descriptor, first_other_descriptor> copies;
        for (std::size_t i = 0; i < sources.size(); ++i)
            if (sources[i] != ChildSetup::inherited)
                copies[i] = copy_above_targets(sources[i]);
        for (std::size_t i = 0; i < sources.size(); ++i)
            if (sim::Descriptor const copy = std::move(copies[i]))
                require(::dup2(copy.number(), static_cast<int>(i)) >= 0);
        if (!setup_.closes_other_descriptors)
            return;
        // The sockets of libraries may lack FD_CLOEXEC, and a copy would keep connections open.
        if (setup_.extra == ChildSetup::inherited)
            ::close(ChildSetup::extra_number);
        for (int number = first_other_descriptor; number < report_.number(); ++number)
            ::close(number);
        close_from(report_.number() + 1);
    }

    static void close_from(int first)
    {
#ifdef SYS_close_range
        if (::syscall(SYS_close_range, first, ~0U, 0) == 0)
            return;
#endif
        constexpr long highest = 1 << 20;  // Some containers have a limit of a billion.
        long const limit = ::sysconf(_SC_OPEN_MAX);
        for (int number = first; number != limit && number < highest; ++number)
            ::close(number);
    }

    void exit_with_parent() const
    {
        if (setup_.outlives_parent)
            return;
#ifdef __linux__
        ::prctl(PR_SET_PDEATHSIG, long{SIGKILL}, 0L, 0L, 0L);
#else
        if (!setup_.is_signal_safe)
            std::thread([parent = parent_] {
                while (::getppid() == parent)
                    ::poll(nullptr, 0, 100);
                ::_exit(127);
            }).detach();
#endif
        if (::getppid() != parent_)  // The parent has already exited, so no signal will come.
            ::_exit(127);
    }

    ChildSetup const& setup_;
    pid_t parent_;
    sim::Descriptor report_;
};

}  // namespace

std::optional<Pipe> open_pipe()
{
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0)
        return std::nullopt;
    auto const moved = [](sim::Descriptor const& end) {
        return sim::Descriptor{::fcntl(end.number(), F_DUPFD_CLOEXEC, STDERR_FILENO + 1)};
    };
    Pipe pipe;
    pipe.read = moved(sim::Descriptor{ends[0]});
    pipe.write = moved(sim::Descriptor{ends[1]});
    return pipe.read && pipe.write ? std::optional{std::move(pipe)} : std::nullopt;
}

std::vector<char*> exec_array(std::span<std::string> strings)
{
    std::vector<char*> pointers(strings.size() + 1);
    for (std::size_t i = 0; i < strings.size(); ++i)
        pointers[i] = strings[i].data();
    return pointers;
}

std::string describe_end(int status)
{
    return WIFSIGNALED(status) ? fmt::format("was killed by {}", signal_name(WTERMSIG(status)))
                               : fmt::format("exited with code {}", WEXITSTATUS(status));
}

ChildProcess::Started ChildProcess::fork(ChildSetup const& setup, std::function<int()> const& main)
{
    if (!setup.is_signal_safe)
        std::fflush(nullptr);  // Or both processes could print it.
    return start(setup, nullptr, main);
}

ChildProcess::Started ChildProcess::execute(ChildSetup setup, ChildProgram const& program)
{
    setup.closes_other_descriptors = setup.is_signal_safe = true;
    return start(setup, &program, {});
}

ChildProcess::Started ChildProcess::start(ChildSetup const& setup, ChildProgram const* program,
                                          std::function<int()> const& main)
{
    std::optional<Pipe> report = open_pipe();
    pid_t const parent = ::getpid();
    pid_t const pid = report ? ::fork() : -1;
    if (pid < 0)
        return std::unexpected(errno);
    if (pid == 0) {
        report->read = {};
        StartingChild self(setup, parent, std::move(report->write));
        if (program != nullptr)
            self.execute(*program);
        self.call(main);
    }
    ChildProcess child;
    child.pid_ = pid;
    child.parent_ = parent;
    report->write = {};
    int error = 0;
    while (::read(report->read.number(), &error, sizeof error) < 0 && errno == EINTR) {
    }
    if (error != 0)
        return std::unexpected(error);
    child.leads_group_ = setup.group != ChildSetup::Group::inherited;
    return child;
}

ChildProcess::ChildProcess(ChildProcess&& other) noexcept { *this = std::move(other); }

ChildProcess& ChildProcess::operator=(ChildProcess&& other) noexcept
{
    if (this != &other) {
        kill();
        pid_ = other.pid_;
        parent_ = std::exchange(other.parent_, -1);
        leads_group_ = other.leads_group_;
        status_ = other.status_;
    }
    return *this;
}

ChildProcess::operator bool() const { return parent_ == ::getpid(); }

pid_t ChildProcess::release()
{
    parent_ = -1;
    return pid_;
}

void ChildProcess::reap(int flags)
{
    while (*this) {
        pid_t const ended = ::waitpid(pid_, &status_, flags);
        if (ended == 0)
            return;
        if (ended > 0 || errno != EINTR)
            release();
    }
}

bool ChildProcess::is_running()
{
    reap(WNOHANG);
    return static_cast<bool>(*this);
}

void ChildProcess::signal(int number)
{
    if (is_running())
        ::kill(leads_group_ ? -pid_ : pid_, number);
}

int ChildProcess::wait()
{
    reap(0);
    return status_;
}

bool ChildProcess::wait(sim::Duration timeout)
{
    using namespace std::chrono_literals;
    auto const start = std::chrono::steady_clock::now();
    while (is_running()) {
        std::chrono::nanoseconds const left =
            std::chrono::nanoseconds{timeout.ns} - (std::chrono::steady_clock::now() - start);
        if (left <= 0ns)
            return false;
        std::this_thread::sleep_for(left < 10ms ? left : 10ms);
    }
    return true;
}

void ChildProcess::end(sim::Duration timeout)
{
    signal(SIGTERM);
    signal(SIGCONT);  // A stopped process cannot handle SIGTERM.
    if (!wait(timeout))
        kill();
}

void ChildProcess::kill()
{
    if (!*this)
        return;
#ifdef __linux__
    constexpr int with_threads = __WALL;
#else
    constexpr int with_threads = 0;
#endif
    pid_t const target = leads_group_ ? -pid_ : pid_;
    ::kill(target, SIGKILL);
    int status = 0;
    for (pid_t ended = 0; (ended = ::waitpid(target, &status, with_threads)) > 0 || errno == EINTR;)
        if (ended == pid_)
            status_ = status;
    release();
}

int ChildProcess::exit_code() const
{
    return WIFSIGNALED(status_) ? 128 + WTERMSIG(status_) : WEXITSTATUS(status_);
}

}  // namespace odradek::cli
