// The typed configuration of producers and consumers, built from the version's defaults and from
// overrides validated by config/check.h. `Duration::forever()` stands for Kafka's 2^63-1 or unset.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/config/keyed.h"
#include "model/base/protocol/codec.h"
#include "model/base/versions/version.h"
#include "sim/time.h"

namespace odradek::kafka {

enum class Acks : std::int8_t { none = 0, leader = 1, all = -1 };

// partitioner.class.
enum class PartitionerClass : std::uint8_t {
    built_in,        // None: by key, else sticky and adaptive (KIP-794).
    sticky,          // DefaultPartitioner: by key, else one partition a batch (KIP-480).
    uniform_sticky,  // UniformStickyPartitioner: the same, whatever the key.
    round_robin,     // RoundRobinPartitioner.
};
// Accepts a class name with or without its package. Returns nullopt for an unknown class.
std::optional<PartitionerClass> partitioner_class_of(std::string_view name);

// The topics that a client's metadata requests may auto-create.
struct TopicsByAsking {
    struct Topic {
        std::string name;
        bool is_allowed{false};  // False while the client waits for the scenario to create it.
    };
    std::vector<Topic> unseen;  // The workload's topics, whether or not they exist yet.
    bool once_seen{false};      // It may also recreate a topic that was deleted.
    bool others{false};         // It may create the further topics that a scripted client names.

    void allow(std::string_view name);
};

// When a client closes idle connections and rebootstraps.
struct ClientConnectionPolicy {
    sim::Duration connections_max_idle{sim::Duration::forever()};
    bool rebootstraps{true};  // metadata.recovery.strategy (KIP-899)
    sim::Duration rebootstrap_trigger{sim::Duration::forever()};  // Without metadata (KIP-1102).
};

struct ClientKeys {
    sim::Duration request_timeout;
    sim::Duration retry_backoff;
    sim::Duration retry_backoff_max;
    sim::Duration metadata_max_age;
    sim::Duration reconnect_backoff;
    sim::Duration reconnect_backoff_max;
    sim::Duration socket_connection_setup_timeout;
    sim::Duration socket_connection_setup_timeout_max;
};
KEYED(ClientKeys, request_timeout, retry_backoff, retry_backoff_max, metadata_max_age,
      reconnect_backoff, reconnect_backoff_max, socket_connection_setup_timeout,
      socket_connection_setup_timeout_max)

// The fields have the names of the Java client's keys, even if librdkafka's keys have set them
// (librdkafka.h).
struct ClientConfig : ClientKeys {
    bool is_librdkafka{false};
    // A librdkafka producer's api.version.request.timeout.ms. `request_timeout` applies too.
    sim::Duration api_versions_timeout{sim::Duration::forever()};

