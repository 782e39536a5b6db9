#include "model/client/producer/sender.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/transactions.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/transactions.h"
#include "model/client/librdkafka_brokers.h"
#include "model/client/librdkafka_requests.h"
#include "model/client/producer/batch_expiry.h"

namespace odradek::kafka {

using words::ProducerIdNews;

namespace {

NetworkClient::Config network_config(ProducerConfig const& config, Channel channel)
{
    return {.channel = channel,
            .reconnect_backoff = config.reconnect_backoff,
            .reconnect_backoff_max = config.reconnect_backoff_max,
            .connection_setup_timeout = config.socket_connection_setup_timeout,
            .connection_setup_timeout_max = config.socket_connection_setup_timeout_max,
            .request_timeout = config.request_timeout,
            .max_in_flight = config.max_in_flight_requests_per_connection,
            .max_idle = config.patience.connections_max_idle,
            .check_timeout = config.api_versions_timeout,
            .socket_capacity = config.librdkafka.socket_capacity};
}

Metadata::Config metadata_config(std::uint32_t client, ProducerConfig const& config)
{
    return {.client = client,
            .timer = TimerKind::producer_metadata,
            .retry_backoff = config.retry_backoff,
            .retry_backoff_max = config.retry_backoff_max,
            .max_age = config.metadata_max_age,
            .rebootstrap = config.patience.rebootstraps,
            .rebootstrap_trigger = config.patience.rebootstrap_trigger,
            // librdkafka has only the first transaction protocol, whatever the cluster offers.
            .wants_features = !config.transactional_id.empty() && !config.is_librdkafka,
            .creates = config.creates};
}

// librdkafka has a fixed timer (rd_kafka_idemp_pid_timer_restart).
Duration producer_id_backoff(ProducerConfig const& config)
{
    return config.is_librdkafka ? librdkafka::producer_id_interval : config.retry_backoff;
}

}  // namespace

Sender::Sender(std::uint32_t client, ProducerConfig const& config,
               std::vector<std::string> const& topics, std::vector<NodeId> const& bootstrap,
               ChosenPartitioner const& chooses, ProtocolSwitches const& switches, Channel channel)
    : idempotent_(config.enable_idempotence),
      split_again_in_halves_(switches[rule::split_again_in_halves]),
      has_availability_timeout_(config.partitioner_availability_timeout > Duration{}),
      network_(network_config(config, channel)),
      metadata_(metadata_config(client, config), topics, bootstrap),
      accumulator_(config, topics.size(), chooses)
{
    sequences_.set_bump_only_when_next(switches[rule::bump_only_when_next]);
    sequences_.set_bump_waits_for_earlier(proposed_fix(switches[rule::bump_waits_for_earlier]));
    if (config.transactional_id.empty())
        return;
    transactions_.emplace(TransactionManager::Config{
        config.transactional_id, config.transaction_timeout, config.retry_backoff,
        switches[rule::expired_batch_aborts], switches[rule::failed_batch_bumps_epoch],
        switches[rule::unmapped_id_is_fatal] && !config.is_librdkafka,
        switches[rule::exact_offset_errors] || config.is_librdkafka, config.is_librdkafka});
    sequences_.set_transactional(true);
}

Sender::Leader const& Sender::leader_of(Accumulator::Queue const& queue) const
{
    auto const number = static_cast<std::size_t>(&queue - accumulator_.queues().data());
    while (leaders_.size() <= number)
        leaders_.add();
    Leader& leader = leaders_[number];
    ClusterView const& view = metadata_.view();
    if (std::uint32_t const changes = view.changes() + accumulator_.learnt();
        leader.known != changes) {
        NodeId const* const node = view.leader_node(queue.partition);
        leader = {view.partition(queue.partition).leader_epoch,
                  node != nullptr ? std::optional(*node) : std::nullopt, changes};
    }
    return leader;
}

bool Sender::reachable(Env const& env, Accumulator::Queue const& queue) const
{
    if (queue.muted)
        return false;
    std::optional<NodeId> const leader = leader_of(queue).node;
    return leader && (has_availability_timeout_ || network_.ready(*leader) ||
                      network_.can_connect(env, *leader));
}

// -- A round ------------------------------------------------------------------------------------
bool Sender::run(Turn const& at)
{
    if (transactions_) {
        if (ask_coordinator(at))
            return false;
        if (!sequences_.has_producer_id())
            return expire(at);  // Records of send() calls before initTransactions().
    } else if (idempotent_ && !has_producer_id(at)) {
        return at.config.is_librdkafka && expire(at);
    }
    if (at.config.is_librdkafka)
        expire(at);  // An expiry can close a connection, so it must not follow the drain.
    find_ready(at);
    metadata_.maybe_update(at.env, network_, at.out);
    bool const metadata_first = !at.config.is_librdkafka && metadata_.update_due(at.env.now);
    std::vector<NodeId> const& nodes = round_.nodes;
    std::vector<std::vector<BatchId>>& requests = round_.requests;
    if (requests.size() < nodes.size())
        requests.resize(nodes.size());
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        requests[i].clear();
        bool const ready = network_.make_ready(at.env, nodes[i], at.out) && !metadata_first;
        accumulator_.node_seen(nodes[i], at.env.now, ready);
        if (ready && at.config.is_librdkafka)
            drain_one_partition(at, nodes[i], requests[i]);
        else if (ready)
            drain(at, nodes[i], led_by(nodes[i]), requests[i]);
    }
    // As in Kafka a batch may be drained and expire in the same round (after a long pause): it is
    // sent although its records have failed.
    bool again = expire(at);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (requests[i].empty())
            continue;
        send(at, nodes[i], requests[i]);
        again = true;
    }
    return again;
}

