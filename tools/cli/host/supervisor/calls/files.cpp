// Reads, writes and other calls on open files. The kernel executes them; we wake the threads that
// they may unblock.
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/uio.h>

#include "tools/cli/host/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

bool can_wait(OpenFile const& file)
{
    return file.kind == OpenFile::Kind::socket || file.kind == OpenFile::Kind::pipe;
}

// The two ends of a pipe have one inode. The peer of a socket is unknown.
void notify_peer(Program& program, OpenFile const& file)
{
    if (file.kind == OpenFile::Kind::pipe)
        program.notify(file.inode);
    else
        program.notify_all();
}

Outcome blocking_transfer(Call& call, OpenFile const& file, Time SocketState::*timeout,
                          bool needs_all)
{
    long done = call.thread.wait ? call.thread.wait->transferred : 0;
    if (done > 0) {
        call.replace(1, call.argument(1) + static_cast<Address>(done));
        call.replace(2, call.argument(2) - static_cast<Address>(done));
    }
    std::optional<long> const result = call.attempt();
    if (result && *result <= 0)
        return done > 0 ? done : *result;
    if (result && !call.machine.channels.contains(file.inode) &&
        (timeout == &SocketState::send_timeout || call.program.pipes_may_fill))
        notify_peer(call.program, file);
    done += result.value_or(0);
    if (result && (!needs_all || static_cast<Address>(done) == call.argument(2)))
        return done;
    if (timeout == &SocketState::send_timeout)
        call.program.pipes_may_fill = true;
    auto const socket = call.program.sockets.find(file.inode);
    Time const limit = socket != call.program.sockets.end() ? socket->second.*timeout : Time{};
    // After a partial transfer, the next attempt shows whether the file has ended.
    if (result)
        call.thread.must_repeat_call = true;
    return call.wait({.kind = Wait::Kind::files,
                      .deadline = call.deadline_after(limit > Time{} ? limit : never),
                      .timeout_result = done > 0 ? done : -EAGAIN,
                      .is_restartable = done == 0,
                      .transferred = done,
                      .files = {file.inode}});
}

Outcome read_random_device(Call& call)
{
    if (call.number() == SYS_read) {
        call.program.fill_random(call.tracee, call.argument(1), call.argument(2));
        return static_cast<long>(call.argument(2));
    }
    long total = 0;
    for (Address i = 0; call.number() == SYS_readv && i < call.argument(2); ++i) {
        auto const part = call.tracee.read<iovec>(call.argument(1) + i * sizeof(iovec));
        call.program.fill_random(call.tracee, reinterpret_cast<Address>(part.iov_base),
                                 part.iov_len);
        total += static_cast<long>(part.iov_len);
    }
    return total;
}

Outcome on_read(Call& call)
{
    OpenFile const file = call.process.file(call.integer(0));
    if (file.kind == OpenFile::Kind::random_device)
        return read_random_device(call);
    if (!can_wait(file))
        return Continue{};
    call.machine.clock.charge_call();
    bool const is_channel = call.machine.channels.before_read(file.inode);
    if (file.is_blocking)
        return blocking_transfer(call, file, &SocketState::receive_timeout,
                                 call.number() == SYS_recvfrom &&
                                     (call.integer(3) & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL);
    if (!is_channel && call.program.pipes_may_fill)
        notify_peer(call.program, file);
    return Continue{};
}

Outcome on_write(Call& call)
{
    constexpr Address wakeup_bytes = 8;
    OpenFile const file = call.process.file(call.integer(0));
    if (!can_wait(file))
        return Continue{};
    call.machine.clock.charge_call();
    bool const has_one_buffer = call.number() == SYS_write || call.number() == SYS_sendto;
    bool const is_channel = call.machine.channels.before_write(file.inode);
    if (!is_channel) {
        refuse_datagram(call, file.inode);
        if (!has_one_buffer || call.argument(2) > wakeup_bytes)
            call.program.pipes_may_fill = true;
    }
    if (file.is_blocking)
        return blocking_transfer(call, file, &SocketState::send_timeout, has_one_buffer);
    if (!is_channel)
        notify_peer(call.program, file);
    return Continue{};
}

Outcome on_close(Call& call, int descriptor)
{
    OpenFile const file = call.process.file(descriptor);
    call.process.file_cache.erase(descriptor);
    if (can_wait(file)) {
        call.machine.channels.before_write(file.inode);
        notify_peer(call.program, file);
    }
    return Continue{};
}

// The owner of a lock may be another program, so poll.
Outcome on_lock(Call& call)
{
    if (std::optional<long> const result = call.attempt())
        return *result;
    return Wait{.deadline = call.now() + std::chrono::milliseconds{5}, .is_restartable = true};
}

// Copies of the descriptor share the mode.
Outcome on_mode_change(Call& call)
{
    ino_t const inode = call.process.file(call.integer(0)).inode;
    for (Process& process : call.program.processes)
        std::erase_if(process.file_cache,
                      [&](auto const& entry) { return entry.second.inode == inode; });
    return Continue{};
}

Outcome on_fcntl(Call& call)
{
    if (call.integer(1) == F_SETLKW || call.integer(1) == F_OFD_SETLKW)
        return on_lock(call);
    return call.integer(1) == F_SETFL ? on_mode_change(call) : Continue{};
}

}  // namespace

void add_file_calls(CallTable& table)
{
    table.add_untimed("read readv recvfrom recvmsg recvmmsg", on_read);
    table.add_untimed("write writev sendto sendmsg sendmmsg", on_write);
    // It fails if an interrupt is pending. Callers fall back to write().
    table.add_untimed("sendfile", [](Call& call) {
        OpenFile const file = call.process.file(call.integer(0));
        return can_wait(file) && file.is_blocking ? -EINVAL : on_write(call);
    });
    table.add_untimed("close shutdown", [](Call& call) { return on_close(call, call.integer(0)); });
    table.add_untimed("dup2 dup3", [](Call& call) { return on_close(call, call.integer(1)); });
    table.add_untimed("close_range", [](Call& call) {
        call.machine.forget_files(call.process);
        return Continue{};
    });
    table.add("flock", on_lock);
    table.add_untimed("fcntl", on_fcntl);
    table.add_untimed("ioctl", [](Call& call) {
        return call.integer(1) == FIONBIO ? on_mode_change(call) : Continue{};
    });
}

}  // namespace odradek::supervisor
