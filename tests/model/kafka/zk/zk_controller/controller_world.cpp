#include "tests/model/kafka/zk/zk_controller/controller_world.h"

#include <algorithm>
#include <utility>

#include <doctest/doctest.h>

#include "model/base/process/owners.h"
#include "sim/engine/engine_impl.h"

template class odradek::sim::Engine<odradek::kafka::test::ControllerWorldModel>;

namespace odradek::kafka::test {

using namespace sim::literals;
using zookeeper::OpCode;
using zookeeper::Operation;

// -- A broker -------------------------------------------------------------------------------------

ControlledBroker::ControlledBroker(BrokerId id, NodeId ensemble, ControllerConfig const& config,
                                   ProtocolSwitches switches)
    : controller(id, config, KafkaVersion{3, 9}, switches),
      zookeeper({.servers = {ensemble}}),
      id_(id)
{
}

void ControlledBroker::on_start(Env const& env, Out& out)
{
    zookeeper.start(env, out);
    handle_zookeeper_events(env, out);
}

void ControlledBroker::register_broker(Env const& env, Out& out)
{
    bool const done = registration_.run(env, zookeeper, out, [&](zookeeper::ResumableTask& zk) {
        std::vector<zookeeper::ResumableTask::Request> paths;
        for (std::string const& path : persistent_zk_paths())
            paths.push_back({Operation{.verb = OpCode::create, .path = path}});
        zk.call(std::move(paths));
        Operation const create{.verb = OpCode::create,
                               .path = BrokerIdZNode::path(id_),
                               .data = znode(BrokerIdZNode{id_, env.self}),
                               .ephemeral = true};
        if (zk.call({create}).code == zookeeper::Code::node_exists) {
            zk.call({Operation{.verb = OpCode::remove, .path = BrokerIdZNode::path(id_)}});
            zk.call({create});
        }
        epoch = BrokerEpoch{
            zk.call({Operation{.verb = OpCode::exists, .path = BrokerIdZNode::path(id_)}})
                .results.front()
                .stat.czxid};
    });
    if (!done)
        return;
    is_registered_ = true;
    controller.start(env, epoch, zookeeper, out);
}

void ControlledBroker::handle_zookeeper_events(Env const& env, Out& out)
{
    for (auto events = zookeeper.take_events(); !events.empty(); events = zookeeper.take_events())
        for (zookeeper::Client::Event const& event : events) {
            using Kind = zookeeper::Client::Event::Kind;
            controller.on_zookeeper(env, event, zookeeper, out);
            if (event.kind == Kind::expired) {
                is_registered_ = false;
                registration_ = {};
            }
            bool const begins = event.kind == Kind::connected && !is_registered_ &&
                                !registration_.waits_for_responses();
            if (begins || registration_.on_event(env, zookeeper, event, out))
                register_broker(env, out);
        }
}

void ControlledBroker::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (event.channel() == Channel::zookeeper) {
        zookeeper.on_channel(env, event, out);
    } else if (event.channel() == Channel::control) {
        controller.on_channel(env, event, zookeeper, out);
    } else if (event.kind == ChannelEvent::Kind::connected && pending_request_) {
        out.send(event.peer, 1, *std::exchange(pending_request_, {}));
    } else if (event.kind == ChannelEvent::Kind::response) {
        answers.push_back(*event.message);
        out.close(event.peer);
    }
    handle_zookeeper_events(env, out);
}

void ControlledBroker::on_request(Env const& env, RequestId request, Message const& message,
                                  Out& out)
{
    if (auto const* leaders = get_if<LeaderAndIsrRequest>(&message))
        apply_request(request, *leaders, out);
    else if (auto const* update = get_if<UpdateMetadataRequest>(&message))
        apply_request(request, *update, out);
    else if (auto const* stop = get_if<StopReplicaRequest>(&message))
        apply_request(request, *stop, out);
    else
        controller.on_request(env, request, message, zookeeper, out);
    handle_zookeeper_events(env, out);
}

void ControlledBroker::on_timer(Env const& env, Timer timer, Out& out)
{
    if (is_of_channel(timer))
        return on_channel(env, timer_of_channel(timer), out);
    if (timer.kind == static_cast<std::uint16_t>(TimerKind::zookeeper_session))
        zookeeper.on_timer(env, timer, out);
    else
        controller.on_timer(env, timer, zookeeper, out);
    handle_zookeeper_events(env, out);
}

void ControlledBroker::on_shutdown(Env const& env, Out& out)
{
    controller.shut_down(env, zookeeper, out);
    zookeeper.close(env, out);
    out.exit();
}

void ControlledBroker::write(Env const& env, std::vector<Operation> operations, Out& out)
{
    zookeeper.submit(env, std::move(operations), out);
    handle_zookeeper_events(env, out);
}

