// What the network does with segments: the TCP of its connections. Handshake, arrival in order,
// resets. What does not get through is in retransmission.cpp, the rest of Network in network.cpp.
#include <algorithm>
#include <utility>

#include "sim/ensure.h"
#include "sim/network/network.h"

namespace odradek::sim {

// -- Sending --

std::uint64_t Network::schedule(Agenda& agenda, Instant time, Step step, std::uint32_t index,
                                End node)
{
    Connection const& connection = connections_[index];
    return agenda.schedule(time, EventKind::network, static_cast<std::uint8_t>(step),
                           connection.nodes[at(node)],
                           std::uint64_t{connection.generation} << 32 | index);
}

void Network::put_under_way(Agenda& agenda, std::uint32_t index, End sender, std::uint32_t place)
{
    put_under_way(agenda, connections_[index], index, sender, segments_[place], place);
}

// The same, where both are at hand.
void Network::put_under_way(Agenda& agenda, Connection& connection, std::uint32_t index, End sender,
                            Segment& segment, std::uint32_t place)
{
    Step const step = sender == End::client ? Step::arrival_at_server : Step::arrival_at_client;
    segments_.append(connection.lanes[at(sender)].under_way, place);
    segment.event = agenda.schedule(
        segment.arrival, EventKind::network, static_cast<std::uint8_t>(step),
        connection.nodes[at(other(sender))], std::uint64_t{connection.generation} << 32 | index);
}

void Network::send_packet(Agenda& agenda, Chance& chance, std::uint32_t index, End sender,
                          Segment::Kind kind, Instant departure)
{
    Lane& lane = connections_[index].lanes[at(sender)];
    Segment segment;
    segment.kind = kind;
    segment.departure = departure;
    segment.left = departure;
    if (lane.link == Topology::loopback) {
        segment.arrival = departure + loopback_latency;
    } else {
        if (parked_ != 0)
            catch_up(agenda.now(), chance, index);
        Link& link = topology_.link(lane.link);
        if (link.loses_packet(chance)) {
            // The packet that asked for it is sent again, like a SYN, or its sender does so
            // already.
            schedule_connect_retry(agenda, index);
            return;
        }
        segment.arrival = departure + link.latency(chance, topology_.quality_of(lane.link));
    }
    segment.arrival = std::max(segment.arrival, lane.last_arrival);
    lane.last_arrival = segment.arrival;
    put_under_way(agenda, index, sender, segments_.add(segment));
}

void Network::send_fin(Agenda& agenda, Chance& chance, std::uint32_t index, End sender,
                       Instant earliest)
{
    std::uint32_t const place = segments_.add({.kind = Segment::Kind::fin, .departure = earliest});
    send_segment(agenda, chance, index, sender, place, 0);
}

// Not before its `departure`, and behind what was sent before.
void Network::send_segment(Agenda& agenda, Chance& chance, std::uint32_t index, End sender,
                           std::uint32_t place, std::uint64_t bytes)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    Segment& segment = segments_[place];
    segment.departure = later(later(agenda.now(), segment.departure), lane.last_departure);
    lane.last_departure = segment.departure;
    if (parked_ != 0 && lane.link != Topology::loopback)
        catch_up(agenda.now(), chance, index);
    Link& link = topology_.link(lane.link);
    if (counts_links_)
        add_link_traffic(connection, sender, bytes);
    if (has_load_balancers_ && drops_at_load_balancer(index, sender, segment)) {
        // It never reaches the link.
    } else if (lane.link == Topology::loopback || lane.is_limited || !link.is_plain()) {
        cross_with_care(agenda.now(), chance, index, sender, segment, bytes);
    } else {
        segment.left = link.leave(agenda.now(), segment.departure, bytes);
        Duration const latency = link.own_latency(chance, topology_.quality_of(lane.link));
        segment.arrival = later(segment.left + latency, segment.left);
    }
    segment.arrival = later(segment.arrival, lane.last_arrival);
    lane.last_arrival = segment.arrival;
    put_under_way(agenda, connection, index, sender, segment, place);
}