// RecordAccumulator.ready
void Sender::find_ready(Turn const& at)
{
    std::vector<NodeId>& nodes = round_.nodes;
    nodes.clear();
    bool const hurry = hurries(at.hurries);
    accumulator_.for_each_waiting([&](Accumulator::Queue const& queue) {
        ProducerBatch& first = accumulator_.pool()[queue.batches.front()];
        Leader const& leader = leader_of(queue);
        if (!at.config.is_librdkafka)
            first.learn_leader_epoch(leader.epoch);
        else if (leader.node)
            refresh_if_down(metadata_, network_, *leader.node);
        if (!leader.node) {
            if (!metadata_.update_wanted())
                at.out.note(words::LeaderNotKnown{named(at, queue)});
            metadata_.request_update();
            return;
        }
        bool const is_already_listed = !nodes.empty() && nodes.back() == *leader.node;
        if (!is_already_listed && !queue.muted && accumulator_.ready_at(queue, hurry) <= at.env.now)
            nodes.push_back(*leader.node);
    });
    if (nodes.size() < 2)
        return;
    std::sort(nodes.begin(), nodes.end());
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
}

std::vector<std::uint32_t> const& Sender::led_by(NodeId node)
{
    ClusterView const& view = metadata_.view();
    std::vector<std::vector<std::uint32_t>>& led = round_.led;
    if (std::uint32_t const changes = view.changes() + accumulator_.learnt();
        std::exchange(led_known_, changes) != changes) {
        for (std::vector<std::uint32_t>& queues : led)
            queues.clear();
        for (std::uint32_t i = 0; i < accumulator_.queues().size(); ++i)
            if (NodeId const* leader = view.leader_node(accumulator_.queues()[i].partition)) {
                if (led.size() <= leader->value)
                    led.resize(leader->value + std::size_t{1});
                led[leader->value].push_back(i);
            }
    }
    if (led.size() <= node.value)
        led.resize(node.value + std::size_t{1});
    return led[node.value];
}

// RecordAccumulator.drainBatchesForOneNode: one batch of each partition that the node leads,
// round-robin from where the last request ended.
void Sender::drain(Turn const& at, NodeId node, std::vector<std::uint32_t> const& led,
                   std::vector<BatchId>& drained)
{
    BatchPool& pool = accumulator_.pool();
    if (led.empty())
        return;
    auto from = std::find_if(drain_from_.begin(), drain_from_.end(),
                             [&](auto const& known) { return known.first == node; });
    if (from == drain_from_.end())
        from = drain_from_.insert(drain_from_.end(), {node, 0});

    // Visit only the queues that may have a batch, wrapping around once.
    std::vector<std::uint32_t> const& listed = accumulator_.listed();
    std::size_t const start = from->second % led.size();
    auto next = std::lower_bound(listed.begin(), listed.end(), led[start]);
    std::int64_t size = 0;
    for (std::size_t seen = 0; seen < listed.size(); ++seen, ++next) {
        if (next == listed.end())
            next = listed.begin();
        Accumulator::Queue& queue = accumulator_.queues()[*next];
        if (queue.muted || queue.batches.empty() || leader_of(queue).node != node)
            continue;
        ProducerBatch& first = pool[queue.batches.front()];
        first.learn_leader_epoch(leader_of(queue).epoch);
        bool const backing_off = first.attempts > 0 && !first.leader_changed() &&
                                 at.env.now < first.last_attempt + first.backoff;
        if (backing_off)
            continue;
        if ((!drained.empty() && size + first.size_bytes > at.config.max_request_size) ||
            (idempotent_ && !may_drain(*next, first))) {
            from->second = static_cast<std::size_t>(
                std::lower_bound(led.begin(), led.end(), *next) - led.begin());
            return;
        }
        drained.push_back(take_first_batch(at, *next));
        size += first.size_bytes;
        if (at.config.max_in_flight_requests_per_connection == 1)
            queue.muted = true;  // max.in.flight=1 promises order: one batch at a time.
    }
    from->second = (start == 0 ? led.size() : start) - 1;
}

