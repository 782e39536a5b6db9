// Tests a ZooKeeper-mode broker's registration, handling of controller requests, and shutdown.
// Compared with real Kafka 3.9.1.
#include <doctest/doctest.h>

#include "model/base/messages/metadata.h"
#include "model/base/switches/rules/zookeeper_brokers.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/replica/partition.h"
#include "tests/model/kafka/zk/server/kafka_server_bench.h"

namespace odradek::tests::kafka_server_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace sim::literals;
using test::KafkaServerBench;

namespace {

constexpr TopicId orders{1};
constexpr TopicPartition orders_0{orders, 0};
constexpr BrokerId other{1};
char const* const own_znode = "/brokers/ids/2";

struct Cluster : KafkaServerBench {
    explicit Cluster(Options options = {}) : KafkaServerBench(std::move(options)) { start(); }
    explicit Cluster(std::function<void(ProtocolSwitches&)> rules)
        : Cluster(Options{.rules = std::move(rules)})
    {
    }
    Error lead(std::int32_t epoch) { return tell(leadership("orders", orders, 0, self, epoch)); }
    Error follow(std::int32_t epoch) { return tell(leadership("orders", orders, 0, other, epoch)); }
    // Returns the top-level error, or else the partition's.
    Error tell(LeaderAndIsrRequest const& request)
    {
        LeaderAndIsrResponse const said = answer(request);
        return said.error != Error::none ? said.error : said.partitions.at(0).error;
    }
    Error stop(std::int32_t epoch, bool deletes)
    {
        StopReplicaResponse const said =
            answer(StopReplicaRequest{header(), {{orders_0, Epoch{epoch}, deletes}}});
        return said.error != Error::none ? said.error : said.partitions.at(0).error;
    }
    Error produce()
    {
        ProduceRequest message;
        message.acks = 1;
        auto* const batch = new RecordBatch;
        batch->record_count = 1;
        batch->size_bytes = 100;
        message.partitions.push_back({orders_0, BatchRef(batch)});
        return answer(message).partitions.at(0).error;
    }
    void introduce_topic()
    {
        REQUIRE(answer(metadata({leadership("orders", orders, 0, self, 0)})).error == Error::none);
    }
    // Writes as another ZooKeeper client.
    template <class Fields>
    void write(std::string path, Fields fields)
    {
        zookeeper.write(std::move(path), znode(std::move(fields)));
        settle();
    }
    // Sends the list of live brokers.
    void introduce() { REQUIRE(answer(metadata({})).error == Error::none); }
};

}  // namespace

// -- Lifecycle ------------------------------------------------------------------------------------
TEST_CASE("server: it registers after opening its logs; the znode's czxid is its broker epoch")
{
    KafkaServerBench broker;
    std::int32_t const early = broker.ask(MetadataRequest{});
    CHECK_FALSE(broker.answered(early));
    broker.start();
    zookeeper::Znode const* const node = broker.zookeeper.find(own_znode);
    REQUIRE(node != nullptr);
    CHECK(broker.broker().epoch().value == node->stat.czxid);
    CHECK(read<BrokerIdZNode>(node->data).broker == BrokerId{2});
    CHECK(broker.answered(broker.ask(MetadataRequest{})));
}

TEST_CASE("server: started again too early, it waits until its former session is over")
{
    Cluster broker;
    BrokerEpoch const before = broker.broker().epoch();
    broker.start_again();
    CHECK(broker.noted("belongs to another session"));
    CHECK(broker.broker().epoch() == no_broker_epoch);
    broker.pass(30_s);
    CHECK(broker.broker().epoch() > before);
    CHECK(broker.answered(broker.ask(MetadataRequest{})));
}

TEST_CASE("server: when its session has expired it goes on leading, and registers anew")
{
    Cluster broker;
    REQUIRE(broker.lead(0) == Error::none);
    BrokerEpoch const before = broker.broker().epoch();
    broker.cut();
    broker.pass(40_s);
    CHECK(broker.zookeeper.find(own_znode) == nullptr);
    CHECK(broker.produce() == Error::none);
    broker.heal();
    broker.pass(10_s);
    REQUIRE(broker.zookeeper.find(own_znode) != nullptr);
    CHECK(broker.broker().epoch() > before);
    CHECK(broker.produce() == Error::none);
}

TEST_CASE("server: it tries a controlled shutdown three times, 5 s apart, and then stops")
{
    Cluster broker;
    broker.introduce();
    broker.shut_down();
    broker.pass(9_s);
    CHECK_FALSE(broker.exited);
    CHECK(broker.zookeeper.find(own_znode) != nullptr);
    broker.pass(2_s);
    CHECK(broker.exited);
    CHECK(broker.zookeeper.find(own_znode) == nullptr);
}

TEST_CASE("stops-without-zookeeper off: a broker does not stop while ZooKeeper is away")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::stops_without_zookeeper] = rule; });
        broker.introduce();
        broker.cut();
        broker.shut_down();
        broker.pass(60_s);
        CHECK(broker.exited == rule);
    }
}

