// Brokers register, are heard from, are fenced and shut down.
#include <doctest/doctest.h>

#include "model/base/messages/broker_heartbeat.h"
#include "model/base/messages/broker_registration.h"
#include "model/base/messages/unregister_broker.h"
#include "model/base/observations/controller.h"
#include "model/base/switches/rules/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::registration_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE("controller: another life of a broker is refused while the first one has a session")
{
    Cluster cluster;
    CHECK(cluster.add(1, 10).error == Error::none);
    CHECK(cluster.add(1, 11).error == Error::none);  // Still fenced: no session to protect.
    BrokerEpoch const epoch = cluster.controller.image().broker(BrokerId{1})->epoch;
    cluster.beat(1);
    CHECK(cluster.add(1, 12).error == Error::duplicate_broker_registration);
    // The same life again keeps its epoch and stays unfenced (KAFKA-16952).
    BrokerRegistrationResponse const again = cluster.add(1, 11);
    CHECK(again.error == Error::none);
    CHECK(again.broker_epoch == epoch);
    CHECK(cluster.controller.image().is_active(BrokerId{1}));

    cluster.run(11_s);
    CHECK_FALSE(cluster.controller.image().is_active(BrokerId{1}));
    BrokerRegistrationResponse const next = cluster.add(1, 12);
    CHECK(next.error == Error::none);
    CHECK(next.broker_epoch > epoch);
}

TEST_CASE("controller: a broker is unfenced when it has read its own registration (KAFKA-13959)")
{
    Cluster cluster;
    cluster.add(1);
    Offset const registered = cluster.controller.image().broker(BrokerId{1})->register_offset;
    BrokerHeartbeatResponse const behind = cluster.beat(1, false, false, registered - 1);
    CHECK(behind.is_fenced);
    CHECK_FALSE(behind.is_caught_up);
    BrokerHeartbeatResponse const not_ready = cluster.beat(1, true, false, registered);
    CHECK(not_ready.is_fenced);
    CHECK(not_ready.is_caught_up);
    cluster.run(10_s);  // The log has run on; what counts is the registration.
    BrokerHeartbeatResponse const ready = cluster.beat(1, false, false, registered);
    CHECK_FALSE(ready.is_fenced);
    CHECK(cluster.observed<BrokerUnfenced>().size() == 1);
}

TEST_CASE("controller: a heartbeat of a life that is over is STALE_BROKER_EPOCH")
{
    Cluster cluster;
    BrokerHeartbeatRequest request;
    request.broker = BrokerId{1};
    request.broker_epoch = BrokerEpoch{1};
    CHECK(cluster.ask(request).error == Error::stale_broker_epoch);
    cluster.add(1, 1);
    request.broker_epoch = cluster.controller.image().broker(BrokerId{1})->epoch;
    CHECK(cluster.ask(request).error == Error::none);
    cluster.run(11_s);
    cluster.add(1, 2);
    CHECK(cluster.ask(request).error == Error::stale_broker_epoch);
}

TEST_CASE("controller: since 4.0 a broker that has stopped in order has a session until that is "
          "over")
{
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        CAPTURE(to_string(version));
        bool const lasts = version >= KafkaVersion{4, 0};
        Cluster cluster(version);
        cluster.bring_up(2);
        CHECK(cluster.beat(1, false, true).should_shut_down);
        Error const at_once = cluster.add(1, 2).error;
        CHECK(at_once == (lasts ? Error::duplicate_broker_registration : Error::none));
        cluster.keep_alive(8_s, {2});
        CHECK(cluster.add(1, 2).error == at_once);
        cluster.keep_alive(3_s, {2});
        CHECK(cluster.add(1, 2).error == Error::none);
        // The end of that session is written down as if the broker had been up till then.
        std::size_t fencings = 0;
        for (BatchRef const& batch : cluster.log)
            for (MetadataRecord const& record : metadata_records_of(*batch))
                if (auto const* change = std::get_if<BrokerRegistrationChangeRecord>(&record))
                    fencings += change->fenced && *change->fenced ? 1 : 0;
        CHECK(fencings == (lasts ? 2 : 1));
        CHECK(cluster.observed<BrokerFenced>().size() == 1);
    }
}

TEST_CASE("controller: since 4.0 who sends heartbeats has a session, fenced or not")
{
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        CAPTURE(to_string(version));
        Cluster cluster(version);
        cluster.add(1, 1);
        CHECK(cluster.beat(1, true).is_fenced);
        CHECK(cluster.add(1, 2).error ==
              (version >= KafkaVersion{4, 0} ? Error::duplicate_broker_registration : Error::none));
    }
}

TEST_CASE(
    "controller: a silent broker is fenced by the check after its session, in time before 4.0")
{
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        Cluster cluster(version);
        cluster.run(100_ms);
        cluster.bring_up(1);
        Instant const last = cluster.now;
        cluster.run(8900_ms);
        CHECK(cluster.observed<BrokerFenced>().empty());
        // Checks fall on every eighth of the session since the controller took over: the ninth is
        // the first after 9.15 s.
        cluster.run(last + 9100_ms - cluster.now);
        bool const in_time = version < KafkaVersion{4, 0};
        CHECK(cluster.observed<BrokerFenced>().size() == (in_time ? 1 : 0));
        cluster.run(Instant{} + 10150_ms - cluster.now);
        CHECK(cluster.observed<BrokerFenced>().size() == 1);
        CHECK(cluster.noted("fences broker-1: no heartbeat for"));
    }
}

