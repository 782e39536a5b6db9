#include "tools/cli/real/relay/relay_connection.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "tools/cli/real/relay/relay_caller.h"

namespace odradek::cli {

namespace {

using namespace sim::literals;
using AsioError = boost::system::error_code;

constexpr sim::TcpRules handshake_rules{};
// Kafka's default for socket.connection.setup.timeout.ms.
constexpr sim::Duration setup_timeout = 10_s;
// Back pressure starts here. Kafka never has this much in flight on one connection.
constexpr std::size_t max_bytes_in_flight = 64 * 1024 * 1024;

sim::Instant steady_now()
{
    return {std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count()};
}

}  // namespace

RelayConnection::RelayConnection(Tcp::socket caller, std::string server, std::uint16_t server_port,
                                 std::span<char> read_buffer, Router router)
    : caller_{std::move(caller)},
      server_{Tcp::socket(caller_.socket.get_executor()), std::move(server)},
      server_port_(server_port),
      read_buffer_(read_buffer),
      router_(std::move(router)),
      timer_(caller_.socket.get_executor())
{
}

void RelayConnection::route(std::string caller, RelayPath& to_server, RelayPath& to_caller,
                            sim::Chance& chance)
{
    caller_.process = std::move(caller);
    caller_.path = &to_server;
    server_.path = &to_caller;
    caller_.lane.emplace(to_server, to_caller, chance);
    server_.lane.emplace(to_caller, to_server, chance);
    // The SYN is retransmitted until neither it nor the SYN-ACK is lost.
    handshake_start_ = syn_at_ = steady_now();
    while (syn_at_ < handshake_start_ + setup_timeout &&
           (to_server.loses_packet(chance) || to_caller.loses_packet(chance)))
        syn_at_ = handshake_start_ + handshake_rules.connect_retry_after(syn_retries_++);
    syn_at_ = syn_at_ + to_server.latency(chance) + to_caller.latency(chance);
    forward(caller_, std::exchange(unrouted_bytes_, {}));
}

void RelayConnection::simulate_handshake(sim::Instant now)
{
    if (handshake_done_ || !caller_.socket.is_open())
        return;
    if (now >= handshake_start_ + setup_timeout) {
        reset();
    } else if (caller_.path->is_cut() || server_.path->is_cut()) {
        while (syn_at_ <= now)
            syn_at_ = handshake_start_ + handshake_rules.connect_retry_after(syn_retries_++);
    } else if (syn_at_ <= now && !caller_.path->is_held() && !server_.path->is_held()) {
        handshake_done_ = true;
        connect_to_server();
    }
}

void RelayConnection::connect_to_server()
{
    open_socket(server_.socket);
    if (!server_.socket.is_open()) {
        server_.lane->reset(steady_now());
        return;
    }
    // The socket is neither read nor written until it is connected.
    server_.is_full = server_.awaits_read = server_.awaits_write = true;
    auto connected = [this, self = shared_from_this()](AsioError error) {
        server_.is_full = server_.awaits_read = server_.awaits_write = false;
        if (error && server_.socket.is_open()) {
            close_socket(server_.socket);
            server_.lane->reset(steady_now());
        }
        update();
    };
    server_.socket.async_connect(loopback_endpoint(server_port_), std::move(connected));
}

void RelayConnection::read(Side& from)
{
    if (!from.socket.is_open())
        return;
    AsioError error;
    std::size_t const count =
        from.socket.read_some(boost::asio::buffer(read_buffer_.data(), read_buffer_.size()), error);
    if (error == boost::asio::error::would_block)
        return;
    std::string_view const bytes{read_buffer_.data(), count};
    if (!is_routed()) {
        unrouted_bytes_ += bytes;
        if (error)
            reset();
        else if (auto const client_id = client_id_of(unrouted_bytes_))
            router_(*this, *client_id);
    } else if (!error) {
        forward(from, bytes);
    } else {
        close_socket(from.socket);
        if (error == boost::asio::error::eof && !from.is_reset)
            from.lane->close(steady_now());
        else
            from.lane->reset(steady_now());
    }
}

std::size_t RelayConnection::Side::write(std::string_view bytes)
{
    AsioError error;
    std::size_t const count =
        socket.write_some(boost::asio::buffer(bytes.data(), bytes.size()), error);
    is_full = count == 0;
    is_reset |= error && error != boost::asio::error::would_block;
    return count;
}

void RelayConnection::forward(Side& from, std::string_view bytes)
{
    Side& to = peer_of(from);
    std::string rewritten;
    if (rewriter_ && &from == &caller_) {
        rewritten = rewriter_->rewrite(bytes);
        bytes = rewritten;
    }
    // The usual case needs no buffering: there is no fault and no backlog.
    if (!bytes.empty() && from.lane->is_idle() && to.socket.is_open() && !to.is_full) {
        std::size_t const written = to.write(bytes);
        from.lane->skip(bytes.substr(0, written));
        bytes.remove_prefix(written);
    }
    from.lane->send(steady_now(), bytes);
}

void RelayConnection::update()
{
    if (is_routed()) {
        sim::Instant const now = steady_now();
        simulate_handshake(now);
        if (handshake_done_)
            deliver(server_, now);
        deliver(caller_, now);
    }
    await_socket(caller_);
    await_socket(server_);
    await_deadline();
}

void RelayConnection::deliver(Side& to, sim::Instant now)
{
    Side& from = peer_of(to);
    RelayLane& lane = *from.lane;
    while (!is_closed() && to.accepts_more()) {
        RelayLane::Arrival const arrival = lane.arrives(now);
        if (lane.has_given_up())
            reset_socket(from.socket);
        if (arrival == RelayLane::Arrival::nothing)
            return;
        if (arrival == RelayLane::Arrival::reset) {
            reset();
        } else if (!to.socket.is_open()) {
            // The receiver's host no longer knows the connection and responds with RST.
            if (!lane.refuse(now))
                return;
            to.lane->reset(now);
        } else if (arrival == RelayLane::Arrival::end) {
            close_socket(to.socket);
            close_socket(from.socket);
        } else {
            lane.take(to.write(lane.bytes()));
        }
    }
}

// Waits for readiness instead of starting a transfer, because a fault may begin in the meantime.
void RelayConnection::await_socket(Side& side)
{
    if (!side.socket.is_open())
        return;
    bool const may_read = !side.lane || side.is_reset || side.lane->size() < max_bytes_in_flight;
    if (may_read && !std::exchange(side.awaits_read, true))
        side.socket.async_wait(Tcp::socket::wait_read,
                               [self = shared_from_this(), &side](AsioError) {
                                   side.awaits_read = false;
                                   self->read(side);
                                   self->update();
                               });
    if (side.is_full && !std::exchange(side.awaits_write, true))
        side.socket.async_wait(Tcp::socket::wait_write,
                               [self = shared_from_this(), &side](AsioError) {
                                   side.awaits_write = side.is_full = false;
                                   self->update();
                               });
}

void RelayConnection::await_deadline()
{
    sim::Instant const next = next_deadline();
    if (next == std::exchange(deadline_, next))
        return;
    timer_.cancel();
    if (next == sim::Instant::never())
        return;
    timer_.expires_at(std::chrono::steady_clock::time_point(std::chrono::nanoseconds(next.ns)));
    timer_.async_wait([self = shared_from_this()](AsioError cancelled) {
        if (cancelled)
            return;
        self->deadline_ = sim::Instant::never();
        self->update();
    });
}

sim::Instant RelayConnection::next_deadline() const
{
    if (!is_routed() || is_closed())
        return sim::Instant::never();
    sim::Instant at = caller_.accepts_more() ? server_.lane->next() : sim::Instant::never();
    if (handshake_done_)
        return server_.accepts_more() ? std::min(at, caller_.lane->next()) : at;
    at = std::min(at, handshake_start_ + setup_timeout);
    return caller_.path->is_held() || server_.path->is_held() ? at : std::min(at, syn_at_);
}

void RelayConnection::disconnect(std::string const& process)
{
    Side& side = process == server_.process ? server_ : caller_;
    if (process != side.process)
        return;
    if (!handshake_done_) {
        reset();
    } else if (side.socket.is_open()) {
        close_socket(side.socket);
        side.lane->close(steady_now());
    }
    update();
}

void RelayConnection::reset()
{
    reset_socket(caller_.socket);
    reset_socket(server_.socket);
}

}  // namespace odradek::cli
