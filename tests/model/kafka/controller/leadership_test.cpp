// Who is the active controller: what it decides, what is committed of it, what a standby says.
#include <doctest/doctest.h>

#include "model/base/messages/alter_partition.h"
#include "model/base/messages/broker_heartbeat.h"
#include "model/base/messages/broker_registration.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/observations/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::leadership_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using Cluster = test::ControllerBench;

TEST_CASE("controller: a standby answers NOT_CONTROLLER to whatever it is asked")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    cluster.depose();
    CHECK_FALSE(cluster.controller.is_active());
    CHECK(cluster.ask(BrokerRegistrationRequest{}).error == Error::not_controller);
    CHECK(cluster.ask(BrokerHeartbeatRequest{}).error == Error::not_controller);
    CHECK(cluster.ask(CreateTopicsRequest{}).error == Error::not_controller);
    CHECK(cluster.ask(AlterPartitionRequest{}).error == Error::not_controller);
    CHECK(cluster.ask(AllocateProducerIdsRequest{}).error == Error::not_controller);
    ElectLeadersRequest request;
    request.partitions = {orders};
    CHECK(cluster.ask(request).partitions[0].error == Error::not_controller);
    // It decides nothing by itself either: nobody is fenced, and no no-op is written.
    std::size_t const length = cluster.log.size();
    cluster.run(20_s);
    CHECK(cluster.log.size() == length);
    CHECK(cluster.appended.empty());
}

TEST_CASE("controller: nobody is answered before it is committed")
{
    Cluster cluster;
    cluster.hold_commits = true;
    BrokerRegistrationRequest request;
    request.broker = BrokerId{1};
    request.incarnation = 1;
    std::int32_t const asked = cluster.send(request);
    // What is read from the undecided waits for it, too.
    BrokerHeartbeatRequest stale;
    stale.broker = BrokerId{2};
    std::int32_t const read = cluster.send(stale);
    CHECK(cluster.replies.count(asked) == 0);
    CHECK(cluster.replies.count(read) == 0);
    CHECK(cluster.observed<BrokerRegistered>().empty());
    CHECK(cluster.controller.image().broker(BrokerId{1}) == nullptr);
    CHECK(cluster.controller.decided().broker(BrokerId{1}) != nullptr);

    cluster.commit();
    CHECK(cluster.replies.count(asked) == 1);
    CHECK(cluster.replies.count(read) == 1);
    CHECK(cluster.observed<BrokerRegistered>().size() == 1);
    CHECK(cluster.controller.image().broker(BrokerId{1}) != nullptr);
}

TEST_CASE("controller: one that is deposed forgets what is not committed, and tells who waits")
{
    Cluster cluster;
    cluster.bring_up(1);
    cluster.hold_commits = true;
    CreateTopicsRequest request;
    request.name = "orders";
    std::int32_t const asked = cluster.send(request);
    CHECK(cluster.controller.decided().topic("orders"));
    cluster.depose();
    REQUIRE(cluster.replies.count(asked) == 1);
    CHECK(get<CreateTopicsResponse>(cluster.replies[asked]).error == Error::not_controller);
    CHECK_FALSE(cluster.controller.decided().topic("orders"));

    // Elected again it decides on what is committed: the topic id is free.
    cluster.hold_commits = false;
    cluster.epoch = cluster.epoch.next().next();
    cluster.elect();
    CHECK(cluster.create("payments", 1, 1).error == Error::none);
    CHECK(cluster.controller.image().topic("payments")->id() == TopicId{1});
}

TEST_CASE("controller: a batch that the quorum appends has its place between the decisions")
{
    Cluster cluster;
    cluster.bring_up(1);
    BatchRef const voters =
        make_metadata_batch({LeaderChangeMessage{BrokerId{3000}, {BrokerId{3000}}}}, cluster.now)
            ->stamped(cluster.controller.decided().end_offset(), cluster.epoch);
    cluster.controller.on_appended_by_quorum(voters);
    cluster.appended.push_back(voters);
    CHECK(cluster.create("orders", 1, 1).error == Error::none);
    CHECK(cluster.log.back()->base_offset == voters->end_offset());
}

TEST_CASE("controller: a restart replays its log and leads a new epoch")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    PartitionRegistration const before = cluster.partition(orders);
    Offset const end = cluster.controller.high_watermark();
    cluster.restart();
    CHECK(cluster.controller.epoch() == Epoch{2});
    CHECK(cluster.partition(orders) == before);
    CHECK(cluster.controller.high_watermark() == end + 1);
    CHECK(cluster.controller.image().broker(BrokerId{2})->active());
}

TEST_CASE(
    "controller: an idle log grows by a no-op every metadata.max.idle.interval.ms, or not at all")
{
    Cluster idle;
    idle.run(5_s);
    CHECK(idle.controller.high_watermark() == Offset{11});
    Cluster off({4, 0}, {{"metadata.max.idle.interval.ms", "0"}});
    off.run(5_s);
    CHECK(off.controller.high_watermark() == Offset{1});
}

TEST_CASE(
    "controller: producer ids come in blocks of a thousand, to registered lives only (KIP-730)")
{
    Cluster cluster;
    cluster.bring_up(1);
    AllocateProducerIdsRequest request;
    request.broker = BrokerId{1};
    request.broker_epoch = cluster.controller.image().broker(BrokerId{1})->epoch;
    CHECK(cluster.ask(request).first == ProducerId{0});
    cluster.restart();
    AllocateProducerIdsResponse const second = cluster.ask(request);
    CHECK(second.first == ProducerId{1000});
    CHECK(second.count == 1000);
    request.broker_epoch = BrokerEpoch{77};
    CHECK(cluster.ask(request).error == Error::stale_broker_epoch);
}

}  // namespace odradek::tests::leadership_test