BatchId Sender::take_first_batch(Turn const& at, std::uint32_t number)
{
    Accumulator::Queue& queue = accumulator_.queues()[number];
    BatchId const id = queue.batches.front();
    ProducerBatch& first = accumulator_.pool()[id];
    queue.batches.pop_front();
    accumulator_.close(first);
    if (idempotent_)
        sequences_.drained(accumulator_.pool(), id);
    ++first.requests;
    // Report a batch at its first send, and again only if its topic has been recreated.
    if (first.said != queue.partition.topic) {
        first.said = queue.partition.topic;
        auto const age = [&](std::int32_t index) {
            return at.env.now - at.arrivals.due_of(first.number(index), first.arrivals);
        };
        at.out.observe(RecordsSent{at.client, queue.partition, first.freeze(at.client), age(0),
                                   age(first.records - 1), at.env.now - first.created});
    }
    return id;
}

bool Sender::may_drain(std::uint32_t queue, ProducerBatch const& first) const
{
    if (transactions_ && !transactions_->may_send_to(accumulator_.queues()[queue].partition))
        return false;
    return sequences_.may_drain(queue, accumulator_.pool(), first);
}

void Sender::send(Turn const& at, NodeId node, std::vector<BatchId> const& batches)
{
    BatchPool& pool = accumulator_.pool();
    ProduceRequest request;
    request.acks = static_cast<std::int16_t>(at.config.acks);
    request.timeout =
        at.config.is_librdkafka ? at.config.librdkafka.ack_timeout : at.config.request_timeout;
    if (transactions_) {
        request.transactional_id.value = transactions_->transactional_id();
        request.adds_partitions.value = !transactions_->adds_partitions_itself();
    }
    request.partitions.reserve(batches.size());
    std::uint64_t bytes = 0;
    for (BatchId const id : batches) {
        ProducerBatch& batch = pool[id];
        bytes += batch.size_bytes;
        request.partitions.push_back(
            {accumulator_.queues()[batch.queue].partition, batch.freeze(at.client)});
    }
    ++at.statistics.produce_requests;
    if (at.config.acks == Acks::none) {
        // acks=0 has no response, so a batch succeeds once it is written to the connection.
        network_.send_and_forget(at.env, node, std::move(request), at.out);
        for (BatchId const id : batches) {
            accumulator_.queues()[pool[id].queue].muted = false;
            --pool[id].requests;
            succeed(at, id, no_offset);
        }
        return;
    }
    requests_.send(network_, at.env, node, std::move(request), asked::Produce{batches, node},
                   at.out, produce_timeout(at.env.now, at.config), bytes);
}

