#include "tests/model/kafka/zk/server/kafka_server_bench.h"

#include <algorithm>

#include <doctest/doctest.h>

#include "model/base/process/owners.h"

namespace odradek::kafka::test {

namespace {

constexpr auto zookeeper_channel = static_cast<std::uint8_t>(Channel::zookeeper);

}  // namespace

// -- ZooKeeper ------------------------------------------------------------------------------------
ServiceBench::ServiceBench()
    : Bench(7), service([] {
          zookeeper::ServerConfig config;
          config.ensemble = {service_node};
          return config;
      }())
{
    self = service_node;
    service.on_start(env(), out);
    apply_effects();
}

void ServiceBench::apply_effects()
{
    for (;;) {
        for (sim::Wish const& wish : out.wishes())
            if (wish.kind == sim::WishKind::reply || wish.kind == sim::WishKind::tell)
                outbox_.emplace_back(wish.request, out.messages()[wish.index]);
        carry_out();
        if (flushes.empty())
            return;
        for (sim::FileId const file : std::exchange(flushes, {}))
            service.on_flushed(env(), file, out);
    }
}

void ServiceBench::ask(RequestId request, Message const& message)
{
    service.on_request(env(), request, message, out);
    apply_effects();
}

void ServiceBench::change(zookeeper::Operation operation)
{
    RequestId const somebody{1'000'000, 0, 0, NodeId{98}};
    if (xid_ == 0)
        ask(somebody, zookeeper::ConnectRequest{0, 0, Duration{18'000'000'000}});
    RequestId each = somebody;
    each.correlation = ++xid_;
    ask(each, zookeeper::ClientRequest{xid_, {std::move(operation)}});
}

void ServiceBench::write(std::string const& path, zookeeper::ContentsRef const& data)
{
    for (zookeeper::OpCode const verb : {zookeeper::OpCode::create, zookeeper::OpCode::set_data})
        change({.verb = verb, .path = path, .data = data});
}

void ServiceBench::remove(std::string path)
{
    change({.verb = zookeeper::OpCode::remove, .path = std::move(path)});
}

void ServiceBench::pass(Timer timer)
{
    now = std::max(now, timers.at(timer));
    timers.erase(timer);
    service.on_timer(env(), timer, out);
    apply_effects();
}

std::vector<std::pair<RequestId, Message>> ServiceBench::take_sent()
{
    return std::exchange(outbox_, {});
}

// -- The broker -----------------------------------------------------------------------------------
KafkaServer KafkaServerBench::make(Options const& options)
{
    Broker::Config broker;
    broker.id = BrokerId{options.id};
    broker.cluster = "a-cluster";
    broker.version = {3, 9};
    broker.server = options.server;
    broker.broker = sim::share<BrokerConfig>(resolve_broker_config(broker.version, broker.server));
    broker.switches = default_switches(broker.version);
    if (options.rules)
        options.rules(broker.switches);
    KafkaController controller(broker.id, resolve_controller_config(broker.version, broker.server),
                               broker.version, broker.switches);
    return KafkaServer({.servers = {service_node}}, std::move(controller), std::move(broker));
}

KafkaServerBench::KafkaServerBench(Options given)
    : options(std::move(given)), server(make(options)), self(options.id)
{
    Bench::self = NodeId{static_cast<std::uint16_t>(options.id)};
}

void KafkaServerBench::start()
{
    server.on_start(env(), out);
    settle();
}

void KafkaServerBench::start_again()
{
    ++incarnation;
    timers.clear();
    sent.clear();
    connects.clear();
    flushes.clear();
    connected_ = false;
    server = make(options);
    start();
}

// Delivers the pending messages to and from ZooKeeper. Returns false if there were none.
bool KafkaServerBench::step()
{
    carry_out();
    bool any = false;
    Peer const peer{service_node, zookeeper_channel};
    for (Peer const to : std::exchange(connects, {})) {
        bool const refused = to != peer || cut_;  // ZooKeeper is the only peer.
        if (to == peer) {
            ++connection_;
            connected_ = !cut_;
        }
        server.on_channel(
            env(), {refused ? ChannelEvent::Kind::disconnected : ChannelEvent::Kind::connected, to},
            out);
        any = true;
    }
    for (SentRequest const& request : std::exchange(sent, {}))
        if (request.peer.channel == zookeeper_channel && connected_) {
            zookeeper.ask({connection_, 0, request.correlation, Bench::self}, request.message);
            any = true;
        }
    for (auto& [request, message] : zookeeper.take_sent())
        if (request.connection == connection_ && connected_) {
            if (rewrite_response)
                rewrite_response(message);
            server.on_channel(
                env(), {ChannelEvent::Kind::response, peer, request.correlation, &message}, out);
            any = true;
        }
    for (sim::FileId const file : std::exchange(flushes, {})) {
        server.on_flushed(env(), file, out);
        any = true;
    }
    return any;
}

void KafkaServerBench::settle()
{
    for (int steps = 0; step(); ++steps)
        REQUIRE(steps < 10'000);
}

void KafkaServerBench::pass(Duration time)
{
    Instant const end = now + time;
    for (;;) {
        auto const own = next_timer(end);
        auto const its = zookeeper.next_timer(end);
        if (!own && !its)
            break;
        if (its && (!own || zookeeper.timers.at(*its) <= timers.at(*own))) {
            zookeeper.pass(*its);
            now = std::max(now, zookeeper.now);
        } else {
            now = std::max(now, timers.at(*own));
            zookeeper.now = now;
            timers.erase(*own);
            if (is_of_channel(*own))
                server.on_channel(env(), timer_of_channel(*own), out);
            else
                server.on_timer(env(), *own, out);
        }
        settle();
    }
    now = zookeeper.now = end;
}

void KafkaServerBench::cut()
{
    cut_ = true;
    if (!std::exchange(connected_, false))
        return;
    server.on_channel(env(), {ChannelEvent::Kind::disconnected, {service_node, zookeeper_channel}},
                      out);
    settle();
}

void KafkaServerBench::heal() { cut_ = false; }

void KafkaServerBench::shut_down()
{
    server.on_shutdown(env(), out);
    settle();
}

std::int32_t KafkaServerBench::ask(Message message)
{
    RequestId request;
    request.correlation = ++correlation_;
    request.client = NodeId{99};
    server.on_request(env(), request, message, out);
    settle();
    return request.correlation;
}

// -- Controller requests --------------------------------------------------------------------------
ControllerHeader KafkaServerBench::header() const
{
    return {BrokerId{1}, controller_epoch, broker().epoch()};
}

LeaderAndIsrRequest KafkaServerBench::leadership(std::string topic, TopicId id,
                                                 std::int32_t partition, BrokerId leader,
                                                 std::int32_t leader_epoch) const
{
    LeaderAndIsrPartition told;
    told.partition = {id, partition};
    told.controller_epoch = controller_epoch;
    told.leader = leader;
    told.leader_epoch = Epoch{leader_epoch};
    told.partition_epoch = PartitionEpoch{leader_epoch};
    told.replicas = told.isr = {BrokerId{1}, self};
    told.is_new = leader_epoch == 0;
    LeaderAndIsrRequest request;
    request.from = header();
    request.topics = {{id, std::move(topic)}};
    request.partitions = {told};
    return request;
}

UpdateMetadataRequest KafkaServerBench::metadata(std::vector<LeaderAndIsrRequest> const& of) const
{
    auto* const update = new MetadataUpdate;
    update->brokers = {{BrokerId{1}, NodeId{1}}, {self, Bench::self}};
    for (LeaderAndIsrRequest const& each : of) {
        update->topics.push_back(each.topics.front());
        LeaderAndIsrPartition const& told = each.partitions.front();
        update->partitions.push_back({told.partition, told.controller_epoch, told.leader,
                                      told.leader_epoch, told.isr, told.partition_epoch,
                                      told.replicas});
    }
    UpdateMetadataRequest request;
    request.from = header();
    request.update = sim::Ref<MetadataUpdate>(update);
    return request;
}

}  // namespace odradek::kafka::test
