#include "tests/real/loopback.h"

#include <doctest/doctest.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace odradek::tests {

namespace {

bool becomes_ready(TestSocket const& socket, short event, int milliseconds = 20'000)
{
    pollfd wanted{socket.descriptor.number(), event, 0};
    return poll(&wanted, 1, milliseconds) == 1;
}

// `attach` is bind() or connect(). A failure shows when the socket is used.
TestSocket loopback_socket(std::uint16_t port, int (*attach)(int, sockaddr const*, socklen_t))
{
    int const descriptor = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int const enabled = 1;
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled);
    sockaddr_in const address{AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
    attach(descriptor, reinterpret_cast<sockaddr const*>(&address), sizeof address);
    return {sim::Descriptor{descriptor}};
}

}  // namespace

TestSocket TestSocket::listening()
{
    return loopback_socket(0, [](int number, sockaddr const* at, socklen_t size) {
        REQUIRE(::bind(number, at, size) == 0);
        return ::listen(number, SOMAXCONN);
    });
}

TestSocket TestSocket::connected_to(std::uint16_t port) { return loopback_socket(port, ::connect); }

std::size_t TestSocket::write(std::string_view bytes) const
{
    ssize_t const count =
        ::send(descriptor.number(), bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    return count < 0 ? 0 : static_cast<std::size_t>(count);
}

bool TestSocket::becomes_writable(int milliseconds) const
{
    return becomes_ready(*this, POLLOUT, milliseconds);
}

void TestSocket::reset()
{
    linger const none{1, 0};
    setsockopt(descriptor.number(), SOL_SOCKET, SO_LINGER, &none, sizeof none);
    close();
}

std::string receive(TestSocket const& socket, std::size_t count)
{
    std::string bytes(count, '\0');
    std::size_t size = 0;
    while (size < count && becomes_ready(socket, POLLIN)) {
        ssize_t const got = ::recv(socket.descriptor.number(), &bytes[size], count - size, 0);
        if (got <= 0)
            return bytes.substr(0, size) + (got == 0 ? "." : "!");
        size += static_cast<std::size_t>(got);
    }
    return bytes.substr(0, size);
}

bool is_silent(TestSocket const& socket) { return !becomes_ready(socket, POLLIN, 0); }

std::uint16_t Listener::port() const
{
    sockaddr_in address{};
    socklen_t size = sizeof address;
    getsockname(socket.descriptor.number(), reinterpret_cast<sockaddr*>(&address), &size);
    return ntohs(address.sin_port);
}

TestSocket Listener::next_caller() const
{
    REQUIRE(becomes_ready(socket, POLLIN));
    return {sim::Descriptor{::accept4(socket.descriptor.number(), nullptr, nullptr, SOCK_CLOEXEC)}};
}

}  // namespace odradek::tests
