// Tracks a server's live heap and decides whether another buffer fits. Large buffers need
// contiguous regions of the old generation, so one that exceeds half of the free space requires a
// compaction first. Measured on Kafka 4.1 with an undersized heap.
#pragma once

#include <cstdint>

#include "model/scenario/sections/machine.h"

namespace odradek::kafka {

class Heap {
public:
    explicit Heap(MachineSpec const& machine) : size_(machine.heap_bytes) {}

    // Sets the size of the server's long-lived state.
    void keep(std::int64_t bytes) { kept_ = bytes; }
    // The long-lived state plus the bytes of unfinished requests.
    std::int64_t live(std::int64_t requests) const { return kept_ + requests; }

    enum class Room : std::uint8_t { enough, after_compaction, none };
    Room room_for(std::int64_t bytes, std::int64_t requests) const
    {
        std::int64_t const free = size_ - live(requests);
        return free >= 2 * bytes ? Room::enough
               : free >= bytes   ? Room::after_compaction
                                 : Room::none;
    }

private:
    std::int64_t size_;
    std::int64_t kept_{0};
};

}  // namespace odradek::kafka
