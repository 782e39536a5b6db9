#include "model/client/producer/partitioner_class.h"

#include <set>

#include <doctest/doctest.h>

namespace odradek::tests::partitioner_class_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

struct Sender {
    sim::Chance chance{3};
    Env env;
    ChosenPartitioner partitioner;
    ChosenPartitioner::Topic const topic{0, {0, 1, 2, 3}, 4};

    Sender(char const* name, PartitionerSpec spec, bool asked_once)
        : partitioner(resolve_producer_config({4, 0}, {{"partitioner.class", name}}),
                      std::move(spec), asked_once)
    {
        env.self = NodeId{1};
        env.chance = &chance;
    }
    // Where records go; each `per_batch`-th begins a new batch.
    std::vector<std::int32_t> send(int records, int per_batch, std::uint64_t key = 0)
    {
        std::vector<std::int32_t> went;
        Arrivals::Record record;
        record.key = key;
        record.key_hash = 5;
        for (int i = 0; i < records; ++i) {
            std::int32_t partition = partitioner.partition(env, topic, record);
            if (i % per_batch == 0 && partitioner.asked_again(env, topic, record))
                partition = partitioner.partition(env, topic, record);
            partitioner.appended();
            went.push_back(partition);
        }
        return went;
    }
};

constexpr char const* round_robin = "org.apache.kafka.clients.producer.RoundRobinPartitioner";

}  // namespace

TEST_CASE("the round-robin partitioner goes from one partition to the next")
{
    CHECK(Sender(round_robin, {}, true).send(6, 1) == std::vector<std::int32_t>{0, 1, 2, 3, 0, 1});
}

TEST_CASE("asked twice for each new batch it leaves out every second partition (KAFKA-9965)")
{
    std::vector<std::int32_t> const went = Sender(round_robin, {}, false).send(40, 1);
    CHECK(std::set(went.begin(), went.end()).size() == 2);
}

TEST_CASE("the sticky partitioner stays until there is a new batch (KIP-480)")
{
    std::vector<std::int32_t> const went =
        Sender("org.apache.kafka.clients.producer.UniformStickyPartitioner", {}, false)
            .send(30, 10);
    for (std::size_t i = 1; i < went.size(); ++i)
        CHECK((i % 10 == 0 || went[i] == went[i - 1]));
    CHECK(went[10] != went[9]);
}

TEST_CASE("a partitioner told as data puts keys where it says, and shares the rest")
{
    PartitionerSpec spec;
    spec.keys = {{7, 9, 3}};
    spec.shares = {1, 0, 1};
    Sender sender("", spec, true);
    for (std::int32_t const partition : sender.send(20, 1, 8))
        CHECK(partition == 3);
    std::vector<std::int32_t> const others = sender.send(40, 1, 11);
    CHECK(std::set(others.begin(), others.end()) != std::set<std::int32_t>{3});
    for (std::int32_t const partition : others)
        CHECK((partition == 0 || partition == 2));
}

}  // namespace odradek::tests::partitioner_class_test
