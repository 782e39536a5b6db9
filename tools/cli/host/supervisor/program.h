// The processes of one program, and the kernel state that we keep for them.
#pragma once

#include <array>
#include <cstdint>
#include <list>
#include <map>
#include <set>
#include <string>

#include <netinet/in.h>

#include "sim/random/words.h"
#include "tools/cli/host/supervisor/thread.h"

namespace odradek::supervisor {

// Virtual IDs lie above the kernel's maximum, so an untranslated one never names a real process.
inline constexpr pid_t supervisor_virtual_id = 4'200'000;

struct Program;

struct OpenFile {
    enum class Kind : std::uint8_t {
        plain,  // It never makes a thread wait. Includes invalid descriptors.
        random_device,
        socket,
        pipe,  // Includes eventfd and other anonymous files, which share one inode.
    };

    Kind kind{};
    ino_t inode{0};
    bool is_blocking{true};
    bool is_anonymous{false};
};

// The program's view of a socket. A TCP socket is really a Unix socket.
struct SocketState {
    enum class Kind : std::uint8_t { native, tcp, udp };

    Kind kind{};
    sockaddr_in local{AF_INET};
    sockaddr_in peer{};
    int connect_error{0};
    Time receive_timeout{};  // 0: none.
    Time send_timeout{};
};

struct SignalAction {
    bool has_handler{false};
    std::uint64_t flags{0};
};

struct Process {
    Thread& leader() { return threads.front(); }
    OpenFile file(int descriptor);
    void send_signal(int number, Thread* target = nullptr);  // Not SIGKILL.
    void wake_threads();

    Program& program;
    pid_t parent_id{supervisor_virtual_id};
    std::list<Thread> threads{};
    Address shared_memory{0};
    std::map<int, OpenFile> file_cache{};
    std::array<SignalAction, NSIG> signal_actions{};
    pid_t vfork_parent{0};  // The virtual ID of a thread.
    Time alarm{never};
    Time alarm_interval{};
    bool has_ended{false};
};

struct Program {
    template <class Visit>
    void for_each_thread(Visit const& visit)
    {
        for (Process& process : processes)
            for (Thread& thread : process.threads)
                if (thread.state != Thread::State::ended)
                    visit(thread);
    }
    Thread* find_thread(pid_t virtual_id);
    Process* find_process(pid_t virtual_id);
    // Both keep 0, -1 and the sign of a process group. Any other process is out of reach.
    pid_t to_real(pid_t virtual_id) const;
    pid_t to_virtual(pid_t real_id) const;

    // Wakes the threads that may wait for this file, or for any file.
    void notify(ino_t inode);
    void notify_all();
    void fill_random(Tracee target, Address address, std::size_t size);

    ProgramId id;
    sim::Words random;
    std::list<Process> processes{};
    bool is_paused{false};
    std::map<pid_t, pid_t> real_ids{};  // By virtual ID. Includes processes that have ended.
    std::set<pid_t> zombies{};
    std::map<ino_t, SocketState> sockets{};
    std::set<std::string> bound_names{};  // Of its Unix sockets.
    std::uint16_t allocated_ports{0};
    // Its pipes carry more than wake-ups, so a read may make room for a waiting writer.
    bool pipes_may_fill{false};
};

}  // namespace odradek::supervisor
