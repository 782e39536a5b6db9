#include "tools/cli/host/temporary_shelf.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

constexpr std::size_t spill_memory_limit = std::size_t{4} << 20;
// Files are append-only. Each is closed when no run refers to it any more.
constexpr std::uint64_t spill_file_bytes = std::uint64_t{256} << 20;
constexpr std::size_t min_spilled_bytes = 256;
constexpr std::size_t spill_write_bytes = std::size_t{64} << 10;

std::atomic<std::size_t> spill_bytes_in_memory{0};

class CountedBytes final : public sim::ShelvedBytes {
public:
    explicit CountedBytes(std::string bytes) : bytes_(std::move(bytes))
    {
        spill_bytes_in_memory += bytes_.size();
    }
    CountedBytes(CountedBytes const&) = delete;
    CountedBytes& operator=(CountedBytes const&) = delete;
    ~CountedBytes() override { spill_bytes_in_memory -= bytes_.size(); }
    std::string bytes() const override { return bytes_; }

private:
    std::string bytes_;
};

class SpillFile {
public:
    SpillFile()
    {
        std::error_code error;
        std::filesystem::path const folder = std::filesystem::temp_directory_path(error);
        if (error)
            return;
        path_ = (folder / "odradek-shelf-XXXXXX").string();
        descriptor_ = ::mkstemp(path_.data());
        if (descriptor_ < 0)
            return;
        ::unlink(path_.c_str());
        ::fcntl(descriptor_, F_SETFD, FD_CLOEXEC);
        // Writing beyond `ulimit -f` would kill the process.
        if (rlimit limit{}; ::getrlimit(RLIMIT_FSIZE, &limit) == 0)
            room_ = std::min<std::uint64_t>(room_, limit.rlim_cur);
    }
    SpillFile(SpillFile const&) = delete;
    SpillFile& operator=(SpillFile const&) = delete;
    ~SpillFile()
    {
        if (descriptor_ >= 0)
            ::close(descriptor_);
    }

    // Buffers the bytes and returns their file offset. After a failed write, the buffer stays in
    // memory, and appends return nullopt until a write succeeds.
    std::optional<std::uint64_t> append(std::string const& bytes)
    {
        std::scoped_lock const lock(file_mutex_);
        std::uint64_t const from = written_ + unwritten_.size();
        if (descriptor_ < 0 || from + bytes.size() > room_ ||
            (unwritten_.size() >= spill_write_bytes && !write()))
            return std::nullopt;
        unwritten_ += bytes;
        return from;
    }
    bool is_full() const
    {
        std::scoped_lock const lock(file_mutex_);
        return written_ >= spill_file_bytes;
    }
    std::string read(std::uint32_t from, std::uint32_t count) const
    {
        if (std::scoped_lock const lock(file_mutex_); from >= written_)
            return unwritten_.substr(from - written_, count);
        std::string bytes(count, '\0');
        ssize_t received = 0;
        do
            received = ::pread(descriptor_, bytes.data(), count, from);
        while (received < 0 && errno == EINTR);
        if (received != static_cast<ssize_t>(count))
            throw io_error(path_, "this temporary file cannot be read back");
        return bytes;
    }

private:
    bool write()
    {
        if (::pwrite(descriptor_, unwritten_.data(), unwritten_.size(),
                     static_cast<off_t>(written_)) != static_cast<ssize_t>(unwritten_.size()))
            return false;
        written_ += unwritten_.size();
        unwritten_.clear();
        return true;
    }

    mutable std::mutex file_mutex_;  // Concurrent runs share the file.
    std::string path_;               // The path before the file was unlinked.
    int descriptor_{-1};
    std::uint64_t written_{0};
    std::string unwritten_;
    std::uint64_t room_{UINT32_MAX};
};

class BytesInFile final : public sim::ShelvedBytes {
public:
    BytesInFile(std::shared_ptr<SpillFile const> file, std::uint64_t from, std::size_t count)
        : from_(static_cast<std::uint32_t>(from)),
          count_(static_cast<std::uint32_t>(count)),
          file_(std::move(file))
    {
    }
    std::string bytes() const override { return file_->read(from_, count_); }

private:
    std::uint32_t from_;
    std::uint32_t count_;
    std::shared_ptr<SpillFile const> file_;
};

}  // namespace

sim::Ref<sim::ShelvedBytes> put_on_temporary_shelf(std::string const& bytes)
{
    if (bytes.size() < min_spilled_bytes)
        return {};
    if (spill_bytes_in_memory + bytes.size() <= spill_memory_limit)
        return sim::share<CountedBytes>(bytes);
    static std::mutex mutex;
    static std::weak_ptr<SpillFile> newest;
    std::scoped_lock const lock(mutex);
    std::shared_ptr<SpillFile> file = newest.lock();
    if (!file || file->is_full()) {
        file = std::make_shared<SpillFile>();
        newest = file;
    }
    std::optional<std::uint64_t> const from = file->append(bytes);
    if (!from)
        return {};
    return sim::share<BytesInFile>(std::move(file), *from, bytes.size());
}

}  // namespace odradek::cli
