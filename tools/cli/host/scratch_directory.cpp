#include "tools/cli/host/scratch_directory.h"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <mutex>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

void remove_stale_directories(std::string const& parent, std::string const& lock_suffix,
                              std::function<bool(std::string const& name)> const& is_candidate)
{
    std::error_code error;
    for (std::filesystem::directory_iterator entry(parent, error), end; !error && entry != end;
         entry.increment(error)) {
        std::error_code ignored;
        if (!is_candidate(entry->path().filename().string()) ||
            !std::filesystem::is_directory(entry->symlink_status(ignored)))
            continue;
        if (auto const lock = FileLock::try_lock(entry->path().string() + lock_suffix))
            std::filesystem::remove_all(entry->path(), ignored);
    }
}

static constexpr char const* scratch_lock_file = "/scratch.lock";

static std::filesystem::path scratch_parent()
{
    char const* const configured = std::getenv("TMPDIR");
    return configured != nullptr && *configured != '\0' ? configured : "/tmp";
}

void remove_abandoned_scratch_directories(std::string const& prefix)
{
    auto const parent = scratch_parent();
    auto const is_own = [&](std::string const& name) {
        struct stat status{};
        return name.starts_with(prefix) && ::lstat((parent / name).c_str(), &status) == 0 &&
               status.st_uid == ::geteuid();
    };
    remove_stale_directories(parent.string(), scratch_lock_file, is_own);
}

ScratchDirectory::ScratchDirectory(std::string const& prefix)
{
    auto const parent = std::filesystem::absolute(scratch_parent());
    static std::once_flag cleaned;  // A command uses only one prefix.
    std::call_once(cleaned, remove_abandoned_scratch_directories, prefix);
    path_ = (parent / prefix).string() + "XXXXXX";
    if (::mkdtemp(path_.data()) == nullptr)
        throw UserError{ExitCode::io, parent.string(),
                        "cannot create a temporary directory: " + sim::error_text(errno),
                        "set TMPDIR to a writable directory"};
    path_ = std::filesystem::canonical(path_).string();
    // Other processes must never find the file unlocked.
    std::string const unlocked = path_ + "/new.lock";
    sim::Descriptor const created{::open(unlocked.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)};
    lock_ = FileLock::try_lock(unlocked);
    if (lock_)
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
