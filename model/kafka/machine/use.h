// What a process has made of its machine so far. To learn of a time, take what was at its end less
// what was at its beginning.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

struct MachineUse {
    // Threads that do the same: so long they were busy, all together.
    struct Kind {
        std::string_view name;  // "request handlers"
        sim::Duration busy;
        std::int64_t threads{1};

        bool operator==(Kind const&) const = default;
    };
    std::vector<Kind> threads;
    // Of that time they only stood, and needed no core.
    sim::Duration waited_for_locks;  // Of logs.
    sim::Duration waited_for_disk;
    std::int64_t requests{0};  // Taken by a server, sent by a client.
    std::uint64_t bytes_in{0};
    std::uint64_t bytes_out{0};
    std::int64_t collections{0};
    sim::Duration paused;  // By them.

    bool operator==(MachineUse const&) const = default;
};

}  // namespace odradek::kafka
