// The handlers of the system calls. Each file in this folder registers one group.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <linux/filter.h>

#include "tools/cli/host/supervisor/calls/call.h"

namespace odradek::supervisor {

// The thread has stopped at a system call, or for a signal.
void handle_call(Machine& machine, Thread& thread);
void handle_signal(Machine& machine, Thread& thread, int number);

std::vector<sock_filter> const& traced_call_filter();

class CallTable {
public:
    using Handler = std::function<Outcome(Call&)>;

    CallTable();

    // `names` is separated by spaces. A call from add() takes virtual time.
    void add(std::string_view names, Handler const& handler);
    void add_untimed(std::string_view names, Handler const& handler);
    Outcome dispatch(Call& call) const;

private:
    std::vector<Handler> handlers_;
};

void add_exec_calls(CallTable& table);
void add_file_calls(CallTable& table);
void add_futex_calls(CallTable& table);
void add_path_calls(CallTable& table);
void add_poll_calls(CallTable& table);
void add_process_calls(CallTable& table);
void add_signal_calls(CallTable& table);
void add_socket_calls(CallTable& table);
void add_system_calls(CallTable& table);
void add_time_calls(CallTable& table);

// -- Shared between the groups
std::string real_path(Call const& call, std::string path);
void translate_path(Call& call, int index);
long wake_futex(Process& process, Wait::Futex const& futex, int count);
// Throws an Error if the call sends a datagram out of the program.
void refuse_datagram(Call const& call, ino_t socket);

}  // namespace odradek::supervisor
