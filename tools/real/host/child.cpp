#include "tools/real/host/child.h"

#include <cerrno>
#include <utility>

#include <fcntl.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

Child::Child(Plan const& plan)
{
    std::string const& program = plan.command.at(0);
    auto const start_error = [&](int error) {
        return io_error(program, "cannot be started: " + sim::error_text(error));
    };
    std::string const log_path = plan.log.empty() ? "/dev/null" : plan.log;
    sim::Descriptor const log{
        ::open(log_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644)};
    if (!log)
        throw io_error(log_path, sim::error_text(errno));
    std::optional<Pipe> input = plan.piped ? open_pipe() : Pipe{};
    std::optional<Pipe> output = plan.piped && input ? open_pipe() : Pipe{};
    if (!input || !output)
        throw start_error(errno);
    std::vector<std::string> command = plan.command;
    Started started = execute(
        {.group = plan.outlives_parent ? ChildSetup::Group::own_session : ChildSetup::Group::own,
         .outlives_parent = plan.outlives_parent,
         .input = plan.piped ? input->read.number() : ChildSetup::null_device,
         .output = plan.piped ? output->write.number() : log.number(),
         .errors = log.number()},
        {.path = program.c_str(),
         .arguments = exec_array(command).data(),
         .directory = plan.folder.empty() ? nullptr : plan.folder.c_str()});
    if (!started)
        throw start_error(started.error());
    ChildProcess::operator=(std::move(*started));
    in_ = std::move(input->write);
    out_ = std::move(output->read);
}

}  // namespace odradek::cli
