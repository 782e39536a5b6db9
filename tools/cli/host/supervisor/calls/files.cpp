// Calls on open files that close, lock or flush them, or change their mode.
#include <fcntl.h>
#include <sys/ioctl.h>

#include "tools/cli/host/supervisor/calls/call_table.h"

namespace odradek::supervisor {

namespace {

Outcome on_close(Call& call, int descriptor)
{
    OpenFile const file = call.process.file(descriptor);
    call.process.file_cache.erase(descriptor);
    if (file.can_wait()) {
        call.machine.channels.before_write(file.inode);
        if (auto const socket = call.program.sockets.find(file.inode);
            socket != call.program.sockets.end() && socket->second.is_listening)
            call.machine.channels.check_all(call.program);  // Its backlog is reset.
        call.program.notify_peer(file);
    }
    return Continue{};
}

Outcome on_shutdown(Call& call)
{
    SocketState& socket = socket_state(call, call.integer(0));
    if (socket.is_unconnected_tcp() && !socket.is_listening)
        return -ENOTCONN;
    socket.rejects_writes = socket.rejects_writes || call.integer(1) != SHUT_RD;
    return on_close(call, call.integer(0));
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
    table.add_untimed("close", [](Call& call) { return on_close(call, call.integer(0)); });
    table.add_untimed("shutdown", on_shutdown);
    // Files lose nothing in a run, so a real flush would only cost time.
    table.add_untimed("fsync fdatasync", [](Call& call) {
        return call.process.file(call.integer(0)).is_regular ? Outcome{0} : Continue{};
    });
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
