#include "tools/cli/real/host/cluster_folder.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

namespace fs = std::filesystem;

constexpr char const* lock_name = "in-use";

// Of each user his own: what others have left is theirs.
std::string prefix() { return fmt::format("odradek-real-{}-", getuid()); }

// -1: somebody has it, or there is none.
int lock(fs::path const& folder, int flags)
{
    int const file = ::open((folder / lock_name).c_str(), flags | O_RDWR | O_CLOEXEC, 0600);
    if (file < 0 || ::flock(file, LOCK_EX | LOCK_NB) == 0)
        return file;
    ::close(file);
    return -1;
}

void remove_stale_folders(fs::path const& where)
{
    std::error_code error;
    for (fs::directory_entry const& entry : fs::directory_iterator(where, error)) {
        std::string const name = entry.path().filename().string();
        if (!name.starts_with(prefix()) || !entry.is_directory(error) || entry.is_symlink(error))
            continue;
        int const file = lock(entry.path(), 0);
        if (file < 0)
            continue;
        fs::remove_all(entry.path(), error);
        ::close(file);
    }
}

// Whatever ends us, nothing of the folder stays. Servers end with us, and may write until then.
Child start_folder_remover(std::string const& folder)
{
    constexpr char const* script = "read -r end; for try in 1 2 3 4 5 6 7 8 9 10; do "
                                   "rm -rf \"$1\" && exit; sleep 0.2; done";
    return Child({.command = {"/bin/sh", "-c", script, "sh", folder},
                  .log = {},
                  .piped = true,
                  .outlives = true});
}

}  // namespace

ClusterFolder::ClusterFolder()
{
    std::error_code error;
    fs::path const where = fs::temp_directory_path(error);
    if (error)
        throw io_error("the system's temporary folder", error.message());
    remove_stale_folders(where);
    std::string made = (where / (prefix() + "XXXXXX")).string();
    if (::mkdtemp(made.data()) == nullptr)
        throw io_error(where.string(),
                       fmt::format("cannot create a folder: {}", std::strerror(errno)));
    path_ = made;
    lock_ = lock(path_, O_CREAT);
    remover_.emplace(start_folder_remover(path_));
}

ClusterFolder::~ClusterFolder()
{
    std::error_code error;
    fs::remove_all(path_, error);
    if (error) {
        remover_->close_in();
        remover_->wait(sim::Duration{2'000'000'000});
    }
    if (lock_ >= 0)
        ::close(lock_);
}

}  // namespace odradek::cli
