#include "tools/cli/commands/serve/other_clusters.h"

#include <cerrno>
#include <cstdio>
#include <utility>

#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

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

int run_cluster_process(ClusterLaunch const& launch, OtherClusters::Serve const& serve)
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
    return static_cast<int>(code);
}

}  // namespace

OtherClusters::OtherClusters(std::span<ClusterLaunch const> launches, Serve const& serve)
{
    try {
        for (ClusterLaunch const& launch : launches)
            start(launch, serve);
    } catch (...) {
        finish();  // A killed cluster could not remove its files.
        throw;
    }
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
    std::optional<Pipe> input = open_pipe();
    std::optional<Pipe> output = input ? open_pipe() : std::nullopt;
    if (!input || !output)
        throw io_error("", "cannot create a pipe", {errno, std::generic_category()});
    // After Ctrl-C, the command's teardown still needs this cluster.
    ChildSetup const setup{.group = ChildSetup::Group::own_session,
                           .outlives_parent = true,
                           .input = input->read.number(),
                           .output = output->write.number()};
    ChildProcess::Started started = ChildProcess::fork(setup, [&] {
        children_.clear();
        input.reset();
        output.reset();
        return run_cluster_process(launch, serve);
    });
    if (!started)
        throw io_error("", "cannot start a process", {started.error(), std::generic_category()});
    children_.push_back(
        {launch.name, std::move(*started), std::move(input->write), std::move(output->read)});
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
        if (!child.process)
            continue;
        std::string const requests = read_cluster_output(child.output, '\n');
        child.has_served_requests = !requests.empty() && requests != "0";
        child.result = read_cluster_output(child.output, '\0');
        if (int const status = child.process.wait(); WIFEXITED(status))
            child.code = static_cast<ExitCode>(WEXITSTATUS(status));
    }
}

}  // namespace odradek::cli
