// What lives in the heap of a server, and whether another buffer has room beside it. Large ones lie
// in the old space, in regions side by side: where half of what is free would do, all that lives
// has to be moved together first. Measured on a Kafka 4.1 whose heap was too small.
#pragma once

#include <cstdint>

#include "model/scenario/machine.h"

namespace odradek::kafka {

class Heap {
public:
    explicit Heap(MachineSpec const& machine) : size_(machine.heap_bytes) {}

    // What the server knows takes so much.
    void keep(std::int64_t bytes) { kept_ = bytes; }
    // That, and requests that are not done.
    std::int64_t live(std::int64_t requests) const { return kept_ + requests; }

    enum class Room : std::uint8_t { enough, in_pieces, none };
    Room room_for(std::int64_t bytes, std::int64_t requests) const
    {
        std::int64_t const free = size_ - live(requests);
        return free >= 2 * bytes ? Room::enough : free >= bytes ? Room::in_pieces : Room::none;
    }

private:
    std::int64_t size_;
    std::int64_t kept_{0};
};

}  // namespace odradek::kafka