// -- Controller requests --------------------------------------------------------------------------
TEST_CASE("server: it reads topic configurations from ZooKeeper and follows their changes")
{
    Cluster broker;
    broker.write("/config/topics/orders", ConfigEntityZNode{{{"segment.bytes", "5000000"}}});
    REQUIRE(broker.lead(0) == Error::none);
    broker.introduce_topic();
    CHECK(broker.produce() == Error::none);
    CHECK(broker.partition(orders_0)->topic().segment_bytes == 5'000'000);
    IncrementalAlterConfigsRequest change;
    change.resources = {{"topic orders", {{"segment.bytes", ConfigOperation::set, "7000000"}}}};
    broker.write("/controller", ControllerZNode{other});
    IncrementalAlterConfigsResponse const said = broker.answer(change);
    CHECK(said.resources.at(0).message == "");
    CHECK(broker.partition(orders_0)->topic().segment_bytes == 7'000'000);
}

TEST_CASE("server: a log has its topic's configuration before anybody says who leads it")
{
    Cluster broker;
    broker.write("/brokers/topics/orders", TopicZNode{orders});
    broker.write("/config/topics/orders", ConfigEntityZNode{{{"retention.ms", "5000000"}}});
    REQUIRE(broker.lead(0) == Error::none);
    broker.start_again();
    REQUIRE(broker.partition(orders_0) != nullptr);
    CHECK_FALSE(broker.partition(orders_0)->is_leader());
    CHECK(broker.partition(orders_0)->topic().retention == 5000_s);
}

TEST_CASE("server: a leader epoch that it has is refused, and so is an older one")
{
    Cluster broker;
    broker.introduce();
    CHECK(broker.lead(3) == Error::none);
    CHECK(broker.lead(3) == Error::stale_controller_epoch);
    CHECK(broker.follow(2) == Error::stale_controller_epoch);
    CHECK(broker.follow(4) == Error::none);
    CHECK_FALSE(broker.partition(orders_0)->is_leader());
}

TEST_CASE("server: LeaderAndIsr with an unknown leader keeps the epoch, so a retry succeeds")
{
    Cluster broker;
    CHECK(broker.follow(0) == Error::none);
    REQUIRE(broker.partition(orders_0) != nullptr);
    CHECK(broker.partition(orders_0)->leader_epoch() == no_epoch);
    broker.introduce();
    CHECK(broker.follow(0) == Error::none);
    CHECK(broker.partition(orders_0)->leader() == other);
}

TEST_CASE("server: another topic of the same name is refused until the old one is deleted")
{
    Cluster broker;
    REQUIRE(broker.lead(0) == Error::none);
    LeaderAndIsrRequest const anew = broker.leadership("orders", TopicId{2}, 0, broker.self, 0);
    CHECK(broker.tell(anew) == Error::inconsistent_topic_id);
    REQUIRE(broker.stop(-2, true) == Error::none);
    CHECK(broker.tell(anew) == Error::none);
}

TEST_CASE("control-names-broker-epoch off: a broker applies a request with a stale epoch")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::control_names_broker_epoch] = rule; });
        REQUIRE(broker.lead(0) == Error::none);
        StopReplicaRequest late{broker.header(), {{orders_0, Epoch{-2}, true}}};
        late.from.broker_epoch.value -= 1;
        CHECK(broker.answer(late).error == (rule ? Error::stale_broker_epoch : Error::none));
        CHECK((broker.partition(orders_0) != nullptr) == rule);
    }
}

TEST_CASE("later-broker-epoch-accepted off: a request with a newer broker epoch is rejected")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::later_broker_epoch_accepted] = rule; });
        LeaderAndIsrRequest early = broker.leadership("orders", orders, 0, broker.self, 0);
        early.from.broker_epoch.value += 1;
        CHECK(broker.answer(early).error == (rule ? Error::none : Error::stale_broker_epoch));
        CHECK((broker.partition(orders_0) != nullptr) == rule);
    }
}

TEST_CASE("controller-epochs-compared off: a broker obeys a controller that was deposed")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::controller_epochs_compared] = rule; });
        UpdateMetadataRequest const old =
            broker.metadata({broker.leadership("orders", orders, 0, other, 0)});
        broker.controller_epoch = broker.controller_epoch.next();
        REQUIRE(broker.answer(broker.metadata({})).error == Error::none);
        CHECK(broker.answer(old).error == (rule ? Error::stale_controller_epoch : Error::none));
        CHECK(broker.broker().image().topic("orders").has_value() != rule);
    }
}

TEST_CASE("stop-replica-names-leader-epoch off: a replica that follows again is stopped")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::stop_replica_names_leader_epoch] = rule; });
        broker.introduce();
        REQUIRE(broker.follow(5) == Error::none);
        CHECK(broker.stop(4, false) == (rule ? Error::fenced_leader_epoch : Error::none));
        CHECK(broker.partition(orders_0)->follower_role()->failed != rule);
        CHECK(broker.follow(6) == Error::none);
        CHECK_FALSE(broker.partition(orders_0)->follower_role()->failed);
    }
}

