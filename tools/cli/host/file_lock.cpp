#include "tools/cli/host/file_lock.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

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

std::optional<FileLock> FileLock::try_lock(std::string const& path)
{
    // NFS locks only files that are open for writing.
    sim::Descriptor file{::open(path.c_str(), O_RDWR | O_CLOEXEC)};
    if (!file)
        file = sim::Descriptor{::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
    if (!file || ::flock(file.number(), LOCK_EX | LOCK_NB) != 0)
        return std::nullopt;
    return FileLock{std::move(file)};
}

std::optional<FileLock> FileLock::reserve_output(std::string const& directory)
{
    std::error_code error;
    std::filesystem::create_directories(directory, error);
    sim::Descriptor file{::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
    if (!file)
        throw UserError{ExitCode::io, directory,
                        "cannot be created: " + (error ? error.message() : std::strerror(errno)),
                        "choose another --out directory"};
    if (::flock(file.number(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        return std::nullopt;
    return FileLock{std::move(file)};
}

FileLock::~FileLock()
{
    if (held_)  // A child that is still exiting may share the descriptor.
        ::flock(held_.number(), LOCK_UN);
}

}  // namespace odradek::cli
