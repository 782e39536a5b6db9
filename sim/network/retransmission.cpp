// TCP retransmission: a lost segment is resent with backoff (RFC 6298) until the sender gives up.
// See tcp.cpp for the rest of TCP.
#include <algorithm>

#include "sim/network/network.h"

namespace odradek::sim {

// Handles the loss of the first segment in flight.
NetworkInput Network::on_lost(Agenda& agenda, std::uint32_t index, End sender)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    switch (segments_[lane.under_way.first].kind) {
    case Segment::Kind::syn:
    case Segment::Kind::syn_ack:
    case Segment::Kind::refusal:
        segments_.drop(segments_.pop(lane.under_way));
        schedule_connect_retry(agenda, index);
        return {};
    case Segment::Kind::reset:
        segments_.drop(segments_.pop(lane.under_way));
        return {};
    default:
        break;
    }
    if (connection.ends[at(sender)] == EndState::gone) {
        // The sender is gone and cannot retransmit, so later segments cannot be read either.
        segments_.drop_all(lane.under_way);
        return {};
    }
    lane.parked = true;
    schedule_retransmission(agenda, index, sender);
    return {};
}

void Network::schedule_connect_retry(Agenda& agenda, std::uint32_t index)
{
    Connection& connection = connections_[index];
    if (connection.ends[at(End::client)] != EndState::opening)
        return;
    Instant const due =
        connection.first_syn + rules_.connect_retry_after(connection.connect_retries);
    schedule(agenda, std::max(agenda.now(), due), Step::connect_retry, index, End::client);
}

NetworkInput Network::on_connect_retry(Agenda& agenda, Chance& chance, std::uint32_t index)
{
    Connection& connection = connections_[index];
    if (connection.ends[at(End::client)] != EndState::opening)
        return {};
    if (connection.connect_retries >= rules_.connect_retries_max) {
        NetworkInput const input =
            disconnected(connection, End::client, DisconnectReason::timed_out);
        free_connection(index);
        return input;
    }
    ++connection.connect_retries;
    send_packet(agenda, chance, index, End::client, Segment::Kind::syn, agenda.now());
    return {};
}

void Network::schedule_retransmission(Agenda& agenda, std::uint32_t index, End sender)
{
    LaneDetails& details = details_[index][at(sender)];
    connections_[index].lanes[at(sender)].retrying = true;
    details.retry_at = agenda.now() + rules_.retransmit_after(details.retransmissions);
    schedule(agenda, details.retry_at,
             sender == End::client ? Step::retransmission_by_client
                                   : Step::retransmission_by_server,
             index, sender);
}

NetworkInput Network::on_retransmission(Agenda& agenda, Chance& chance, std::uint32_t index,
                                        End sender)
{
    Connection& connection = connections_[index];
    Lane& lane = connection.lanes[at(sender)];
    LaneDetails& details = details_[index][at(sender)];
    if (!lane.retrying || details.retry_at != agenda.now())
        return {};
    lane.retrying = false;
    int const retransmissions_max = connection.ends[at(sender)] == EndState::closed
                                        ? rules_.orphan_retransmissions_max
                                        : rules_.retransmissions_max;
    if (details.retransmissions >= retransmissions_max)
        return give_up(index, sender);
    ++details.retransmissions;

    bool const arrives = passes(connection, sender);
    bool const is_acknowledged = arrives && passes(connection, other(sender));
    if (is_acknowledged) {
        lane.parked = lane.unacknowledged = false;
        // A host that does not know the connection acknowledges nothing.
        if (connection.ends[at(other(sender))] != EndState::gone)
            details.retransmissions = 0;
        schedule_arrivals_of_due(agenda, index, sender);
        return {};
    }
    // Only the oldest segment is retransmitted until an acknowledgement arrives.
    lane.parked = true;
    schedule_retransmission(agenda, index, sender);
    bool const is_new = !lane.unacknowledged && !lane.under_way.empty() &&
                        segments_[lane.under_way.first].arrival <= agenda.now();
    if (arrives && is_new && !topology_.link(lane.link).is_held())
        return deliver(agenda, chance, index, sender);
    return {};
}

// Delivers the segments that were held up behind a lost one.
void Network::schedule_arrivals_of_due(Agenda& agenda, std::uint32_t index, End sender)
{
    Lane const& lane = connections_[index].lanes[at(sender)];
    Step const step = sender == End::client ? Step::arrival_at_server : Step::arrival_at_client;
    for (std::uint32_t place = lane.under_way.first; place != nil; place = segments_[place].next) {
        if (segments_[place].arrival > agenda.now())
            break;
        schedule(agenda, agenda.now(), step, index, other(sender));
    }
}

NetworkInput Network::give_up(std::uint32_t index, End sender)
{
    Connection& connection = connections_[index];
    NetworkInput input;
    if (connection.ends[at(sender)] == EndState::open)
        input = disconnected(connection, sender, DisconnectReason::timed_out);
    if (connection.ends[at(sender)] != EndState::broken)
        connection.ends[at(sender)] = EndState::gone;
    if (sender == End::client)
        forget_dialed(index);
    Lane& lane = connection.lanes[at(sender)];
    segments_.drop_all(lane.under_way);
    lane.parked = lane.unacknowledged = lane.retrying = false;
    if (sender == End::server) {
        segments_.drop_all(connection.unread);
        connection.is_serving = false;
    }
    free_if_dead(index);
    return input;
}

}  // namespace odradek::sim
