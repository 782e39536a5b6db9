// The network of a program: IPv4 loopback, with the caller's ports and the program's own.
#include <algorithm>
#include <array>
#include <utility>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <unistd.h>

#include "tools/cli/host/supervisor/calls/call_table.h"
#include "tools/cli/host/supervisor/host/unix_address.h"

namespace odradek::supervisor {

namespace {

SocketState& socket_state(Call const& call, int descriptor)
{
    return call.program.sockets[call.process.file(descriptor).inode];
}

std::string address_text(sockaddr_in const& address)
{
    std::array<char, INET_ADDRSTRLEN> host{};
    ::inet_ntop(AF_INET, &address.sin_addr, host.data(), host.size());
    return fmt::format("{}:{}", host.data(), ntohs(address.sin_port));
}

bool is_local_address(sockaddr_in const& address)
{
    return address.sin_addr.s_addr == INADDR_ANY ||
           ntohl(address.sin_addr.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
}

sockaddr_in ephemeral_address(Program& program)
{
    auto const port = static_cast<std::uint16_t>(0x8000 | program.allocated_ports++);
    return {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
}

// Each program has its own ports, so several instances can listen on the same one.
std::string own_port_name(Call const& call, sockaddr_in const& address)
{
    return fmt::format("{}-{}-{}", call.machine.channels.listener_name(), call.program.id,
                       ntohs(address.sin_port));
}

void replace_address(Call& call, std::string_view name)
{
    UnixAddress const address(name);
    call.replace_with_bytes(1, bytes_of(address.value));
    call.replace(2, address.size);
}

// Stores a result in the arguments `index` (a buffer) and `index + 1` (its size).
long store_sized(Call const& call, int index, std::string_view value)
{
    if (call.argument(index) == 0)
        return 0;
    auto const room = call.tracee.read<socklen_t>(call.argument(index + 1));
    call.tracee.write_bytes(call.argument(index), value.substr(0, room));
    call.tracee.write(call.argument(index + 1), static_cast<socklen_t>(value.size()));
    return 0;
}

// Empty for another address family.
std::string unix_name(Call const& call, Address pointer, std::uint64_t size)
{
    UnixAddress address("");
    address.size =
        std::clamp<socklen_t>(static_cast<socklen_t>(size), address.size, sizeof address.value);
    call.tracee.read_bytes(pointer, &address.value, address.size);
    std::string const name{address.value.sun_family == AF_UNIX ? address.name() : ""};
    return name.starts_with('\0') ? name : real_path(call, name.c_str());
}

Error foreign_unix_socket(std::string name)
{
    std::ranges::replace(name, '\0', '@');
    return unsupported("connects to the Unix socket " + name);
}

Outcome on_socket(Call& call)
{
    if (call.integer(0) == AF_UNIX || call.integer(0) == AF_NETLINK)
        return Continue{};
    if (call.integer(0) != AF_INET)
        return -EAFNOSUPPORT;
    bool const is_tcp = (call.integer(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) == SOCK_STREAM;
    if (is_tcp && call.integer(2) != 0 && call.integer(2) != IPPROTO_TCP)
        return -EPROTONOSUPPORT;
    if (is_tcp) {
        call.replace(0, AF_UNIX);
        call.replace(2, 0);
    }
    long const descriptor = call.execute();
    if (descriptor >= 0)
        socket_state(call, static_cast<int>(descriptor)) = {is_tcp ? SocketState::Kind::tcp
                                                                   : SocketState::Kind::udp};
    return descriptor;
}

Outcome connect_within_program(Call& call, std::string const& name)
{
    replace_address(call, name);
    std::optional<long> const result = call.attempt();
    if (!result)
        return Wait{.kind = Wait::Kind::any_file, .is_restartable = true};
    call.program.notify_all();
    return *result;
}

Outcome connect_native(Call& call)
{
    std::string const name = unix_name(call, call.argument(1), call.argument(2));
    if (name.empty())
        return Continue{};
    if (call.program.bound_names.contains(name))
        return connect_within_program(call, name);
    // The C library asks these services first, and reads files if they are absent.
    for (char const* const service : {"/run/nscd/", "/run/systemd/", "/sss/pipes/", "/avahi-"})
        if (name.find(service) != std::string::npos)
            return -ENOENT;
    if (!name.starts_with('\0') && ::access(name.c_str(), F_OK) != 0)
        return -ENOENT;
    throw foreign_unix_socket(name);
}

// A refused connection is accepted and closed, so that polling reports it as it does for TCP.
Outcome connect_to_caller(Call& call, SocketState& socket, sockaddr_in const& address)
{
    std::uint16_t const port = ntohs(address.sin_port);
    PortState const state = is_local_address(address)
                                ? call.machine.settings.port_state(call.program.id, port)
                                : PortState::unknown;
    if (state == PortState::unknown)
        throw unsupported("connects to " + address_text(address));
    OpenFile const file = call.process.file(call.integer(0));
    if (state == PortState::refusing && file.is_blocking)
        return -ECONNREFUSED;
    replace_address(call, call.machine.channels.listener_name());
    if (long const result = call.execute(); result < 0)
        return result;
    if (state == PortState::listening) {
        socket.peer = address;
        call.machine.channels.accept(call.process, file.inode, port);
    } else {
        socket.connect_error = ECONNREFUSED;
        call.machine.channels.refuse(call.process);
    }
    call.program.notify(file.inode);
    return file.is_blocking ? 0 : -EINPROGRESS;
}

Outcome on_connect(Call& call)
{
    SocketState& socket = socket_state(call, call.integer(0));
    if (socket.kind == SocketState::Kind::native)
        return connect_native(call);
    if (socket.connect_error != 0)
        return -std::exchange(socket.connect_error, 0);
    auto const address = call.tracee.read<sockaddr_in>(call.argument(1));
    if (socket.local.sin_port == 0)
        socket.local = ephemeral_address(call.program);
    if (socket.kind == SocketState::Kind::udp) {  // getaddrinfo() does this without sending.
        socket.peer = address;
        return 0;
    }
    if (std::string const name = own_port_name(call, address);
        is_local_address(address) && call.program.bound_names.contains(name)) {
        socket.peer = address;
        return connect_within_program(call, name);
    }
    return socket.peer.sin_port != 0 ? -EISCONN : connect_to_caller(call, socket, address);
}

Outcome on_bind(Call& call)
{
    SocketState& socket = socket_state(call, call.integer(0));
    std::string name = unix_name(call, call.argument(1), call.argument(2));
    if (socket.kind != SocketState::Kind::native) {
        socket.local = call.tracee.read<sockaddr_in>(call.argument(1));
        if (socket.local.sin_port == 0)
            socket.local.sin_port = ephemeral_address(call.program).sin_port;
        name = own_port_name(call, socket.local);
    }
    if (socket.kind == SocketState::Kind::udp)
        return 0;
    if (name.empty())
        return Continue{};
    replace_address(call, name);
    long const result = call.execute();
    if (result == 0)
        call.program.bound_names.insert(name);
    return result;
}

Outcome on_accept(Call& call)
{
    SocketState const listener = socket_state(call, call.integer(0));
    if (listener.kind == SocketState::Kind::tcp)
        call.replace(1, 0);
    std::optional<long> const descriptor = call.attempt();
    if (!descriptor)
        return Wait{.kind = Wait::Kind::files, .is_restartable = true};
    if (*descriptor < 0)
        return *descriptor;
    call.program.notify_all();
    if (listener.kind == SocketState::Kind::tcp) {
        SocketState& socket = socket_state(call, static_cast<int>(*descriptor)) = listener;
        socket.peer = ephemeral_address(call.program);
        store_sized(call, 1, bytes_of(socket.peer));
    }
    return *descriptor;
}

Outcome on_socket_name(Call& call)
{
    SocketState const& socket = socket_state(call, call.integer(0));
    if (socket.kind == SocketState::Kind::native)
        return Continue{};
    if (call.number() == SYS_getsockname)
        return store_sized(call, 1, bytes_of(socket.local));
    return socket.peer.sin_port != 0 ? store_sized(call, 1, bytes_of(socket.peer)) : -ENOTCONN;
}

Outcome on_set_option(Call& call)
{
    SocketState& socket = socket_state(call, call.integer(0));
    int const option = call.integer(1) == SOL_SOCKET ? call.integer(2) : -1;
    if (option == SO_RCVTIMEO || option == SO_SNDTIMEO)
        (option == SO_RCVTIMEO ? socket.receive_timeout : socket.send_timeout) =
            to_time(call.tracee.read<timeval>(call.argument(3)));
    return socket.kind == SocketState::Kind::tcp ? Outcome{0} : Continue{};
}

Outcome on_get_option(Call& call)
{
    SocketState& socket = socket_state(call, call.integer(0));
    if (socket.kind != SocketState::Kind::tcp)
        return Continue{};
    if (call.integer(1) != SOL_SOCKET)
        return store_sized(call, 3, bytes_of(0));
    if (call.integer(2) == SO_ERROR)
        return store_sized(call, 3, bytes_of(std::exchange(socket.connect_error, 0)));
    if (call.integer(2) == SO_DOMAIN)
        return store_sized(call, 3, bytes_of(AF_INET));
    return Continue{};
}

}  // namespace

void refuse_datagram(Call const& call, ino_t socket)
{
    constexpr std::uint16_t dns_port = 53;
    Address target = call.number() == SYS_sendto ? call.argument(4) : 0;
    std::uint64_t size = call.argument(5);
    if (call.number() == SYS_sendmsg || call.number() == SYS_sendmmsg) {
        auto const message = call.tracee.read<msghdr>(call.argument(1));
        target = reinterpret_cast<Address>(message.msg_name);
        size = message.msg_namelen;
    }
    if (std::string const name = target != 0 ? unix_name(call, target, size) : "";
        !name.empty() && !call.program.bound_names.contains(name))
        throw foreign_unix_socket(name);
    auto const found = call.program.sockets.find(socket);
    if (found == call.program.sockets.end() || found->second.kind != SocketState::Kind::udp)
        return;
    auto const peer = target != 0 ? call.tracee.read<sockaddr_in>(target) : found->second.peer;
    throw unsupported((ntohs(peer.sin_port) == dns_port ? "looks up a host name at the DNS server "
                                                        : "sends a datagram to ") +
                      address_text(peer));
}

void add_socket_calls(CallTable& table)
{
    table.add("socket", on_socket);
    table.add("connect", on_connect);
    table.add("bind", on_bind);
    table.add("accept accept4", on_accept);
    table.add("getsockname getpeername", on_socket_name);
    table.add("setsockopt", on_set_option);
    table.add("getsockopt", on_get_option);
}

}  // namespace odradek::supervisor
