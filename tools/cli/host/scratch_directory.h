// The temporary files of one run. If the process is killed, a later run removes them.
#pragma once

#include <string>

#include "sim/storage/posix_directory.h"

namespace odradek::cli {

// Failures are UserErrors (74).
class ScratchDirectory {
public:
    ScratchDirectory();
    ~ScratchDirectory();
    ScratchDirectory(ScratchDirectory const&) = delete;
    ScratchDirectory& operator=(ScratchDirectory const&) = delete;

    // Absolute, and equally long in every run.
    std::string const& path() const { return path_; }

private:
    std::string path_;
    sim::Descriptor lock_;
};

// Replaces an existing one, and returns its absolute path. Throws a UserError (74) on failure.
std::string create_empty_directory(std::string const& path);

// Skips sockets and pipes, and follows no link. Returns the first error, or an empty string.
std::string copy_program_files(std::string const& from, std::string const& to);

}  // namespace odradek::cli
