#include "tools/cli/host/whole_file.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>

#include <sys/stat.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
};

std::error_code reason() { return {errno, std::generic_category()}; }

std::string read_to_end(std::FILE* file, std::string const& name)
{
    std::string text;
    char buffer[1 << 16];
    std::size_t size = 0;
    while ((size = std::fread(buffer, 1, sizeof buffer, file)) != 0)
        text.append(buffer, size);
    if (std::ferror(file) != 0)
        throw io_error(name, "cannot be read", reason());
    return text;
}

}  // namespace

std::string const& read_stdin()
{
    static std::string const text = read_to_end(stdin, "<stdin>");
    return text;
}

std::string read_file(std::string const& path)
{
    std::unique_ptr<std::FILE, Close> const file(std::fopen(path.c_str(), "rb"));
    if (!file)
        throw io_error(path, "cannot be read", reason());
    struct stat status {};
    if (fstat(fileno(file.get()), &status) == 0 && S_ISDIR(status.st_mode))
        throw io_error(path, "cannot be read: it is a directory");
    return read_to_end(file.get(), path);
}

bool is_full_disk(UserError const& error)
{
    int const number = error.reason.value();
    return number == ENOSPC || number == EDQUOT || number == EFBIG;
}

void check_writable(std::string const& path)
{
    struct stat status {};
    bool const is_there = stat(path.c_str(), &status) == 0;
    // What is neither file nor folder (a pipe, /dev/stdout) is opened once only.
    if (is_there && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode))
        return;
    std::unique_ptr<std::FILE, Close> const file(std::fopen(path.c_str(), "ab"));
    if (!file)
        throw io_error(path, "cannot be written", reason());
    if (!is_there)
        std::remove(path.c_str());
}

void write_file(std::string const& path, std::string const& text)
{
    std::unique_ptr<std::FILE, Close> file(std::fopen(path.c_str(), "wb"));
    if (!file)
        throw io_error(path, "cannot be written", reason());
    bool const written = std::fwrite(text.data(), 1, text.size(), file.get()) == text.size();
    // What is buffered may only now find the disk full.
    if (written && std::fclose(file.release()) == 0)
        return;
    std::error_code const failure = reason();
    // A cut file could be mistaken for a result.
    if (struct stat status {}; lstat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode))
        std::remove(path.c_str());
    throw io_error(path, "cannot be written", failure);
}

}  // namespace odradek::cli
