#include "sim/storage/posix_window.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/storage/storage.h"

namespace odradek::sim {

namespace {

// What is read at once where less is asked for: pieces of a log are small and follow each other.
constexpr std::uint64_t window_bytes = 1 << 20;

[[noreturn]] void cannot_read(std::string const& path)
{
    throw StorageError(path, fmt::format("cannot be read: {}", error_text(errno)));
}

}  // namespace

FileWindow::FileWindow(std::string path, Descriptor file, std::uint64_t size)
    : path_(std::move(path)), file_(std::move(file)), size_(size)
{
}

std::optional<FileWindow> FileWindow::open(std::string const& path)
{
    Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file) {
        if (errno == ENOENT || errno == ENOTDIR)
            return std::nullopt;
        cannot_read(path);
    }
    struct stat status {};
    if (::fstat(file.number(), &status) != 0)
        cannot_read(path);
    return FileWindow(path, std::move(file), static_cast<std::uint64_t>(status.st_size));
}

std::string_view FileWindow::read(std::uint64_t at, std::uint64_t bytes)
{
    std::uint64_t const end = std::min(at + bytes, size_);
    if (at >= end)
        return {};
    if (at < begin_ || end > begin_ + window_.size()) {
        begin_ = at;
        window_.resize(std::min(std::max(bytes, window_bytes), size_ - at));
        for (std::uint64_t done = 0; done < window_.size();) {
            ssize_t const got = ::pread(file_.number(), window_.data() + done,
                                        window_.size() - done, static_cast<off_t>(at + done));
            if (got < 0 && errno != EINTR)
                cannot_read(path_);
            if (got == 0)
                window_.resize(done);  // Somebody has cut it meanwhile.
            else if (got > 0)
                done += static_cast<std::uint64_t>(got);
        }
    }
    return std::string_view(window_).substr(at - begin_, end - at);
}

}  // namespace odradek::sim
