// How many bytes a client can write to a broker that reads nothing, before its socket blocks.
//
// Source: measured on Linux with Ethernet's segment size, and Kafka's default of
// socket.receive.buffer.bytes. Writes of 200 to 5,000 bytes blocked after 580 to 950 KB, and on
// loopback after 2.8 MB. We use the lowest figure, because earlier blocking makes larger batches.
#pragma once

#include <cstdint>

namespace odradek::kafka {

// `send_buffer` is the client's SO_SNDBUF, or 0 if the kernel chooses it.
constexpr std::uint64_t socket_capacity(std::uint64_t send_buffer = 0)
{
    constexpr std::uint64_t at_broker = 160'000;
    constexpr std::uint64_t automatic = 420'000;
    // Linux doubles the requested size, and reports a socket as writable below two thirds of that.
    return at_broker + (send_buffer == 0 ? automatic : send_buffer * 4 / 3);
}

}  // namespace odradek::kafka
