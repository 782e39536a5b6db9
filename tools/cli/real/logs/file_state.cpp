#include "tools/cli/real/logs/file_state.h"

#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace odradek::cli {

// Each run in virtual time has its own thread.
static std::mutex file_date_mutex;
static std::map<std::thread::id, FileDateOverride::Source> file_date_sources;

FileDateOverride::FileDateOverride(Source source)
{
    std::lock_guard const lock(file_date_mutex);
    file_date_sources[std::this_thread::get_id()] = std::move(source);
}

FileDateOverride::~FileDateOverride()
{
    std::lock_guard const lock(file_date_mutex);
    file_date_sources.erase(std::this_thread::get_id());
}

FileState file_state(std::string const& path)
{
    struct stat is {};
    if (::stat(path.c_str(), &is) != 0)
        return {};
    std::lock_guard const lock(file_date_mutex);
    if (auto const source = file_date_sources.find(std::this_thread::get_id());
        source != file_date_sources.end())
        return {is.st_size, source->second(path)};
    return {is.st_size, std::int64_t{is.st_mtim.tv_sec} * 1'000'000'000 + is.st_mtim.tv_nsec};
}

std::string bytes_at(std::string const& path, std::uint64_t from, std::uint64_t count)
{
    std::string bytes;
    int const file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return bytes;
    bytes.resize(count);
    std::uint64_t got = 0;
    while (got < count) {
        ssize_t const some =
            ::pread(file, bytes.data() + got, count - got, static_cast<off_t>(from + got));
        if (some <= 0)
            break;
        got += static_cast<std::uint64_t>(some);
    }
    ::close(file);
    bytes.resize(got);
    return bytes;
}

}  // namespace odradek::cli
