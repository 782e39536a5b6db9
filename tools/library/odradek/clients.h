// Producers and consumers that a test drives, with the methods of Kafka's Java clients. The
// manual's guide "Test your client logic" has the details.
//
//     auto till = cluster.producer("till", {{"transactional.id", "till"}});
//     till.init_transactions();
//     till.begin_transaction();
//     till.send({.topic = "orders", .key = "ada", .value = "tea"});
//     till.commit_transaction();
//
// A call advances virtual time until it returns. nowait() has the same methods, which return a
// future at once. The calls of one client always run in order. Clients and futures are handles:
// they are cheap to copy, and throw SimulationError after their simulation's destruction.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <odradek/view.h>

namespace odradek {

using ClientConfig = std::map<std::string, std::string>;
// Whose configuration keys, defaults and rules a client has.
enum class ClientLibrary : std::uint8_t { java, librdkafka };

struct TopicPartition {
    std::string topic;
    int partition{0};

    auto operator<=>(TopicPartition const&) const = default;
};
using Partitions = std::vector<TopicPartition>;
using Offsets = std::map<TopicPartition, std::int64_t>;  // The next offset to process.

struct RecordHeader {
    std::string key;
    std::optional<std::string> value{};

    bool operator==(RecordHeader const&) const = default;
};

struct ProducerRecord {
    std::string topic;
    std::optional<int> partition{};  // Empty: the partitioner chooses.
    std::optional<std::string> key{};
    std::optional<std::string> value{};  // Empty for a tombstone.
    std::vector<RecordHeader> headers{};
};

struct RecordMetadata {
    std::string topic;
    int partition{0};
    std::int64_t offset{-1};  // -1 with acks=0.
};

struct ConsumerRecord {
    std::string topic;
    int partition{0};
    std::int64_t offset{0};
    std::optional<std::string> key;
    std::optional<std::string> value;
    std::vector<RecordHeader> headers;
    std::int64_t timestamp_ms{0};
    std::string id;  // As View::Record::id.
};

// With only a group ID, the coordinator fences no former member.
struct GroupMetadata {
    std::string group_id;
    int generation_id{-1};
    std::string member_id{};
    std::string group_instance_id{};

    bool operator==(GroupMetadata const&) const = default;
};

// The exception of a call. At most one of the three flags is set.
struct KafkaError : std::runtime_error {
    using std::runtime_error::runtime_error;

    std::string name;       // Of Java's class: "ProducerFencedException".
    std::string cause;      // The name of the exception that it wraps, if any.
    bool retriable{false};  // Repeat the call.
    bool abortable{false};  // Abort the transaction.
    bool fatal{false};      // Close the client.
};

class ClientCalls;

// The outcome of a call.
class AnyFuture {
public:
    bool done() const;
    // Waits for the outcome. Empty if the call has succeeded.
    std::optional<KafkaError> exception() const;

protected:
    struct Values {
        std::vector<ConsumerRecord> records;
        Offsets offsets;
    };
    Values values() const;  // Waits, and throws the exception.

private:
    friend class ClientCalls;
    std::weak_ptr<ClientCalls> calls_;
    std::size_t number_{0};
};

template <class Value>
class Future : public AnyFuture {
public:
    explicit Future(AnyFuture future) : AnyFuture(std::move(future)) {}

    // Waits for the result, and throws KafkaError if the call has failed.
    Value get() const
    {
        [[maybe_unused]] Values all = values();
        if constexpr (std::is_same_v<Value, std::vector<ConsumerRecord>>) {
            return std::move(all.records);
        } else if constexpr (std::is_same_v<Value, Offsets>) {
            return std::move(all.offsets);
        } else if constexpr (std::is_same_v<Value, std::int64_t>) {
            return all.offsets.begin()->second;
        } else if constexpr (std::is_same_v<Value, RecordMetadata>) {
            auto const& [place, offset] = *all.offsets.begin();
            return {place.topic, place.partition, offset};
        }
    }
};

class Consumer;

// ConsumerRebalanceListener. The functions run within poll() or close(), and can call the consumer.
// They get it as an argument, because a copy of the simulation has another one.
struct RebalanceListener {
    using Function = std::function<void(Consumer const&, Partitions const&)>;
    Function on_partitions_revoked{};
    Function on_partitions_assigned{};
    Function on_partitions_lost{};  // Empty: on_partitions_revoked.
};

// The common part of the classes below.
class ClientHandle {
public:
    std::string const& name() const { return name_; }

protected:
    std::shared_ptr<ClientCalls> calls() const;

private:
    friend class ClientCalls;
    std::weak_ptr<ClientCalls> calls_;
    std::string name_;
};

class NowaitProducer : public ClientHandle {
public:
    explicit NowaitProducer(ClientHandle client) : ClientHandle(std::move(client)) {}

