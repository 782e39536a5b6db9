// A file of this machine, read a part at a time: who compares a log of many GiB needs no more
// memory than its largest piece.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/storage/posix_directory.h"

namespace odradek::sim {

class FileWindow {
public:
    // Nothing if there is no such file; StorageError if it cannot be opened.
    static std::optional<FileWindow> open(std::string const& path);

    std::uint64_t size() const { return size_; }
    // Of the file from byte `at` on; fewer only where it ends. Good until the next call.
    // StorageError if it cannot be read.
    std::string_view read(std::uint64_t at, std::uint64_t bytes);

private:
    FileWindow(std::string path, Descriptor file, std::uint64_t size);

    std::string path_;
    Descriptor file_;
    std::uint64_t size_{0};
    std::uint64_t begin_{0};  // Of what the window shows.
    std::string window_;
};

}  // namespace odradek::sim
