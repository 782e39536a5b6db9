// Sockets of the relays, on 127.0.0.1 only. They never block, and no child inherits them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

namespace odradek::cli {

class RelaySocket {
public:
    RelaySocket() = default;
    explicit RelaySocket(int file) : file_(file) {}
    RelaySocket(RelaySocket&& other) noexcept : file_(std::exchange(other.file_, -1)) {}
    RelaySocket& operator=(RelaySocket&& other) noexcept
    {
        std::swap(file_, other.file_);
        return *this;
    }
    ~RelaySocket() { close(); }

    // At a free port. UserError when there is none.
    static RelaySocket listening();
    // Not open when nobody listens at the port.
    static RelaySocket connected_to(std::uint16_t port);
    // Who wants to talk to a listening one; not open: nobody does.
    RelaySocket accept() const;

    bool is_open() const { return file_ != -1; }
    int file() const { return file_; }
    std::uint16_t port() const;

    void close();
    void reset();  // The other end learns that something was wrong.

    // How many bytes; none: later. The connection may have ended.
    struct Moved {
        std::size_t bytes{0};
        enum class End : std::uint8_t { open, closed, reset } end{End::open};
    };
    Moved read(char* into, std::size_t room) const;
    Moved write(std::string_view bytes) const;

private:
    int file_{-1};
};

}  // namespace odradek::cli
