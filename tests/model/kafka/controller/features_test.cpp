// Feature levels, and what eligible leader replicas change (KIP-966).
#include <doctest/doctest.h>

#include "model/base/messages/broker_registration.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/update_features.h"
#include "model/base/observations/controller.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::features_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;
using test::brokers;
using test::with_elr;
using Cluster = test::ControllerBench;

TEST_CASE("controller: a new cluster writes down its features, and ELR one minimum for all")
{
    Cluster cluster({4, 0}, {}, with_elr());
    cluster.run(1_ms);
    MetadataImage const& image = cluster.controller.image();
    CHECK(to_string(image.metadata_version()) == "4.0-IV3");
    CHECK(image.feature("eligible.leader.replicas.version") == 1);
    CHECK(image.configs("broker ").at("min.insync.replicas") == "1");
    cluster.bring_up(1);
    CHECK(
        cluster.configure("broker 1", {"min.insync.replicas", ConfigOperation::set, "2"}).message ==
        "Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
    CHECK(cluster.configure("broker ", {"min.insync.replicas", ConfigOperation::remove, {}})
              .message ==
          "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.");
    cluster.restart();
    cluster.run(1_ms);
    CHECK(cluster.observed<FeatureChanged>().size() == 2);
}

TEST_CASE("controller: a topic that begins with a minimum of its own clears what is eligible there")
{
    for (bool const elr : {false, true}) {
        Cluster cluster({4, 0}, {}, elr ? with_elr() : ControllerOptions{});
        cluster.run(1_ms);
        cluster.bring_up(1);
        cluster.create("plain", 1, 1);
        CHECK(cluster.cleared().empty());
        cluster.create("orders", 1, 1, {{"min.insync.replicas", "1"}});
        CHECK(cluster.cleared() ==
              (elr ? std::vector<std::string>{"orders"} : std::vector<std::string>{}));
    }
}

TEST_CASE("controller: features go up and down as Kafka lets them")
{
    ControllerOptions options;
    options.features = feature_levels({4, 0}, {{"metadata.version", "3.9"}});
    Cluster cluster({4, 0}, {}, options);
    cluster.run(1_ms);
    auto const update = [&](std::string feature, int level,
                            UpgradeType type = UpgradeType::upgrade) {
        UpdateFeaturesRequest request;
        request.updates = {{std::move(feature), static_cast<std::int16_t>(level), type}};
        return cluster.ask(request);
    };
    CHECK(update("eligible.leader.replicas.version", 1).error == Error::invalid_update_version);
    CHECK(update("metadata.version", 99).error == Error::invalid_update_version);
    CHECK(update("metadata.version", 25).error == Error::none);
    CHECK(update("eligible.leader.replicas.version", 1).error == Error::none);
    CHECK(cluster.controller.image().configs("broker ").count("min.insync.replicas") == 1);
    CHECK(update("metadata.version", 24).message.find("without setting the upgrade type") !=
          std::string::npos);
    CHECK(update("metadata.version", 24, UpgradeType::safe_downgrade).error == Error::none);
    CHECK(update("metadata.version", 21, UpgradeType::safe_downgrade).message ==
          "Invalid metadata.version 21. Refusing to perform the requested downgrade because it "
          "might delete metadata information.");
    CHECK(update("metadata.version", 25, UpgradeType::safe_downgrade).message ==
          "Invalid update version 25 for feature metadata.version. Can't downgrade to a newer "
          "version.");
}

TEST_CASE("controller: with ELR the last to go need not be the first to come back (KIP-966)")
{
    Cluster cluster({4, 0}, {}, with_elr());
    cluster.run(1_ms);
    cluster.bring_up(3);
    TopicPartition const orders = cluster.create_on({{1, 2, 3}}, {{"min.insync.replicas", "2"}});
    cluster.lose({3}, {1, 2});
    CHECK(cluster.partition(orders).elr.empty());
    cluster.lose({2}, {1});
    CHECK(cluster.partition(orders).isr == brokers({1}));
    CHECK(cluster.partition(orders).elr == brokers({2}));
    cluster.lose({1}, {});
    CHECK(cluster.partition(orders).isr.empty());
    CHECK(cluster.partition(orders).elr == brokers({1, 2}));
    CHECK(cluster.partition(orders).leader == no_broker);
    CHECK(cluster.partition(orders).last_known_elr == brokers({1}));

    SUBCASE("who never stopped leads again")
    {
        CHECK_FALSE(cluster.beat(2).is_fenced);
        CHECK(cluster.partition(orders).leader == BrokerId{2});
        CHECK(cluster.partition(orders).isr == brokers({2}));
        CHECK(cluster.partition(orders).elr == brokers({1}));
        CHECK_FALSE(cluster.observed<PartitionChanged>().back().unclean);
    }
    SUBCASE("who comes back from an unclean shutdown is not eligible any more (KAFKA-18635)")
    {
        CHECK(cluster.add(2, 2).error == Error::none);
        CHECK(cluster.partition(orders).elr == brokers({1}));
        CHECK_FALSE(cluster.beat(2).is_fenced);
        CHECK(cluster.partition(orders).leader == no_broker);
        CHECK(cluster.add(1, 2).error == Error::none);
        CHECK(cluster.partition(orders).elr.empty());
        // Nobody is left: the one that led last leads, uncleanly.
        CHECK_FALSE(cluster.beat(1).is_fenced);
        CHECK(cluster.partition(orders).leader == BrokerId{1});
        CHECK(cluster.partition(orders).recovery == LeaderRecoveryState::recovering);
        CHECK(cluster.observed<PartitionChanged>().back().unclean);
    }
    SUBCASE("who stopped cleanly stays eligible")
    {
        BrokerRegistrationRequest request;
        request.broker = BrokerId{2};
        request.incarnation = 2;
        request.node = NodeId{2};
        request.previous_broker_epoch = cluster.controller.image().broker(BrokerId{2})->epoch;
        CHECK(cluster.ask(request).error == Error::none);
        CHECK(cluster.partition(orders).elr == brokers({1, 2}));
        CHECK_FALSE(cluster.beat(2).is_fenced);
        CHECK(cluster.partition(orders).leader == BrokerId{2});
    }
    SUBCASE("another minimum forgets who was eligible")
    {
        CHECK(cluster.configure("topic orders", {"min.insync.replicas", ConfigOperation::set, "1"})
                  .error == Error::none);
        CHECK(cluster.partition(orders).elr.empty());
        CHECK(cluster.partition(orders).last_known_elr.empty());
    }
}

}  // namespace odradek::tests::features_test
