// The producer's Sender drains batches to the leaders and handles the results. It also requests
// metadata and a producer ID, and talks to the transaction coordinator. run() executes a round at
// the end of every handler.
// Source: org.apache.kafka.clients.producer.internals.Sender.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/base/words/producer.h"
#include "model/client/metadata.h"
#include "model/client/producer/accumulator.h"
#include "model/client/producer/arrivals.h"
#include "model/client/producer/producer_statistics.h"
#include "model/client/producer/sequences.h"
#include "model/client/producer/transaction_manager.h"
#include "model/client/under_way.h"

namespace odradek::kafka {

namespace asked {

struct Produce {
    using Request = ProduceRequest;
    std::vector<BatchId> batches;
    NodeId node;
};
struct InitProducerId {
    using Request = InitProducerIdRequest;
};
// The transaction manager keeps the state of this request.
struct TransactionRequest {
    using Request = Message;
};

}  // namespace asked

class Sender {
public:
    // The application that calls send().
    class Application {
    public:
        virtual ~Application() = default;
        // The producer will send nothing more.
        virtual void on_fatal(Error error, Out& out) = 0;
        // The records of the batch have their outcome. The offset can be unknown.
        virtual void on_outcome(ProducerBatch const& batch, TopicPartition partition,
                                Offset base_offset, Error error) = 0;
        // The requested commit or abort has completed.
        virtual void on_transaction_ended(Out& out) = 0;
    };
    struct Turn {
        Env const& env;
        Out& out;
        std::uint32_t client;
        ProducerConfig const& config;
        std::vector<std::string> const& topics;
        Arrivals& arrivals;
        ProducerStatistics& statistics;
        Application& application;
        bool hurries;  // Ignores linger.ms, during a flush or while send() waits for memory.
    };

    // Each incarnation of the producer has a new Sender.
    Sender(std::uint32_t client, ProducerConfig const& config,
           std::vector<std::string> const& topics, std::vector<NodeId> const& bootstrap,
           ChosenPartitioner const& chooses, ProtocolSwitches const& switches,
           Channel channel = Channel::client);

    // State shared with the application.
    Accumulator& accumulator() { return accumulator_; }
    Accumulator const& accumulator() const { return accumulator_; }
    Metadata& metadata() { return metadata_; }
    Metadata const& metadata() const { return metadata_; }
    NetworkClient const& network() const { return network_; }
    std::vector<TopicPartition> partitions_in_flight(NodeId node) const;
    // Null without a transactional.id.
    TransactionManager* transactions() { return transactions_ ? &*transactions_ : nullptr; }
    TransactionManager const* transactions() const
    {
        return transactions_ ? &*transactions_ : nullptr;
    }
    // Forces the transaction to abort if a lost batch has left a gap in the sequence numbers.
    void look_for_gaps();

    void maybe_update_metadata(Env const& env, Out& out)
    {
        metadata_.maybe_update(env, network_, out);
    }
    // True when another round may find more to do.
    bool run(Turn const& at);

    // -- Scheduling
    // An idempotent producer sends nothing without a producer ID.
    bool may_send() const { return !idempotent_ || sequences_.has_producer_id(); }
    bool has_producer_id() const { return sequences_.has_producer_id(); }
    Instant asks_for_id_at() const { return producer_id_retry_at_; }
    // Whether a ready batch would have an immediate effect: a request to the leader, or an update
    // of the partitioner's availability statistics. If not, a network or metadata event must occur
    // first.
    bool reachable(Env const& env, Accumulator::Queue const& queue) const;
    // Whether to ignore linger.ms. `application` is Turn::hurries.
    bool hurries(bool application) const
    {
        return application || (transactions_ && transactions_->is_completing());
    }

    // ProducerMetadata.retainTopic: an update drops topics idle for metadata.max.idle.ms.
    bool has_forgotten(ProducerConfig const& config, Instant last_sent) const
    {
        return metadata_.has_rebootstrapped() ||
               (config.metadata_max_idle != Duration::forever() &&
                metadata_.last_update() >= last_sent + config.metadata_max_idle);
    }

