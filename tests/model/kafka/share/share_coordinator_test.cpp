// Tests the share coordinator's rollback, and its decoding of saved records.
#include "model/kafka/share/coordinator/share_coordinator.h"

#include <doctest/doctest.h>

#include <cstdint>
#include <string>

#include "model/base/switches/rules/share_coordinator.h"
#include "model/kafka/share/coordinator/state_records.h"
#include "tests/model/kafka/coordinator/coordinator_bench.h"

namespace odradek::tests::share_coordinator_test {

using namespace odradek::kafka;
using namespace odradek::kafka::share;

constexpr TopicPartition jobs{TopicId{1}, 0};

// A share-partition whose initialization at offset 3 is not replicated yet.
struct Initializing : test::CoordinatorBench<ShareCoordinator> {
    Initializing()
    {
        release = {4, 2};
        config = resolve_broker_config(release, {});
        config.share_coordinator_append_linger = {};
        metadata.add_topic("jobs", jobs.topic, 1);
        metadata.add_topic(std::string(share_state_topic_name), TopicId{2}, 1);
        elect(Epoch{3});
        send(ShareStateOperation::initialize, Offset{3});
    }
    void send(ShareStateOperation operation, Offset start)
    {
        ask(ShareStateRequest{operation, "g", {{jobs, {1, Epoch{0}, start}}}});
    }
    Offset stored_start() const
    {
        auto const& store = coordinator.shards().entries().front().shard.latest;
        return store.all().at({"g", jobs}).merged.state.start;
    }
};

TEST_CASE_FIXTURE(Initializing, "a rejected append does not roll back unreplicated share state")
{
    send(ShareStateOperation::write, Offset{5});
    refuses = Error::not_enough_replicas;
    send(ShareStateOperation::write, Offset{9});
    CHECK(stored_start() == Offset{5});
}

TEST_CASE_FIXTURE(Initializing, "a write without a start offset keeps it, even if it may fall")
{
    switches[rule::share_stored_start_never_falls] = false;
    send(ShareStateOperation::write, no_offset);
    CHECK(stored_start() == Offset{3});
    send(ShareStateOperation::write, Offset{2});
    CHECK(stored_start() == Offset{2});
}

TEST_CASE("a saved share snapshot is rejected if a range or state is invalid")
{
    auto const round_trips = [](ShareStateBatch const& batch) {
        ShareState const state{1, Epoch{2}, Offset{3}, 4, {batch}};
        CoordinatorRecord record = state_record({"g", jobs}, {.state = state});
        std::string const bytes = record.value->bytes();
        ByteReader key(record.key);
        ByteReader value(bytes);
        key.take(5, "the type and the group");
        record.value = decode_state_record(0, key, &value);
        return value.good() && state_value_of(record)->state == state;
    };
    CHECK(round_trips({Offset{5}, Offset{5}, RecordState::archived, 2}));
    CHECK_FALSE(round_trips({Offset{5}, Offset{5}, RecordState{5}, 2}));
    CHECK_FALSE(round_trips({Offset{5}, Offset{4}}));
    CHECK_FALSE(round_trips({Offset{5}, Offset{INT64_MAX}}));
}

}  // namespace odradek::tests::share_coordinator_test
