// Where records wait to be sent: a queue of batches for every partition, the memory they may take,
// and the rules of when a batch is ready. Source:
// org.apache.kafka.clients.producer.internals.RecordAccumulator, BufferPool,
// org.apache.kafka.common.record.MemoryRecordsBuilder.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/process/out.h"
#include "model/client/cluster_view.h"
#include "model/client/producer/arrivals.h"
#include "model/client/producer/partitioner.h"
#include "model/client/producer/partitioner_class.h"
#include "model/client/producer/producer_batch.h"

namespace odradek::kafka {

class Accumulator {
public:
    struct Queue {
        std::uint32_t topic{0};  // Index in the workload's topics.
        TopicPartition partition;
        std::deque<BatchId> batches;  // The first is sent next; records are appended to the last.
        bool muted{false};            // max.in.flight is 1 and a batch is under way.
        bool used{false};             // Had a batch once.
        bool listed{false};           // Among those that may have one.
    };
    enum class Appended : std::uint8_t {
        joined,     // A batch that was there.
        opened,     // A new batch.
        no_memory,  // buffer.memory is used up: nothing changed but that the last batch is closed.
    };

    // `chooses`: the application has a partitioner of its own; else the producer's counts.
    Accumulator(ProducerConfig const& config, std::size_t topics, ChosenPartitioner chooses = {});

    // What is known of a topic's partitions, again after each change.
    void learn(std::uint32_t topic, ClusterView::Topic const& known);
    bool knows(std::uint32_t topic) const { return topics_[topic].partitions != 0; }
    bool knows_partition(Arrivals::Record const& record) const
    {
        return std::cmp_less(std::max(record.partition, 0), topics_[record.topic].partitions);
    }
    void add_topic() { topics_.push_back({{}, 0, StickyPartitioner(batch_size_), {}}); }
    // How often it has learnt something; queues are of the same partitions while it is the same.
    std::uint32_t learnt() const { return learnt_; }

    // -- Appending

    // `at`: when send() gets that far; `timestamp`: the record's, of the wall clock.
    Appended append(Env const& env, ClusterView const& view, Arrivals const& arrivals,
                    Arrivals::Record const& record, Instant at, Instant timestamp);
    // The same for a record that is like the one before, if it does no more than join its batch. If
    // it would, nothing has changed.
    bool join(Arrivals const& arrivals, Arrivals::Record const& record, Instant timestamp);
    // The same for a run that begins with `first`: it is cut to those that have joined.
    void join(Arrivals const& arrivals, Arrivals::Record const& first, Arrivals::Run& run,
              Duration to_timestamp);
    // The queue that the last record went to.
    std::uint32_t last_appended() const { return last_appended_; }
    // Bytes that a new batch for this record takes of buffer.memory.
    std::uint32_t allocation(Arrivals::Record const& record) const;
    // What the record takes when it is the batch's next.
    static std::uint32_t bytes_in(ProducerBatch const& batch, Arrivals::Record const& record,
                                  Instant timestamp);
    // The partition's queue for a keyed record, or the one the partitioner stays with; nothing
    // while the latter is not drawn, or would be drawn anew for the next record.
    std::optional<std::uint32_t> queue_for(Arrivals::Record const& record) const;
    // Where its key says; the topic is known.
    std::uint32_t queue_of_key(Arrivals::Record const& record) const
    {
        Topic const& topic = topics_[record.topic];
        return topic.queues[static_cast<std::size_t>(record.key_hash) % topic.partitions];
    }
    // By partition, as many as there are now.
    std::span<std::uint32_t const> queues_of(std::uint32_t topic) const
    {
        return {topics_[topic].queues.data(), topics_[topic].partitions};
    }
    // Does that record go where the partitioner says? Else to where its key says.
    bool sticks(Arrivals::Record const& record) const
    {
        return record.key_hash < 0 || config_.partitioner_ignore_keys;
    }
    StickyPartitioner const& sticky(std::uint32_t topic) const { return topics_[topic].sticky; }
    CompressionRatio ratio(std::uint32_t topic) const { return topics_[topic].ratio; }
    // It is drained: takes no more records, and what came of compressing it is remembered.
    void close(ProducerBatch& batch);
    std::int64_t memory_free() const { return memory_free_; }
    // librdkafka limits the records without an outcome, instead of the memory of their batches.
    bool queue_has_room(Arrivals::Record const& record) const;
    // Changes whenever something else than append() has been at the queues.
    std::uint64_t rearranged() const { return rearranged_; }

