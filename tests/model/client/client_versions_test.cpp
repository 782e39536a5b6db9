// Tests consumer behaviour that differs between Kafka versions.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/list_offsets.h"
#include "model/client/consumer/reader.h"
#include "tests/model/client/client_world.h"

namespace odradek::tests::client_versions_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using World = test::ClientWorld<Reader>;

World consumer_of(KafkaVersion version, ReaderWorkload const& load, ConfigMap const& config,
                  World::Broker broker)
{
    return World(Reader(5, "billing[0]", resolve_consumer_config(version, config), load, {},
                        {60'000'000'000}, test::nodes(1), default_switches(version)),
                 1, std::move(broker));
}

// How long a member of KIP-848 waits between heartbeats to a coordinator that is still loading.
std::vector<Duration> waits_between_heartbeats(KafkaVersion version)
{
    ReaderWorkload load{.topics = {"orders"}};
    load.group = GroupSpec{.group = "billing"};
    World w =
        consumer_of(version, load, {{"group.protocol", "consumer"}},
                    [left = 3](NodeId, Message const& message) mutable -> test::Answer {
                        if (holds_alternative<MetadataRequest>(message))
                            return {test::metadata_of(1, 1)};
                        if (holds_alternative<FindCoordinatorRequest>(message))
                            return {FindCoordinatorResponse{Error::none, BrokerId{1}, NodeId{1}}};
                        // A joining member never backs off, so let it join first.
                        ConsumerGroupHeartbeatResponse response;
                        response.member_epoch = 1;
                        response.heartbeat_interval = 1_s;
                        response.assignment.emplace();
                        if (--left < 0)
                            response.error = Error::coordinator_load_in_progress;
                        return {response};
                    });
    w.start();
    w.run_until({30'000'000'000});
    std::vector<Duration> waits;
    Instant last;
    int first = 3;
    for (auto const& [at, message] : w.requests)
        if (holds_alternative<ConsumerGroupHeartbeatRequest>(message) && --first < 0) {
            if (last != Instant{})
                waits.push_back(at - last);
            last = at;
        }
    REQUIRE(waits.size() > 10);
    return waits;
}

// Counts the fetches that a consumer sends while it processes the records of one of two partitions.
std::size_t fetches_while_it_works(KafkaVersion version)
{
    ReaderWorkload load{.topics = {"orders"}};
    load.processing = DurationSpec::constant(100_ms);
    World w = consumer_of(
        version, load, {{"auto.offset.reset", "earliest"}, {"max.poll.records", "10"}},
        [](NodeId, Message const& message) -> test::Answer {
            if (holds_alternative<MetadataRequest>(message))
                return {test::metadata_of(1, 2)};
            if (auto const* list = get_if<ListOffsetsRequest>(&message)) {
                ListOffsetsResponse begins;
                for (ListOffsetsPartition const& one : list->partitions)
                    begins.partitions.push_back({one.partition, Error::none, Offset{0}, Epoch{0}});
                return {begins};
            }
            FetchResponse response;
            for (FetchPartition const& one : get<FetchRequest>(message).partitions) {
                FetchPartitionResponse answer;
                answer.partition = one.partition;
                if (one.partition.partition == 1) {
                    RecordBatch batch;
                    batch.base_offset = one.fetch_offset;
                    batch.record_count = 500;
                    batch.size_bytes = 50'000;
                    answer.high_watermark = batch.end_offset();
                    answer.batches.push_back(sim::share<RecordBatch>(batch));
                }
                response.partitions.push_back(answer);
            }
            return {response};
        });
    w.start();
    w.run_until({4'000'000'000});
    return w.requests_of<FetchRequest>();
}

}  // namespace

TEST_CASE("a member of KIP-848 backs off after a failed heartbeat since 4.2 (KAFKA-19813)")
{
    std::vector<Duration> const before = waits_between_heartbeats({4, 1});
    CHECK(std::all_of(before.begin(), before.end(),
                      [](Duration wait) { return wait < 10_ms || wait >= 1_s; }));
    CHECK(std::any_of(before.begin(), before.end(), [](Duration wait) { return wait < 10_ms; }));
    CHECK(std::any_of(before.begin(), before.end(), [](Duration wait) { return wait >= 1_s; }));
    std::vector<Duration> const since = waits_between_heartbeats({4, 2});
    CHECK(std::all_of(since.begin(), since.end(), [](Duration wait) { return wait >= 80_ms; }));
    CHECK(since.front() < 150_ms);
}

TEST_CASE("since 4.0 the next fetch waits until all buffered records are polled (KAFKA-17182)")
{
    CHECK(fetches_while_it_works({4, 0}) == 1);
    CHECK(fetches_while_it_works({3, 9}) == 2);  // It fetches the empty partition again.
}

}  // namespace odradek::tests::client_versions_test