    // Handles a network event. Returns false if it was ignored.
    bool on_channel(Turn const& at, ChannelEvent const& event);
    void close_connections(Out& out) { network_.close_all(out); }

    // Fails all incomplete batches after a fatal error.
    void fail_all(Turn const& at, Error error);

private:
    // Scratch space for run(), reused to avoid allocation.
    struct Round {
        std::vector<NodeId> nodes;                    // Nodes with ready batches.
        std::vector<std::vector<std::uint32_t>> led;  // By node: the queues that it leads.
        std::vector<std::vector<BatchId>> requests;   // The drained batches, parallel to `nodes`.
    };
    struct Answers;

    // The cached leader of a queue's partition.
    struct Leader {
        Epoch epoch;
        std::optional<NodeId> node;
        std::uint32_t known{0};  // The metadata change count at the time of the lookup.
    };

    // -- sender.cpp
    Leader const& leader_of(Accumulator::Queue const& queue) const;
    void find_ready(Turn const& at);
    std::vector<std::uint32_t> const& led_by(NodeId node);
    // `led`: the queues of the partitions that the node leads.
    void drain(Turn const& at, NodeId node, std::vector<std::uint32_t> const& led,
               std::vector<BatchId>& drained);
    BatchId take_first_batch(Turn const& at, std::uint32_t queue);
    bool may_drain(std::uint32_t queue, ProducerBatch const& first) const;
    void send(Turn const& at, NodeId node, std::vector<BatchId> const& batches);
    bool expire(Turn const& at);
    // Also bumps the epoch, or requests an ID, if needed.
    bool has_producer_id(Turn const& at);
    void on_producer_id(Turn const& at, InitProducerIdResponse const& response);
    // True if a transactional request is in flight or due, which blocks other sends (runOnce).
    bool ask_coordinator(Turn const& at);
    void on_transaction_response(Turn const& at, Message const& message);
    void abort_undrained(Turn const& at);
    void drop_connection(Turn const& at, NodeId node, Error error);
    // -- sender_librdkafka.cpp
    void drain_one_partition(Turn const& at, NodeId node, std::vector<BatchId>& drained);
    bool librdkafka_may_drain(Turn const& at, std::uint32_t queue, NodeId node) const;
    void time_out_request(Turn const& at, BatchId id);
    // -- sender_outcomes.cpp
    void on_produce_response(Turn const& at, std::vector<BatchId> const& sent,
                             ProduceResponse const& response);
    void on_produce_lost(Turn const& at, std::vector<BatchId> const& sent, Error error);
    void conclude(Turn const& at, BatchId id, ProducePartitionResponse const& answer);
    void succeed(Turn const& at, BatchId id, Offset base_offset);
    // Fails the batch. `expired` means that delivery.timeout.ms has passed, and `adjust` that the
    // broker has definitely rejected the batch, so its sequence is unused.
    void fail(Turn const& at, BatchId id, Error error, bool adjust, bool expired = false);
    void report_failure(Turn const& at, BatchId id, Error error);
    void split(Turn const& at, BatchId id);
    void abort(Turn const& at, Error error);
    TopicPartition partition_of(ProducerBatch const& batch) const;
    static words::Partition named(Turn const& at, Accumulator::Queue const& queue)
    {
        return {at.topics[queue.topic], queue.partition.partition};
    }

    bool idempotent_;
    bool split_again_in_halves_;
    bool has_availability_timeout_;  // partitioner.availability.timeout.ms
    NetworkClient network_;
    UnderWay<Metadata::Asked, asked::Produce, asked::InitProducerId, asked::TransactionRequest>
        requests_;
    Metadata metadata_;
    Accumulator accumulator_;
    Sequences sequences_;
    std::optional<TransactionManager> transactions_;
    bool failed_{false};
    std::uint32_t led_known_{0};  // The metadata change count when `round_.led` was built.
    std::vector<std::pair<NodeId, std::size_t>> drain_from_;  // Partition to begin with, by node.
    bool producer_id_asked_{false};
    Instant producer_id_retry_at_;
    Round round_;
    mutable sim::Numbered<Leader> leaders_;  // By queue.
};

}  // namespace odradek::kafka
