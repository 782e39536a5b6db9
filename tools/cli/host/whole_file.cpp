#include "tools/cli/host/whole_file.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "model/base/text/utf8.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/signals.h"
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

bool is_same_file(std::filesystem::path const& one, std::filesystem::path const& other)
{
    std::error_code missing;
    return std::filesystem::equivalent(one, other, missing);
}

// A set of regular files, in which a file is found by any of its paths.
class FileSet {
public:
    void insert(std::string const& path)
    {
        std::scoped_lock const lock(mutex_);
        std::error_code ignored;
        if (auto const identity = identity_of(path))
            files_[*identity] = Entry{path, std::filesystem::absolute(path, ignored)};
    }

    // Returns the path with which it was inserted.
    std::optional<std::string> find(std::string const& path)
    {
        std::scoped_lock const lock(mutex_);
        auto const identity = identity_of(path);
        auto const found = identity ? files_.find(*identity) : files_.end();
        // A new file can have the inode of a deleted one.
        if (found == files_.end() || !is_same_file(found->second.absolute, path))
            return std::nullopt;
        return found->second.name;
    }

private:
    using Identity = std::pair<dev_t, ino_t>;
    struct Entry {
        std::string name;
        std::filesystem::path absolute;
    };

    static std::optional<Identity> identity_of(std::string const& path)
    {
        struct stat status{};
        if (stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode))
            return std::nullopt;
        return Identity{status.st_dev, status.st_ino};
    }

    std::mutex mutex_;
    std::map<Identity, Entry> files_;
};

struct CommandFiles {
    FileSet inputs;
    FileSet outputs;
};

// A test can read a scenario during its static initialization.
CommandFiles& command_files()
{
    static CommandFiles files;
    return files;
}

UserError overwritten_input_error(std::string const& output, std::string const& input)
{
    return {ExitCode::usage, output,
            fmt::format("this output would overwrite the input {}", sim::one_line(input)),
            "choose another path for the output"};
}

bool has_earlier_result(std::string const& path)
{
    struct stat status{};
    return stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) && status.st_size != 0 &&
           !is_same_file(path, "/dev/stdout") && !is_same_file(path, "/dev/stderr");
}

// Returns false if the file cannot be renamed over, such as a mount point or a file in a read-only
// folder.
bool replace_atomically(std::string const& path, std::string const& text)
{
    namespace fs = std::filesystem;
    std::error_code error;
    fs::path const target = fs::canonical(path, error);
    if (error || access(path.c_str(), W_OK) != 0)
        return false;
    fs::path const temporary = target.parent_path() / fmt::format(".odradek-{}.tmp", getpid());
    try {
        write_file(temporary.string(), text);
    } catch (UserError const& failure) {
        if (is_full_disk(failure))
            throw io_error(path, "cannot be written", failure.reason);
        return false;
    }
    fs::permissions(temporary, fs::status(target, error).permissions(), error);
    if (std::rename(temporary.c_str(), target.c_str()) == 0)
        return true;
    fs::remove(temporary, error);
    return false;
}

}  // namespace

void note_input(std::string const& path)
{
    command_files().inputs.insert(path);
    if (auto const output = command_files().outputs.find(path))
        throw overwritten_input_error(*output, path);
}

bool is_input(std::string const& path) { return command_files().inputs.find(path).has_value(); }

void require_no_input(std::string const& path)
{
    if (auto const input = command_files().inputs.find(path))
        throw overwritten_input_error(path, *input);
}

std::string const& read_stdin()
{
    note_input("/dev/stdin");
    static std::string const text = read_to_end(stdin, "<stdin>");
    return text;
}

std::string read_file(std::string const& path)
{
    note_input(path);
    return read_state_file(path);
}

std::string read_text_file(std::string const& path) { return kafka::decode_text(read_file(path)); }

std::string read_state_file(std::string const& path)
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

void check_output(std::string const& path)
{
    require_no_input(path);
    command_files().outputs.insert(path);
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

std::string write_output(std::string const& path, std::string const& text)
{
    require_no_input(path);
    std::filesystem::path target = path;
    if (interrupted_flag() && has_earlier_result(path)) {
        target.replace_filename(target.stem().string() + "-interrupted" +
                                target.extension().string());
        require_no_input(target.string());
        fmt::print(stderr, "odradek: {} is kept; the interrupted result is in {}\n",
                   sim::one_line(path), sim::one_line(target.string()));
    }
    if (!has_earlier_result(target.string()) || !replace_atomically(target.string(), text))
        write_file(target.string(), text);
    return target.string();
}

}  // namespace odradek::cli
