// Tests the JSON text and the typed contents of Kafka's znodes.
#include "model/kafka/metadata/zk_data.h"

#include <doctest/doctest.h>

namespace odradek::tests::zk_data_test {

using namespace odradek::kafka;

TEST_CASE("a znode has Kafka's JSON text and keeps its typed fields")
{
    BrokerId const one{1};
    BrokerId const two{2};
    zookeeper::ContentsRef const state =
        znode(TopicPartitionStateZNode{two, Epoch{4}, {two, one}, Epoch{7}});
    CHECK(state->text() ==
          R"({"controller_epoch":7,"leader":2,"version":1,"leader_epoch":4,"isr":[2,1]})");
    CHECK(read<TopicPartitionStateZNode>(state).leader_epoch == Epoch{4});

    zookeeper::ContentsRef const topic =
        znode(TopicZNode{TopicId{1}, {{{one, two}}, {{two, one}, {one}, {two}}}});
    CHECK(topic->text().starts_with(R"({"partitions":{"0":[1,2],"1":[2,1]},"topic_id":")"));
    CHECK(topic->text().ends_with(
        R"(","adding_replicas":{"1":[1]},"removing_replicas":{"1":[2]},"version":3})"));
    CHECK(read<TopicZNode>(topic).partitions[1].target() == std::vector{one});

    CHECK(znode(ConfigEntityZNode{{{"a.key", "say \"so\""}}})->text() ==
          R"({"version":1,"config":{"a.key":"say \"so\""}})");
}

}  // namespace odradek::tests::zk_data_test