// Fails the batches older than delivery.timeout.ms, whether queued or in flight.
bool Sender::expire(Turn const& at)
{
    bool any = false;
    // librdkafka fails the queued records of a topic that it has found missing.
    for (std::size_t i = 0; at.config.is_librdkafka && i < accumulator_.listed().size(); ++i)
        for (Accumulator::Queue const& queue = accumulator_.queues()[accumulator_.listed()[i]];
             !accumulator_.knows(queue.topic) && !queue.batches.empty(); any = true) {
            BatchId const id = queue.batches.front();
            accumulator_.withdraw(id);
            fail(at, id, Error::unknown_topic_or_partition, true);
        }
    while (std::optional<BatchId> const id = accumulator_.oldest()) {
        ProducerBatch& batch = accumulator_.pool()[*id];
        if (at.env.now < expiry_of(batch, at.config))
            break;
        any = true;
        // A batch that is not queued is in flight, so the broker may still append it.
        bool const is_in_flight = !accumulator_.withdraw(*id);
        if (is_in_flight)
            batch.maybe_kept = true;
        at.out.note(words::BatchExpires{named(at, accumulator_.queues()[batch.queue]),
                                        batch.records, batch.said != TopicId{0}, batch.maybe_kept});
        bool const ends_request = is_in_flight && at.config.is_librdkafka;
        // librdkafka bumps its epoch, and retries the later batches with new sequence numbers,
        // even if the leader already has them (rd_kafka_idemp_drain_epoch_bump).
        bool const bumps_epoch = at.config.is_librdkafka && !transactions_;
        if (idempotent_ && !bumps_epoch && (batch.retried || ends_request))
            sequences_.unresolved(batch);
        fail(at, *id, Error::request_timed_out, bumps_epoch, true);
        if (ends_request)
            time_out_request(at, *id);
    }
    return any;
}

// -- Producer ID --------------------------------------------------------------------------------
// An idempotent producer sends nothing before it has a producer ID (KIP-98). This function also
// resolves sequences and bumps the epoch (KIP-360).
bool Sender::has_producer_id(Turn const& at)
{
    sequences_.resolve();
    if (sequences_.bump(accumulator_.pool()))
        at.out.note(ProducerIdNews{sequences_.has_producer_id() ? ProducerIdNews::Kind::bumped
                                                                : ProducerIdNews::Kind::used_up,
                                   sequences_.producer_id(), sequences_.producer_epoch()});
    if (sequences_.has_producer_id())
        return true;
    if (producer_id_asked_ || at.env.now < producer_id_retry_at_ ||
        metadata_.update_due(at.env.now) || (at.config.is_librdkafka && metadata_.updates() == 0))
        return false;
    std::optional<NodeId> const node = metadata_.least_loaded(at.env, network_);
    if (!node || !network_.make_ready(at.env, *node, at.out))
        return false;
    requests_.send(network_, at.env, *node, InitProducerIdRequest{}, asked::InitProducerId{},
                   at.out);
    producer_id_asked_ = true;
    return false;
}

void Sender::on_producer_id(Turn const& at, InitProducerIdResponse const& response)
{
    producer_id_asked_ = false;
    if (response.error == Error::none) {
        sequences_.set_producer_id(accumulator_.pool(), response.producer_id,
                                   response.producer_epoch);
        at.out.note(ProducerIdNews{ProducerIdNews::Kind::given, response.producer_id,
                                   response.producer_epoch});
        at.out.observe(
            ProducerIdAllocated{at.client, response.producer_id, response.producer_epoch});
    } else if (is_retriable(response.error)) {
        at.out.note(ProducerIdNews{.kind = ProducerIdNews::Kind::refused, .error = response.error});
        producer_id_retry_at_ = at.env.now + producer_id_backoff(at.config);
    } else {
        abort(at, response.error);
    }
}

// -- Responses ----------------------------------------------------------------------------------
// Dispatches responses and lost requests.
struct Sender::Answers {
    Sender& sender;
    Turn const& at;

    void answered(Metadata::Asked, MetadataResponse const& answer) const
    {
        if (!at.config.is_librdkafka)
            return sender.metadata_.on_response(at.env, answer, at.out);
        // Each response triggers rd_kafka_idemp_pid_fsm(). The first is from a bootstrap
        // connection, which it does not use, so that one only restarts the timer.
        sender.producer_id_retry_at_ =
            at.env.now +
            (sender.metadata_.updates() == 0 ? producer_id_backoff(at.config) : Duration{});
        for (NodeId const node : update_brokers(sender.metadata_, at.env, answer, at.out))
            sender.drop_connection(at, node, Error::network_exception);
    }
    void lost(Metadata::Asked, Error) const {}

    void answered(asked::Produce const& asked, ProduceResponse const& answer) const
    {
        sender.on_produce_response(at, asked.batches, answer);
    }
    void lost(asked::Produce const& asked, Error error) const
    {
        sender.on_produce_lost(at, asked.batches, error);
    }

