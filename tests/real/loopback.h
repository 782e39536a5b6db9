// Servers and callers for the relay tests, on 127.0.0.1.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/storage/posix_directory.h"

namespace odradek::tests {

struct TestSocket {
    sim::Descriptor descriptor;

    static TestSocket listening();
    static TestSocket connected_to(std::uint16_t port);
    // Does not block. Returns the number of bytes written.
    std::size_t write(std::string_view bytes) const;
    bool becomes_writable(int milliseconds) const;
    void close() { descriptor = {}; }
    void reset();
};

// Reads `count` bytes, or gives up after 20 s. If the connection ends first, appends "." for a
// close or "!" for a reset.
std::string receive(TestSocket const& socket, std::size_t count);
bool is_silent(TestSocket const& socket);

struct Listener {
    TestSocket socket{TestSocket::listening()};

    std::uint16_t port() const;
    TestSocket next_caller() const;
};

}  // namespace odradek::tests
