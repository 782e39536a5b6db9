#include "tools/cli/host/file_lock.h"

#include <cerrno>

#include <fcntl.h>
#include <sys/file.h>

#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

FileLock::FileLock(std::string const& path)
    : held_(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644))
{
    if (!held_)
        throw io_error(path, sim::error_text(errno));
    while (::flock(held_.number(), LOCK_EX) != 0)
        if (errno != EINTR || interrupted_flag())
            throw UserError{ExitCode::interrupted, {}, "interrupted"};
}

}  // namespace odradek::cli