TEST_CASE("stop-replica-in-same-epoch off: a replica stays when a reassignment is called off")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::stop_replica_in_same_epoch] = rule; });
        broker.introduce();
        REQUIRE(broker.follow(5) == Error::none);
        CHECK(broker.stop(5, true) == (rule ? Error::none : Error::fenced_leader_epoch));
        CHECK((broker.partition(orders_0) == nullptr) == rule);
    }
}

TEST_CASE("server: without ZooKeeper, new logs wait and existing ones accept writes")
{
    Cluster broker;
    REQUIRE(broker.lead(0) == Error::none);
    broker.cut();
    broker.pass(5_s);
    CHECK(broker.produce() == Error::none);
    std::int32_t const waits =
        broker.ask(broker.leadership("events", TopicId{2}, 0, broker.self, 0));
    broker.pass(2_s);
    CHECK_FALSE(broker.answered(waits));
    broker.heal();
    broker.pass(5_s);
    CHECK(broker.answered(waits));
    CHECK(broker.partition({TopicId{2}, 0}) != nullptr);
}

TEST_CASE("epoch-taken-with-log off: LeaderAndIsr cannot be retried if log creation failed")
{
    for (bool const rule : {true, false}) {
        Cluster broker([&](ProtocolSwitches& rules) { rules[rule::epoch_taken_with_log] = rule; });
        // The session ends while the topic's configuration is read.
        broker.rewrite_response = [](Message& message) {
            if (!holds_alternative<zookeeper::ClientResponse>(message))
                return;
            zookeeper::ClientResponse said = get<zookeeper::ClientResponse>(message);
            said.code = zookeeper::Code::session_expired;
            message = said;
        };
        CHECK(broker.lead(0) == Error::none);
        broker.rewrite_response = {};
        CHECK(broker.partition(orders_0) == nullptr);
        CHECK(broker.lead(0) == (rule ? Error::none : Error::stale_controller_epoch));
        CHECK((broker.partition(orders_0) != nullptr) == rule);
    }
}

// ZOOKEEPER-2985: an expired session's ephemeral znode still exists when the next session starts.
TEST_CASE("registers-over-former-session off: a broker runs, and is not registered")
{
    for (bool const rule : {true, false}) {
        Cluster broker(
            [&](ProtocolSwitches& rules) { rules[rule::registers_over_former_session] = rule; });
        zookeeper::Stat const former = broker.zookeeper.find(own_znode)->stat;
        broker.cut();
        broker.pass(40_s);
        int answers = 0;
        broker.rewrite_response = [&](Message& message) {
            if (!holds_alternative<zookeeper::ClientResponse>(message))
                return;
            zookeeper::ClientResponse said = get<zookeeper::ClientResponse>(message);
            ++answers;
            if (answers == 1) {
                broker.zookeeper.remove(own_znode);
                said.code = zookeeper::Code::node_exists;
            } else if (answers == 2) {
                said.code = zookeeper::Code::ok;
                said.results = {{.stat = former}};
            }
            message = said;
        };
        broker.heal();
        broker.pass(10_s);
        CHECK((broker.zookeeper.find(own_znode) != nullptr) == rule);
        CHECK(broker.answered(broker.ask(MetadataRequest{})));
    }
}

// -- Metadata -------------------------------------------------------------------------------------
TEST_CASE("server: Metadata responses reflect the last UpdateMetadata")
{
    Cluster broker;
    LeaderAndIsrRequest const led = broker.leadership("orders", orders, 0, broker.self, 0);
    REQUIRE(broker.answer(broker.metadata({led})).error == Error::none);
    MetadataRequest question;
    question.topics = {"orders"};
    MetadataResponse const said = broker.answer(question);
    CHECK(said.brokers.size() == 2);
    CHECK(said.topics.at(0).partitions.at(0).leader == broker.self);
    LeaderAndIsrRequest gone = led;
    gone.partitions[0].leader = UpdateMetadataPartition::leader_during_delete;
    REQUIRE(broker.answer(broker.metadata({gone})).error == Error::none);
    CHECK(broker.answer(question).topics.at(0).error == Error::unknown_topic_or_partition);
}

TEST_CASE("server: brokers with equal metadata share one image, whatever the update order")
{
    Cluster one;
    Cluster two;
    LeaderAndIsrRequest const first = one.leadership("orders", orders, 0, one.self, 0);
    LeaderAndIsrRequest const second = one.leadership("events", TopicId{3}, 1, one.self, 0);
    one.answer(one.metadata({first}));
    one.answer(one.metadata({second}));
    two.answer(two.metadata({second, first}));
    CHECK(one.broker().image().same_as(two.broker().image()));
    UpdateMetadataRequest const next = one.metadata({first});
    one.answer(next);
    two.answer(next);
    CHECK(&one.broker().image().topic("events")->partition(1) ==
          &two.broker().image().topic("events")->partition(1));
}

}  // namespace odradek::tests::kafka_server_test