void Network::add_link_traffic(Connection const& connection, End sender, std::uint64_t bytes)
{
    std::size_t const link = connection.lanes[at(sender)].link.value;
    if (link >= link_traffic_.size())
        link_traffic_.resize(link + 1);
    LinkTraffic& traffic = link_traffic_[link];
    if (traffic.bytes == 0)
        traffic = {host_at(connection, sender), host_at(connection, other(sender))};
    traffic.bytes += bytes;
}

void Network::cross_with_care(Instant now, Chance& chance, std::uint32_t index, End sender,
                              Segment& segment, std::uint64_t bytes)
{
    Lane const& lane = connections_[index].lanes[at(sender)];
    if (lane.link == Topology::loopback) {
        segment.left = segment.departure;
        segment.arrival = segment.departure + loopback_latency;
        return;
    }
    Link::Crossing const crossing = topology_.link(lane.link).cross(
        chance, rules_, topology_.quality_of(lane.link), now, segment.departure, bytes);
    segment.left = crossing.left;
    segment.arrival = crossing.arrival;
    if (crossing.fate == Link::Crossing::Fate::resets)
        segment.kind = Segment::Kind::breaking;
    else if (crossing.fate == Link::Crossing::Fate::given_up)
        segment.kind = Segment::Kind::doomed;
    else if (lane.is_limited)
        hold_back(now, index, sender, segment, bytes);
}

void Network::close_end(Agenda& agenda, Chance& chance, std::uint32_t index, End end,
                        Instant earliest)
{
    end_parking(agenda, chance, index);
    Connection& connection = connections_[index];
    EndState const was = std::exchange(connection.ends[at(end)], EndState::closed);
    if (end == End::client)
        forget_dialed(index);
    bool const is_heard = is_alive(connection.ends[at(other(end))]);
    if (was != EndState::open || !is_heard) {
        // An opening connection is nothing to the server yet; the end of a broken one is told
        // anyway.
        if (was == EndState::opening)
            free_connection(index);
        else
            free_if_dead(index);
        return;
    }
    if (end == End::server) {
        segments_.drop_all(connection.unread);
        connection.is_serving = false;
    }
    send_fin(agenda, chance, index, end, earliest);
}

// -- Events --

NetworkInput Network::on_event(Agenda& agenda, Chance& chance, Event const& event)
{
    auto const index = static_cast<std::uint32_t>(event.payload);
    if (connections_[index].generation != event.payload >> 32)
        return {};
    auto const step = static_cast<Step>(event.aux);
    if (waiting_ == 0)
        return on_step(agenda, chance, step, index);
    NodeId const server = connections_[index].nodes[at(End::server)];
    NetworkInput const input = on_step(agenda, chance, step, index);
    admit_waiting(agenda, chance, server);
    return input;
}

// What is sent gets through, and so does its acknowledgement.
bool Network::is_clear(Connection const& connection, End sender) const
{
    return passes(connection, sender) && passes(connection, other(sender)) &&
           !topology_.link(connection.lanes[at(sender)].link).is_held();
}

NetworkInput Network::on_step(Agenda& agenda, Chance& chance, Step step, std::uint32_t index)
{
    switch (step) {
    case Step::arrival_at_server:
        return on_arrival(agenda, chance, index, End::client);
    case Step::arrival_at_client:
        return on_arrival(agenda, chance, index, End::server);
    case Step::retransmission_by_client:
        return on_retransmission(agenda, chance, index, End::client);
    case Step::retransmission_by_server:
        return on_retransmission(agenda, chance, index, End::server);
    case Step::connect_retry:
        return on_connect_retry(agenda, chance, index);
    case Step::next_request:
        return on_next_request(agenda, index);
    case Step::client_is_told:
        return on_told(index, End::client);
    case Step::server_is_told:
        return on_told(index, End::server);
    case Step::parked:
        return on_parked(index, true, End::client);
    case Step::client_unparked:
        return on_parked(index, false, End::client);
    case Step::server_unparked:
        return on_parked(index, false, End::server);
    }
    return {};
}

NetworkInput Network::on_arrival(Agenda& agenda, Chance& chance, std::uint32_t index, End sender)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    if (lane.under_way.empty() || lane.parked)
        return {};
    Segment const& segment = segments_[lane.under_way.first];
    if (segment.arrival > agenda.now())
        return {};
    if (segment.kind == Segment::Kind::doomed)
        return give_up(index, sender);
    if (topology_.has_obstacles()) {
        if (!passes(connection, sender))
            return on_lost(agenda, index, sender);
        if (topology_.link(lane.link).is_held())
            return {};  // release() calls again.
    }
    return deliver(agenda, chance, index, sender);
}

