// The invariants of tiered storage, checked against a log and a remote store that a test prepares.
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/check/tiered/tier_checker.h"
#include "tests/model/kafka/log/log_shelf.h"

namespace odradek::tests::tier_invariants_test {

using namespace kafka;
using namespace sim::literals;
using kafka::test::orders_0;
using Step = RemoteSegmentChanged::Step;
using Read = RemoteRead::Kind;
using enum RemoteSegmentState;
using enum check::ViolationReason;

constexpr BrokerId leader{1};

// The leader has offsets 0..2 and 3..5 in two remote segments, and 6..9 on its disk. Each record
// has 100 bytes. Its timestamp is its offset in ms, except that the record at `newest` has 50 ms.
struct Tiers {
    explicit Tiers(int newest = 9)
    {
        names.add_topic(orders_0.topic, "orders");
        topic.remote_storage_enable = true;
        partition.set_topic_config(kafka::test::shared(topic));
        checker.observe(BecameLeader{leader, orders_0, Epoch{0}});
        checker.observe(TieredLogChanged{leader, orders_0, TieredLogChanged::Kind::leads, Offset{0},
                                         Offset{6}});
        log.truncate_fully_and_start_at(disk.env, Offset{6}, topic, disk.out);
        log.restore_start(Offset{0});
        log.restore_epochs({{Epoch{0}, Offset{0}}}, disk.out);
        for (int offset = 0; offset < 10; ++offset) {
            sim::Instant const time = sim::Instant{} + (offset == newest ? 50 : offset) * 1_ms;
            records.push_back(kafka::test::batch_at(offset, 0, {.time = time}));
            checker.observe(RecordsAppended{leader, orders_0, true, records.back()});
            if (offset >= 6)
                log.append_as_follower(disk.env, records.back(), topic, disk.out);
        }
        log.set_high_watermark(Offset{10});
        for (int const base : {0, 3}) {
            segment(base, Step::stored);
            segment(base, Step::applied, copy_finished);
        }
    }

    void segment(int base, Step step, RemoteSegmentState state = {})
    {
        RemoteSegment metadata;
        metadata.from = Offset{base};
        metadata.to = Offset{base + 3};
        metadata.bytes = 300;
        metadata.epochs = {{Epoch{0}, Offset{base}}};
        checker.observe(RemoteSegmentChanged{leader,
                                             orders_0,
                                             step,
                                             sim::share<RemoteSegment>(metadata),
                                             state,
                                             {},
                                             {records.begin() + base, records.begin() + base + 3}});
    }
    void raise_start(int to, LogStartReason reason = LogStartReason::client_record_deletion)
    {
        checker.observe(LogStartRaised{leader, orders_0, Epoch{0}, reason, Offset{0}, Offset{to}});
    }
    void look_up(int timestamp, int result)
    {
        checker.observe(RemoteRead{.broker = leader,
                                   .kind = Read::offset_lookup,
                                   .offset = Offset{result},
                                   .high_watermark = log.high_watermark(),
                                   .timestamp = timestamp});
    }
    void finish()
    {
        checker.now.time = sim::Instant{} + 60_s;
        check::PartitionEnd const end{orders_0, leader, Epoch{0}, {leader}, {leader}};
        checker.finish(&end, {60_s, 60_s, 10_s});
    }
    std::string violations() const
    {
        std::string text;
        for (check::Violation const& violation : checkers.violations())
            text += fmt::format("{} {}", violation.name, violation.count);
        return text;
    }
    check::ViolationReason reason() const
    {
        return checkers.violations().empty() ? unspecified : checkers.violations()[0].reason;
    }

