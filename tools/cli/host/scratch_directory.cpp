#include "tools/cli/host/scratch_directory.h"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <mutex>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

constexpr char const* scratch_prefix = "odradek-programs-";
constexpr char const* scratch_lock_file = "/scratch.lock";

void remove_abandoned_scratch(std::filesystem::path const& parent)
{
    std::error_code error;
    for (std::filesystem::directory_iterator entry(parent, error), end; !error && entry != end;
         entry.increment(error)) {
        std::string const path = entry->path().string();
        struct stat status {};
        if (!entry->path().filename().string().starts_with(scratch_prefix) ||
            ::lstat(path.c_str(), &status) != 0 || !S_ISDIR(status.st_mode) ||
            status.st_uid != ::geteuid())
            continue;
        sim::Descriptor const lock{::open((path + scratch_lock_file).c_str(), O_RDWR | O_CLOEXEC)};
        std::error_code ignored;
        if (lock && ::flock(lock.number(), LOCK_EX | LOCK_NB) == 0)
            std::filesystem::remove_all(path, ignored);
    }
}

}  // namespace

ScratchDirectory::ScratchDirectory()
{
    char const* const configured = std::getenv("TMPDIR");
    auto const parent = std::filesystem::absolute(
        configured != nullptr && *configured != '\0' ? configured : "/tmp");
    static std::once_flag cleaned;
    std::call_once(cleaned, remove_abandoned_scratch, parent);
    path_ = (parent / scratch_prefix).string() + "XXXXXX";
    if (::mkdtemp(path_.data()) == nullptr)
        throw UserError{ExitCode::io, parent.string(),
                        "cannot create a temporary directory: " + sim::error_text(errno),
                        "set TMPDIR to a writable directory"};
    path_ = std::filesystem::canonical(path_).string();
    // Other processes must never find the file unlocked.
    std::string const unlocked = path_ + "/new.lock";
    lock_ = sim::Descriptor{::open(unlocked.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)};
    if (lock_ && ::flock(lock_.number(), LOCK_EX | LOCK_NB) == 0)
        std::rename(unlocked.c_str(), (path_ + scratch_lock_file).c_str());
}

ScratchDirectory::~ScratchDirectory()
{
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
}

std::string create_empty_directory(std::string const& path)
{
    std::error_code error;
    std::filesystem::remove_all(path, error);
    if (!error)
        std::filesystem::create_directories(path, error);
    if (error)
        throw io_error(path, "cannot be created: " + error.message());
    return std::filesystem::absolute(path).string();
}

std::string copy_program_files(std::string const& from, std::string const& to)
{
    try {
        std::filesystem::create_directory(to);
        if (!std::filesystem::is_directory(std::filesystem::symlink_status(from)))
            return {};  // A program has removed it.
        for (auto const& entry : std::filesystem::recursive_directory_iterator(from)) {
            auto const target = to / entry.path().lexically_relative(from);
            if (entry.is_symlink())
                std::filesystem::copy_symlink(entry.path(), target);
            else if (entry.is_directory())
                std::filesystem::create_directory(target);
            else if (entry.is_regular_file())
                std::filesystem::copy_file(entry.path(), target);
        }
    } catch (std::filesystem::filesystem_error const& error) {
        return to + ": cannot save the programs' data: " + error.code().message();
    }
    return {};
}

}  // namespace odradek::cli
