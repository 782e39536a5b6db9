// Tests the dual-write invariants of a migration from ZooKeeper to KRaft on synthetic observations.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/messages/zk/zab.h"
#include "model/base/observations/zookeeper.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/data_tree.h"
#include "tests/model/check/court.h"

namespace odradek::tests::migration_laws_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using zookeeper::OpCode;
using zookeeper::Transaction;

namespace {

// An ensemble of one server, whose cluster a KRaft controller has taken over.
struct Ensemble {
    Court court;
    zookeeper::DataTree tree;

    Ensemble()
    {
        write(OpCode::create, "/brokers", {});
        write(OpCode::create, TopicZNode::parent(), {});
        write(OpCode::create, ControllerZNode::path(),
              znode(ControllerZNode{BrokerId{3000}, {}, Epoch{1}}));
        write(OpCode::create, TopicZNode::path("orders"),
              znode(TopicZNode{orders.topic, {{{BrokerId{1}, BrokerId{2}}}}}));
        write(OpCode::create, TopicZNode::partitions_path("orders"), {});
        write(OpCode::create, TopicZNode::partition_path("orders", 0), {});
    }
    void write(OpCode verb, std::string path, zookeeper::ContentsRef data)
    {
        write({{.verb = verb, .path = std::move(path), .data = std::move(data)}});
    }
    void elect_controller(OpCode verb, int broker, int epoch)
    {
        write({{.verb = OpCode::set_data,
                .path = ControllerZNode::path(),
                .data = znode(ControllerZNode{BrokerId{broker}, {}, no_epoch})},
               {.verb = verb,
                .path = ControllerEpochZNode::path(),
                .data = znode(ControllerEpochZNode{Epoch{epoch}})}});
    }
    void write(std::vector<zookeeper::ZnodeChange> changes)
    {
        Transaction::Is is;
        is.zxid = tree.last() + 1;
        is.changes = std::move(changes);
        auto const step = sim::share<Transaction>(std::move(is));
        std::vector<zookeeper::WatcherEvent> changed;
        tree.apply(*step, changed, nullptr);
        court.see(ZnodesCommitted{sim::NodeId{0}, true, tree.last(), step});
    }
    void write_leader(OpCode verb, int leader, int leader_epoch = 0)
    {
        write(verb, TopicPartitionStateZNode::path("orders", 0),
              znode(TopicPartitionStateZNode{
                  BrokerId{leader}, Epoch{leader_epoch}, {BrokerId{1}, BrokerId{2}}, Epoch{1}}));
    }
    std::string end_with_leader(int leader)
    {
        PartitionRecord record;
        record.partition = orders;
        record.replicas = record.isr = {BrokerId{1}, BrokerId{2}};
        record.leader = BrokerId{leader};
        NodeEnd controller;
        controller.name = "controller-0";
        controller.running = true;
        controller.image.apply(
            *make_metadata_batch({TopicRecord{"orders", orders.topic}, record,
                                  ZkMigrationStateRecord{ZkMigrationState::migration}},
                                 {})
                 ->stamped(Offset{0}, Epoch{1}));
        court.end.nodes.push_back(std::move(controller));
        court.end.znodes = &tree;
        court.end.settled_for = sim::Duration{60'000'000'000};
        court.see_after(sim::Duration{60'000'000'000}, MetadataCommitted{});
        court.finish();
        std::string said;
        for (Violation const& violation : court.judges.violations())
            if (violation.name == "zookeeper-agrees-with-log")
                said += violation.what;
        return said;
    }
};

}  // namespace

TEST_CASE("log-before-zookeeper: what is written to ZooKeeper was committed in the log before")
{
    Ensemble zookeeper;
    zookeeper.court.elected(1, {1, 2}, {1, 2});
    zookeeper.write_leader(OpCode::create, 1);
    CHECK(zookeeper.court.said().empty());
    zookeeper.write_leader(OpCode::set_data, 2);
    CHECK(zookeeper.court.said() == "log-before-zookeeper 1");
}

TEST_CASE("log-before-zookeeper: ZooKeeper does not go back to what the log said before")
{
    Ensemble zookeeper;
    zookeeper.court.elected(1, {1, 2}, {1, 2});
    zookeeper.court.elected(2, {1, 2}, {1, 2});
    zookeeper.write_leader(OpCode::create, 2);
    CHECK(zookeeper.court.said().empty());
    zookeeper.write_leader(OpCode::set_data, 1);
    CHECK(zookeeper.court.said() == "log-before-zookeeper 1");
}

TEST_CASE("zookeeper-agrees-with-log: both have the same state after settling")
{
    Ensemble same;
    same.court.elected(1, {1, 2}, {1, 2});
    same.write_leader(OpCode::create, 1);
    CHECK(same.end_with_leader(1).empty());
    CHECK(same.court.exercised("zookeeper-agrees-with-log") == 1);

    Ensemble behind;
    behind.court.elected(1, {1, 2}, {1, 2});
    behind.write_leader(OpCode::create, 1);
    CHECK(behind.end_with_leader(2) ==
          "orders-0: ZooKeeper has leader 1, leader epoch 0, ISR [1, 2], but the metadata log has "
          "leader 2, leader epoch 0, ISR [1, 2]");
}

TEST_CASE("deleted-topic-gone: a topic marked for deletion must be gone at the end")
{
    for (bool const is_there : {false, true}) {
        Ensemble zookeeper;
        zookeeper.write(OpCode::create, "/admin", {});
        zookeeper.write(OpCode::create, DeleteTopicZNode::parent(), {});
        zookeeper.write(OpCode::create, DeleteTopicZNode::path("orders"), {});
        if (is_there)
            zookeeper.court.end.partitions.push_back({orders, BrokerId{1}, Epoch{0}, {}, {}});
        zookeeper.court.end.controller = "broker-1";
        zookeeper.court.end.settled_for = sim::Duration{60'000'000'000};
        zookeeper.court.finish();
        CHECK(zookeeper.court.exercised("deleted-topic-gone") == 1);
        std::vector<Violation> const& said = zookeeper.court.judges.violations();
        CHECK(is_there == std::any_of(said.begin(), said.end(), [](Violation const& violation) {
                  return violation.name == "deleted-topic-gone";
              }));
    }
}

TEST_CASE("controller-epoch-once: two brokers are elected in one controller epoch")
{
    Ensemble zookeeper;
    zookeeper.elect_controller(OpCode::create, 1, 1);
    zookeeper.elect_controller(OpCode::set_data, 2, 2);
    CHECK(zookeeper.court.said().empty());
    zookeeper.elect_controller(OpCode::set_data, 3, 2);
    CHECK(zookeeper.court.said() == "controller-epoch-once 1");
}

TEST_CASE("deposed-controller-fenced: a controller writes after its successor was elected")
{
    Ensemble zookeeper;
    zookeeper.elect_controller(OpCode::create, 1, 1);
    zookeeper.write_leader(OpCode::create, 1);
    zookeeper.elect_controller(OpCode::set_data, 2, 2);
    CHECK(zookeeper.court.said().empty());
    zookeeper.write_leader(OpCode::set_data, 2);
    CHECK(zookeeper.court.said() == "deposed-controller-fenced 1");
}

TEST_CASE("partition-state-forward: the leader epoch in ZooKeeper goes back")
{
    Ensemble zookeeper;
    zookeeper.elect_controller(OpCode::create, 1, 1);
    zookeeper.write_leader(OpCode::create, 1, 5);
    CHECK(zookeeper.court.said().empty());
    zookeeper.write_leader(OpCode::set_data, 2, 4);
    CHECK(zookeeper.court.said() == "partition-state-forward 1");
}

TEST_CASE("metadata-cache-agrees: a running broker does not know a partition in the end")
{
    for (bool const running : {false, true}) {
        Ensemble zookeeper;
        Court& court = zookeeper.court;
        court.ends_well(orders, {});
        court.end.nodes.push_back({"broker-2", BrokerId{2}, running, "", {}, false});
        court.end.controller = "broker-1";
        court.end.settled_for = sim::Duration{60'000'000'000};
        court.finish();
        CHECK(has(court.said(), "metadata-cache-agrees 1") == running);
    }
}

}  // namespace odradek::tests::migration_laws_test
