// Tests the trace lines and explanations for the controller's decisions about topics.
#include <doctest/doctest.h>

#include "model/base/words/matter.h"
#include "model/base/words/topic.h"

namespace odradek::tests::topic_words_test {

using namespace odradek::kafka;

TEST_CASE("topic's words: a creation lists the partitions and their brokers")
{
    sim::Who const nobody;
    CHECK(words_of(words::TopicDecided{"orders", 1, 3}, nobody).plain ==
          "creates topic orders with 1 partition, each on 3 brokers");
    std::vector<BrokerId> const replicas{BrokerId{2}, BrokerId{1}};
    sim::Note const placed =
        words_of(words::PartitionPlaced{{"orders", 0}, replicas, replicas, BrokerId{2}}, nobody);
    CHECK(placed.plain == "orders-0 is assigned to member 2 and member 1, with member 2 as leader");
    CHECK(placed.decides == subject(Matter::Kind::partition, "orders-0"));
}

TEST_CASE("topic's words: a rejected creation has its reason")
{
    sim::Who const nobody;
    CHECK(words_of(
              words::TopicRefused{
                  "orders", {}, Error::topic_already_exists, "Topic 'orders' already exists."},
              nobody)
              .plain == "topic orders cannot be created: Topic 'orders' already exists.");
}

}  // namespace odradek::tests::topic_words_test