TEST_CASE(
    "controller: of two silent brokers the second is fenced on what the first left (KAFKA-13173)")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    cluster.keep_alive(12_s, {3});
    CHECK(cluster.observed<BrokerFenced>().size() == 2);
    CHECK(cluster.partition(orders).leader == BrokerId{3});
    CHECK(cluster.partition(orders).isr == brokers({3}));
    // Two changes, one after the other: each raised the partition epoch.
    CHECK(cluster.partition(orders).partition_epoch == PartitionEpoch{2});
}

TEST_CASE("controller: after a restart everybody has a full session")
{
    Cluster cluster;
    cluster.bring_up(1);
    cluster.run(8_s);
    cluster.restart();
    cluster.run(8_s);
    CHECK(cluster.controller.image().is_active(BrokerId{1}));
    cluster.run(3_s);
    CHECK_FALSE(cluster.controller.image().is_active(BrokerId{1}));
}

TEST_CASE("controller: a new life takes its former life out of every ISR since 4.0 (KAFKA-18106)")
{
    for (KafkaVersion const version : {KafkaVersion{3, 9}, KafkaVersion{4, 0}}) {
        Cluster cluster(version);
        cluster.bring_up(3);
        TopicPartition const orders = cluster.create_on_123();
        // Its session is over, and the check that will fence it has not come yet.
        cluster.keep_alive(8_s, {2, 3});
        cluster.now = cluster.now + 1500_ms;
        CHECK(cluster.add(1, 2).error == Error::none);
        bool const since_4 = version >= KafkaVersion{4, 0};
        CHECK(cluster.partition(orders).in_isr(BrokerId{1}) == !since_4);
        CHECK(cluster.partition(orders).leader == BrokerId{since_4 ? 2 : 1});
    }
}

TEST_CASE("controller: brokers that fall silent together are fenced one by one (KAFKA-13173)")
{
    for (bool const fixed : {true, false}) {
        Cluster cluster;
        cluster.switches[rule::one_broker_fenced_per_event] = fixed;
        cluster.restart();
        cluster.bring_up(3);
        TopicPartition const orders = cluster.create_on({{1, 2, 3}});
        cluster.keep_alive(1_s, {1, 2, 3});
        cluster.lose({1, 2}, {3});
        CHECK(cluster.partition(orders).isr.size() == (fixed ? 1 : 2));
        CHECK((cluster.partition(orders).leader == BrokerId{3}) == fixed);
    }
}

TEST_CASE("controller: a registration is refused for wrong directories and another cluster")
{
    ControllerOptions options;
    options.cluster_id = "ours";
    Cluster cluster({4, 0}, {}, options);
    auto const add = [&](int id, std::vector<DirectoryId> dirs, std::string cluster_id = "ours") {
        BrokerRegistrationRequest request;
        request.broker = BrokerId{id};
        request.incarnation = 1;
        request.node = NodeId{static_cast<std::uint16_t>(id)};
        request.log_dirs = std::move(dirs);
        request.cluster_id = std::move(cluster_id);
        return cluster.ask(request);
    };
    CHECK(add(1, {{1, 500}}).error == Error::none);
    CHECK(add(2, {{1, 500}}).message ==
          "Broker 1 is already registered with directory AAAAAAAAAAEAAAAAAAAB9A");
    CHECK(add(2, {unassigned_directory}).message == "Reserved directory ID in request");
    CHECK(add(2, {{1, 501}, {1, 501}}).message == "Duplicate directory ID in request");
    CHECK(add(2, {{1, 501}}, "theirs").error == Error::inconsistent_cluster_id);
    CHECK(add(2, {{1, 501}}).error == Error::none);
}

TEST_CASE("controller: a broker that is given up leaves every ISR and is forgotten")
{
    Cluster cluster;
    cluster.bring_up(2);
    TopicPartition const orders = cluster.create_on({{1, 2}});
    UnregisterBrokerRequest request;
    request.broker = BrokerId{1};
    CHECK(cluster.ask(request).error == Error::none);
    CHECK(cluster.controller.image().broker(BrokerId{1}) == nullptr);
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.partition(orders).isr == brokers({2}));
    CHECK(cluster.ask(request).error == Error::broker_id_not_registered);
}

TEST_CASE("controller: a controlled shutdown moves leaderships, and waits until all have read so")
{
    Cluster cluster;
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on_123();
    BrokerHeartbeatResponse const first = cluster.beat(1, false, true);
    CHECK_FALSE(first.should_shut_down);
    CHECK_FALSE(first.is_fenced);
    CHECK(cluster.partition(orders).leader == BrokerId{2});
    CHECK(cluster.partition(orders).isr == brokers({2, 3}));
    CHECK(cluster.controller.image().broker(BrokerId{1})->in_controlled_shutdown);
    Offset const moved = cluster.controller.high_watermark() - 1;

    CHECK_FALSE(cluster.beat(1, false, true).should_shut_down);
    cluster.beat(2, false, false, moved);
    cluster.beat(3, false, false, moved - 1);
    CHECK_FALSE(cluster.beat(1, false, true).should_shut_down);
    cluster.beat(3, false, false, moved);
    CHECK(cluster.beat(1, false, true).should_shut_down);
    CHECK(cluster.controller.image().broker(BrokerId{1})->fenced);
}

TEST_CASE("controller: a broker that leads nothing, or is fenced, may stop at once")
{
    Cluster cluster;
    cluster.bring_up(2);
    CHECK(cluster.beat(2, false, true).should_shut_down);
    CHECK(cluster.controller.image().broker(BrokerId{2})->fenced);
    cluster.add(3);
    CHECK(cluster.beat(3, true, true).should_shut_down);
}

}  // namespace odradek::tests::registration_test