    kafka::test::Shelf disk;
    Partition partition{orders_0, std::move(disk.log)};
    Log& log = partition.log();
    TopicConfig topic = kafka::test::topic_config();
    BrokerConfig config = kafka::test::broker_config();
    std::vector<BatchRef> records;
    tiered::ReplicaLookup lookup = [this](BrokerId id, TopicPartition) {
        return tiered::ReplicaView{id, partition, log, topic, config, nullptr, {}};
    };
    Names names;
    check::Judges checkers;
    tiered::PartitionTiers tracked;
    tiered::TierChecker checker{orders_0, tracked, {}, lookup, names, checkers};
};

TEST_CASE("a lookup by timestamp must not miss an earlier match in either tier")
{
    constexpr int max_timestamp = -3;
    struct Row {
        int timestamp;
        int result;
        bool valid;
        int newest{9};
        int deleted{0};
    };
    for (Row const& row : {Row{0, 0, true},
                           {0, 1, false},
                           {4, 4, true},
                           {4, 5, false},
                           {4, 5, true, 9, 5},
                           {7, 8, false},
                           {50, -1, false},
                           {51, -1, true},
                           {max_timestamp, 9, true},
                           {max_timestamp, 5, true, 5},
                           {max_timestamp, 6, false, 5},
                           {max_timestamp, -1, false, 5}}) {
        INFO(row.timestamp, " -> ", row.result);
        Tiers tiers(row.newest);
        tiers.raise_start(row.deleted);
        tiers.look_up(row.timestamp, row.result);
        CHECK(tiers.violations() == (row.valid ? "" : "tiered-offset-lookup 1"));
        CHECK(tiers.reason() == unspecified);
    }
}

TEST_CASE("a failed lookup is shadowed if an earlier segment matches only below the log start")
{
    for (int const start : {6, 7}) {
        Tiers tiers(6);
        tiers.topic.segment_bytes = 400;
        tiers.log.append_as_follower(tiers.disk.env,
                                     kafka::test::batch_at(10, 0, {.time = sim::Instant{} + 50_ms}),
                                     tiers.topic, tiers.disk.out);
        tiers.log.set_high_watermark(Offset{11});
        tiers.log.raise_start(Offset{start}, tiers.disk.out);
        tiers.look_up(50, -1);
        CHECK(tiers.violations() == "tiered-offset-lookup 1");
        CHECK(tiers.reason() == (start == 7 ? lookup_shadowed : unspecified));
    }
}

TEST_CASE("a remote read returns the log's own records without a gap")
{
    struct Row {
        std::vector<int> offsets;
        bool valid;
        int epoch{0};
        int deleted{0};
    };
    for (Row const& row : {Row{{1, 2}, true},
                           {{0, 1}, true},
                           {{2}, false},
                           {{1, 3}, false},
                           {{1, 2}, false, 1, 2},
                           {{1, 2}, true, 1, 3}}) {
        Tiers tiers;
        tiers.raise_start(row.deleted);
        RemoteRead read{leader, orders_0, Read::served, Offset{1}};
        for (int const offset : row.offsets)
            read.batches.push_back(kafka::test::batch_at(offset, row.epoch));
        tiers.checker.observe(read);
        CHECK(tiers.violations() == (row.valid ? "" : "remote-read-correct 1"));
        CHECK((tiers.reason() == discarded_record_served) == (!row.valid && row.epoch == 1));
    }
}

TEST_CASE("a remote read of a retained offset may time out, but must not be out of range")
{
    struct Row {
        Read kind;
        int offset;
        bool valid;
        bool topic_deleted{false};
    };
    for (Row const& row : {Row{Read::out_of_range, 1, true},
                           {Read::out_of_range, 2, false},
                           {Read::out_of_range, 10, true},
                           {Read::out_of_range, 2, true, true},
                           {Read::timed_out, 2, true}}) {
        Tiers tiers;
        tiers.tracked.deleted = row.topic_deleted;
        tiers.checker.observe(
            RemoteRead{leader, orders_0, row.kind, Offset{row.offset}, Offset{2}, Offset{10}});
        CHECK(tiers.violations() == (row.valid ? "" : "remote-read-correct 1"));
    }
}

TEST_CASE_FIXTURE(Tiers, "a copy must not finish before the store has the segment")
{
    segment(6, Step::applied, copy_started);
    CHECK(violations() == "");
    segment(6, Step::applied, copy_finished);
    CHECK(violations() == "remote-upload-valid 1");
}

TEST_CASE("retention.bytes counts only the records from the log start offset on")
{
    for (int const start : {0, 1, 7})
        for (int const limit : {200, 201}) {
            Tiers tiers;
            tiers.raise_start(start);
            tiers.topic.retention_bytes = limit;
            tiers.raise_start(8, LogStartReason::remote_retention);
            CHECK(tiers.violations() == (limit == 200 ? "" : "tiered-log-start 1"));
        }
}

TEST_CASE_FIXTURE(Tiers,
                  "remote records are given up only if uploads or tiered storage are disabled")
{
    SegmentDeleted const deletion{.broker = leader,
                                  .reason = DeletionReason::size,
                                  .to = Offset{6},
                                  .high_watermark = Offset{10}};
    std::string expected = "tiered-log-start 1";
    SUBCASE("neither") { expected = "tiered-log-start 7"; }
    SUBCASE("uploads") { topic.remote_log_copy_disable = true; }
    SUBCASE("tiered storage") { checker.release_remote_tier(); }
    checker.observe(deletion);
    raise_start(7, LogStartReason::first_remote_segment);
    CHECK(violations() == expected);
}

TEST_CASE("a remote segment is garbage once it is deleted, abandoned or far beyond retention")
{
    struct Row {
        RemoteSegmentState state;
        char const* violations;
        check::ViolationReason reason{};
        int retention_bytes{-1};
        bool disabled{false};
    };
    // 700 bytes follow the first segment, and the tolerance is two segments.
    for (Row const& row : {Row{copy_finished, ""},
                           {delete_started, "remote-garbage 1", deletion_unfinished},
                           {delete_finished, "remote-garbage 1", uploaded_after_deletion},
                           {copy_finished, "", unspecified, 101},
                           {copy_finished, "remote-garbage 1", unspecified, 100},
                           {copy_finished, "remote-garbage 2", remote_log_abandoned, -1, true}}) {
        Tiers tiers;
        tiers.topic.segment_bytes = 300;
        tiers.topic.retention_bytes = row.retention_bytes;
        tiers.tracked.disabled = row.disabled;
        tiers.segment(0, Step::applied, row.state);
        tiers.finish();
        CHECK(tiers.violations() == row.violations);
        CHECK(tiers.reason() == row.reason);
    }
}

TEST_CASE("the leader's log start offset must follow a remote deletion")
{
    for (int const start : {2, 3}) {
        Tiers tiers;
        tiers.raise_start(3);
        tiers.segment(0, Step::removed);
        tiers.log.raise_start(Offset{start}, tiers.disk.out);
        tiers.finish();
        CHECK(tiers.violations() == (start == 3 ? "" : "remote-offset-covered 1"));
        CHECK(tiers.reason() == (start == 3 ? unspecified : log_start_stale));
    }
}

TEST_CASE("local retention must delete an uploaded segment, except during a move")
{
    for (bool const moving : {false, true}) {
        Tiers tiers;
        tiers.segment(6, Step::stored);
        tiers.segment(6, Step::applied, copy_finished);
        tiers.topic.segment_bytes = 300;
        tiers.log.truncate_to(tiers.disk.env, Offset{9}, tiers.topic, tiers.disk.out);
        tiers.log.append_as_follower(tiers.disk.env, tiers.records[9], tiers.topic, tiers.disk.out);
        tiers.topic.local_retention_bytes = 100;
        tiers.config.log_retention_check_interval = 1_s;
        tiers.partition.move().future_start = moving ? Offset{0} : no_offset;
        tiers.finish();
        CHECK(tiers.violations() == (moving ? "" : "tiering-progress 1"));
    }
}

TEST_CASE("a rebuilt replica must know the unexpired producers of retained remote records")
{
    constexpr BrokerId follower{2};
    struct Row {
        int last_offset;
        sim::Duration age;
        bool valid;
        bool restored{false};
    };
    for (Row const& row : {Row{1, 0_s, true},
                           {2, 0_s, false},
                           {5, 999_ms, false},
                           {5, 1_s, true},
                           {5, 0_s, true, true},
                           {6, 0_s, true}}) {
        Tiers tiers;
        tiers.raise_start(2);
        tiers.config.producer_id_expiration = 1_s;
        kafka::test::Shelf source;
        source.append({.records = row.last_offset + 1, .producer = ProducerId{7}});
        if (row.restored)
            tiers.log.restore_producers(tiers.disk.env, source.log.producers().producers(), false,
                                        tiers.disk.out);
        tiers.lookup = [&](BrokerId id, TopicPartition) {
            Log const& log = id == leader ? source.log : tiers.log;
            return tiered::ReplicaView{
                id,      tiers.partition,         log, tiers.topic, tiers.config,
                nullptr, sim::Instant{} + row.age};
        };
        tiers.checker.observe(TieredLogChanged{.broker = follower,
                                               .kind = TieredLogChanged::Kind::rebuild_started,
                                               .log_end = Offset{6}});
        tiers.checker.observe(PartitionChanged{.leader = leader, .isr = {follower}});
        CHECK(tiers.violations() == (row.valid ? "" : "tiered-replica-state 1"));
    }
}

TEST_CASE_FIXTURE(Tiers, "a recovered replica has the records that its disk kept")
{
    constexpr BrokerId follower{2};
    std::string expected;
    SUBCASE("the uploaded ones") {}
    SUBCASE("one of another epoch")
    {
        records[5] = kafka::test::batch_at(5, 1);
        log.restore_epochs({{Epoch{0}, Offset{0}}, {Epoch{1}, Offset{5}}}, disk.out);
        expected = "tiered-durability 1";
    }
    records.resize(6);
    checker.observe(LogRecovered{.broker = follower, .log_end = Offset{6}, .batches = records});
    checker.observe(PartitionChanged{.leader = leader, .isr = {follower}});
    CHECK(violations() == expected);
}

TEST_CASE("only the newest leader's log start offset is checked at an election")
{
    for (int const epoch : {1, 3}) {
        Tiers tiers;
        tiers.checker.observe(BecameLeader{leader, orders_0, Epoch{2}, {}, Offset{10}});
        tiers.checker.observe(
            BecameLeader{leader, orders_0, Epoch{epoch}, {}, Offset{10}, {}, Offset{6}});
        CHECK(tiers.violations() == (epoch == 1 ? "" : "tiered-log-start 6"));
    }
}

TEST_CASE_FIXTURE(Tiers, "the local log start offset must not be below the first local segment")
{
    topic.segment_bytes = 400;
    log.append_as_follower(disk.env, kafka::test::batch_at(10, 0), topic, disk.out);
    raise_start(10);
    checker.observe(PartitionChanged{.leader = leader, .isr = {leader}});
    CHECK(violations() == "");
    // No method of Log breaks this rule.
    auto& segments = const_cast<std::vector<LogSegment>&>(log.segments());
    segments.erase(segments.begin());
    checker.observe(BecameLeader{leader, orders_0, Epoch{1}, {}, Offset{11}});
    CHECK(violations() == "remote-offset-covered 1");
}

}  // namespace odradek::tests::tier_invariants_test