void ControlledBroker::ask(Env const&, NodeId node, Message message, Out& out)
{
    pending_request_ = std::move(message);
    out.connect({node, static_cast<std::uint8_t>(Channel::client)});
}

void ControlledBroker::apply_request(RequestId request, LeaderAndIsrRequest const& message,
                                     Out& out)
{
    LeaderAndIsrResponse response;
    for (LeaderAndIsrPartition const& partition : message.partitions) {
        hosted[partition.partition] = partition;
        response.partitions.push_back({partition.partition, broken.count(partition.partition) != 0
                                                                ? Error::kafka_storage_error
                                                                : Error::none});
    }
    received.push_back("LeaderAndIsr " + std::to_string(message.partitions.size()));
    out.reply(request, response);
}

void ControlledBroker::apply_request(RequestId request, StopReplicaRequest const& message, Out& out)
{
    StopReplicaResponse response;
    bool deletes = false;
    for (StopReplicaPartition const& partition : message.partitions) {
        hosted.erase(partition.partition);
        deletes = deletes || partition.deletes;
        bool const fails = partition.deletes && deletes_nothing;
        if (partition.deletes && !fails)
            deleted.insert(partition.partition);
        response.partitions.push_back(
            {partition.partition, fails ? Error::kafka_storage_error : Error::none});
    }
    received.push_back((deletes ? "StopReplica and delete " : "StopReplica ") +
                       std::to_string(message.partitions.size()));
    out.reply(request, response);
}

void ControlledBroker::apply_request(RequestId request, UpdateMetadataRequest const& message,
                                     Out& out)
{
    live = message.update->brokers;
    for (UpdateMetadataPartition const& partition : message.update->partitions)
        if (partition.leader == UpdateMetadataPartition::leader_during_delete)
            metadata.erase(partition.partition);
        else
            metadata[partition.partition] = partition;
    received.push_back("UpdateMetadata " + std::to_string(message.update->partitions.size()));
    out.reply(request, UpdateMetadataResponse{});
}

// -- A process ------------------------------------------------------------------------------------

void ControllerNode::on_start(Env const& env, Out& out)
{
    std::visit([&](auto& one) { one.on_start(env, out); }, is);
}
void ControllerNode::on_connected(Env const& env, Peer peer, Out& out)
{
    std::visit([&](auto& one) { one.on_channel(env, {ChannelEvent::Kind::connected, peer}, out); },
               is);
}
void ControllerNode::on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason,
                                     Out& out)
{
    ChannelEvent event{ChannelEvent::Kind::disconnected, peer};
    event.reason = reason;
    std::visit([&](auto& one) { one.on_channel(env, event, out); }, is);
}
void ControllerNode::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    std::visit([&](auto& one) { one.on_request(env, request, message, out); }, is);
}
void ControllerNode::on_response(Env const& env, Peer peer, std::int32_t correlation,
                                 Message const& message, Out& out)
{
    ChannelEvent const event{ChannelEvent::Kind::response, peer, correlation, &message};
    std::visit([&](auto& one) { one.on_channel(env, event, out); }, is);
}
void ControllerNode::on_timer(Env const& env, Timer timer, Out& out)
{
    std::visit([&](auto& one) { one.on_timer(env, timer, out); }, is);
}
void ControllerNode::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    std::visit([&](auto& one) { one.on_flushed(env, file, out); }, is);
}
void ControllerNode::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out)
{
    std::visit([&](auto& one) { one.on_disk_error(env, file, error, out); }, is);
}
void ControllerNode::on_shutdown(Env const& env, Out& out)
{
    std::visit([&](auto& one) { one.on_shutdown(env, out); }, is);
}

// -- The world ------------------------------------------------------------------------------------

ControllerWorld::ControllerWorld(Options options) : engine(options.seed)
{
    sim::LinkQuality links;
    links.latency = sim::Distribution(sim::Uniform{100_us, 300_us});
    engine.network().set_default_quality(links);
    sim::DiskQuality disk;
    disk.flush = sim::Distribution(sim::Uniform{500_us, 1_ms});
    engine.listen(true);
    zookeeper::Server::Config server;
    server.id = 1;
    server.ensemble = {id(0)};
    engine.add_process(engine.add_host("zookeeper", "", disk), "zookeeper",
                       ControllerNode(zookeeper::Server(server)));
    KafkaVersion const version{3, 9};
    ControllerConfig const config = resolve_controller_config(version, options.config);
    ProtocolSwitches switches = default_switches(version);
    if (options.change)
        options.change(switches);
    for (int i = 1; i <= options.brokers; ++i) {
        std::string const name = "broker-" + std::to_string(i);
        engine.add_process(engine.add_host(name, "", disk), name,
                           ControllerNode(ControlledBroker(BrokerId{i}, id(0), config, switches)));
    }
    start(0);
    if (!options.starts)
        return;
    for (int i = 1; i <= options.brokers; ++i)
        start(i);
    until("all brokers are known", [&] {
        for (int i = 1; i <= options.brokers; ++i)
            if (static_cast<int>(broker(i).live.size()) != options.brokers)
                return false;
        return controller() != 0;
    });
    settle();
}

