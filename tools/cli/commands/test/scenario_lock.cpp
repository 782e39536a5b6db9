#include "tools/cli/commands/test/scenario_lock.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

ScenarioLock::ScenarioLock(std::string const& directory)
{
    constexpr char const* remedy = "choose another --out directory";
    std::error_code error;
    std::filesystem::create_directories(directory, error);
    descriptor_ = ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (descriptor_ < 0)
        throw UserError{ExitCode::io, directory,
                        "cannot be created: " + (error ? error.message() : std::strerror(errno)),
                        remedy};
    // On a file system without locks, the directory is used without one.
    if (::flock(descriptor_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        ::close(descriptor_);
        throw UserError{ExitCode::io, directory, "is in use by another test", remedy};
    }
}

ScenarioLock::~ScenarioLock()
{
    ::flock(descriptor_, LOCK_UN);  // A child that is still exiting may share the descriptor.
    ::close(descriptor_);
}

}  // namespace odradek::cli
