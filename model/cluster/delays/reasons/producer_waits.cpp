// Waits inside a producer, and for the response to its requests.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/delays/reasons/inspector.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/process.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/replica/partition.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka::delays {

Reason linger_wait(ProducerConfig const& config)
{
    return {WaitKind::batch, "the batch waited to be sent", {"linger.ms", config.linger}};
}

Producer const* Inspector::producer_of(std::uint32_t client) const
{
    return cluster_.engine.process(node_of(client, cluster_)).as<Producer>();
}

Inspector::Connections Inspector::producer_connections(std::uint32_t client) const
{
    Producer const& producer = *producer_of(client);
    return {node_of(client, cluster_), producer.sender().network(), producer.config()};
}

Obstacle Inspector::transaction_obstacle(std::uint32_t client) const
{
    Sender const& sender = producer_of(client)->sender();
    TransactionManager const* const manager = sender.transactions();
    if (manager == nullptr || (manager->takes_records() && !manager->has_request()))
        return std::nullopt;
    if (manager->state() == TransactionManager::State::fatal_error)
        return Reason{WaitKind::client,
                      fmt::format("{} had failed with {}", cluster_.names.client(client),
                                  to_string(manager->last_error()))};
    if (manager->sending_offsets())
        if (Obstacle found = coordinator_obstacle(consumer_offsets_topic_name,
                                                  group_id_of(workload_of(client, cluster_))))
            return found;
    if (Obstacle found =
            coordinator_obstacle(transaction_state_topic_name, manager->transactional_id()))
        return found;
    Connections const from = producer_connections(client);
    NodeId const coordinator = *leader_of(
        *internal_partition_in(image_, transaction_state_topic_name, manager->transactional_id()));
    if (Obstacle found = path_obstacle(from.client, coordinator))
        return found;
    if (Obstacle found = marker_obstacle(manager->transactional_id()))
        return found;
    if (!manager->in_flight() && manager->retry_at() > clock_of(from.client))
        return Reason{
            WaitKind::backoff,
            "backoff before a transaction request was retried, as after CONCURRENT_TRANSACTIONS",
            {"retry.backoff.ms", from.config.retry_backoff}};
    return lookup_obstacle(from).value_or(
        Reason{WaitKind::commit, "a call to the transaction coordinator was in progress"});
}

// A transaction ends only when all of its partitions have replicated their marker.
Obstacle Inspector::marker_obstacle(std::string const& transactional_id) const
{
    auto const known = recent_.transactions.find(transactional_id);
    if (known == recent_.transactions.end() || !known->second.is_ending)
        return std::nullopt;
    for (TopicPartition const id : known->second.partitions)
        if (Obstacle found = exists(id) ? replication_obstacle(id) : std::nullopt)
            return Reason{WaitKind::transaction, "a transaction could not end: " + found->detail,
                          found->limit};
    return std::nullopt;
}

Obstacle Inspector::send_obstacle(std::uint32_t client) const
{
    Connections const from = producer_connections(client);
    if (char const* const outage = outage_of(from.client))
        return Reason{WaitKind::client,
                      fmt::format("{} was {}", cluster_.name(from.client), outage)};
    Producer const& producer = *producer_of(client);
    Sender const& sender = producer.sender();
    if (auto const call = producer.blocked_send()) {
        if (call->for_memory && producer.config().is_librdkafka)
            return Reason{
                WaitKind::buffer,
                "the application waited for room in the queue",
                {"queue.buffering.max.messages", producer.config().librdkafka.queue_max_messages}};
        if (ProducerBatch const* const oldest = sender.accumulator().peek_oldest();
            call->for_memory && oldest != nullptr)
            for (Reason const& wait : {output_wait(client), queue_wait(client, oldest->queue)})
                if (wait != linger_wait(producer.config()) &&
                    (wait.kind != WaitKind::request || !wait.limit.key.empty()))
                    return Reason{wait.kind, "buffer.memory was full: " + wait.detail, wait.limit};
        if (call->for_memory)
            return Reason{WaitKind::buffer,
                          "its send() or an earlier one blocked on a full buffer",
                          {"buffer.memory", producer.config().buffer_memory}};
        // max.block.ms bounds one call, but a record also waits for the calls before it.
        char const* const wait =
            producer.config().is_librdkafka ? "the record waited" : "send() blocked";
        if (!image_.topic(call->topic))
            return Reason{
                WaitKind::startup,
                fmt::format("{}, because topic {} had not been created", wait, call->topic)};
        return lookup_obstacle(from).value_or(
            Reason{WaitKind::metadata, fmt::format("{} for metadata", wait)});
    }
    if (ProducerBatch const* const awaited = sender.accumulator().peek_oldest();
        producer.awaits_result() && awaited != nullptr) {
        if (clock_of(from.client) - awaited->created < producer.config().linger + notable_delay)
            return Reason{
                WaitKind::client,
                "the application awaited each earlier send, for linger.ms and a round trip",
                {"awaitSend", "true"}};
        Reason const wait = output_wait(client);
        return Reason{wait.kind, "the application awaited an earlier send: " + wait.detail,
                      wait.limit};
    }
    if (TransactionManager const* const manager = sender.transactions())
        return !manager->takes_records() && sender.accumulator().incomplete() != 0
                   ? output_wait(client)
                   : transaction_obstacle(client);
    return producer_id_obstacle(client);
}

