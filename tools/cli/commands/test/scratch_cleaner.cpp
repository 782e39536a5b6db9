#include "tools/cli/commands/test/scratch_cleaner.h"

#include <array>
#include <cerrno>
#include <csignal>

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/cli/host/scratch_directory.h"

namespace odradek::cli {

[[noreturn]] static void clean_after_end_of(int pipe)
{
    constexpr int program_exit_ms = 500;
    ::setsid();
    for (int const stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        if (stream != pipe)
            ::close(stream);
    for (char ignored = 0; ::read(pipe, &ignored, 1) < 0 && errno == EINTR;) {
    }
    ::poll(nullptr, 0, program_exit_ms);
    remove_abandoned_scratch_directories("odradek-programs-");
    ::_exit(0);
}

ScratchCleaner::ScratchCleaner()
{
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0)
        return;
    sim::Descriptor const reader{ends[0]};
    pipe_ = sim::Descriptor{ends[1]};
    ::fcntl(pipe_.number(), F_SETFD, FD_CLOEXEC);
    child_ = ::fork();
    if (child_ != 0)
        return;
    pipe_ = {};
    clean_after_end_of(reader.number());
}

ScratchCleaner::~ScratchCleaner()
{
    if (child_ > 0 && ::kill(child_, SIGKILL) == 0)
        ::waitpid(child_, nullptr, 0);
}

}  // namespace odradek::cli
