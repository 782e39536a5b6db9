// A test fixture with a ZooKeeper server and stub brokers that contain only a controller. Each stub
// registers, and immediately applies and records the controller's requests.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/base/messages/any.h"
#include "model/kafka/zk/zk_controller/kafka_controller.h"
#include "model/kafka/zk/zookeeper/server.h"
#include "sim/engine/engine.h"

namespace odradek::kafka::test {

class ControlledBroker {
public:
    ControlledBroker(BrokerId id, NodeId ensemble, ControllerConfig const& config,
                     ProtocolSwitches switches);

    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const&, sim::FileId, Out&) {}
    void on_disk_error(Env const&, sim::FileId, sim::DiskError, Out&) {}
    void on_shutdown(Env const& env, Out& out);

    // Writes to ZooKeeper, as a tool does.
    void write(Env const& env, std::vector<zookeeper::Operation> operations, Out& out);
    void ask(Env const& env, NodeId node, Message message, Out& out);

    KafkaController controller;
    zookeeper::Client zookeeper;
    BrokerEpoch epoch{no_broker_epoch};

    // -- State received from the controller
    std::map<TopicPartition, LeaderAndIsrPartition> hosted;
    std::map<TopicPartition, UpdateMetadataPartition> metadata;
    std::vector<LiveBroker> live;
    std::vector<std::string> received;  // "LeaderAndIsr 3", "UpdateMetadata 0", "StopReplica 3".
    std::set<TopicPartition> deleted;
    std::set<TopicPartition> broken;  // In a log directory that has failed.
    bool deletes_nothing{false};      // Deletion requests fail.
    std::vector<Message> answers;     // The responses to ask().

private:
    void apply_request(RequestId request, LeaderAndIsrRequest const& message, Out& out);
    void apply_request(RequestId request, StopReplicaRequest const& message, Out& out);
    void apply_request(RequestId request, UpdateMetadataRequest const& message, Out& out);
    void register_broker(Env const& env, Out& out);
    void handle_zookeeper_events(Env const& env, Out& out);

    BrokerId id_;
    zookeeper::ResumableTask registration_;
    bool is_registered_{false};
    std::optional<Message> pending_request_;
};

class ControllerNode {
public:
    explicit ControllerNode(zookeeper::Server server) : is(std::move(server)) {}
    explicit ControllerNode(ControlledBroker broker) : is(std::move(broker)) {}

    void on_start(Env const& env, Out& out);
    void on_connected(Env const& env, Peer peer, Out& out);
    void on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    void on_response(Env const& env, Peer peer, std::int32_t correlation, Message const& message,
                     Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    void on_shutdown(Env const& env, Out& out);

    std::variant<zookeeper::Server, ControlledBroker> is;
};

struct ControllerWorldModel {
    using Message = kafka::Message;
    using Observation = kafka::Observation;
    using Process = ControllerNode;

    static std::uint64_t wire_size(Message const& message) { return kafka::wire_size(message); }
    static void add_to(sim::Digest& digest, Message const& message)
    {
        kafka::add_to(digest, message);
    }
    static char const* name_of(Message const& message) { return kafka::name_of(message); }
    static char const* timer_name(Timer) { return "timer"; }
    static Process reborn(Process const& blueprint, Process const&) { return blueprint; }
};

class ControllerWorld {
public:
    struct Options {
        int brokers{3};
        std::uint64_t seed{1};
        ConfigMap config{};
        std::function<void(ProtocolSwitches&)> change{};
        bool starts{true};  // Starts all brokers, and waits until they know each other.
    };
    explicit ControllerWorld(Options options);
    ControllerWorld() : ControllerWorld(Options{}) {}

    sim::Engine<ControllerWorldModel> engine;
    std::vector<std::string> story;
    std::vector<Observation> facts;

    // -- Nodes. Brokers are 1, 2, ...; the ZooKeeper server is 0.
    ControlledBroker const& broker(int i) const
    {
        return std::get<ControlledBroker>(engine.process(id(i)).is);
    }
    ControlledBroker& broker(int i) { return std::get<ControlledBroker>(engine.process(id(i)).is); }
    zookeeper::DataTree const& tree() const
    {
        return std::get<zookeeper::Server>(engine.process(id(0)).is).tree();
    }
    // The broker that owns /controller and has finished its failover; 0 if there is none.
    int controller() const;
    ControllerContext const& context() const { return broker(controller()).controller.context(); }

    // -- ZooKeeper's state
    template <class Fields>
    Fields const* find(std::string const& path) const
    {
        zookeeper::Znode const* const node = tree().find(path);
        return node != nullptr && node->data ? &read<Fields>(node->data) : nullptr;
    }
    TopicPartitionStateZNode const* state(std::string const& topic, int partition) const
    {
        return find<TopicPartitionStateZNode>(TopicPartitionStateZNode::path(topic, partition));
    }
    // "leader 1 epoch 0 isr [1, 2]"; "none".
    std::string state_text(std::string const& topic, int partition) const;

    // -- Actions
    void start(int i) { engine.start(id(i)); }
    void crash(int i) { engine.crash(id(i)); }
    void create_topic(std::string const& name, std::vector<std::vector<int>> const& replicas);
    void write(std::vector<zookeeper::Operation> operations);
    void write_by(int i, std::vector<zookeeper::Operation> operations);
    void tell(int i, Message message);  // Sends from another broker, without waiting.
    Message ask_controller(Message message);
    // Cut and restore a broker's link to ZooKeeper.
    void cut_off(int i);
    void heal(int i);

    void until(std::string_view what, std::function<bool()> const& is_so,
               Duration at_most = Duration{60'000'000'000});
    void run_for(Duration time);
    void settle();  // Runs for 500 ms, so that pending requests complete.

    static NodeId id(int i) { return NodeId{static_cast<std::uint16_t>(i)}; }

private:
    void record_event();
    std::uint32_t topics_{0};
};

}  // namespace odradek::kafka::test
