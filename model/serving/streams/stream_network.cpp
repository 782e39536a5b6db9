#include "model/serving/streams/stream_network.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/cluster.h"
#include "model/cluster/faults/request_faults.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "sim/trace/digest.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t inspected_request_bytes = 4096;

// Database protocols are binary, but contain their statements as text.
std::string printable_parts(std::string_view request)
{
    std::string text;
    for (char const byte : request.substr(0, inspected_request_bytes))
        if (byte > ' ' && byte <= '~')
            text += byte;
        else if (!text.empty() && !text.ends_with(' '))
            text += ' ';
    if (text.ends_with(' '))
        text.pop_back();
    return text;
}

std::string const& workload_name_at(StreamNetwork::World const& world, NodeId node)
{
    Roster::Client const& client = world.roster.plans()[*world.roster.client_number(node)];
    return world.cluster.situation().workload(client).name;
}

}  // namespace

// -- From the owners of the ends

void StreamNetwork::apply(World const& world, ExternalInput const& input)
{
    if (input.kind == ExternalInput::Kind::stream_open)
        return open(world, input);
    if (local_ends_.contains(input.connection))
        return relay_locally(input);
    auto const found = ends_.find(input.connection);
    if (found == ends_.end() || found->second.is_closing)
        return;
    End& end = found->second;
    if (input.kind == ExternalInput::Kind::stream_close)
        close(end);
    else if (end.is_silenced)
        return;
    else if (input.kind == ExternalInput::Kind::stream_shutdown)
        enqueue(end, Segment::Kind::shutdown);
    else
        write(world, end, input.bytes);
}

void StreamNetwork::open(World const& world, ExternalInput const& input)
{
    NodeId const node = world.roster.clients().at(input.client);
    if (!world.engine.running(node) || by_channel_.size() >= first_channel ||
        ends_.contains(input.connection))
        return outputs_.push_back({ExternalOutput::Kind::stream_close, input.connection});
    do
        last_channel_ = static_cast<std::uint16_t>((last_channel_ + 1) | first_channel);
    while (!by_channel_.try_emplace({node, last_channel_}, input.connection).second);
    End& end =
        ends_[input.connection] = {.id = input.connection,
                                   .node = node,
                                   .incarnation = world.engine.incarnation(node),
                                   .client = input.client,
                                   .peer = {world.roster.clients().at(input.server), last_channel_},
                                   .port = input.port};
    enqueue(end, Segment::Kind::open);
}

ConnectionId StreamNetwork::open_local_stream(std::uint32_t server, std::uint16_t port)
{
    ConnectionId const id = new_simulated_stream();
    local_ends_.insert({id, other_stream_end(id)});
    outputs_.push_back(
        {ExternalOutput::Kind::stream_accept, other_stream_end(id), {}, server, port});
    return id;
}

void StreamNetwork::relay_locally(ExternalInput const& input)
{
    using Output = ExternalOutput::Kind;
    ConnectionId const peer = other_stream_end(input.connection);
    if (input.kind == ExternalInput::Kind::stream_data)
        return outputs_.push_back({Output::stream_data, peer, input.bytes});
    if (input.kind == ExternalInput::Kind::stream_shutdown)
        return outputs_.push_back({Output::stream_shutdown, peer});
    outputs_.push_back({Output::stream_close, peer});
    local_ends_.erase(input.connection);
    local_ends_.erase(peer);
}

void StreamNetwork::write(World const& world, End& end, std::string const& bytes)
{
    if (!is_server_end(end.id)) {
        if (world.faults.any_armed() && drops(world, end, printable_parts(bytes)))
            return;
    } else if (!end.request.empty()) {
        std::string const request = printable_parts(std::exchange(end.request, {}));
        end.response = {end.client, workload_name_at(world, end.node), request, true};
        if (drops(world, end, request))
            return;
    }
    enqueue(end, Segment::Kind::data, bytes);
}

bool StreamNetwork::drops(World const& world, End& end, std::string const& request)
{
    constexpr std::size_t shown_bytes = 100;
    bool const is_response = is_server_end(end.id);
    RequestFaults::Effect const effect =
        world.faults.fire(is_response ? Verb::drop_response : Verb::drop_request,
                          {.client = is_response ? end.peer.node : end.node,
                           .server = is_response ? end.node : end.peer.node,
                           .text = request});
    if (effect == RequestFaults::Effect::none)
        return false;
    end.notes.emplace_back(fmt::format("a fault drops {} `{}` {} {}",
                                       is_response ? "the response to" : "the request",
                                       request.substr(0, shown_bytes), is_response ? "from" : "to",
                                       world.engine.name_of_node(end.peer.node)));
    end.is_silenced = effect == RequestFaults::Effect::silence;
    pending_.insert(end.id);
    if (effect == RequestFaults::Effect::disconnect)
        disconnect(end);
    return true;
}

void StreamNetwork::enqueue(End& end, Segment::Kind kind, std::string const& bytes)
{
    sim::Digest digest;
    digest.add(bytes);
    Segment& segment = sim::own(end.unsent.emplace_back());
    segment.size_bytes = bytes.size();
    segment.hash = digest.low();
    segment.name = "StreamSegment";
    segment.kind = kind;
    segment.receiver = other_stream_end(end.id);
    segment.client = end.client;
    segment.port = end.port;
    segment.bytes = bytes;
    pending_.insert(end.id);
}

