// Tests the comparison of the final metadata images with each other, the log and ZooKeeper.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/messages/zk/zab.h"
#include "model/base/metadata/records.h"
#include "model/base/observations/zookeeper.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/data_tree.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"

namespace odradek::tests::image_comparison_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;
using namespace odradek::sim::literals;

namespace {

std::vector<BrokerId> const replicas{BrokerId{1}, BrokerId{2}};

// A node that has applied the creation of orders-0 and one more record.
NodeEnd node_with(MetadataRecord const& record)
{
    NodeEnd node{.running = true};
    BatchRef const records =
        make_metadata_batch({TopicRecord{"orders", orders.topic},
                             PartitionRecord{orders, replicas, replicas, BrokerId{1}}, record},
                            {});
    node.image.apply(*records->stamped(Offset{0}, Epoch{1}));
    return node;
}

}  // namespace

TEST_CASE("metadata-image-agree names the part in which two images differ")
{
    struct Row {
        MetadataRecord record;
        std::string difference;
    };
    for (Row const& row : {
             Row{FeatureLevelRecord{"group.version", 1}, "features"},
             Row{ZkMigrationStateRecord{ZkMigrationState::migration}, "ZooKeeper migration state"},
             Row{TopicRecord{"refunds", refunds.topic}, "topics"},
             Row{RemoveTopicRecord{orders.topic}, "topics"},
             Row{PartitionRecord{{orders.topic, 1}, replicas, replicas}, "topic orders"},
             Row{ConfigRecord{"topic orders", "retention.ms", "1"},
                 "configuration of topic orders"},
             Row{ConfigRecord{"group g", "consumer.session.timeout.ms", "50000"},
                 "configuration of group g"},
             Row{PartitionChangeRecord{orders, std::vector{BrokerId{1}}},
                 "orders-0 (isr [1, 2] versus [1], partition_epoch 0 versus 1)"},
         })
        for (bool const differs : {false, true}) {
            Court court;
            court.end.nodes = {node_with(differs ? NoOpRecord{} : row.record),
                               node_with(row.record)};
            court.finish();
            INFO(row.difference, " in ", court.first());
            CHECK(court.said() == (differs ? "metadata-image-agree 1" : ""));
            CHECK(court.first().ends_with(": " + row.difference) == differs);
        }
}

TEST_CASE("metadata-image-agree compares quotas and broker configurations")
{
    for (char const* const resource : {"client-id greedy", "broker ", "broker 1"})
        for (std::string const value : {"1", "2"}) {
            Court court;
            court.end.nodes = {node_with(ConfigRecord{resource, "key", "1"}),
                               node_with(ConfigRecord{resource, "key", value})};
            court.finish();
            CHECK(court.said() == (value == "1" ? "" : "metadata-image-agree 1"));
        }
}

TEST_CASE("metadata-image-agree replays the log only if it starts at offset 0")
{
    for (std::int64_t const start : {0, 1}) {
        Court court;
        court.end.nodes = {node_with(NoOpRecord{})};
        for (Offset offset{start}; offset < Offset{3}; offset = offset + 1)
            court.end.metadata_log.push_back(
                make_metadata_batch({NoOpRecord{}}, {})->stamped(offset, Epoch{1}));
        court.finish();
        CHECK(court.said() == (start == 0 ? "metadata-image-agree 1" : ""));
    }
}

TEST_CASE("zookeeper-agrees-with-log reports a missing partition state and an extra topic")
{
    for (bool const has_state : {false, true})
        for (bool const has_extra_topic : {false, true}) {
            Court court;
            zookeeper::DataTree tree;
            auto const create = [&](std::string const& path, zookeeper::ContentsRef const& data) {
                zookeeper::Transaction::Is change;
                change.zxid = tree.last() + 1;
                change.changes = {{.verb = zookeeper::OpCode::create, .path = path, .data = data}};
                auto const transaction = sim::share<zookeeper::Transaction>(change);
                std::vector<zookeeper::WatcherEvent> events;
                tree.apply(*transaction, events, nullptr);
                return ZnodesCommitted{sim::NodeId{0}, true, tree.last(), transaction};
            };
            court.see_after(60_s, create(ControllerZNode::path(),
                                         znode(ControllerZNode{BrokerId{3000}, {}, Epoch{1}})));
            std::string path;
            for (char const* const name : {"/brokers", "/topics", "/orders", "/partitions", "/0"})
                create(path += name, {});
            if (has_state)
                create(path + "/state",
                       znode(TopicPartitionStateZNode{BrokerId{1}, Epoch{0}, replicas, Epoch{1}}));
            if (has_extra_topic)
                create(TopicZNode::path("refunds"), {});
            court.end.nodes = {node_with(ZkMigrationStateRecord{ZkMigrationState::migration})};
            court.end.znodes = &tree;
            court.end.settled_for = 10_s;
            court.finish();
            CHECK(violations(court, "zookeeper-agrees-with-log") == !has_state + has_extra_topic);
        }
}

}  // namespace odradek::tests::image_comparison_test
