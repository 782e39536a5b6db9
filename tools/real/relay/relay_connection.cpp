#include "tools/real/relay/relay_connection.h"

#include <algorithm>
#include <utility>

namespace odradek::cli {

namespace {

using namespace sim::literals;

constexpr sim::TcpRules tcp_of_connections{};
// socket.connection.setup.timeout.ms as Kafka has it.
constexpr sim::Duration setup_timeout = 10_s;
// More than Kafka ever has under way on one connection, and less than memory.
constexpr std::size_t most_under_way = 64 * 1024 * 1024;

RelayConnection::End opposite(RelayConnection::End end)
{
    using End = RelayConnection::End;
    return end == End::caller ? End::server : End::caller;
}

}  // namespace

RelayConnection::RelayConnection(RelayWatch& watch, std::uint64_t name, RelaySocket caller,
                                 std::string server, std::uint16_t behind)
    : watch_(watch), server_(std::move(server)), behind_(behind)
{
    caller_.socket = std::move(caller);
    caller_.name = name;
    server_end_.name = name + 1;
    watch_.add(caller_.socket, name);
}

void RelayConnection::calls(std::string caller, RelayPath& to_server, RelayPath& to_caller,
                            sim::Chance& chance, sim::Instant now)
{
    caller_name_ = std::move(caller);
    to_server_ = &to_server;
    to_caller_ = &to_caller;
    lanes_.emplace(
        Lanes{RelayLane{to_server, to_caller, chance}, RelayLane{to_caller, to_server, chance}});
    // A SYN there and its answer back; if one is lost, another SYN.
    began_ = syn_at_ = now;
    while (to_server.loses_packet(chance) || to_caller.loses_packet(chance))
        syn_at_ = began_ + tcp_of_connections.connect_retry_after(syns_++);
    syn_at_ = syn_at_ + to_server.latency(chance) + to_caller.latency(chance);
    connect(now);
    hand_on(End::caller, std::exchange(first_words_, {}), now);
    look(now);
}

void RelayConnection::connect(sim::Instant now)
{
    if (is_connected_ || !caller_.socket.is_open())
        return;
    if (now >= began_ + setup_timeout) {
        reset();
        return;
    }
    if (now < syn_at_)
        return;
    if (to_server_->is_cut() || to_caller_->is_cut()) {
        while (syn_at_ <= now)
            syn_at_ = began_ + tcp_of_connections.connect_retry_after(syns_++);
        return;
    }
    if (to_server_->is_held() || to_caller_->is_held())
        return;
    is_connected_ = true;
    server_end_.socket = RelaySocket::connected_to(behind_);
    if (server_end_.socket.is_open())
        watch_.add(server_end_.socket, server_end_.name);
    else
        lanes_->to_caller.reset(now);
}

void RelayConnection::read(End end, std::span<char> room, sim::Instant now)
{
    RelaySocket& socket = side(end).socket;
    if (!socket.is_open())
        return;
    RelaySocket::Moved const got = socket.read(room.data(), room.size());
    std::string_view const bytes{room.data(), got.bytes};
    if (!has_caller()) {
        first_words_ += bytes;
        if (got.end != RelaySocket::Moved::End::open)
            reset();
        return;
    }
    if (got.end == RelaySocket::Moved::End::open) {
        hand_on(end, bytes, now);
    } else {
        socket.close();
        if (got.end == RelaySocket::Moved::End::reset || side(end).is_reset)
            lane_from(end).reset(now);
        else
            lane_from(end).close(now);
    }
    look(now);
}

std::size_t RelayConnection::Side::write(std::string_view bytes)
{
    RelaySocket::Moved const moved = socket.write(bytes);
    is_full = moved.bytes == 0;
    is_reset |= moved.end == RelaySocket::Moved::End::reset;
    return moved.bytes;
}

void RelayConnection::writable(End end, sim::Instant now)
{
    side(end).is_full = false;
    look(now);
}

void RelayConnection::hand_on(End from, std::string_view bytes, sim::Instant now)
{
    RelayLane& lane = lane_from(from);
    Side& to = side(opposite(from));
    std::string rewritten;
    if (rewriter_ && from == End::caller) {
        rewritten = rewriter_->rewrite(bytes);
        bytes = rewritten;
    }
    if (bytes.empty())
        return;
    // As a rule nothing is in the way.
    if (lane.is_idle() && to.socket.is_open() && !to.is_full) {
        std::size_t const written = to.write(bytes);
        lane.skip(bytes.substr(0, written));
        bytes.remove_prefix(written);
    }
    if (!bytes.empty())
        lane.send(now, bytes);
}

void RelayConnection::look(sim::Instant now)
{
    if (!has_caller())
        return;
    connect(now);
    if (is_connected_)
        deliver(End::server, now);
    deliver(End::caller, now);
    watch(End::caller);
    watch(End::server);
}

void RelayConnection::deliver(End to, sim::Instant now)
{
    End const from = opposite(to);
    RelayLane& lane = lane_from(from);
    Side& receiver = side(to);
    while (!is_over() && receiver.takes_more()) {
        RelayLane::Arrival const what = lane.arrives(now);
        if (lane.has_given_up())
            side(from).socket.reset();
        if (what == RelayLane::Arrival::nothing)
            return;
        if (what == RelayLane::Arrival::reset) {
            reset();
        } else if (!receiver.socket.is_open()) {
            // Its host answers that it has no such connection.
            if (!lane.refuse(now))
                return;
            lane_from(to).reset(now);
        } else if (what == RelayLane::Arrival::end) {
            receiver.socket.close();
            side(from).socket.close();
        } else {
            lane.take(receiver.write(lane.bytes()));
        }
    }
}

void RelayConnection::watch(End end)
{
    Side& here = side(end);
    if (!here.socket.is_open())
        return;
    bool const reads = lane_from(end).size() < most_under_way;
    using For = RelayWatch::For;
    For const now_for = reads ? (here.is_full ? For::both : For::reading)
                              : (here.is_full ? For::writing : For::neither);
    if (now_for != std::exchange(here.watched, now_for))
        watch_.change(here.socket, here.name, now_for);
}

sim::Instant RelayConnection::next() const
{
    if (!has_caller() || is_over())
        return sim::Instant::never();
    sim::Instant at = caller_.takes_more() ? lanes_->to_caller.next() : sim::Instant::never();
    if (is_connected_)
        return server_end_.takes_more() ? std::min(at, lanes_->to_server.next()) : at;
    bool const is_held = to_server_->is_held() || to_caller_->is_held();
    at = std::min(at, began_ + setup_timeout);
    return is_held ? at : std::min(at, syn_at_);
}

void RelayConnection::lose(std::string const& process, sim::Instant now)
{
    if (process != server_ && process != caller_name_)
        return;
    if (!has_caller() || !is_connected_) {
        reset();
        return;
    }
    End const end = process == server_ ? End::server : End::caller;
    if (!side(end).socket.is_open())
        return;
    side(end).socket.close();
    lane_from(end).close(now);
    look(now);
}

void RelayConnection::reset()
{
    caller_.socket.reset();
    server_end_.socket.reset();
}

}  // namespace odradek::cli
