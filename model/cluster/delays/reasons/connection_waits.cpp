// Waits between a client and a broker: metadata, connections, quotas and responses.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/actions/sequencer.h"
#include "model/cluster/delays/reasons/inspector.h"
#include "model/cluster/faults/link_faults.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/process.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::delays {

// A healthy broker responds sooner, unless the request asks it to wait.
constexpr sim::Duration overdue_response{1'000'000'000};

static Limit response_timeout(ClientConfig const& config, bool awaits_api_versions)
{
    if (awaits_api_versions && config.api_versions_timeout < config.request_timeout)
        return {"api.version.request.timeout.ms", config.api_versions_timeout};
    return {config.key("request.timeout.ms"), config.request_timeout};
}

NodeId node_of(std::uint32_t client, Situation const& cluster)
{
    return cluster.roster.plans()[cluster.names.process_of(client)].node;
}

Workload const& workload_of(std::uint32_t client, Situation const& cluster)
{
    return cluster.workload(cluster.roster.plans()[cluster.names.process_of(client)]);
}

sim::Instant Inspector::clock_of(NodeId node) const
{
    return cluster_.engine.clock(cluster_.engine.host_of(node)).monotonic(now_);
}

bool Inspector::connected(NodeId a, NodeId b) const
{
    return a == b ||
           cached(connections_, {a, b}, [&] { return links_.connects(cluster_.engine, a, b); });
}

bool Inspector::is_copying_replicas() const
{
    if (!is_copying_replicas_) {
        is_copying_replicas_ = false;
        image_.for_each_partition([&](TopicPartition, PartitionRegistration const& state) {
            for (BrokerId const broker : state.replicas)
                if (auto const node = cluster_.roster.broker_node(broker);
                    node && std::ranges::count(state.isr, broker) == 0 &&
                    outage_of(*node) == nullptr)
                    is_copying_replicas_ = true;
        });
    }
    return *is_copying_replicas_;
}

// The client can be a follower.
Obstacle Inspector::full_network(NodeId client, NodeId broker) const
{
    using Stage = sim::Transit::Stage;
    sim::Transit const transit = cluster_.engine.network().transit(now_, client, broker);
    auto const limit = static_cast<std::int64_t>(transit.limit);
    NodeId const owner = transit.belongs_to_server ? broker : client;
    if (transit.stage == Stage::send_buffer || transit.stage == Stage::receive_buffer)
        return Reason{
            WaitKind::network,
            fmt::format("the TCP window allowed only {} per round trip", byte_text(limit)),
            {fmt::format("{}{}.buffer.bytes",
                         transit.belongs_to_server           ? "socket."
                         : cluster_.roster.is_broker(client) ? "replica.socket."
                                                             : "",
                         transit.stage == Stage::send_buffer ? "send" : "receive"),
             ""}};
    if (transit.stage != Stage::link && transit.stage != Stage::card)
        return std::nullopt;
    std::string detail = fmt::format("{} was full at {}/s",
                                     transit.stage == Stage::link
                                         ? fmt::format("the link between {} and {}",
                                                       cluster_.name(client), cluster_.name(broker))
                                         : "the network card of " + cluster_.name(owner),
                                     byte_text(limit));
    return Reason{WaitKind::network, std::move(detail)};
}

Obstacle Inspector::congestion(NodeId client, NodeId broker) const
{
    Obstacle found = full_network(client, broker);
    if (!found || !found->limit.key.empty())
        return found;
    bool const belongs_to_server =
        cluster_.engine.network().transit(now_, client, broker).belongs_to_server;
    if (cluster_.roster.is_broker(belongs_to_server ? broker : client) && is_copying_replicas())
        return Reason{WaitKind::network,
                      found->detail + ", while moved or lagging replicas were copied",
                      {"leader.replication.throttled.rate", ""}};
    return found;
}

Obstacle Inspector::slowdown(NodeId peer, NodeId broker) const
{
    Engine const& engine = cluster_.engine;
    if (engine.disk(engine.host_of(broker)).is_stalled())
        return Reason{WaitKind::broker,
                      fmt::format("the disk of {} was stalled", cluster_.name(broker))};
    if (Obstacle full = congestion(peer, broker))
        return full;
    if (links_.degrades(engine.host_of(peer), engine.host_of(broker)))
        return Reason{WaitKind::network, fmt::format("the link between {} and {} was slow or lossy",
                                                     cluster_.name(peer), cluster_.name(broker))};
    for (ActiveFault const& fault : steps_.active_faults)
        if (std::ranges::count(fault.impact.touched, broker) != 0 &&
            std::ranges::any_of(fault.undo, [](Undo const& undo) {
                return std::holds_alternative<DiskFault>(undo);
            }))
            return Reason{WaitKind::broker,
                          fmt::format("the disk of {} was slow or faulty", cluster_.name(broker))};
    return std::nullopt;
}

Obstacle Inspector::path_obstacle(NodeId client, NodeId broker) const
{
    if (!connected(client, broker))
        return Reason{
            WaitKind::network,
            fmt::format("{} could not reach {}", cluster_.name(client), cluster_.name(broker)),
            reaches_controller(broker) ? Limit{} : broker_session()};
    auto const throttle = recent_.throttles.find({client, broker});
    if (throttle == recent_.throttles.end() || throttle->second.until <= now_)
        return std::nullopt;
    std::size_t const clients =
        recent_.throttled_clients.at({throttle->second.quota, cluster_.roster.broker_id(broker)})
            .size();
    return Reason{WaitKind::quota,
                  fmt::format("throttled by the quota of {}{}", throttle->second.quota,
                              clients > 1 ? ", which several clients share" : ""),
                  throttle->second.limit};
}

Obstacle Inspector::connection_obstacle(Connections const& from, NodeId broker) const
{
    if (Obstacle found = path_obstacle(from.client, broker))
        return found;
    if (from.network.open(broker))
        return std::nullopt;
    if (from.network.checking(broker))
        return response_wait(from, broker);
    if (!from.network.connecting(broker))
        return Reason{WaitKind::backoff,
                      "backoff before reconnecting",
                      {"reconnect.backoff.max.ms", from.config.reconnect_backoff_max}};
    return slowdown(from.client, broker)
        .value_or(Reason{
            WaitKind::network,
            "connecting to " + cluster_.name(broker),
            {"socket.connection.setup.timeout.ms", from.config.socket_connection_setup_timeout}});
}

Reason Inspector::response_wait(Connections const& from, NodeId broker) const
{
    if (Obstacle slow = slowdown(from.client, broker))
        return *std::move(slow);
    using Stage = sim::Transit::Stage;
    Stage const stage = cluster_.engine.network().transit(now_, from.client, broker).stage;
    // Only a producer without idempotence can exceed the Java client's default of 5.
    if (from.network.in_flight(broker) > 5 &&
        (stage == Stage::at_server || stage == Stage::on_wire))
        return {WaitKind::batch,
                "requests queued up, because a broker takes one per connection at a time; a "
                "longer linger.ms or larger batches need fewer",
                {"batch.size", ""}};
    if (stage == Stage::at_server)
        return {WaitKind::broker, cluster_.name(broker) + " was still handling a request"};
    if (stage == Stage::on_wire ||
        (from.network.in_flight(broker) == 0 && !from.network.checking(broker)))
        return {WaitKind::request, "a round trip to " + cluster_.name(broker) + " was in progress"};
    return {WaitKind::request,
            fmt::format("{} got no response from {}{}", cluster_.name(from.client),
                        cluster_.name(broker),
                        stage == Stage::retransmission ? " before TCP's next retransmission" : ""),
            response_timeout(from.config, from.network.checking(broker))};
}

// Another broker could serve the client, which notices that only after a timeout.
Reason Inspector::abandoned_peer_wait(Connections const& from, NodeId broker) const
{
    char const* outage = connected(from.client, broker) ? outage_of(broker) : "unreachable";
    if (outage == nullptr && cluster_.controllers().has_working_controller() &&
        !reaches_controller(broker))
        outage = "cut off from the cluster's metadata";
    std::string const peer =
        cluster_.name(broker) + (outage != nullptr ? fmt::format(", which was {}", outage) : "");
    if (from.network.connecting(broker) && !from.network.checking(broker))
        return {
            WaitKind::network,
            "connecting to " + peer,
            {"socket.connection.setup.timeout.ms", from.config.socket_connection_setup_timeout}};
    return {WaitKind::request, cluster_.name(from.client) + " got no response from " + peer,
            response_timeout(from.config, from.network.checking(broker))};
}

// For a request that any broker can answer.
Obstacle Inspector::lookup_obstacle(Connections const& from) const
{
    auto const* const producer = cluster_.engine.process(from.client).as<Producer>();
    bool const is_producer = producer != nullptr && &producer->sender().network() == &from.network;
    return cached(lookups_, {from.client, is_producer}, [&] { return find_lookup_obstacle(from); });
}

Obstacle Inspector::find_lookup_obstacle(Connections const& from) const
{
    std::vector<NodeId> const& brokers = cluster_.roster.brokers();
    auto const is_available = [&](NodeId node) {
        return outage_of(node) == nullptr && connected(from.client, node);
    };
    if (std::ranges::none_of(brokers, is_available))
        return steps_.applied.empty()
                   ? Reason{WaitKind::startup, "no broker was ready"}
                   : Reason{WaitKind::network,
                            cluster_.name(from.client) + " could not reach any broker"};
    if (auto const client = cluster_.roster.client_number(from.client)) {
        auto const& bootstrap = workload_of(*client, cluster_).bootstrap;
        if (!bootstrap.empty() && std::ranges::none_of(bootstrap, [&](std::int32_t id) {
                return is_available(*cluster_.roster.broker_node(BrokerId{id}));
            }))
            return Reason{WaitKind::metadata,
                          cluster_.name(from.client) + " could reach no bootstrap server",
                          {"bootstrap", ""}};
    }
    for (NodeId const node : brokers) {
        std::optional<sim::Instant> const since = from.network.connecting(node)
                                                      ? from.network.last_attempt(node)
                                                      : from.network.oldest_request(node);
        if (!since)
            continue;
        if (!is_available(node))
            return abandoned_peer_wait(from, node);
        if (Obstacle slow = slowdown(from.client, node))
            return slow;
        if (clock_of(from.client) - *since >= overdue_response)
            return path_obstacle(from.client, node).value_or(abandoned_peer_wait(from, node));
    }
    return std::nullopt;
}

// Returns nullopt if the client has a usable connection to a serving leader.
Obstacle Inspector::route_obstacle(Connections const& from, Metadata const& metadata,
                                   TopicPartition id) const
{
    if (Obstacle found = leader_obstacle(id))
        return found;
    NodeId const leader = *leader_of(id);
    if (Obstacle found = path_obstacle(from.client, leader))
        return found;
    NodeId const* const assumed = metadata.view().leader_node(id);
    if (assumed != nullptr && *assumed == leader) {
        // A client sends nothing else while a metadata request is due.
        if (metadata.update_due(clock_of(from.client)) && from.network.in_flight(leader) == 0)
            if (Obstacle found = lookup_obstacle(from))
                return found;
        return connection_obstacle(from, leader);
    }
    if (assumed != nullptr && !metadata.update_wanted() && outage_of(*assumed) == nullptr &&
        connected(from.client, *assumed))
        return Reason{
            WaitKind::metadata,
            "the client still used the former leader, " + cluster_.name(*assumed),
            from.network.oldest_request(*assumed).value_or(sim::Instant::never()) <
                    clock_of(from.client) - overdue_response
                ? Limit{from.config.key("request.timeout.ms"), from.config.request_timeout}
                : Limit{from.config.key("metadata.max.age.ms"), from.config.metadata_max_age}};
    if (std::ranges::all_of(metadata.view().nodes(),
                            [&](NodeId node) { return outage_of(node) != nullptr; }) &&
        !lookup_obstacle(from))
        return Reason{WaitKind::metadata,
                      "all brokers that the client knew of were unavailable",
                      {"metadata.recovery.strategy", ""}};
    return lookup_obstacle(from).value_or(Reason{WaitKind::metadata,
                                                 "the client did not know the new leader yet",
                                                 backoff_limit(from.config)});
}

Limit backoff_limit(ClientConfig const& config)
{
    return config.retry_backoff_max > config.retry_backoff
               ? Limit{"retry.backoff.max.ms", config.retry_backoff_max}
               : Limit{"retry.backoff.ms", config.retry_backoff};
}

}  // namespace odradek::kafka::delays