Obstacle Inspector::producer_id_obstacle(std::uint32_t client) const
{
    if (producer_of(client)->sender().may_send())
        return std::nullopt;
    return lookup_obstacle(producer_connections(client))
        .value_or(cluster_.controllers().has_working_controller()
                      ? Reason{WaitKind::startup, "the producer waited for its producer ID"}
                      : Reason{WaitKind::leader,
                               "no controller could allocate a producer ID",
                               {"enable.idempotence", "true"}});
}

// The wait of the oldest batch, which a flush or the end of a transaction depends on.
Reason Inspector::output_wait(std::uint32_t client) const
{
    Accumulator const& accumulator = producer_of(client)->sender().accumulator();
    if (ProducerBatch const* const batch = accumulator.peek_oldest())
        return request_wait(client, accumulator.queues()[batch->queue].partition);
    return send_obstacle(client).value_or(
        Reason{WaitKind::commit, "the application finished its output"});
}

std::map<TopicPartition, NodeId> const& Inspector::destinations(std::uint32_t client) const
{
    return cached(destinations_, client, [&] {
        std::map<TopicPartition, NodeId> found;
        Sender const& sender = producer_of(client)->sender();
        for (NodeId const broker : cluster_.roster.brokers())
            if (sender.network().in_flight(broker) != 0)
                for (TopicPartition const id : sender.partitions_in_flight(broker))
                    found.emplace(id, broker);
        return found;
    });
}

Reason const& Inspector::produce_wait(std::uint32_t client, NodeId broker) const
{
    return cached(produce_waits_, {client, broker},
                  [&] { return find_produce_wait(client, broker); });
}

// A broker answers the requests of a connection in order, so any of them can hold up the others.
Reason Inspector::find_produce_wait(std::uint32_t client, NodeId broker) const
{
    Producer const& producer = *producer_of(client);
    if (producer.config().acks == Acks::all)
        for (TopicPartition const id : producer.sender().partitions_in_flight(broker))
            if (Log const* const log = leader_log(id);
                log != nullptr && leader_of(id) == broker && log->high_watermark() < log->end())
                if (Reason wait = uncommitted_wait(id);
                    !wait.limit.key.empty() || replication_obstacle(id))
                    return wait;
    // The leader asks the coordinator before it appends a transaction's first batch (KIP-890).
    if (std::string const& id = producer.config().transactional_id; !id.empty())
        for (Obstacle const& found :
             {coordinator_obstacle(transaction_state_topic_name, id), marker_obstacle(id)})
            if (found)
                return *found;
    Reason response = response_wait(producer_connections(client), broker);
    if (response.kind == WaitKind::broker)
        for (TopicPartition const id : producer.sender().partitions_in_flight(broker))
            if (Obstacle found = forced_flush(broker, id))
                return *std::move(found);
    return response;
}

