// An exclusive lock on a file or directory. It also ends if the process is killed.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "sim/storage/posix_directory.h"

namespace odradek::cli {

class FileLock {
public:
    // Creates the file and waits for the lock. Throws a UserError on failure or Ctrl-C.
    explicit FileLock(std::string const& path);
    // Empty if the path is missing, is locked, or does not support locks.
    static std::optional<FileLock> try_lock(std::string const& path);
    // Creates a directory below --out, or throws a UserError (74). Empty if it is locked. On a file
    // system without locks, the directory is used without one.
    static std::optional<FileLock> reserve_output(std::string const& directory);

    FileLock(FileLock&&) noexcept = default;
    FileLock& operator=(FileLock&&) noexcept = default;
    ~FileLock();

private:
    explicit FileLock(sim::Descriptor held) : held_(std::move(held)) {}

    sim::Descriptor held_;
};

}  // namespace odradek::cli
