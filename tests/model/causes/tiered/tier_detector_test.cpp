// Each cause of a tiered violation, next to the most similar history that it must not explain.
#include "model/causes/tiered/tier_detector.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/any.h"
#include "model/base/switches/rules/tiered.h"
#include "tests/model/check/facts.h"

namespace odradek::tests::tier_detector_test {

using namespace kafka;
using namespace sim::literals;
using kafka::test::orders_0;
using Step = RemoteSegmentChanged::Step;
using Deletion = RemoteDeletionReason;
using enum RemoteSegmentState;
using enum check::ViolationReason;

constexpr BrokerId broker{1};
constexpr TopicPartition metadata_log{TopicId{2}, 0};

// The leader of epoch 1 has uploaded offsets 0..9, and its local log starts at offset 5.
struct Replay {
    Replay()
    {
        names.add_topic(metadata_log.topic, "__remote_log_metadata");
        see(TieredLogChanged{broker, orders_0, {}, Offset{0}, Offset{5}, Offset{9}});
        elect(1);
        upload(0, 10);
    }

    void see(Observation const& observation)
    {
        now = now + 1_ms;
        detector.see({now, 1, nullptr, observation});
    }
    void elect(int epoch, int log_end = 100, TopicPartition id = orders_0)
    {
        see(BecameLeader{broker, id, Epoch{epoch}, {}, Offset{log_end}});
    }
    void upload(int from, int to)
    {
        RemoteSegment segment;
        segment.id = RemoteSegmentId{++uploads};
        segment.partition = orders_0;
        segment.from = Offset{from};
        segment.to = Offset{to};
        segment.epochs = {{Epoch{1}, Offset{from}}};
        last = sim::share<RemoteSegment>(segment);
        step(Step::stored);
        step(Step::applied, copy_finished);
    }
    // step() and expire() concern the last upload.
    void step(Step kind, RemoteSegmentState state = {})
    {
        see(RemoteSegmentChanged{broker, orders_0, kind, last, state});
    }
    void expire(Deletion reason, int highest_remote = 9)
    {
        see(RemoteSegmentChanged{broker,
                                 orders_0,
                                 Step::expired,
                                 last,
                                 {},
                                 reason,
                                 {},
                                 Epoch{1},
                                 {},
                                 Offset{highest_remote}});
    }
    // Empty if such a violation has no known cause.
    std::string cause(std::string invariant, check::ViolationReason reason = {}, int offset = -1)
    {
        std::erase_if(evidence.incidents,
                      [](auto const& incident) { return incident.lossy_topic.empty(); });
        detector.attribute({.name = std::move(invariant),
                            .partition = orders_0,
                            .time = now,
                            .subject = {.broker = broker, .offset = Offset{offset}},
                            .reason = reason});
        return evidence.incidents.empty() ? "" : evidence.incidents.front().cause->name;
    }