int ControllerWorld::controller() const
{
    auto const* owner = find<ControllerZNode>(ControllerZNode::path());
    if (owner == nullptr || !engine.running(id(owner->broker.value)))
        return 0;
    KafkaController const& its = broker(owner->broker.value).controller;
    return its.is_active() && !its.image().brokers().empty() ? owner->broker.value : 0;
}

std::string ControllerWorld::state_text(std::string const& topic, int partition) const
{
    TopicPartitionStateZNode const* const is = state(topic, partition);
    if (is == nullptr)
        return "none";
    std::string isr;
    for (BrokerId const member : is->isr)
        isr += (isr.empty() ? "" : ", ") + std::to_string(member.value);
    return fmt::format("leader {} epoch {} isr [{}]{}", is->leader.value, is->leader_epoch.value,
                       isr, is->recovery == LeaderRecoveryState::recovering ? " recovering" : "");
}

void ControllerWorld::create_topic(std::string const& name,
                                   std::vector<std::vector<int>> const& replicas)
{
    TopicZNode topic{TopicId{++topics_}, {}};
    for (std::vector<int> const& list : replicas) {
        ReplicaAssignment& assignment = topic.partitions.emplace_back();
        for (int const one : list)
            assignment.replicas.push_back(BrokerId{one});
    }
    write(
        {Operation{.verb = OpCode::create, .path = TopicZNode::path(name), .data = znode(topic)}});
}

void ControllerWorld::write(std::vector<Operation> operations)
{
    auto const nodes = static_cast<std::uint16_t>(engine.node_count());
    for (std::uint16_t i = 1; i < nodes; ++i)
        if (engine.running(NodeId{i}) && broker(i).zookeeper.connected())
            return write_by(i, std::move(operations));
    FAIL("nobody is connected to ZooKeeper");
}

void ControllerWorld::write_by(int i, std::vector<Operation> operations)
{
    engine.call(id(i), "write", [&](ControllerNode& node, Env const& env, Out& out) {
        std::get<ControlledBroker>(node.is).write(env, std::move(operations), out);
    });
    record_event();
}

void ControllerWorld::tell(int i, Message message)
{
    engine.call(id(i == 1 ? 2 : 1), "tell", [&](ControllerNode& node, Env const& env, Out& out) {
        std::get<ControlledBroker>(node.is).ask(env, id(i), std::move(message), out);
    });
    record_event();
}

Message ControllerWorld::ask_controller(Message message)
{
    int const to = controller();
    REQUIRE(to != 0);
    std::size_t const before = broker(to).answers.size();
    engine.call(id(to), "ask", [&](ControllerNode& node, Env const& env, Out& out) {
        std::get<ControlledBroker>(node.is).ask(env, id(to), std::move(message), out);
    });
    record_event();
    until("the controller has answered", [&] { return broker(to).answers.size() > before; });
    return broker(to).answers.back();
}

void ControllerWorld::cut_off(int i)
{
    engine.network().block(engine.host_of(id(i)), engine.host_of(id(0)));
    engine.network().block(engine.host_of(id(0)), engine.host_of(id(i)));
}

void ControllerWorld::heal(int i)
{
    engine.network().unblock(engine.host_of(id(i)), engine.host_of(id(0)));
    engine.network().unblock(engine.host_of(id(0)), engine.host_of(id(i)));
}

void ControllerWorld::record_event()
{
    for (Observation const& observation : engine.observations())
        facts.push_back(observation);
    if (engine.last().to_process)
        for (sim::Note const& note : engine.notes())
            story.push_back(fmt::format("{} {}: {}", sim::to_string(engine.now()),
                                        engine.name_of_node(engine.last().node), note.line));
}

void ControllerWorld::until(std::string_view what, std::function<bool()> const& is_so,
                            Duration at_most)
{
    bool so = is_so();
    if (!so)
        engine.run({.until = engine.now() + at_most}, [&](sim::Engine<ControllerWorldModel>&) {
            record_event();
            so = is_so();
            return !so;
        });
    if (so)
        return;
    std::string trace;
    for (std::string const& line : story)
        trace += "\n  " + line;
    FAIL(std::string(what) << ": not until " << sim::to_string(engine.now()) << trace);
}

void ControllerWorld::run_for(Duration time)
{
    engine.run({.until = engine.now() + time}, [&](sim::Engine<ControllerWorldModel>&) {
        record_event();
        return true;
    });
}

void ControllerWorld::settle() { run_for(500_ms); }

}  // namespace odradek::kafka::test
