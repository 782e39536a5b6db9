#include "tools/real/relay/relay_socket.h"

#include <cerrno>
#include <cstring>

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/text/user_error.h"

namespace odradek::cli {

namespace {

#ifdef __linux__
constexpr int kept_to_us = SOCK_CLOEXEC | SOCK_NONBLOCK;
#else
constexpr int kept_to_us = 0;
#endif

sockaddr_in here(std::uint16_t port)
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

[[noreturn]] void no_relay(char const* what)
{
    throw io_error("127.0.0.1", fmt::format("{}: {}", what, std::strerror(errno)));
}

// Small messages leave at once, as Kafka's do.
void hurry(int file)
{
    int const yes = 1;
    setsockopt(file, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
}

RelaySocket::Moved not_moved()
{
    bool const is_later = errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR;
    using End = RelaySocket::Moved::End;
    return {0, is_later ? End::open : End::reset};
}

}  // namespace

RelaySocket RelaySocket::listening()
{
    RelaySocket socket{::socket(AF_INET, SOCK_STREAM | kept_to_us, 0)};
    sockaddr_in const address = here(0);
    // Or nobody could listen there for a minute after its connections have ended.
    int const at_once = 1;
    if (!socket.is_open() ||
        setsockopt(socket.file_, SOL_SOCKET, SO_REUSEADDR, &at_once, sizeof at_once) != 0 ||
        bind(socket.file_, reinterpret_cast<sockaddr const*>(&address), sizeof address) != 0 ||
        listen(socket.file_, SOMAXCONN) != 0)
        no_relay("no port for a relay");
    return socket;
}

RelaySocket RelaySocket::connected_to(std::uint16_t port)
{
    RelaySocket socket{::socket(AF_INET, SOCK_STREAM | kept_to_us, 0)};
    if (!socket.is_open())
        return socket;
    sockaddr_in const address = here(port);
    // On loopback the answer is there at once; what is written before it waits in the kernel.
    if (connect(socket.file_, reinterpret_cast<sockaddr const*>(&address), sizeof address) != 0 &&
        errno != EINPROGRESS)
        socket.close();
    else
        hurry(socket.file_);
    return socket;
}

RelaySocket RelaySocket::accept() const
{
#ifdef __linux__
    RelaySocket socket{accept4(file_, nullptr, nullptr, kept_to_us)};
#else
    RelaySocket socket{::accept(file_, nullptr, nullptr)};
#endif
    if (socket.is_open())
        hurry(socket.file_);
    return socket;
}

std::uint16_t RelaySocket::port() const
{
    sockaddr_in address{};
    socklen_t size = sizeof address;
    if (getsockname(file_, reinterpret_cast<sockaddr*>(&address), &size) != 0)
        no_relay("no port for a relay");
    return ntohs(address.sin_port);
}

void RelaySocket::close()
{
    if (is_open())
        ::close(std::exchange(file_, -1));
}

void RelaySocket::reset()
{
    linger const at_once{1, 0};
    if (is_open())
        setsockopt(file_, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
    close();
}

RelaySocket::Moved RelaySocket::read(char* into, std::size_t room) const
{
    ssize_t const count = recv(file_, into, room, 0);
    if (count < 0)
        return not_moved();
    return {static_cast<std::size_t>(count), count == 0 ? Moved::End::closed : Moved::End::open};
}

RelaySocket::Moved RelaySocket::write(std::string_view bytes) const
{
    // Of a connection that has ended: an error, no signal.
#ifdef __linux__
    ssize_t const count = send(file_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
#else
    ssize_t const count = send(file_, bytes.data(), bytes.size(), 0);
#endif
    return count < 0 ? not_moved() : Moved{static_cast<std::size_t>(count)};
}

}  // namespace odradek::cli