    // -- Sending
    std::vector<Queue>& queues() { return queues_; }
    std::vector<Queue> const& queues() const { return queues_; }
    // Calls visit(Queue const&) for each that has a batch, in the order of queues(). Costs nothing
    // for the others.
    template <class Visit>
    void for_each_waiting(Visit&& visit)
    {
        std::erase_if(listed_, [&](std::uint32_t number) {
            Queue& queue = queues_[number];
            queue.listed = !queue.batches.empty();
            return !queue.listed;
        });
        for (std::uint32_t const number : listed_)
            visit(std::as_const(queues_[number]));
    }
    // Ascending numbers: of all queues that have a batch, and of some that had one.
    std::vector<std::uint32_t> const& listed() const { return listed_; }
    BatchPool& pool() { return pool_; }
    BatchPool const& pool() const { return pool_; }
    // When the first batch of the queue may be sent: full (or another behind it), waited for
    // linger.ms, after its backoff. `hurry`: lingering is off (closing, flushing, or send() waits
    // for memory).
    Instant ready_at(Queue const& queue, bool hurry) const;
    bool full(Queue const& queue) const;
    // Puts a batch back that is to be sent again: in the order of sequences, or first.
    void put_back(Env const& env, BatchId id, bool by_sequence);
    // Into the queue, in the order of sequences or first.
    void insert(BatchId id, bool by_sequence);
    // Out of its queue; false: it is under way.
    bool withdraw(BatchId id);
    // Its records have their outcome, and it leaves the accounts. The slot lives on while requests
    // carry it.
    void settle(BatchId id);
    void release_if_idle(BatchId id);
    // MESSAGE_TOO_LARGE: the same records in batches of batch.size, in order, not yet in the queue.
    std::vector<BatchId> split(BatchId id, Arrivals const& arrivals, bool again_in_halves);
    // The unsettled batch that expires first; nothing when there is none.
    std::optional<BatchId> oldest();
    ProducerBatch const* peek_oldest() const;  // The same without any cleanup; null if none.
    // Batches without an outcome.
    std::size_t incomplete() const { return incomplete_; }

    // -- For partitioner.availability.timeout.ms

    // A node had data to send; `drained`: and could take it.
    void node_seen(NodeId node, Instant now, bool drained);

private:
    struct Topic {
        std::vector<std::uint32_t> queues;  // By partition; more than there are now after one of
                                            // its name had more.
        std::size_t partitions{0};          // None: the metadata does not have it.
        StickyPartitioner sticky;
        CompressionRatio ratio;
    };
    struct NodeSeen {
        NodeId node;
        Instant drained;
        bool waiting{false};
    };
    struct Expiry {
        BatchId id{no_batch};
        std::uint32_t generation{0};
    };
    bool all_full(Queue const& queue) const;
    ProducerBatch* batch_to_join(Arrivals::Record const& record);
    std::uint32_t bytes_in_last(Queue const& queue, Arrivals::Record const& record,
                                Instant timestamp);
    Appended append_chosen(Env const& env, ClusterView const& view, Arrivals const& arrivals,
                           Arrivals::Record const& record, Instant at, Instant timestamp);
    void choose(Env const& env, ClusterView const& view, Topic& topic, Instant now);
    void close_librdkafka_batch(Queue const& queue, Instant at);
    void open(std::uint32_t queue, Instant at, std::uint32_t limit);
    void list(std::uint32_t queue);

    ProducerConfig config_;
    std::int32_t batch_size_;
    ChosenPartitioner chooses_;
    std::vector<Topic> topics_;
    std::vector<Queue> queues_;
    std::vector<std::uint32_t> listed_;
    BatchPool pool_;
    std::uint32_t last_appended_{0};
    std::uint32_t learnt_{0};
    std::int64_t memory_free_;
    std::int64_t queued_records_{0};  // These two are counted only for librdkafka.
    std::int64_t queued_value_bytes_{0};
    std::deque<Expiry> by_age_;  // Oldest first; settled ones are skipped.
    std::size_t incomplete_{0};
    std::uint64_t rearranged_{0};
    std::vector<NodeSeen> nodes_;
    // Of choose(), for their room.
    PartitionLoad load_;
    std::vector<std::int32_t> available_;
};

}  // namespace odradek::kafka
