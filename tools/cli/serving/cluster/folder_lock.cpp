#include "tools/cli/serving/cluster/folder_lock.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/folders/folder.h"

namespace odradek::cli {

RunFolderLock::RunFolderLock(std::string const& out, kafka::Scenario const& scenario,
                             std::uint64_t seed)
    : out_(out)
{
    for (int number = 2; !try_lock(run_folder_path(out_, scenario, seed)); ++number)
        out_ = (std::filesystem::path(out) / ("concurrent-" + std::to_string(number))).string();
}

RunFolderLock::~RunFolderLock() { ::close(descriptor_); }

bool RunFolderLock::try_lock(std::string const& folder)
{
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    descriptor_ = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (descriptor_ < 0)
        throw UserError{ExitCode::io, folder,
                        "cannot be created: " + (error ? error.message() : std::strerror(errno)),
                        "choose another --out directory"};
    // On a file system without locks, the folder is used without one.
    if (::flock(descriptor_, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
        return true;
    ::close(descriptor_);
    return false;
}

}  // namespace odradek::cli
