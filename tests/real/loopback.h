// Servers and callers of a test's own, on 127.0.0.1.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "tools/real/relay/relay_socket.h"

namespace odradek::tests {

// So many bytes, or all until the connection ends: then "." or "!", for a reset, is behind them.
// Waits for what must come; a test that waits in vain fails after 20 s.
std::string hear(cli::RelaySocket const& socket, std::size_t count);
bool is_silent(cli::RelaySocket const& socket);

// A process that listens, and what others have connected to it.
struct Listener {
    cli::RelaySocket door{cli::RelaySocket::listening()};

    std::uint16_t port() const { return door.port(); }
    cli::RelaySocket next_caller() const;
};

}  // namespace odradek::tests
