#include "model/cluster/faults/client_message_filter.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "model/base/messages/metadata.h"
#include "model/base/messages/produce.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

// "EndTxn" for EndTxnRequest and EndTxnResponse.
std::string_view api_of_message(Message const& message, bool is_request)
{
    std::string_view name = name_of(message);
    name = name.substr(0, name.rfind(is_request ? "Request" : "Response"));
    return name == "OffsetsForLeaderEpoch" ? "OffsetForLeaderEpoch" : name;
}

template <class Produce>
void add_produced_topics(Message const& message, Names const& names,
                         std::vector<std::string>& topics)
{
    if (auto const* const produce = get_if<Produce>(&message))
        for (auto const& entry : produce->partitions)
            topics.push_back(names.topic(entry.partition.topic));
}

// Null for a server, the admin client and an external client.
Workload const* simulated_workload_of(NodeId node, Situation const& cluster)
{
    std::optional<std::uint32_t> const number = cluster.roster.client_number(node);
    if (!number)
        return nullptr;
    Workload const& workload = cluster.workload(cluster.roster.plans()[*number]);
    return std::holds_alternative<ExternalWorkload>(workload.is) ? nullptr : &workload;
}

// The result refers to `client_id`.
RequestFaults::Request request_of_client(NodeId client, std::string_view client_id,
                                         Situation const& cluster)
{
    return {.client = client,
            .server = client,
            .client_id = client_id,
            .client_name = cluster.name(client),
            .must_be_named = cluster.scenario.has_external_workload()};
}

// A producer checks a new connection with an empty Metadata request, in place of ApiVersions.
bool is_connection_check(Process const& client, NodeId server, std::uint16_t channel)
{
    auto const* const producer = client.as<Producer>();
    return producer != nullptr && producer->sender().network().owns({server, channel}) &&
           producer->sender().network().checking(server);
}

}  // namespace

// One network input of a process.
struct ClientMessageFilter::Delivery {
    ClientMessageFilter& filter;
    RequestFaults& faults;
    Situation const& cluster;
    sim::NetworkInput const& input;
    Out& out;

    bool is_request() const { return input.kind == sim::NetworkInput::Kind::request; }

    NodeId client_node() const { return is_request() ? input.peer.node : input.to; }

    bool is_on_deaf_connection() const
    {
        if (!is_request())
            return filter.deaf_clients_.contains({input.to, input.peer});
        return std::ranges::any_of(filter.deaf_servers_, [&](auto const& deaf) {
            return deaf.second.connection == input.request.connection &&
                   deaf.second.generation == input.request.generation;
        });
    }

    RequestFaults::Effect fire(Message const& message) const
    {
        NodeId const client = client_node();
        NodeId const server = is_request() ? input.to : input.peer.node;
        Workload const* const workload = simulated_workload_of(client, cluster);
        if (workload == nullptr)
            return RequestFaults::Effect::none;
        std::string_view const api = api_of_message(message, is_request());
        if (api == "Metadata" &&
            is_connection_check(cluster.engine.process(client), server, input.peer.channel))
            return RequestFaults::Effect::none;
        std::string const client_id = owner_of(input.peer) == Owner::producer
                                          ? workload->producer_id()
                                          : workload->consumer_id();
        RequestFaults::Request request = request_of_client(client, client_id, cluster);
        request.server = server;
        request.api = api;
        add_produced_topics<ProduceRequest>(message, cluster.names, request.topics);
        add_produced_topics<ProduceResponse>(message, cluster.names, request.topics);
        return faults.fire(is_request() ? Verb::drop_request : Verb::drop_response, request);
    }

    bool drops(Process& receiver, Env const& env, Message const& message) const
    {
        bool const is_deaf = is_on_deaf_connection();
        RequestFaults::Effect const effect =
            is_deaf ? RequestFaults::Effect::silence : fire(message);
        if (effect == RequestFaults::Effect::none)
            return false;
        filter.losses_[simulated_workload_of(client_node(), cluster)->name].add(env.now, env.now);
        if (out.listening())
            out.notes().emplace_back(fmt::format(
                "{} drops the {} {} from {}", is_deaf ? "the silent connection" : "a fault",
                api_of_message(message, is_request()), is_request() ? "request" : "response",
                cluster.name(input.peer.node)));
        bool const disconnects = effect == RequestFaults::Effect::disconnect;
        if (is_request() && disconnects) {
            out.hang_up(input.request);
        } else if (is_request()) {
            out.finish(input.request);
            if (!is_deaf)
                filter.deaf_servers_.emplace_back(input.to, input.request);
        } else if (disconnects) {
            out.close(input.peer);
            receiver.on_disconnected(env, input.peer, sim::DisconnectReason::reset, out);
        } else {
            filter.deaf_clients_.emplace(input.to, input.peer);
        }
        return true;
    }
};

// A parked fetch has no messages to drop. The step that arms a fault has unparked all of them.
void ClientMessageFilter::select_clients(Engine& engine, RequestFaults const& faults,
                                         Situation const& cluster)
{
    revision_ = faults.revision();
    is_active_ = !deaf_servers_.empty();
    for (NodeId const client : cluster.roster.clients()) {
        Workload const* const workload = simulated_workload_of(client, cluster);
        if (workload == nullptr)
            continue;
        bool const is_exposed =
            faults.may_affect(request_of_client(client, workload->producer_id(), cluster)) ||
            faults.may_affect(request_of_client(client, workload->consumer_id(), cluster)) ||
            std::ranges::contains(deaf_clients_, client, &std::pair<NodeId, sim::Peer>::first);
        engine.network().refuse_parking(client, is_exposed);
        is_active_ = is_active_ || is_exposed;
    }
}

void ClientMessageFilter::step(Engine& engine, RequestFaults& faults, Situation const& cluster)
{
    if (revision_ != faults.revision())
        select_clients(engine, faults, cluster);
    if (!is_active_)
        return engine.step();
    std::size_t ended = 0;
    engine.step_with_filter([&](Process& receiver, Env const& env, sim::NetworkInput const& input,
                                Message const* message, Out& out) {
        if (message != nullptr)
            return Delivery{*this, faults, cluster, input, out}.drops(receiver, env, *message);
        if (input.kind == sim::NetworkInput::Kind::connected ||
            input.kind == sim::NetworkInput::Kind::disconnected)
            ended += deaf_clients_.erase({input.to, input.peer});
        return false;
    });
    ended += std::erase_if(deaf_servers_, [&](auto const& deaf) {
        return !engine.network().is_open(deaf.first, deaf.second);
    });
    if (ended != 0)
        select_clients(engine, faults, cluster);
}

}  // namespace odradek::kafka