    Names names = kafka::test::shop_names();
    ProtocolSwitches switches;
    explain::Evidence evidence;
    explain::TierDetector detector{names, switches, evidence};
    sim::Instant now;
    std::uint64_t uploads{0};
    RemoteSegmentRef last;
};

TEST_CASE_FIXTURE(Replay, "a pattern explains only later violations with its invariant and symptom")
{
    elect(2, 10);
    CHECK(cause("remote-read-correct", discarded_record_served) == "");
    elect(3, 9);
    CHECK(cause("remote-read-correct", discarded_record_served) ==
          "remote-read-stops-at-epoch-end");
    CHECK(cause("remote-read-correct", offset_out_of_range) == "");
    CHECK(cause("tiered-durability", discarded_record_served) == "");
    SUBCASE("not an earlier one") { now = now - 1_ms; }
    SUBCASE("not with the fix") { switches[rule::remote_read_stops_at_epoch_end] = true; }
    CHECK(cause("remote-read-correct", discarded_record_served) == "");
}

TEST_CASE_FIXTURE(Replay, "one unclean election alone explains no tiered violation")
{
    PartitionChanged const election{.partition = orders_0, .leader = broker, .unclean = true};
    expire(Deletion::unreferenced_epochs);
    see(election);
    expire(Deletion::time);
    CHECK(cause("tiered-durability") == "");
    SUBCASE("a second one") { see(election); }
    SUBCASE("a deletion of unknown epochs") { expire(Deletion::unreferenced_epochs); }
    CHECK(cause("tiered-durability") == "last-known-leader-lacks-records");
    evidence.elected_uncleanly.insert(orders_0);
    CHECK(cause("tiered-durability") == "unclean-election");
}

TEST_CASE_FIXTURE(Replay, "remote metadata is lost when its topic loses committed records")
{
    see(HighWatermarkAdvanced{.partition = metadata_log, .to = Offset{5}});
    elect(2, 5, metadata_log);
    elect(1, 4, metadata_log);  // Outdated.
    see(SegmentDeleted{.partition = orders_0, .to = Offset{1}});
    CHECK(cause("tiered-durability") == "");
    SUBCASE("an election") { elect(3, 4, metadata_log); }
    SUBCASE("retention") { see(SegmentDeleted{.partition = metadata_log, .to = Offset{1}}); }
    SUBCASE("DeleteRecords") { see(LogStartRaised{.partition = metadata_log, .to = Offset{1}}); }
    CHECK(cause("tiered-durability") == "remote-metadata-lost");
    evidence.incidents.push_back({.cause = explain::named_cause("unclean-election"),
                                  .lossy_topic = "__remote_log_metadata"});
    CHECK(cause("tiered-durability") == "unclean-election");
    CHECK(evidence.incidents.front().partition == orders_0);
}

TEST_CASE_FIXTURE(Replay, "offline remote metadata explains only a lack of progress")
{
    see(PartitionChanged{orders_0, no_broker});
    see(PartitionChanged{metadata_log, no_broker});
    see(PartitionChanged{metadata_log, broker});
    CHECK(cause("tiering-progress") == "");
    see(PartitionChanged{metadata_log, no_broker});
    CHECK(cause("tiering-progress") == "remote-metadata-offline");
    CHECK(cause("tiered-durability") == "");
}

TEST_CASE_FIXTURE(Replay, "the deletion of a remote log blocks a broker until it ends")
{
    expire(Deletion::topic_deleted);
    CHECK(cause("metadata-cache-agrees") == "remote-deletion-blocks-metadata");
    CHECK(cause("lost-write") == "");
    SUBCASE("finished") { step(Step::applied, delete_finished); }
    SUBCASE("failed") { step(Step::delete_failed); }
    SUBCASE("restarted") { see(LogRecovered{broker, orders_0}); }
    CHECK(cause("metadata-cache-agrees") == "");
}

TEST_CASE_FIXTURE(Replay, "a wrong lookup is explained by deleted records or a lowered log start")
{
    auto const look_up = [&](int result) {
        see(RemoteRead{broker, orders_0, RemoteRead::Kind::offset_lookup, Offset{result},
                       Offset{0}});
    };
    look_up(7);
    see(LogStartRaised{.partition = orders_0, .to = Offset{5}});
    look_up(7);  // It began before the log start offset rose.
    CHECK(cause("tiered-offset-lookup", lookup_shadowed, 7) == "");
    look_up(-1);
    CHECK(cause("tiered-offset-lookup", lookup_shadowed) == "lookup-stops-at-deleted-segment");
    elect(2);
    look_up(7);
    CHECK(cause("tiered-offset-lookup", {}, 7) == "log-start-written-at-once");
    CHECK(cause("tiered-offset-lookup", {}, 8) == "");
}

TEST_CASE_FIXTURE(Replay, "a read_committed read that the log start offset passes explains G1a")
{
    auto const read = [&](int log_start, bool read_committed) {
        see(RemoteRead{.partition = orders_0,
                       .log_start = Offset{log_start},
                       .read_committed = read_committed,
                       .batches = {kafka::test::batch(0, 5, Offset{0})}});
    };
    read(5, true);
    read(6, false);
    CHECK(evidence.incidents.empty());
    read(6, true);
    REQUIRE(evidence.incidents.size() == 1);
    CHECK(evidence.incidents[0].cause->name == "remote-read-races-deletion");
    CHECK(evidence.incidents[0].invariants == "G1a");
    CHECK(evidence.incidents[0].until == now + 30_s);
}

TEST_CASE("the depth of a truncation determines the cause")
{
    for (auto const& [to, expected] : {std::pair<int, std::string>{10, ""},
                                       {9, "remote-offset-survives-truncation"},
                                       {5, "remote-offset-survives-truncation"},
                                       {4, "truncation-forgets-remote-log"},
                                       {0, "remote-offset-survives-truncation"}}) {
        Replay replay;
        replay.see(LogTruncated{broker, orders_0, Offset{20}, Offset{to}});
        CHECK(replay.cause("tiered-log-start", log_start_raised, to) == expected);
        replay.switches[rule::truncation_lowers_remote_offset] = true;
        CHECK(replay.cause("tiered-durability") == (to == 4 ? expected : ""));
    }
}

TEST_CASE_FIXTURE(Replay, "tiered storage leaves a gap only if it is disabled and enabled again")
{
    see(ConfigChanged{"topic orders", "remote.storage.enable", "true"});
    see(ConfigChanged{"topic orders", "remote.storage.enable", "false"});
    see(ConfigChanged{"topic refunds", "remote.storage.enable", "true"});
    see(ConfigChanged{"topic orders", "remote.log.delete.on.disable", "true"});
    CHECK(cause("tiered-durability") == "");
    see(ConfigChanged{"topic orders", "remote.storage.enable", "TRUE"});
    CHECK(cause("tiered-durability") == "reenabled-tiering-leaves-gap");
}

TEST_CASE_FIXTURE(Replay, "an upload that completes after its deletion began explains garbage")
{
    step(Step::applied, delete_started);
    CHECK(cause("remote-garbage", uploaded_after_deletion) == "");
    step(Step::stored);
    CHECK(cause("remote-garbage", uploaded_after_deletion) == "upload-outlives-deletion");
}

TEST_CASE_FIXTURE(Replay, "a failed deletion waits only behind a retained segment")
{
    step(Step::applied, delete_started);
    upload(10, 20);
    upload(20, 30);
    step(Step::applied, delete_started);
    CHECK(cause("remote-garbage", deletion_unfinished, 0) == "");
    CHECK(cause("remote-garbage", deletion_unfinished, 20) == "deletion-retry-waits-for-retention");
}

TEST_CASE("retention that takes effect in a later epoch is attributed to the former leader")
{
    for (int const epoch : {1, 2}) {
        Replay replay;
        replay.elect(epoch);
        replay.expire(Deletion::size);
        replay.step(Step::applied, delete_finished);
        std::string const expected = epoch == 1 ? "" : "former-leader-expires-segments";
        CHECK(replay.cause("tiered-log-start", log_start_raised, 10) == expected);
        CHECK(replay.cause("remote-offset-covered", log_start_stale) == expected);
    }
}

TEST_CASE("a segment hides the offsets of another one only if it ends earlier")
{
    for (int const end : {9, 10}) {
        Replay replay;
        replay.upload(5, end);
        CHECK(replay.cause("lost-write", remote_segment_not_found) ==
              (end == 9 ? "remote-segment-shadowed" : ""));
    }
}

TEST_CASE("retention.bytes explains an early deletion only if it counted too many bytes")
{
    // The second segment ends at offset 20. The evidence names the segment that was miscounted.
    struct Row {
        int second_from;
        int log_start;
        int highest_remote;
        std::string evidence;
    };
    for (Row const& row : {Row{10, 9, 19, ""},
                           {9, 0, 19, "9..19"},
                           {0, 0, 19, "0..19"},
                           {10, 10, 19, "0..9"},
                           {10, 0, 18, "10..19"},
                           {10, 21, 19, "local segment"}}) {
        Replay replay;
        replay.upload(row.second_from, 20);
        replay.see(LogStartRaised{.partition = orders_0, .to = Offset{row.log_start}});
        replay.expire(Deletion::size, row.highest_remote);
        REQUIRE(replay.cause("tiered-log-start", log_start_raised, 20) ==
                (row.evidence.empty() ? "" : "remote-overlaps-count-once"));
        if (!row.evidence.empty())
            CHECK(replay.evidence.incidents[0].evidence.find(row.evidence) != std::string::npos);
    }
}

TEST_CASE_FIXTURE(Replay, "retention.bytes without a highest remote offset explains only losses")
{
    switches[rule::size_retention_finds_remote_offset] = false;
    expire(Deletion::size, 9);
    expire(Deletion::time, -1);
    CHECK(cause("tiered-log-start", log_start_raised, 10) == "");
    expire(Deletion::size, -1);
    REQUIRE(cause("tiered-log-start", log_start_raised, 10) ==
            "size-retention-finds-remote-offset");
    CHECK(lists_name(evidence.incidents.back().invariants, "lost-write"));
    CHECK_FALSE(lists_name(evidence.incidents.back().invariants, "duplicate"));
}

}  // namespace odradek::tests::tier_detector_test
