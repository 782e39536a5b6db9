// Tests the broker independently of KRaft and ZooKeeper. Its owner supplies its identity and
// metadata, and stops it.
#include <doctest/doctest.h>

#include "model/base/messages/produce.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/replica/partition.h"
#include "tests/model/bench.h"
#include "tests/model/small_image.h"

namespace odradek::tests::broker_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

constexpr TopicPartition orders_0{TopicId{1}, 0};

Broker::Config config(ConfigMap server = {})
{
    Broker::Config config;
    config.id = test::only_broker;
    config.version = {4, 0};
    config.server = std::move(server);
    config.broker = sim::share<BrokerConfig>(resolve_broker_config(config.version, config.server));
    config.switches = default_switches(config.version);
    return config;
}

// The test replaces the quorum and the controller.
struct Member : test::Bench {
    explicit Member(ConfigMap server = {}) : broker(config(std::move(server)))
    {
        REQUIRE(broker.start(env(), {}, out));
        broker.set_epoch(BrokerEpoch{1});
        broker.on_metadata(env(), metadata.is, {}, out);
        carry_out();
    }
    void recover()
    {
        broker.recover(env(), out);
        carry_out();
    }
    void add_topic(std::string name, TopicId id)
    {
        MetadataImage const before = metadata.is;
        metadata.add_topic(std::move(name), id, 1);
        broker.on_metadata(env(), metadata.is, MetadataDelta::between(before, metadata.is), out);
        carry_out();
    }
    // Returns the correlation ID.
    std::int32_t produce()
    {
        RequestId request;
        request.correlation = ++correlation;
        ProduceRequest message;
        message.acks = 1;
        auto* const batch = new RecordBatch;
        batch->record_count = 1;
        batch->size_bytes = 100;
        message.partitions.push_back({orders_0, BatchRef(batch)});
        broker.on_request(env(), request, message, out);
        carry_out();
        return correlation;
    }
    Error produced()
    {
        std::int32_t const request = produce();
        REQUIRE(replies.contains(request));
        return get<ProduceResponse>(replies[request]).partitions.at(0).error;
    }

    test::SmallImage metadata;
    Broker broker;
    std::int32_t correlation{0};
};

}  // namespace

TEST_CASE("broker: it serves requests only after it has caught up and recovered")
{
    Member member;
    CHECK_FALSE(member.broker.serves());
    CHECK(member.hung_up == std::vector<std::int32_t>{member.produce()});
    member.recover();
    CHECK(member.broker.serves());
    CHECK(member.produced() == Error::unknown_topic_or_partition);
}

TEST_CASE("broker: it accepts writes as soon as the metadata makes it the leader")
{
    Member member;
    member.recover();
    member.add_topic("orders", orders_0.topic);
    CHECK(member.produced() == Error::none);
    REQUIRE(member.broker.replicas().partition(orders_0) != nullptr);
    CHECK(member.broker.replicas().partition(orders_0)->log().end() == Offset{1});
}

TEST_CASE("broker: it finds its added and removed replicas in a large metadata delta")
{
    Member member;
    member.recover();
    member.add_topic("orders", orders_0.topic);
    MetadataImage const before = member.metadata.is;
    BrokerId const other{7};
    TopicId const clicks{2};
    PartitionChangeRecord moved;
    moved.partition = orders_0;
    moved.replicas = moved.isr = std::vector{other};
    moved.leader = other;
    std::vector<MetadataRecord> records{moved, TopicRecord{"clicks", clicks}};
    for (std::int32_t i = 0; i < 50; ++i) {
        PartitionRecord made;
        made.partition = {clicks, i};
        made.leader = i == 31 ? test::only_broker : other;
        made.replicas = made.isr = {made.leader};
        records.emplace_back(made);
    }
    member.metadata.add(std::move(records));
    member.broker.on_metadata(member.env(), member.metadata.is,
                              MetadataDelta::between(before, member.metadata.is), member.out);
    member.carry_out();
    CHECK(member.broker.replicas().partition(orders_0) == nullptr);
    CHECK(member.broker.replicas().partition({clicks, 31}) != nullptr);
    CHECK(member.broker.replicas().partition({clicks, 30}) == nullptr);
}

TEST_CASE("broker: it has stopped when its logs are flushed, and answers nobody meanwhile")
{
    Member member;
    member.recover();
    member.add_topic("orders", orders_0.topic);
    REQUIRE(member.produced() == Error::none);
    member.broker.stop(member.env(), member.out);
    member.carry_out();
    CHECK(member.hung_up == std::vector<std::int32_t>{member.produce()});
    CHECK_FALSE(member.broker.stopped());
    for (std::size_t i = 0; i < member.flushes.size(); ++i) {
        member.broker.on_flushed(member.env(), member.flushes[i], member.out);
        member.carry_out();
    }
    CHECK(member.broker.stopped());
}

TEST_CASE("broker: a failed log directory is reported once, and losing the last is fatal")
{
    Member member(ConfigMap{{"log.dirs", "/a,/b"}});
    member.recover();
    auto const fail = [&](std::string const& path) {
        sim::FileId const file = member.env().open(path);
        member.broker.on_disk_error(member.env(), file, sim::DiskError::io_error, member.out);
        member.carry_out();
    };
    fail("b/meta.properties");
    std::vector<Broker::FailedDirectory> const failed = member.broker.take_failed_directories();
    REQUIRE(failed.size() == 1);
    CHECK(failed[0].place == 1);
    CHECK(member.broker.take_failed_directories().empty());
    CHECK_FALSE(member.exited);
    fail("a/meta.properties");
    CHECK(member.exited);
}

}  // namespace odradek::tests::broker_test