NetworkInput Network::deliver(Agenda& agenda, Chance& chance, std::uint32_t index, End sender)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    EndState& client = connection.ends[at(End::client)];
    switch (segments_[lane.under_way.first].kind) {
    case Segment::Kind::syn:
        segments_.free(segments_.pop(lane.under_way));
        on_syn(agenda, chance, index);
        return {};
    case Segment::Kind::syn_ack: {
        segments_.free(segments_.pop(lane.under_way));
        if (client != EndState::opening)
            return {};
        client = EndState::open;
        NetworkInput input;
        input.kind = NetworkInput::Kind::connected;
        input.to = connection.nodes[at(End::client)];
        input.end = End::client;
        input.peer = {connection.nodes[at(End::server)], connection.channel};
        return input;
    }
    case Segment::Kind::refusal: {
        NetworkInput input;
        if (client == EndState::opening)
            input = disconnected(connection, End::client, DisconnectReason::refused);
        free_connection(index);
        return input;
    }
    case Segment::Kind::reset:
        segments_.free(segments_.pop(lane.under_way));
        return on_reset(agenda.now(), index, other(sender));
    case Segment::Kind::breaking:
        break_both(agenda, index, DisconnectReason::reset);
        return {};
    case Segment::Kind::doomed:
        return give_up(index, sender);
    case Segment::Kind::message:
    case Segment::Kind::fin:
        break;
    }
    return deliver_content(agenda, chance, index, sender);
}

NetworkInput Network::deliver_content(Agenda& agenda, Chance& chance, std::uint32_t index,
                                      End sender)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    End const receiver = other(sender);
    switch (connection.ends[at(receiver)]) {
    case EndState::closed:
        forget_end(agenda.now(), index, receiver);
        [[fallthrough]];
    case EndState::none:
    case EndState::gone:
        // The reset may get lost; then a retransmission asks again.
        send_packet(agenda, chance, index, receiver, Segment::Kind::reset, agenda.now());
        if (connection.ends[at(sender)] != EndState::gone) {
            lane.parked = true;
            if (!lane.retrying)
                schedule_retransmission(agenda, index, sender);
        }
        return {};
    case EndState::opening:
    case EndState::broken:
        segments_.drop(segments_.pop(lane.under_way));
        return {};
    case EndState::open:
        break;
    }

    bool const is_acknowledged = passes(connection, receiver);
    if (!is_acknowledged && connection.ends[at(sender)] != EndState::gone) {
        lane.unacknowledged = true;
        if (!lane.retrying)
            schedule_retransmission(agenda, index, sender);
    }
    std::uint32_t const segment = segments_.pop(lane.under_way);
    if (receiver == End::client)
        return read(index, receiver, segment);
    if (!is_muted(agenda.now(), connection))
        return read(index, receiver, segment);
    segments_.append(connection.unread, segment);
    if (!connection.is_serving && !connection.is_waiting)
        schedule_next_request(agenda, index);
    return {};
}

// Only an end that knows nothing of the connection answers so.
NetworkInput Network::on_reset(Instant now, std::uint32_t index, End receiver)
{
    Connection& connection = connections_[index];
    if (connection.ends[at(receiver)] == EndState::broken)
        return {};
    // A server that is busy with a request reads on behind one that wants no answer: what has
    // arrived outlives the reset.
    Lane& lane = connection.lanes[at(receiver)];
    bool const still_writes = now < lane.last_departure;
    bool const is_busy = connection.is_serving || (!connection.unread.empty() && !still_writes);
    if (receiver == End::server && is_busy) {
        connection.was_reset = true;
        segments_.drop_all(lane.under_way);
        lane.parked = lane.unacknowledged = lane.retrying = false;
        return {};
    }
    NetworkInput input;
    if (connection.ends[at(receiver)] == EndState::open)
        input = disconnected(connection, receiver, DisconnectReason::reset);
    free_connection(index);
    return input;
}

