#include "tools/cli/real/logs/file_state.h"

#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace odradek::cli {

static thread_local FileDateOverride::Source file_date_source;

FileDateOverride::FileDateOverride(Source source) { file_date_source = std::move(source); }
FileDateOverride::~FileDateOverride() { file_date_source = nullptr; }

FileState file_state(std::string const& path)
{
    struct stat is {};
    if (::stat(path.c_str(), &is) != 0)
        return {};
    if (file_date_source)
        return {is.st_size, file_date_source(path)};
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