    // The key that has the role of `java_key` in this client's library.
    std::string_view key(std::string_view java_key) const;
};

struct ProducerKeys {
    Acks acks;
    bool enable_idempotence;  // As in Kafka, a conflicting setting disables the default.
    std::int32_t batch_size;
    sim::Duration linger;
    std::int64_t buffer_memory;
    sim::Duration max_block;
    std::int32_t max_request_size;
    std::int32_t max_in_flight_requests_per_connection;
    std::int32_t retries;
    sim::Duration delivery_timeout;
    sim::Duration metadata_max_idle;
    bool partitioner_ignore_keys;
    bool partitioner_adaptive_partitioning_enable;
    sim::Duration partitioner_availability_timeout;  // 0: off.
    std::string transactional_id;                    // Empty: no transactions.
    sim::Duration transaction_timeout;
};
KEYED(ProducerKeys, acks, enable_idempotence, batch_size, linger, buffer_memory, max_block,
      max_request_size, max_in_flight_requests_per_connection, retries, delivery_timeout,
      metadata_max_idle, partitioner_ignore_keys, partitioner_adaptive_partitioning_enable,
      partitioner_availability_timeout, transactional_id, transaction_timeout)

// The producer settings that the Java client lacks.
struct LibrdkafkaProducerConfig {
    sim::Duration ack_timeout;  // request.timeout.ms, which only the broker enforces.
    std::int64_t queue_max_messages{0};
    std::int64_t queue_max_bytes{0};  // Of the values.
    std::int32_t batch_num_messages{0};
    std::string partitioner;
    sim::Duration sticky_linger;
    // With a full socket, librdkafka makes no request (queue.buffering.backpressure.threshold).
    std::uint64_t socket_capacity{UINT64_MAX};
};

struct ProducerConfig : ClientConfig, ProducerKeys {
    LibrdkafkaProducerConfig librdkafka;
    Codec compression{};  // compression.type
    PartitionerClass partitioner{PartitionerClass::built_in};
    ClientConnectionPolicy patience;
    TopicsByAsking creates;
    std::optional<sim::Duration> send_call;  // The duration of one send() on the client's machine.
};

enum class AutoOffsetReset : std::uint8_t { earliest, latest, none, by_duration };
enum class IsolationLevel : std::uint8_t { read_uncommitted, read_committed };

struct ConsumerKeys {
    IsolationLevel isolation_level;
    std::int32_t fetch_min_bytes;
    std::int32_t fetch_max_bytes;
    sim::Duration fetch_max_wait;
    std::int32_t max_partition_fetch_bytes;
    std::int32_t max_poll_records;
    sim::Duration default_api_timeout;
    std::string client_rack;  // Empty: none.
    bool allow_auto_create_topics;
    // -- Group membership
    std::string group_instance_id;  // Empty: a dynamic member.
    sim::Duration session_timeout;
    sim::Duration heartbeat_interval;
    sim::Duration max_poll_interval;
    bool enable_auto_commit;
    sim::Duration auto_commit_interval;
};
KEYED(ConsumerKeys, isolation_level, fetch_min_bytes, fetch_max_bytes, fetch_max_wait,
      max_partition_fetch_bytes, max_poll_records, default_api_timeout, client_rack,
      allow_auto_create_topics, group_instance_id, session_timeout, heartbeat_interval,
      max_poll_interval, enable_auto_commit, auto_commit_interval)

struct ConsumerConfig : ClientConfig, ConsumerKeys {
    bool enable_auto_offset_store{true};  // Otherwise only processed records are committed.
    sim::Duration fetch_error_backoff;    // Only librdkafka has one.
    AutoOffsetReset auto_offset_reset{};
    sim::Duration auto_offset_reset_duration;  // The look-back of by_duration (KIP-1106).
    std::vector<std::string> assignors;        // partition.assignment.strategy, by preference.
    bool consumer_protocol{false};             // group.protocol=consumer (KIP-848).
    bool polls_asynchronously{false};          // poll() does not wait for the background thread.
    bool pauses_lost_partitions{false};  // Stops fetching before onPartitionsLost (KAFKA-20321).
    std::string remote_assignor;       // The server-side assignor; empty for the broker's default.
    bool broker_matches_topics{true};  // The broker evaluates topic patterns; since 4.0.
    bool leave_group_on_close{true};
    bool leave_group_on_poll_timeout{true};
    // poll() returns no records until every partition has a position. False for KIP-848 consumers
    // since 4.2, whose poll() is asynchronous (AsyncPollEvent).
    bool poll_waits_for_positions{true};
    bool share_explicit_acknowledgement{false};  // share.acknowledgement.mode=explicit
    bool share_record_limit{false};              // share.acquire.mode=record_limit
    ClientConnectionPolicy patience;
    TopicsByAsking creates;
};

ProducerConfig resolve_producer_config(KafkaVersion version, ConfigMap const& overrides);
ConsumerConfig resolve_consumer_config(KafkaVersion version, ConfigMap const& overrides);

}  // namespace odradek::kafka