// Returns nullopt if no request in flight has a batch of this partition.
Obstacle Inspector::in_flight_wait(std::uint32_t client, TopicPartition id) const
{
    auto const destination = destinations(client).find(id);
    if (destination == destinations(client).end())
        return std::nullopt;
    NodeId const broker = destination->second;
    if (Obstacle found = leader_obstacle(id))
        return found;
    Connections const from = producer_connections(client);
    if (broker != leader_of(id))
        return abandoned_peer_wait(from, broker);
    if (Obstacle found = path_obstacle(from.client, broker))
        return found;
    return produce_wait(client, broker);
}

Reason Inspector::queue_wait(std::uint32_t client, std::uint32_t queue) const
{
    Connections const from = producer_connections(client);
    if (char const* const outage = outage_of(from.client))
        return {WaitKind::client, fmt::format("{} was {}", cluster_.name(from.client), outage)};
    ProducerConfig const& config = producer_of(client)->config();
    Sender const& sender = producer_of(client)->sender();
    Accumulator const& accumulator = sender.accumulator();
    Accumulator::Queue const& waiting = accumulator.queues()[queue];
    TopicPartition const id = waiting.partition;
    bool const is_early =
        !waiting.batches.empty() && accumulator.ready_at(waiting, false) > clock_of(from.client);
    bool const is_retry =
        !waiting.batches.empty() && accumulator.pool()[waiting.batches.front()].retried;
    if (is_early && !is_retry && !leader_obstacle(id))
        return linger_wait(config);
    TransactionManager const* const manager = sender.transactions();
    if (Obstacle found = manager == nullptr ? producer_id_obstacle(client)
                         : manager->in_flight() || !manager->may_send_to(id)
                             ? transaction_obstacle(client)
                             : std::nullopt)
        return *std::move(found);
    if (destinations(client).contains(id) && destinations(client).at(id) != leader_of(id))
        return *in_flight_wait(client, id);
    if (Obstacle found = route_obstacle(from, sender.metadata(), id))
        return *std::move(found);
    if (Obstacle found = config.acks == Acks::all ? min_isr_obstacle(id) : std::nullopt)
        return *std::move(found);
    Reason const& ahead = produce_wait(client, *leader_of(id));
    // Blame the earlier requests only if something delays them. If they take their usual time, the
    // producer's own settings (below) explain the wait.
    if ((ahead.kind != WaitKind::request && ahead.kind != WaitKind::broker) ||
        !ahead.limit.key.empty() || slowdown(from.client, *leader_of(id)))
        return ahead;
    if (is_retry)
        return {WaitKind::backoff, "backoff before a retry", backoff_limit(config)};
    if (std::cmp_less(from.network.in_flight(*leader_of(id)),
                      config.max_in_flight_requests_per_connection))
        return transaction_obstacle(client).value_or(
            waiting.batches.size() > 2 ? Reason{WaitKind::batch, "earlier batches were queued"}
                                       : ahead);
    if (waiting.batches.size() > 1)
        return {WaitKind::batch,
                fmt::format("full batches queued up behind {} in flight",
                            count_text(config.max_in_flight_requests_per_connection, "request")),
                {"batch.size", config.batch_size}};
    return {
        WaitKind::batch,
        "the batch waited for earlier requests",
        {"max.in.flight.requests.per.connection", config.max_in_flight_requests_per_connection}};
}

Reason Inspector::request_wait(std::uint32_t client, TopicPartition id) const
{
    NodeId const node = node_of(client, cluster_);
    if (char const* const outage = outage_of(node))
        return {WaitKind::client, fmt::format("{} was {}", cluster_.name(node), outage)};
    if (Producer const* const producer = producer_of(client)) {
        if (Obstacle found = in_flight_wait(client, id))
            return *std::move(found);
        Accumulator const& accumulator = producer->sender().accumulator();
        for (std::uint32_t const queue : accumulator.listed())
            if (accumulator.queues()[queue].partition == id &&
                !accumulator.queues()[queue].batches.empty())
                return queue_wait(client, queue);
    }
    // An external client, or acks=0.
    if (Obstacle const& found = replication_obstacle(id))
        return *found;
    return path_obstacle(node, *leader_of(id))
        .value_or(slowdown(node, *leader_of(id))
                      .value_or(Reason{WaitKind::request,
                                       "the request was in flight, or not yet retried"}));
}

}  // namespace odradek::kafka::delays
