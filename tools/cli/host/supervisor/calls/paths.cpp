// Calls with file names. They see the real file system, except for the private directory and the
// virtual IDs in /proc.
#include <charconv>
#include <filesystem>

#include "tools/cli/host/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

std::string with_real_ids(Program const& program, std::filesystem::path const& path)
{
    std::filesystem::path real;
    for (std::string const part : path) {
        pid_t id = 0;
        std::from_chars(part.data(), part.data() + part.size(), id);
        real /= id > supervisor_virtual_id ? std::to_string(program.to_real(id)) : part;
    }
    return real;
}

CallTable::Handler with_paths(std::vector<int> const& indexes)
{
    return [indexes](Call& call) {
        for (int const index : indexes)
            translate_path(call, index);
        return call.is_modified() ? Outcome{call.execute()} : Continue{};
    };
}

}  // namespace

std::string real_path(Call const& call, std::string path)
{
    if (path.starts_with(private_mount) &&
        (path.size() == private_mount.size() || path[private_mount.size()] == '/'))
        return path.replace(0, private_mount.size(), call.machine.settings.private_directory);
    // Named semaphores have random names, which are equal in two runs of a seed.
    if (path.starts_with("/dev/shm/sem."))
        return call.machine.settings.private_directory + path.substr(path.rfind('/'));
    return path.starts_with("/proc/") ? with_real_ids(call.program, path) : path;
}

void translate_path(Call& call, int index)
{
    if (call.argument(index) == 0)
        return;
    std::string const path = call.tracee.read_path(call.argument(index));
    if (std::string const real = real_path(call, path); real != path)
        call.replace_with_bytes(index, real);
}

void add_path_calls(CallTable& table)
{
    table.add_untimed(
        "open creat stat lstat statfs access readlink chdir mkdir rmdir mknod unlink truncate "
        "chmod chown lchown utime utimes getxattr lgetxattr setxattr lsetxattr listxattr "
        "llistxattr removexattr lremovexattr",
        with_paths({0}));
    table.add_untimed(
        "openat newfstatat statx faccessat faccessat2 readlinkat mkdirat mknodat unlinkat "
        "fchmodat fchownat utimensat futimesat inotify_add_watch",
        with_paths({1}));
    table.add_untimed("rename link symlink", with_paths({0, 1}));
    table.add_untimed("symlinkat", with_paths({0, 2}));
    table.add_untimed("renameat renameat2 linkat", with_paths({1, 3}));
}

}  // namespace odradek::supervisor
