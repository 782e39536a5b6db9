// Waits for sockets and moments, many at once. Needs Linux.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/time.h"
#include "tools/real/relay/relay_socket.h"

namespace odradek::cli {

class RelayWatch {
public:
    RelayWatch();

    struct Ready {
        std::uint64_t name;  // As given to add().
        bool to_write;       // Else there is something to read, if only the end.
    };
    enum class For : std::uint8_t { reading, writing, both, neither };

    void add(RelaySocket const& socket, std::uint64_t name, For what = For::reading);
    void change(RelaySocket const& socket, std::uint64_t name, For what);
    // A closed socket is forgotten by itself.

    // Until something is ready, wake() is called or it is `until`.
    std::vector<Ready> const& wait(sim::Instant until);
    void wake();  // From any thread.

    static sim::Instant now();

private:
    void control(int how, int file, std::uint64_t name, For what);

    RelaySocket events_;  // These three are files of the kernel, no sockets.
    RelaySocket timer_;
    RelaySocket bell_;
    sim::Instant timer_is_at_{sim::Instant::never()};
    std::vector<Ready> ready_;
};

}  // namespace odradek::cli