    Future<RecordMetadata> send(ProducerRecord record) const;
    Future<void> flush() const;
    Future<void> init_transactions() const;
    Future<void> begin_transaction() const;
    Future<void> send_offsets_to_transaction(Offsets const& offsets,
                                             GroupMetadata const& group) const;
    Future<void> commit_transaction() const;
    Future<void> abort_transaction() const;
    Future<void> close() const;
};

class Producer : public ClientHandle {
public:
    explicit Producer(ClientHandle client) : ClientHandle(std::move(client)) {}
    NowaitProducer nowait() const { return NowaitProducer(*this); }

    // Waits only for metadata and buffer memory.
    Future<RecordMetadata> send(ProducerRecord record) const;
    void flush() const { nowait().flush().get(); }
    void init_transactions() const { nowait().init_transactions().get(); }
    void begin_transaction() const { nowait().begin_transaction().get(); }
    void send_offsets_to_transaction(Offsets const& offsets, GroupMetadata const& group) const
    {
        nowait().send_offsets_to_transaction(offsets, group).get();
    }
    void commit_transaction() const { nowait().commit_transaction().get(); }
    void abort_transaction() const { nowait().abort_transaction().get(); }
    void close() const { nowait().close().get(); }
};

class NowaitConsumer : public ClientHandle {
public:
    explicit NowaitConsumer(ClientHandle client) : ClientHandle(std::move(client)) {}

    Future<void> subscribe(std::vector<std::string> topics,
                           std::optional<RebalanceListener> listener = {}) const;
    Future<void> unsubscribe() const;
    Future<void> assign(Partitions const& partitions) const;
    Future<std::vector<ConsumerRecord>> poll(std::chrono::nanoseconds timeout) const;
    // Without offsets, these commit the positions.
    Future<void> commit_sync() const;
    Future<void> commit_sync(Offsets const& offsets) const;
    Future<void> commit_async() const;
    Future<void> commit_async(Offsets const& offsets) const;
    Future<void> seek(TopicPartition const& partition, std::int64_t offset) const;
    // Without partitions, these apply to the whole assignment.
    Future<void> seek_to_beginning(Partitions const& partitions = {}) const;
    Future<void> seek_to_end(Partitions const& partitions = {}) const;
    Future<void> pause(Partitions const& partitions) const;
    Future<void> resume(Partitions const& partitions) const;
    Future<std::int64_t> position(TopicPartition const& partition) const;
    // Omits the partitions without a committed offset.
    Future<Offsets> committed(Partitions const& partitions) const;
    Future<void> close() const;
};

class Consumer : public ClientHandle {
public:
    explicit Consumer(ClientHandle client) : ClientHandle(std::move(client)) {}
    NowaitConsumer nowait() const { return NowaitConsumer(*this); }

    void subscribe(std::vector<std::string> topics,
                   std::optional<RebalanceListener> listener = {}) const
    {
        nowait().subscribe(std::move(topics), std::move(listener)).get();
    }
    void unsubscribe() const { nowait().unsubscribe().get(); }
    void assign(Partitions const& partitions) const { nowait().assign(partitions).get(); }
    std::vector<ConsumerRecord> poll(std::chrono::nanoseconds timeout) const
    {
        return nowait().poll(timeout).get();
    }
    void commit_sync() const { nowait().commit_sync().get(); }
    void commit_sync(Offsets const& offsets) const { nowait().commit_sync(offsets).get(); }
    Future<void> commit_async() const;
    Future<void> commit_async(Offsets const& offsets) const;
    void seek(TopicPartition const& partition, std::int64_t offset) const
    {
        nowait().seek(partition, offset).get();
    }
    void seek_to_beginning(Partitions const& partitions = {}) const
    {
        nowait().seek_to_beginning(partitions).get();
    }
    void seek_to_end(Partitions const& partitions = {}) const
    {
        nowait().seek_to_end(partitions).get();
    }
    void pause(Partitions const& partitions) const { nowait().pause(partitions).get(); }
    void resume(Partitions const& partitions) const { nowait().resume(partitions).get(); }
    std::int64_t position(TopicPartition const& partition) const
    {
        return nowait().position(partition).get();
    }
    Offsets committed(Partitions const& partitions) const
    {
        return nowait().committed(partitions).get();
    }
    void close() const { nowait().close().get(); }

    // These only read the consumer's state, and are no steps.
    Partitions assignment() const;
    Partitions paused() const;
    GroupMetadata group_metadata() const;
};

}  // namespace odradek