// -- Opening and closing ends

void StreamNetwork::close(End& end)
{
    end.is_closing = true;
    pending_.insert(end.id);
}

void StreamNetwork::disconnect(End& end)
{
    if (!end.is_closing)
        outputs_.push_back({ExternalOutput::Kind::stream_close, end.id});
    close(end);
}

void StreamNetwork::erase(End const& end)
{
    ConnectionId const id = end.id;
    if (!is_server_end(id))
        by_channel_.erase({end.node, end.peer.channel});
    pending_.erase(id);
    ends_.erase(id);
}

// The engine does not tell a server that its client has gone.
void StreamNetwork::poll(World const& world)
{
    for (auto next = ends_.begin(); next != ends_.end();) {
        End& end = (next++)->second;
        if (!world.engine.running(end.node) ||
            world.engine.incarnation(end.node) != end.incarnation ||
            (is_server_end(end.id) && !world.engine.network().is_open(end.node, end.connection))) {
            disconnect(end);
            erase(end);
        }
    }
}

std::optional<NodeId> StreamNetwork::next_to_flush(Engine const& engine) const
{
    for (ConnectionId const id : pending_)
        if (NodeId const node = ends_.at(id).node; engine.state(node) == sim::ProcessState::running)
            return node;
    return std::nullopt;
}

bool StreamNetwork::has_unsent_data(NodeId node) const
{
    return std::ranges::any_of(ends_, [&](auto const& entry) {
        return entry.second.node == node && !entry.second.unsent.empty();
    });
}

void StreamNetwork::flush(NodeId node, Out& out)
{
    for (auto next = pending_.begin(); next != pending_.end();) {
        End& end = ends_.at(*next++);
        if (end.node != node)
            continue;
        pending_.erase(end.id);
        bool const is_server = is_server_end(end.id);
        if (end.response)
            out.observe(*std::exchange(end.response, {}));
        for (sim::Note& note : std::exchange(end.notes, {}))
            if (out.listening())
                out.notes().push_back(std::move(note));
        if (end.state == End::State::created) {
            end.state = End::State::connecting;
            out.connect(end.peer);
        }
        if (end.state != End::State::open)
            continue;
        for (sim::Ref<Segment>& segment : std::exchange(end.unsent, {}))
            if (is_server)
                out.tell(end.connection, WireFrame{std::move(segment)});
            else
                out.send(end.peer, 0, WireFrame{std::move(segment)});
        if (!end.is_closing)
            continue;
        if (!is_server)
            out.close(end.peer);
        else if (!end.is_silenced)
            out.hang_up(end.connection);
        erase(end);
    }
}

// -- From the simulated network

bool StreamNetwork::on_event(World const& world, WireEvent const& event,
                             std::vector<Observation>& observations)
{
    using Kind = WireEvent::Kind;
    NodeId const node = world.engine.last().node;
    // Ignores Kafka traffic. At the connecting side, the channel identifies a stream. The accepting
    // side of a stream is never a broker.
    if (event.is_at_client() ? event.channel < first_channel : !world.roster.client_number(node))
        return false;
    if (event.payload) {
        receive(world, static_cast<Segment const&>(*event.payload), observations);
    } else if (auto const id = by_channel_.find({node, event.channel}); id != by_channel_.end()) {
        End& end = ends_.at(id->second);
        if (event.kind == Kind::connected) {
            end.state = End::State::open;
            pending_.insert(end.id);
        } else {
            disconnect(end);
            erase(end);
        }
    }
    return true;
}

void StreamNetwork::receive(World const& world, Segment const& segment,
                            std::vector<Observation>& observations)
{
    using Output = ExternalOutput::Kind;
    NodeId const node = world.engine.last().node;
    if (segment.kind == Segment::Kind::open) {
        ends_[segment.receiver] = {
            .id = segment.receiver,
            .node = node,
            .incarnation = world.engine.incarnation(node),
            .client = segment.client,
            .peer = {world.roster.clients()[segment.client]},
            .state = End::State::open,
            .connection = world.engine.process(node).as<ExternalClient>()->last_request};
        return outputs_.push_back({Output::stream_accept,
                                   segment.receiver,
                                   {},
                                   *world.roster.client_number(node),
                                   segment.port});
    }
    auto const found = ends_.find(segment.receiver);
    if (found == ends_.end() || found->second.is_closing)
        return;
    End& end = found->second;
    if (segment.kind == Segment::Kind::shutdown)
        return outputs_.push_back({Output::stream_shutdown, end.id});
    outputs_.push_back({Output::stream_data, end.id, segment.bytes});
    if (!is_server_end(end.id))
        return;
    end.request.append(segment.bytes, 0, inspected_request_bytes - end.request.size());
    observations.emplace_back(
        ServiceRequest{end.client, workload_name_at(world, node), printable_parts(segment.bytes)});
}

}  // namespace odradek::kafka::serving
