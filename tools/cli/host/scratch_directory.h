// The temporary files of one run. If the process is killed, a later run removes them.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "tools/cli/host/file_lock.h"

namespace odradek::cli {

// Failures are UserErrors (74).
class ScratchDirectory {
public:
    explicit ScratchDirectory(std::string const& prefix);
    ~ScratchDirectory();
    ScratchDirectory(ScratchDirectory const&) = delete;
    ScratchDirectory& operator=(ScratchDirectory const&) = delete;

    // Absolute, and equally long in every run.
    std::string const& path() const { return path_; }

private:
    std::string path_;
    std::optional<FileLock> lock_;
};

// Removes this user's scratch directories whose processes have ended.
void remove_abandoned_scratch_directories(std::string const& prefix);

// Removes each candidate in `parent` if its path, followed by `lock_suffix`, can be locked.
void remove_stale_directories(std::string const& parent, std::string const& lock_suffix,
                              std::function<bool(std::string const& name)> const& is_candidate);

// Replaces any existing directory, and returns its absolute path. Throws a UserError (74) on
// failure.
std::string create_empty_directory(std::string const& path);

// Copies a directory tree. Skips sockets and pipes, and follows no link. Returns the first error,
// or an empty string.
std::string copy_program_files(std::string const& from, std::string const& to);

}  // namespace odradek::cli
