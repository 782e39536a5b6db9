#include "tools/programs/run/guarded_process.h"

#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"
#include "tools/programs/run/guardian.h"

namespace odradek::cli {

// Follows the process tree, because PostgreSQL's processes leave their process group. Only Linux
// lists a process's children.
static void signal_descendants(pid_t parent, int number)
{
    std::error_code absent;
    for (auto const& thread :
         std::filesystem::directory_iterator("/proc/" + std::to_string(parent) + "/task", absent)) {
        std::ifstream children(thread.path() / "children");
        for (pid_t child = 0; children >> child;) {
            // While a process is stopped, the IDs of its children cannot be reused.
            if (number == SIGSTOP)
                ::kill(child, number);
            signal_descendants(child, number);
            if (number == SIGCONT)
                ::kill(child, number);
        }
    }
}

GuardedProcess::GuardedProcess(supervisor::Launch launch, std::optional<std::array<int, 3>> streams)
{
    auto const start_error = [&](int error) {
        return UserError{ExitCode::io, launch.executable,
                         "cannot be started: " + sim::error_text(error),
                         error == ENOEXEC || error == ENOENT ? "check its #! line" : ""};
    };
    std::vector<sim::Descriptor> guardian_ends;
    for (sim::Descriptor& output : outputs_) {
        std::optional<Pipe> pipe = open_pipe();
        if (!pipe)
            throw start_error(errno);
        output = std::move(pipe->read);
        guardian_ends.push_back(std::move(pipe->write));
    }
    std::array<int, 2> sockets{};
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, sockets.data()) != 0)
        throw start_error(errno);
    for (int const socket : sockets)
        ::fcntl(socket, F_SETFD, FD_CLOEXEC);
    control_ = sim::Descriptor{sockets[0]};
    guardian_ends.emplace_back(sockets[1]);

    std::vector<char*> const arguments = exec_array(launch.arguments);
    std::vector<char*> const environment = exec_array(launch.environment);
    guardian::Plan plan{
        {launch.executable.c_str(), arguments.data(), environment.data(), launch.directory.c_str()},
        streams.has_value()};
    if (launch.is_unprivileged && ::geteuid() == 0)
        plan.program.user = supervisor::unprivileged_user_id;
    auto const [input, output, errors] =
        streams.value_or(std::array{-1, guardian_ends[0].number(), guardian_ends[1].number()});
    ChildProcess::Started started =
        ChildProcess::fork({.group = ChildSetup::Group::own_session,
                            .outlives_parent = true,
                            .input = input < 0 ? ChildSetup::null_device : input,
                            .output = output,
                            .errors = errors,
                            .extra = sockets[1],
                            .closes_other_descriptors = true,
                            .is_signal_safe = true},
                           [&plan] { return guardian::run(plan); });
    if (!started)
        throw start_error(started.error());
    guardian_ = std::move(*started);
    guardian_ends.clear();
    if (int const error = receive_reply(); error > 0) {
        kill();
        throw start_error(error);
    }
}

int GuardedProcess::receive_reply()
{
    guardian::Reply reply{guardian::Reply::Kind::exited, -SIGKILL};  // If the guardian has died.
    while (::recv(control_.number(), &reply, sizeof reply, MSG_WAITALL) < 0 && errno == EINTR) {
    }
    if (reply.kind == guardian::Reply::Kind::exited)
        status_ = reply.value;
    return reply.value;
}

void GuardedProcess::signal(int number)
{
    auto const byte = static_cast<unsigned char>(number);
    if (!status_ && ::send(control_.number(), &byte, 1, MSG_NOSIGNAL) == 1)
        receive_reply();
    if (!status_ && guardian_ && (number == SIGSTOP || number == SIGCONT))
        signal_descendants(guardian_.pid(), number);
}

void GuardedProcess::kill()
{
    if (!guardian_)
        return;
    ::shutdown(control_.number(), SHUT_WR);
    guardian_.wait();
}

std::string GuardedProcess::read(OutputStream stream)
{
    int const output = outputs_[static_cast<std::size_t>(stream)].number();
    int available = 0;
    if (::ioctl(output, FIONREAD, &available) != 0 || available == 0)
        return {};
    std::string bytes(static_cast<std::size_t>(available), '\0');
    ssize_t const size = ::read(output, bytes.data(), bytes.size());
    bytes.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
    return bytes;
}

std::optional<int> GuardedProcess::exit_status()
{
    pollfd reply{control_.number(), POLLIN, 0};
    if (!status_ && ::poll(&reply, 1, 0) > 0)
        receive_reply();
    return status_;
}

void GuardedProcess::wait_for_output_or_exit(int timeout_ms)
{
    std::array watched{pollfd{control_.number(), POLLIN, 0},
                       pollfd{outputs_[0].number(), POLLIN, 0},
                       pollfd{outputs_[1].number(), POLLIN, 0}};
    ::poll(watched.data(), watched.size(), timeout_ms);
}

}  // namespace odradek::cli
