#include "tools/cli/commands/serve/other_clusters.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

// The read end and the write end. The wrapped command inherits neither.
std::array<sim::Descriptor, 2> open_cluster_pipe()
{
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0)
        throw io_error("", "cannot create a pipe", {errno, std::generic_category()});
    for (int const end : ends)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    return {sim::Descriptor{ends[0]}, sim::Descriptor{ends[1]}};
}

// Reads up to `terminator`, or to the end.
std::string read_cluster_output(sim::Descriptor const& from, char terminator)
{
    std::string text;
    for (char c = 0;;) {
        ssize_t const count = ::read(from.number(), &c, 1);
        if (count < 0 && errno == EINTR)
            continue;
        if (count <= 0 || c == terminator)
            return text;
        text += c;
    }
}

// It does not return, because the destructors further up would remove the parent's files.
[[noreturn]] void run_cluster_process(ClusterLaunch const& launch,
                                      OtherClusters::Serve const& serve)
{
    ExitCode code = ExitCode::internal;
    std::string problem;
    try {
        code = serve(launch);
    } catch (UserError const& error) {
        code = error.code;
        problem = (error.file.empty() ? "" : error.file + ": ") + error.message +
                  (error.suggestion.empty() ? "" : "; " + error.suggestion);
    } catch (std::exception const& error) {
        code = is_too_little_memory(error) ? ExitCode::memory : ExitCode::internal;
        problem = error.what();
    }
    if (!problem.empty())
        std::fputs(("odradek: " + sim::one_line(launch.name + ": " + problem) + "\n").c_str(),
                   stderr);
    std::fflush(nullptr);
    ::_exit(static_cast<int>(code));
}

}  // namespace

OtherClusters::OtherClusters(std::span<ClusterLaunch const> launches, Serve const& serve)
{
    for (ClusterLaunch const& launch : launches)
        start(launch, serve);
    for (Child& child : children_) {
        child.addresses = read_cluster_output(child.output, '\n');
        if (!child.addresses.empty())
            continue;
        finish();
        throw UserError{child.code, "", fmt::format("the cluster of {} did not start", child.name),
                        "correct its error, or choose the other clusters with --service"};
    }
}

void OtherClusters::start(ClusterLaunch const& launch, Serve const& serve)
{
    auto input = open_cluster_pipe();
    auto output = open_cluster_pipe();
    std::fflush(nullptr);
    pid_t const process = ::fork();
    if (process < 0)
        throw io_error("", "cannot start a process", {errno, std::generic_category()});
    if (process != 0) {
        children_.push_back({launch.name, process, std::move(input[1]), std::move(output[0])});
        return;
    }
    ::setsid();  // After Ctrl-C, the command's teardown still needs this cluster.
    children_.clear();
    input[1] = {};
    output[0] = {};
    ::dup2(input[0].number(), STDIN_FILENO);
    ::dup2(output[1].number(), STDOUT_FILENO);
    run_cluster_process(launch, serve);
}

void OtherClusters::request_stop()
{
    for (Child& child : children_)
        child.input = {};
}

void OtherClusters::finish()
{
    request_stop();
    for (Child& child : children_) {
        if (child.process < 0)
            continue;
        std::string const requests = read_cluster_output(child.output, '\n');
        child.has_served_requests = !requests.empty() && requests != "0";
        child.result = read_cluster_output(child.output, '\0');
        int status = 0;
        pid_t const process = std::exchange(child.process, -1);
        pid_t ended = 0;
        while ((ended = ::waitpid(process, &status, 0)) < 0 && errno == EINTR) {
        }
        if (ended == process && WIFEXITED(status))
            child.code = static_cast<ExitCode>(WEXITSTATUS(status));
    }
}

}  // namespace odradek::cli
