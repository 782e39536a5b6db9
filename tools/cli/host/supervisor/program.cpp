#include "tools/cli/host/supervisor/program.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

namespace odradek::supervisor {

static bool has_blocking_mode(pid_t process, int descriptor)
{
    std::string label;
    long position = 0;
    int flags = 0;
    std::ifstream(fmt::format("/proc/{}/fdinfo/{}", process, descriptor)) >> label >> position >>
        label >> std::oct >> flags;
    return (flags & O_NONBLOCK) == 0;
}

OpenFile Process::file(int descriptor)
{
    if (auto const cached = file_cache.find(descriptor); cached != file_cache.end())
        return cached->second;
    pid_t const id = leader().tracee.id();
    std::string const path = fmt::format("/proc/{}/fd/{}", id, descriptor);
    struct stat status = {};
    if (::stat(path.c_str(), &status) != 0) {
        if (errno != ENOENT)
            throw host_error("reading " + path);
        return {};
    }
    OpenFile found{.inode = status.st_ino, .is_anonymous = (status.st_mode & S_IFMT) == 0};
    if (S_ISSOCK(status.st_mode) || S_ISFIFO(status.st_mode) || found.is_anonymous) {
        found.kind = S_ISSOCK(status.st_mode) ? OpenFile::Kind::socket : OpenFile::Kind::pipe;
        found.is_blocking = has_blocking_mode(id, descriptor);
    } else if (S_ISCHR(status.st_mode) &&
               (status.st_rdev == makedev(1, 8) || status.st_rdev == makedev(1, 9))) {
        found.kind = OpenFile::Kind::random_device;
    }
    return file_cache[descriptor] = found;
}

// Like the kernel, this prefers the main thread. Python depends on that.
void Process::send_signal(int number, Thread* target)
try {
    if (target == nullptr && leader().state != Thread::State::ended &&
        (leader().tracee.signal_mask() >> (number - 1) & 1) == 0)
        target = &leader();
    if (target != nullptr) {
        ::syscall(SYS_tgkill, leader().tracee.id(), target->tracee.id(), number);
        target->wake_for_signal();
    } else {
        ::kill(leader().tracee.id(), number);
        wake_threads();
    }
} catch (Error& error) {
    error.program = program.id;
    throw;
}

void Process::wake_threads()
{
    for (Thread& thread : threads)
        thread.wake_for_signal();
}

Thread* Program::find_thread(pid_t virtual_id)
{
    Thread* found = nullptr;
    for_each_thread([&](Thread& thread) {
        if (thread.virtual_id == virtual_id)
            found = &thread;
    });
    return found;
}

Process* Program::find_process(pid_t virtual_id)
{
    for (Process& process : processes)
        if (!process.has_ended && process.leader().virtual_id == virtual_id)
            return &process;
    return nullptr;
}

pid_t Program::to_real(pid_t virtual_id) const
{
    if (virtual_id == 0 || virtual_id == -1)
        return virtual_id;
    auto const found = real_ids.find(static_cast<pid_t>(std::labs(virtual_id)));
    pid_t const real = found != real_ids.end() ? found->second : supervisor_virtual_id;
    return virtual_id < 0 ? -real : real;
}

// The kernel reuses IDs, so the latest entry counts.
pid_t Program::to_virtual(pid_t real_id) const
{
    if (real_id <= 0)
        return real_id;
    auto const found = std::find_if(real_ids.rbegin(), real_ids.rend(),
                                    [&](auto const& entry) { return entry.second == real_id; });
    return found != real_ids.rend() ? found->first : supervisor_virtual_id;
}

void Program::notify(ino_t inode)
{
    for_each_thread([&](Thread& thread) {
        if (thread.wait && (thread.wait->kind == Wait::Kind::any_file ||
                            std::ranges::count(thread.wait->files, inode) != 0))
            thread.wake();
    });
}

void Program::notify_all()
{
    for_each_thread([&](Thread& thread) {
        if (thread.wait &&
            (thread.wait->kind == Wait::Kind::any_file || thread.wait->kind == Wait::Kind::files))
            thread.wake();
    });
}

void Program::fill_random(Tracee target, Address address, std::size_t size)
{
    constexpr std::size_t part_bytes = 65536;
    for (std::size_t done = 0; done < size; done += part_bytes) {
        std::string part(std::min(part_bytes, size - done), '\0');
        for (char& byte : part)
            byte = static_cast<char>(random.next());
        target.write_bytes(address + done, part);
    }
}

}  // namespace odradek::supervisor
