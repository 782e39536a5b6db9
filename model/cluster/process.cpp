#include "model/cluster/process.h"

#include "model/base/messages/produce.h"
#include "sim/engine/engine_impl.h"

namespace odradek::kafka {

Process::Process(KafkaRaftServer&& server) : kind_(std::move(server)) {}
Process::Process(KafkaServer&& server) : kind_(std::move(server)) {}
Process::Process(zookeeper::Server&& server) : kind_(std::move(server)) {}
Process::Process(zookeeper::Shell&& shell) : kind_(std::move(shell)) {}
Process::Process(Producer&& producer) : kind_(std::move(producer)) {}
Process::Process(Reader&& reader) : kind_(std::move(reader)) {}
Process::Process(Admin&& admin) : kind_(std::move(admin)) {}
Process::Process(Transformer&& transformer) : kind_(std::move(transformer)) {}
Process::Process(ScriptedProducer&& producer) : kind_(std::move(producer)) {}
Process::Process(ScriptedConsumer&& consumer) : kind_(std::move(consumer)) {}
Process::Process(ExternalClient client) : kind_(client) {}
Process::Process(std::unique_ptr<ExtensionProcess> process)
    : kind_(ExtensionHost{std::move(process)})
{
}
Process::Process(Process const& other) = default;
Process::Process(Process&& other) noexcept = default;
Process::~Process() = default;

// A copy put in its place: then no role needs an assignment of its own, which took two fifths of
// the time to compile this file.
Process& Process::operator=(Process const& other) { return *this = Process(other); }

Process& Process::operator=(Process&& other) noexcept
{
    if (this != &other)
        std::visit([&]<class Kind>(Kind& kind) { kind_.emplace<Kind>(std::move(kind)); },
                   other.kind_);
    listener_ = std::move(other.listener_);
    return *this;
}

MetadataImage const* Process::image() const
{
    return std::visit(
        [](auto const& process) -> MetadataImage const* {
            if constexpr (requires { process.image(); })
                return &process.image();
            else
                return nullptr;
        },
        kind_);
}

bool Process::is_client() const { return image() == nullptr && as<zookeeper::Server>() == nullptr; }

inline void Process::after_input(Env const& env, Out& out)
{
    if (listener_)
        listener_->after_input(*this, env, out);
}

void Process::on_start(Env const& env, Out& out)
{
    std::visit([&](auto& p) { p.on_start(env, out); }, kind_);
}

void Process::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (listener_ && event.channel() == Channel::forwarding)
        listener_->on_channel(*this, env, event, out);
    else
        std::visit([&](auto& p) { p.on_channel(env, event, out); }, kind_);
    after_input(env, out);
}

void Process::on_connected(Env const& env, Peer peer, Out& out)
{
    on_channel(env, {ChannelEvent::Kind::connected, peer}, out);
}

void Process::on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out)
{
    on_channel(env, {.kind = ChannelEvent::Kind::disconnected, .peer = peer, .reason = reason},
               out);
}

void Process::on_response(Env const& env, Peer peer, std::int32_t correlation,
                          Message const& message, Out& out)
{
    on_channel(env, {ChannelEvent::Kind::response, peer, correlation, &message}, out);
}

// Every request to any process passes here: the place for what one costs.
void Process::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    if (auto const* const frame = listener_ ? get_if<WireFrame>(&message) : nullptr) {
        listener_->on_request(*this, env, request, *frame, out);
    } else {
        dispatch(env, request, message, out);
    }
    after_input(env, out);
}

void Process::dispatch(Env const& env, RequestId request, Message const& message, Out& out)
{
    std::visit(
        [&](auto& p) {
            if constexpr (requires { p.on_request(env, request, message, out); })
                p.on_request(env, request, message, out);
            else
                out.hang_up(request);  // Nobody has anything to ask of an application.
        },
        kind_);
}

void Process::on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out)
{
    if (Broker* broker = as<Broker>())
        broker->on_parked(env, peer, correlation, out);
    else if (Reader* reader = as<Reader>())
        reader->on_parked(env, peer, correlation, out);
    after_input(env, out);
}

void Process::on_unparked(Env const& env, RequestId request, sim::ParkedRound const& round,
                          Out& out)
{
    if (Broker* broker = as<Broker>())
        broker->on_unparked(env, request, round, out);
    after_input(env, out);
}

void Process::on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out)
{
    if (Broker* broker = as<Broker>())
        broker->on_unparked(env, peer, round, out);
    else if (Reader* reader = as<Reader>())
        reader->on_unparked(env, peer, round, out);
    after_input(env, out);
}

void Process::on_timer(Env const& env, Timer timer, Out& out)
{
    if (is_of_channel(timer))
        return on_channel(env, timer_of_channel(timer), out);
    std::visit([&](auto& p) { p.on_timer(env, timer, out); }, kind_);
    after_input(env, out);
}

// -- Applications have nothing on a disk

void Process::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    std::visit(
        [&](auto& p) {
            if constexpr (requires { p.on_flushed(env, file, out); })
                p.on_flushed(env, file, out);
        },
        kind_);
    after_input(env, out);
}

void Process::on_read(Env const& env, sim::FileId file, Out& out)
{
    std::visit(
        [&](auto& p) {
            if constexpr (requires { p.on_read(env, file, out); })
                p.on_read(env, file, out);
        },
        kind_);
    after_input(env, out);
}

void Process::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out)
{
    std::visit(
        [&](auto& p) {
            if constexpr (requires { p.on_disk_error(env, file, error, out); })
                p.on_disk_error(env, file, error, out);
        },
        kind_);
    after_input(env, out);
}

void Process::on_shutdown(Env const& env, Out& out)
{
    std::visit([&](auto& p) { p.on_shutdown(env, out); }, kind_);
    after_input(env, out);
}

// For the engine. ReplicaManager.appendToLocalLog answers a failed append, and keeps the
// connection. Unlike Kafka: the error also applies to the request's partitions in other log
// directories.
bool report_disk_error(Message& response)
{
    auto* const produced = get_if<ProduceResponse>(&response);
    if (produced != nullptr)
        for (ProducePartitionResponse& partition : produced->partitions)
            if (partition.error == Error::none)
                partition = {partition.partition, Error::kafka_storage_error};
    return produced != nullptr;
}

Process KafkaModel::reborn(Process const& blueprint, Process const& dead)
{
    // Client processes begin a new life in on_start.
    if (dead.is_client())
        return dead;
    Process next = blueprint;
    Controller* const controller = next.as<Controller>();
    if (Controller const* const former = dead.as<Controller>(); former && controller)
        controller->inherit_topic_ids(*former);
    return next;
}

}  // namespace odradek::kafka

template class odradek::sim::Engine<odradek::kafka::KafkaModel>;
