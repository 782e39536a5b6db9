// What producers, readers and admins do, as facts (observations.h).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/record/record.h"
#include "model/base/words/reset_reason.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// The producer gave the batch's records to a partition: send() was called for each. Said once a
// batch, when it is first sent (its content is final then).
struct RecordsSent {
    std::uint32_t client{0};
    TopicPartition partition;
    BatchRef batch;
    // The time since the application had its first and last record ready, and since the batch was
    // opened. Zero for an external client.
    sim::Duration first_age{};
    sim::Duration last_age{};
    sim::Duration batch_age{};
};
DESCRIBE(RecordsSent, client, partition, batch, first_age, last_age, batch_age)

// The producer's callbacks said success. `base_offset` may be unknown (-1: acks=0 or a duplicate).
struct RecordsAcknowledged {
    std::uint32_t client{0};
    TopicPartition partition;
    BatchRef batch;
    Offset base_offset{no_offset};
    std::int16_t acks{-1};
};
DESCRIBE(RecordsAcknowledged, client, partition, batch, base_offset, acks)

// The producer's callbacks said failure. Definite: the broker answered that it did not keep them,
// or they were never sent; otherwise nobody knows (Jepsen's info, not fail).
struct RecordsFailed {
    std::uint32_t client{0};
    TopicPartition partition;
    BatchRef batch;
    Error error{Error::none};
    bool definite{false};
    // The time since the last attempt ended. A real client might have retried it until now.
    sim::Duration age{};
    std::string unknown_topic{};  // Set if the producer has no ID for the topic.
};
DESCRIBE(RecordsFailed, client, partition, batch, error, definite, age, unknown_topic)

// A produce request's partition came back with an error (it may be retried).
struct ProduceError {
    std::uint32_t client{0};
    TopicPartition partition;
    Error error{Error::none};
    std::string unknown_topic{};  // Set only if it is derived from RecordsFailed.
};
DESCRIBE(ProduceError, client, partition, error, unknown_topic)

// A call of the application threw, or a commit failed. Failed sends are RecordsFailed.
struct ClientError {
    std::uint32_t client{0};
    std::string call;   // "poll", "commit", "transaction", "producer"
    std::string name;   // Kafka's error code or exception.
    bool fatal{false};  // The application has to close this client.
};
DESCRIBE(ClientError, client, call, name, fatal)

// A poll returned these batches of one partition; of them, records from `from` on and before `to`
// were given out (max.poll.records may cut a batch in two).
// For an external client it means only that the batches were fetched.
struct RecordsConsumed {
    std::uint32_t client{0};
    TopicPartition partition;
    Offset from;
    Offset high_watermark;  // The broker's, as the answer said: what was visible then.
    std::vector<BatchRef> batches;
    Offset to;
    BrokerId broker{no_broker};  // Who served them: a follower, maybe (KIP-392).
    bool read_committed{false};  // Then `batches` has nothing that was aborted, as far as is known.
};
DESCRIBE(RecordsConsumed, client, partition, from, high_watermark, batches, to, broker,
         read_committed)

// An operator asks for the deletion of everything before `offset`; -1: of all that is committed.
struct DeletionAsked {
    std::uint32_t client{0};
    TopicPartition partition;
    Offset offset;
};
DESCRIBE(DeletionAsked, client, partition, offset)

// ... and was told that every live replica starts at `low_watermark` or later.
struct RecordsDeleted {
    std::uint32_t client{0};
    TopicPartition partition;
    Offset low_watermark;
};
DESCRIBE(RecordsDeleted, client, partition, low_watermark)

// The position was set by auto.offset.reset.
struct OffsetReset {
    std::uint32_t client{0};
    TopicPartition partition;
    Offset to;
    words::ResetReason reason{};
};
DESCRIBE(OffsetReset, client, partition, to, reason)

struct MetadataRefreshed {
    std::uint32_t client{0};
};
DESCRIBE(MetadataRefreshed, client)

struct ProducerIdAllocated {
    std::uint32_t client{0};
    ProducerId producer_id;
    std::int16_t producer_epoch{0};
    std::string transactional_id{};  // Set only if it is derived from TransactionalProducerReady.
};
DESCRIBE(ProducerIdAllocated, client, producer_id, producer_epoch, transactional_id)

// A broker has taken so much from a client that has a quota, or given it to it.
struct ClientQuotaUsed {
    BrokerId broker;
    std::uint32_t client{0};
    std::uint32_t life{0};  // Of the broker: which of its processes counts.
    std::string quota;      // "producer_byte_rate of client-id greedy"
    std::int64_t bytes{0};
    std::int64_t bytes_per_second{0};  // That it may have,
    sim::Duration window;              // on average of so long at most.
    sim::Instant wall;                 // When, by the broker's clock.
};
DESCRIBE(ClientQuotaUsed, broker, client, life, quota, bytes, bytes_per_second, window, wall)

// A broker has told a client to wait (throttle_time_ms), because it is beyond a quota.
struct ClientThrottled {
    BrokerId broker;
    std::uint32_t client{0};
    std::string quota;
    sim::Duration throttle_time;
    // The parts of `quota`, and its value.
    std::string key{};
    std::string owner{};
    std::string limit{};
};
DESCRIBE(ClientThrottled, broker, client, quota, throttle_time, key, owner, limit)

// The client has nothing left to do: all records are settled, or the reader is stopped.
struct ClientFinished {
    std::uint32_t client{0};
};
DESCRIBE(ClientFinished, client)

}  // namespace odradek::kafka
