// Every kind of process of a cluster, as one value that the engine can hold, copy and start anew.
#pragma once

#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

#include "model/base/process/extension_process.h"
#include "model/base/process/out.h"
#include "model/base/process/owners.h"
#include "model/client/admin/admin.h"
#include "model/client/consumer/reader.h"
#include "model/client/external_client.h"
#include "model/client/producer/producer.h"
#include "model/client/scripted/scripted_consumer.h"
#include "model/client/scripted/scripted_producer.h"
#include "model/client/transformer.h"
#include "model/cluster/external/wire_listener.h"
#include "model/kafka/machine/machine.h"
#include "model/kafka/server/kafka_raft_server.h"
#include "model/kafka/server/kafka_server.h"
#include "model/kafka/zk/zookeeper/server.h"
#include "model/kafka/zk/zookeeper/shell.h"
#include "sim/containers/cloned.h"
#include "sim/engine/engine.h"

namespace odradek::kafka {

// What it does is defined beside the engine that calls it (process.cpp), so that a file that only
// looks at a cluster does not compile copies of brokers.
class Process {
public:
    using Kinds = std::variant<KafkaRaftServer, Producer, Reader, Admin, Transformer, KafkaServer,
                               zookeeper::Server, zookeeper::Shell, ExternalClient, ExtensionHost,
                               ScriptedProducer, ScriptedConsumer>;

    explicit Process(KafkaRaftServer&& server);
    explicit Process(KafkaServer&& server);
    explicit Process(zookeeper::Server&& server);
    explicit Process(zookeeper::Shell&& shell);
    explicit Process(Producer&& producer);
    explicit Process(Reader&& reader);
    explicit Process(Admin&& admin);
    explicit Process(Transformer&& transformer);
    explicit Process(ScriptedProducer&& producer);
    explicit Process(ScriptedConsumer&& consumer);
    explicit Process(ExternalClient client);
    explicit Process(std::unique_ptr<ExtensionProcess> process);
    Process(Process const& other);
    Process(Process&& other) noexcept;
    Process& operator=(Process const& other);
    Process& operator=(Process&& other) noexcept;
    ~Process();

    // The role, if it is that or has it as one of its parts(); else null: as<Producer>() of a
    // producer and of an application that transforms, as<Broker>() of any server with a broker.
    template <class Role>
    Role const* as() const
    {
        return std::visit([](auto const& process) { return role_of<Role>(process); }, kind_);
    }
    template <class Role>
    Role* as()
    {
        return const_cast<Role*>(std::as_const(*this).as<Role>());
    }

    // What a server knows to be certain of the metadata; null of a client, and of an ensemble's.
    MetadataImage const* image() const;
    bool is_client() const;
    void set_listener(std::unique_ptr<WireListener> listener) { listener_ = std::move(listener); }

    void on_start(Env const& env, Out& out);
    void on_connected(Env const& env, Peer peer, Out& out);
    void on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    void on_response(Env const& env, Peer peer, std::int32_t correlation, Message const& message,
                     Out& out);
    void on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out);
    void on_unparked(Env const& env, RequestId request, sim::ParkedRound const& round, Out& out);
    void on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_read(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    void on_shutdown(Env const& env, Out& out);
    // Passes a model request to its role, bypassing the wire listener.
    void dispatch(Env const& env, RequestId request, Message const& message, Out& out);

private:
    void after_input(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);

    template <class Role, class Kind>
    static Role const* role_of(Kind const& process)
    {
        Role const* role = nullptr;
        if constexpr (std::is_same_v<Role, Kind>)
            role = &process;
        else if constexpr (std::is_same_v<Kind, ExtensionHost> &&
                           std::is_base_of_v<ExtensionProcess, Role>)
            role = dynamic_cast<Role const*>(process.process.get());
        else if constexpr (requires { process.parts(); })
            std::apply([&](auto const*... parts) { (take<Role>(role, parts), ...); },
                       process.parts());
        return role;
    }
    template <class Role, class Part>
    static void take(Role const*& role, Part const* part)
    {
        if constexpr (std::is_same_v<Role, Part>)
            role = part;
    }

    sim::Cloned<WireListener> listener_;  // Only on the brokers of a served cluster.
    Kinds kind_;
};

// What the engine needs to know of Kafka.
struct KafkaModel {
    using Message = kafka::Message;
    using Observation = kafka::Observation;
    using Process = kafka::Process;
    using Machine = kafka::Machine;

    static std::uint64_t wire_size(Message const& message) { return kafka::wire_size(message); }
    static void add_to(sim::Digest& digest, Message const& message)
    {
        kafka::add_to(digest, message);
    }
    static sim::SizeAndFingerprint measure(Message const& message)
    {
        return size_and_fingerprint(message);
    }
    static char const* name_of(Message const& message) { return kafka::name_of(message); }
    static char const* timer_name(Timer timer) { return kafka::name_of(timer); }
    // A server begins with what its disk gives back. An application remembers what it did (which
    // record comes next); its clients begin anew.
    static Process reborn(Process const& blueprint, Process const& dead);
};

using Engine = sim::Engine<KafkaModel>;

}  // namespace odradek::kafka

extern template class odradek::sim::Engine<odradek::kafka::KafkaModel>;
