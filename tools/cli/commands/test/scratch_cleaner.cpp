#include "tools/cli/commands/test/scratch_cleaner.h"

#include <cerrno>
#include <utility>

#include <poll.h>
#include <unistd.h>

#include "tools/cli/host/scratch_directory.h"

namespace odradek::cli {

static int clean_after_end_of_input()
{
    constexpr int program_exit_ms = 500;
    for (char ignored = 0; ::read(STDIN_FILENO, &ignored, 1) < 0 && errno == EINTR;) {
    }
    ::poll(nullptr, 0, program_exit_ms);
    remove_abandoned_scratch_directories("odradek-programs-");
    return 0;
}

ScratchCleaner::ScratchCleaner()
{
    std::optional<Pipe> pipe = open_pipe();
    if (!pipe)
        return;
    pipe_ = std::move(pipe->write);
    child_ = ChildProcess::fork({.group = ChildSetup::Group::own_session,
                                 .outlives_parent = true,
                                 .input = pipe->read.number(),
                                 .output = ChildSetup::null_device,
                                 .errors = ChildSetup::null_device,
                                 .closes_other_descriptors = true},
                                clean_after_end_of_input)
                 .value_or(ChildProcess{});
}

}  // namespace odradek::cli