// The process at `reader` gets the segment. Each of the two answers in place, with one variable.
NetworkInput Network::read(std::uint32_t index, End reader, std::uint32_t place)
{
    return segments_[place].kind == Segment::Kind::fin ? read_end(index, reader, place)
                                                       : read_message(index, reader, place);
}

NetworkInput Network::read_end(std::uint32_t index, End reader, std::uint32_t place)
{
    segments_.free(place);
    NetworkInput const input = disconnected(connections_[index], reader, DisconnectReason::closed);
    free_connection(index);
    return input;
}

NetworkInput Network::on_next_request(Agenda& agenda, std::uint32_t index)
{
    Connection& connection = connections_[index];
    connection.reads_on = false;
    bool const reads = connection.ends[at(End::server)] == EndState::open &&
                       !connection.is_serving && !connection.unread.empty();
    if (!reads)
        return {};
    if (agenda.now() < connection.reads_on_at) {  // Muted since.
        schedule_next_request(agenda, index);
        return {};
    }
    if (Duration const rest = std::exchange(segments_[connection.unread.first].rest, {});
        rest != Duration{}) {
        connection.reads_on_at = agenda.now() + rest;
        schedule_next_request(agenda, index);
        return {};
    }
    return read(index, End::server, segments_.pop(connection.unread));
}

void Network::schedule_next_request(Agenda& agenda, std::uint32_t index)
{
    Connection& connection = connections_[index];
    if (std::exchange(connection.reads_on, true))
        return;
    schedule(agenda, connection.reads_on_at, Step::next_request, index, End::server);
}

void Network::on_syn(Agenda& agenda, Chance& chance, std::uint32_t index)
{
    Connection& connection = connections_[index];
    if (connection.ends[at(End::client)] != EndState::opening)
        return;
    if (misses_address(agenda, chance, index))
        return;
    if (!is_heard(index))
        return schedule_connect_retry(agenda, index);
    // An earlier answer was lost; whatever that process said since counts for nothing.
    Lane& back = connection.lanes[at(End::server)];
    segments_.drop_all(back.under_way);
    back.parked = back.unacknowledged = back.retrying = false;
    back.last_departure = agenda.now();
    Node const& server = nodes_[connection.nodes[at(End::server)].value];
    bool const is_new = connection.ends[at(End::server)] != EndState::open;
    bool const accepts = server.is_running && (is_port_open(connection) || !is_new);
    connection.ends[at(End::server)] = accepts ? EndState::open : EndState::none;
    send_packet(agenda, chance, index, End::server,
                accepts ? Segment::Kind::syn_ack : Segment::Kind::refusal, agenda.now());
    if (accepts && is_new && server.accepts != AcceptRules{})
        admit(agenda, chance, index);
}

// Both ends see it; each is told by an event of its own.
void Network::break_both(Agenda& agenda, std::uint32_t index, DisconnectReason reason)
{
    ENSURE(!is_parked(index), "a parked request must be unparked before its connection closes");
    Connection& connection = connections_[index];
    if (connection.ends[at(End::client)] == EndState::opening)
        connection.ends[at(End::server)] = EndState::none;  // Its process never heard of it.
    for (End const end : {End::client, End::server}) {
        EndState& state = connection.ends[at(end)];
        segments_.drop_all(connection.lanes[at(end)].under_way);
        Lane& lane = connection.lanes[at(end)];
        lane.parked = lane.unacknowledged = lane.retrying = false;
        if (state == EndState::opening || state == EndState::open) {
            state = EndState::broken;
            connection.reasons[at(end)] = reason;
            Step const step = end == End::client ? Step::client_is_told : Step::server_is_told;
            schedule(agenda, agenda.now(), step, index, end);
        }
    }
    segments_.drop_all(connection.unread);
    connection.is_serving = false;
    free_if_dead(index);
}

NetworkInput Network::on_told(std::uint32_t index, End end)
{
    Connection& connection = connections_[index];
    if (connection.ends[at(end)] != EndState::broken)
        return {};
    NetworkInput const input = disconnected(connection, end, connection.reasons[at(end)]);
    connection.ends[at(end)] = EndState::closed;
    if (end == End::client)
        forget_dialed(index);
    free_if_dead(index);
    return input;
}

}  // namespace odradek::sim
