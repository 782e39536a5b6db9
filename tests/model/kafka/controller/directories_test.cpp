// Log directories of brokers (KIP-858).
#include <doctest/doctest.h>

#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/base/messages/broker_heartbeat.h"
#include "model/base/messages/broker_registration.h"
#include "tests/model/kafka/controller/controller_bench.h"

namespace odradek::tests::directories_test {

using namespace odradek;
using namespace odradek::kafka;
using test::brokers;
using Cluster = test::ControllerBench;

TEST_CASE("controller: a directory that fails takes its replicas out of the ISR (KIP-858)")
{
    Cluster cluster;
    DirectoryId const good{1, 1001};
    DirectoryId const bad{1, 1002};
    for (int id = 1; id <= 2; ++id) {
        BrokerRegistrationRequest request;
        request.broker = BrokerId{id};
        request.incarnation = 1;
        request.node = NodeId{static_cast<std::uint16_t>(id)};
        request.log_dirs =
            id == 1 ? std::vector<DirectoryId>{good, bad} : std::vector<DirectoryId>{{2, 2001}};
        CHECK(cluster.ask(request).error == Error::none);
        CHECK_FALSE(cluster.beat(id).is_fenced);
    }
    TopicPartition const there = cluster.create_on({{1, 2}, {1, 2}});
    TopicPartition const elsewhere{there.topic, 1};
    CHECK(cluster.partition(there).directory_of(BrokerId{1}) == unassigned_directory);
    CHECK(cluster.partition(there).directory_of(BrokerId{2}) == DirectoryId{2, 2001});

    AssignReplicasToDirsRequest assign;
    assign.broker = BrokerId{1};
    assign.broker_epoch = cluster.controller.image().broker(BrokerId{1})->epoch;
    assign.replicas = {{there, bad}, {elsewhere, good}, {{TopicId{9}, 0}, good}};
    AssignReplicasToDirsResponse const answer = cluster.ask(assign);
    REQUIRE(answer.replicas.size() == 3);
    CHECK(answer.replicas[0].error == Error::none);
    CHECK(answer.replicas[2].error == Error::unknown_topic_id);
    CHECK(cluster.partition(there).directory_of(BrokerId{1}) == bad);

    BrokerHeartbeatRequest beat;
    beat.broker = BrokerId{1};
    beat.broker_epoch = assign.broker_epoch;
    beat.current_metadata_offset = cluster.controller.high_watermark() - 1;
    beat.offline_log_dirs = {bad};
    CHECK_FALSE(cluster.ask(beat).is_fenced);
    CHECK(cluster.partition(there).leader == BrokerId{2});
    CHECK(cluster.partition(there).isr == brokers({2}));
    CHECK(cluster.partition(elsewhere).leader == BrokerId{1});
    CHECK(cluster.controller.image().broker(BrokerId{1})->directories ==
          std::vector<DirectoryId>{good});
    // Said again, it changes nothing.
    Offset const end = cluster.controller.image().end_offset();
    cluster.ask(beat);
    CHECK(cluster.controller.image().end_offset() == end);
    // It may be in sync again only with an online directory to lead from.
    CHECK(cluster.alter(2, cluster.wish(there, {1, 2})).error == Error::none);
    cluster.lose({2}, {1});
    CHECK(cluster.partition(there).leader == no_broker);
}

}  // namespace odradek::tests::directories_test
