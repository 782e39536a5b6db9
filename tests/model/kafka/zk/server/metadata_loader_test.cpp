#include "model/kafka/server/metadata_loader.h"

#include <doctest/doctest.h>

namespace odradek::tests::metadata_loader_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

// Loads a log, batch by batch.
struct Loading {
    MetadataLoader loader;
    Out out;

    void commit(std::vector<MetadataRecord> records)
    {
        Offset const base = loader.committed().end_offset();
        loader.apply(make_metadata_batch(std::move(records), {})->stamped(base, Epoch{1}),
                     std::nullopt, out);
    }
};

}  // namespace

TEST_CASE("readers see a transaction of the metadata log whole, when it has ended (KIP-868)")
{
    Loading log;
    log.commit({TopicRecord{"before", TopicId{1}}});
    CHECK(log.loader.take_delta()->topics_created == std::vector{TopicId{1}});

    log.commit({BeginTransactionRecord{"ZK Migration"}});
    log.commit({TopicRecord{"orders", TopicId{2}}});
    CHECK_FALSE(log.loader.take_delta());
    CHECK_FALSE(log.loader.image().topic("orders"));
    CHECK(log.loader.committed().topic("orders"));

    log.commit({EndTransactionRecord{}});
    CHECK(log.loader.take_delta()->topics_created == std::vector{TopicId{2}});
    CHECK(log.loader.image().topic("orders"));
}

TEST_CASE("an aborted metadata transaction has no visible effect (KIP-868)")
{
    Loading log;
    log.commit({TopicRecord{"before", TopicId{1}}});
    log.loader.take_delta();
    log.commit({BeginTransactionRecord{"ZK Migration"}});
    log.commit({TopicRecord{"orders", TopicId{2}}, RemoveTopicRecord{TopicId{1}}});
    log.commit({AbortTransactionRecord{"Controller failover"}});

    CHECK(log.loader.take_delta()->empty());
    CHECK(log.loader.image().end_offset() == Offset{5});
    CHECK(log.loader.image().topic("before"));
    CHECK_FALSE(log.loader.image().topic("orders"));
    log.commit({TopicRecord{"orders", TopicId{2}}});
    CHECK(log.loader.image().topic("orders"));
}

}  // namespace odradek::tests::metadata_loader_test
