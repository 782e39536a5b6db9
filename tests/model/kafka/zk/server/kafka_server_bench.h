// A test fixture with a ZooKeeper-mode broker and the model's ZooKeeper server. The test acts as
// the controller and the clients.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "model/kafka/server/kafka_server.h"
#include "model/kafka/zk/zookeeper/server.h"
#include "tests/model/bench.h"

namespace odradek::kafka::test {

inline constexpr NodeId service_node{0};

// A ZooKeeper server whose disk operations complete immediately.
struct ServiceBench : Bench {
    ServiceBench();
    void ask(RequestId request, Message const& message);
    void pass(Timer timer);
    // The messages that it has sent since the last call, in order.
    std::vector<std::pair<RequestId, Message>> take_sent();
    // These act as another client, whose session never expires.
    void write(std::string const& path, zookeeper::ContentsRef const& data);
    void remove(std::string path);
    zookeeper::Znode const* find(std::string_view path) const { return service.tree().find(path); }

    zookeeper::Server service;

private:
    void apply_effects();
    void change(zookeeper::Operation operation);
    std::int32_t xid_{0};
    std::vector<std::pair<RequestId, Message>> outbox_;
};

struct KafkaServerBench : Bench {
    struct Options {
        std::int32_t id{2};
        ConfigMap server{};
        std::function<void(ProtocolSwitches&)> rules{};
    };
    KafkaServerBench() : KafkaServerBench(Options{}) {}
    explicit KafkaServerBench(Options options);

    // Starts the process, and runs it until only timers are pending.
    void start();
    void start_again();  // After a crash, while the old session still exists.
    void settle();
    void pass(Duration time);
    // Cut and restore the link to ZooKeeper.
    void cut();
    void heal();
    void shut_down();

    // Sends a request and returns its correlation ID. No reply means that the broker closed the
    // connection or is still waiting.
    std::int32_t ask(Message message);
    template <class Request>
    typename Request::Response answer(Request request);
    bool answered(std::int32_t number) const { return replies.contains(number); }

    // -- Controller requests
    ControllerHeader header() const;  // With the current epochs.
    LeaderAndIsrRequest leadership(std::string topic, TopicId id, std::int32_t partition,
                                   BrokerId leader, std::int32_t leader_epoch) const;
    UpdateMetadataRequest metadata(std::vector<LeaderAndIsrRequest> const& of) const;

    Broker const& broker() const { return *std::get<0>(server.parts()); }
    Partition const* partition(TopicPartition id) const
    {
        return broker().replicas().partition(id);
    }

    // Rewrites ZooKeeper's messages to the broker, to simulate bugs in ZooKeeper.
    std::function<void(Message&)> rewrite_response{};

    Options options;
    ServiceBench zookeeper;
    KafkaServer server;
    BrokerId self;
    Epoch controller_epoch{1000};

private:
    static KafkaServer make(Options const& options);
    bool step();

    std::int32_t correlation_{0};
    std::uint32_t connection_{0};
    bool connected_{false};
    bool cut_{false};
};

template <class Request>
typename Request::Response KafkaServerBench::answer(Request request)
{
    std::int32_t const number = ask(std::move(request));
    auto const at = replies.find(number);
    return at == replies.end() ? typename Request::Response{}
                               : get<typename Request::Response>(at->second);
}

}  // namespace odradek::kafka::test
