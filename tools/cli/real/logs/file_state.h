// Detects and reads changes to files that another process writes.
#pragma once

#include <cstdint>
#include <string>

namespace odradek::cli {

// Size and last change.
struct FileState {
    std::int64_t size{-1};  // -1: there is no such file.
    std::int64_t changed{-1};
};

FileState file_state(std::string const& path);

// So many bytes from there on, or fewer if the file ends before.
std::string bytes_at(std::string const& path, std::uint64_t from, std::uint64_t count);

}  // namespace odradek::cli
