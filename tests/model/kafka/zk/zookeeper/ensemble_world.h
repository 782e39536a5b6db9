// A test fixture with only a ZooKeeper ensemble and its clients, each on its own host.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/process/owners.h"
#include "model/check/metadata/ensemble.h"
#include "model/check/verdicts.h"
#include "model/kafka/zk/zookeeper/client.h"
#include "model/kafka/zk/zookeeper/server.h"
#include "sim/engine/engine.h"

namespace odradek::zookeeper::test {

using kafka::Channel;
using kafka::ChannelEvent;
using kafka::Message;
using kafka::Peer;
using kafka::RequestId;

// A client that the test drives. It records the events that it receives.
class ClientProcess {
public:
    explicit ClientProcess(Client::Config config) : client(std::move(config)) {}

    void on_start(Env const& env, Out& out) { client.start(env, out); }
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_shutdown(Env const& env, Out& out);

    Client client;
    std::vector<Client::Event> events;
    std::string story;  // Session and watch events: "connected, NodeCreated /a".

private:
    void record_events();
};

struct EnsembleModel {
    using Message = kafka::Message;
    using Observation = kafka::Observation;
    class Process {
    public:
        Process(Server server) : is(std::move(server)) {}
        Process(ClientProcess client) : is(std::move(client)) {}

        void on_start(Env const& env, Out& out);
        void on_connected(Env const& env, Peer peer, Out& out);
        void on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out);
        void on_request(Env const& env, RequestId request, Message message, Out& out);
        void on_response(Env const& env, Peer peer, std::int32_t correlation, Message message,
                         Out& out);
        void on_timer(Env const& env, Timer timer, Out& out);
        void on_flushed(Env const& env, sim::FileId file, Out& out);
        void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
        void on_shutdown(Env const& env, Out& out);

        std::variant<Server, ClientProcess> is;
    };

    static std::uint64_t wire_size(Message const& message) { return kafka::wire_size(message); }
    static void add_to(sim::Digest& digest, Message const& message)
    {
        kafka::add_to(digest, message);
    }
    static char const* name_of(Message const& message) { return kafka::name_of(message); }
    static char const* timer_name(Timer timer) { return kafka::name_of(timer); }
    static Process reborn(Process const& blueprint, Process const&) { return blueprint; }
};

class EnsembleWorld {
public:
    struct Options {
        int servers{1};
        int clients{1};
        std::uint64_t seed{1};
        Duration session_timeout{18'000'000'000};
        std::function<void(ServerConfig&)> change{};
        Duration flush{2'000'000};  // The approximate duration of an fsync.
    };
    explicit EnsembleWorld(Options options);

    sim::Engine<EnsembleModel> engine;

    // Nodes 0.. are servers, then clients.
    NodeId server_node(int i) const { return NodeId{static_cast<std::uint16_t>(i)}; }
    NodeId client_node(int i) const
    {
        return NodeId{static_cast<std::uint16_t>(options_.servers + i)};
    }
    Server const& server(int i) const
    {
        return std::get<Server>(engine.process(server_node(i)).is);
    }
    ClientProcess const& client(int i) const
    {
        return std::get<ClientProcess>(engine.process(client_node(i)).is);
    }
    int leader() const;  // The serving leader, or -1.

    // Sends a request and waits for the response, or fails the test. It retries after a connection
    // loss, so the request may already have been applied.
    ClientResponse ask(int client, std::vector<Operation> request);
    // Returns the name of the result code, such as "OK" or "NONODE".
    std::string code(int client, Operation operation);
    std::string create(int client, std::string path, std::string data = {}, bool ephemeral = false,
                       bool sequential = false);
    std::string set(int client, std::string path, std::string data, std::int32_t version = -1);
    std::string remove(int client, std::string path, std::int32_t version = -1);
    // Returns the data, or the error code.
    std::string get(int client, std::string path, bool watch = false);
    std::string children(int client, std::string path, bool watch = false);
    // The client's events since the last call.
    std::string told(int client);
    std::uint32_t send(int client, std::vector<Operation> request);

    void until(std::string_view what, std::function<bool()> const& is_so,
               Duration at_most = Duration{60'000'000'000});
    bool within(Duration time, std::function<bool()> const& is_so);
    void run_for(Duration time);
    // Power returns immediately, but the server stays down.
    void lose_power(int server, std::optional<sim::PowerLoss> model = {});

    // The violated invariants, each with its first violation.
    std::string broken() const;

    kafka::check::Verdicts verdicts;
    std::string plainly;  // The trace, if the engine has tracing enabled.

private:
    void check_last_event();

    kafka::check::EnsembleLaws laws_;
    Options options_;
};

Operation create_op(std::string path, std::string data = {}, bool ephemeral = false,
                    bool sequential = false);
Operation set_op(std::string path, std::string data, std::int32_t version = -1);
Operation read_op(OpCode verb, std::string path, bool watch = false);

}  // namespace odradek::zookeeper::test

extern template class odradek::sim::Engine<odradek::zookeeper::test::EnsembleModel>;