    void answered(asked::InitProducerId, InitProducerIdResponse const& answer) const
    {
        sender.on_producer_id(at, answer);
    }
    void lost(asked::InitProducerId, Error) const
    {
        sender.producer_id_asked_ = false;
        sender.producer_id_retry_at_ = at.env.now + producer_id_backoff(at.config);
    }

    void answered(asked::TransactionRequest, Message const& answer) const
    {
        sender.on_transaction_response(at, answer);
    }
    void lost(asked::TransactionRequest, Error) const { sender.transactions_->on_lost(); }

    void disconnected(NetworkClient::Lost const& gone) const
    {
        bool asked_metadata = false;
        for (NetworkClient::Request const& request : gone.requests) {
            asked_metadata = asked_metadata || request.cookie == Metadata::cookie;
            sender.requests_.lose(request.cookie, gone.error(), *this);
        }
        if (sender.transactions_)
            sender.transactions_->on_node_lost(gone.node);
        sender.metadata_.on_disconnected(at.env, asked_metadata);
    }
};

void Sender::drop_connection(Turn const& at, NodeId node, Error error)
{
    if (!network_.open(node) && !network_.connecting(node))
        return;
    NetworkClient::Lost lost = network_.disconnect(at.env, node, at.out);
    lost.timed_out = error == Error::request_timed_out;
    Answers{*this, at}.disconnected(lost);
}

bool Sender::on_channel(Turn const& at, ChannelEvent const& event)
{
    return network_.check_reconnection(at.env, event, at.out) ||
           requests_.on_event(network_, at.env, event, at.out, Answers{*this, at});
}

// -- Transaction coordinator --------------------------------------------------------------------
void Sender::look_for_gaps()
{
    if (sequences_.take_gap())
        transactions_->abort_for_gap();
}

// Only one coordinator request is in flight at a time, and no data is sent meanwhile.
bool Sender::ask_coordinator(Turn const& at)
{
    TransactionManager& manager = *transactions_;
    if (manager.state() == TransactionManager::State::fatal_error)
        return true;
    sequences_.resolve();
    look_for_gaps();
    if (manager.in_flight())
        return true;
    for (ClusterView::Topic const& topic : metadata_.view().topics())
        if (topic.former != TopicId{0})
            manager.replace_topic(topic.former, topic.id, topic.partitions.size());
    if (manager.state() == TransactionManager::State::abortable_error ||
        manager.state() == TransactionManager::State::aborting)
        abort_undrained(at);
    if (manager.idle(accumulator_.incomplete() != 0)) {
        if (manager.take_ended_locally())
            at.application.on_transaction_ended(at.out);
        return false;
    }
    if (metadata_.update_due(at.env.now))
        return true;
    std::optional<TransactionManager::Turn> turn =
        manager.next(at.env, sequences_.producer_id(), sequences_.producer_epoch());
    if (!turn)
        return true;  // The manager is backing off.
    std::optional<NodeId> const node =
        turn->to ? turn->to : metadata_.least_loaded(at.env, network_);
    if (!node || !network_.make_ready(at.env, *node, at.out))
        return true;
    requests_.send(network_, at.env, *node, std::move(turn->request), asked::TransactionRequest{},
                   at.out);
    manager.sent();
    return true;
}

void Sender::on_transaction_response(Turn const& at, Message const& message)
{
    TransactionManager::Changed const changed = transactions_->on_response(message, at.out);
    if (changed.producer_id) {
        sequences_.begin_anew(changed.id, changed.epoch);
        if (changed.initialized) {
            at.out.note(ProducerIdNews{ProducerIdNews::Kind::given, changed.id, changed.epoch,
                                       at.config.transactional_id});
            at.out.observe(TransactionalProducerReady{at.client, at.config.transactional_id,
                                                      changed.id, changed.epoch});
        }
    }
    if (changed.ended)
        at.application.on_transaction_ended(at.out);
}

// RecordAccumulator.abortUndrainedBatches: fails the batches that were never sent.
void Sender::abort_undrained(Turn const& at)
{
    Error const cause = transactions_->last_error();
    for (Accumulator::Queue& queue : accumulator_.queues()) {
        std::vector<BatchId> unsent;
        for (BatchId const id : queue.batches)
            if (!accumulator_.pool()[id].has_sequence())
                unsent.push_back(id);
        for (BatchId const id : unsent) {
            accumulator_.withdraw(id);
            report_failure(at, id, cause == Error::none ? Error::transaction_aborted : cause);
        }
    }
}

}  // namespace odradek::kafka
