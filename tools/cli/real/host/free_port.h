// Allocates loopback ports that a server can bind again after a crash.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/storage/posix_directory.h"

namespace odradek::cli {

// One at which nobody listens, and each time another. Below those that the system gives to whoever
// calls out: one of these could be taken while its server is down. $ODRADEK_KAFKA_PORT says where
// to begin. UserError (74) if none is free.
std::uint16_t free_port();

// Between the look at a port and its server's start another run may find it free, too. So ports
// come in blocks, and whoever takes some of a block keeps its first one as long as he lives.
class FreePorts {
public:
    explicit FreePorts(std::uint32_t first);
    std::uint16_t next();

private:
    void take_block();

    std::uint32_t next_;
    std::uint32_t end_of_block_;
    std::uint32_t end_;
    std::vector<sim::Descriptor> marks_;
};

}  // namespace odradek::cli
