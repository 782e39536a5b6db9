// The share-group checks that no Kafka bug triggers, and those that real runs rely on.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "model/check/share/checker.h"

namespace odradek::tests::share_checker_test {

using namespace kafka;
using namespace sim::literals;
using share_check::Checker;
using ClientKind = ShareConsumerEvent::Kind;
using StoredKind = ShareStateStored::Kind;
using Counts = std::map<std::string, std::uint64_t>;

constexpr TopicPartition jobs{TopicId{1}, 0};
constexpr BrokerId broker{1};

Scenario one_member()
{
    ReaderWorkload reader;
    reader.topics = {"jobs"};
    reader.share.emplace().group = "g";
    Scenario scenario;
    scenario.run.kafka = {4, 4};
    scenario.workloads.emplace_back().is = reader;
    scenario.groups["g"] = {{"share.auto.offset.reset", "earliest"},
                            {"share.isolation.level", "read_committed"}};
    return scenario;
}

// A running member, and a partition with one batch of 10 records.
struct Group {
    explicit Group(Checker::View view, bool transactional = false) : checker(one_member(), view)
    {
        names.add_topic(jobs.topic, "jobs");
        names.add_client("worker[0]");
        RecordBatch& records = sim::own(batch);
        records.base_offset = Offset{0};
        records.leader_epoch = Epoch{0};
        records.record_count = 10;
        records.transactional = transactional;
        see(RecordsAppended{broker, jobs, true, batch});
        see(HighWatermarkAdvanced{broker, jobs, true, Epoch{0}, Offset{0}, Offset{10}});
        client(ClientKind::started, 0, 0);
        if (view == Checker::View::complete)
            leader(ShareChange::loaded, {});
    }

    void see(Observation const& observation)
    {
        now = now + 1_ms;
        checker.observe({now, 1, nullptr, observation}, names, verdicts);
    }
    void client(ClientKind kind, std::int64_t first, std::int64_t last)
    {
        see(ShareConsumerEvent{kind, 0, "g", jobs, Offset{first}, Offset{last}, 1,
                               ShareConsumerEvent::Type::accept, Error::none, Epoch{0}});
    }
    void accept(std::int64_t first, std::int64_t last)
    {
        for (ClientKind const kind :
             {ClientKind::delivered, ClientKind::acknowledged, ClientKind::completed})
            client(kind, first, last);
    }
    void leader(ShareChange change, std::vector<ShareStateBatch> ranges)
    {
        SharePartitionChanged event;
        event.group = "g";
        event.partition = jobs;
        event.leader_epoch = Epoch{0};
        event.delivery_limit = 5;
        event.read_committed = true;
        event.change = change;
        event.ranges = std::move(ranges);
        see(event);
    }
    void acquire(std::int64_t last, std::int16_t count = 1)
    {
        leader(ShareChange::acquired, {{Offset{0}, Offset{last}, RecordState::acquired, count}});
    }
    void store(StoredKind kind, std::int64_t record, Epoch epoch, std::int64_t start)
    {
        ShareStateStored event;
        event.kind = kind;
        event.group = "g";
        event.partition = jobs;
        event.record_offset = Offset{record};
        event.request_leader_epoch = event.state.leader_epoch = epoch;
        event.state.start = Offset{start};
        see(event);
    }
    void finish(sim::Duration settle)
    {
        check::ClusterEnd end;
        end.time = now + settle;
        end.settled_for = settle;
        end.partitions.push_back({jobs, broker, Epoch{0}, {}, {}});
        check::ReplicaEnd& replica = end.replicas.emplace_back();
        replica.partition = jobs;
        replica.broker = broker;
        replica.high_watermark = replica.last_stable_offset = Offset{10};
        replica.batches.push_back(batch);
        checker.finish(end, names, verdicts);
    }
    Counts violations() const
    {
        Counts counts;
        for (check::Violation const& violation : verdicts.violations())
            counts[violation.name] = violation.count;
        return counts;
    }

    Checker checker;
    Names names;
    check::Verdicts verdicts;
    BatchRef batch;
    sim::Instant now;
};

TEST_CASE("a share partition locks only available, committed records, and counts each delivery")
{
    Group group(Checker::View::complete);
    Counts expected;
    SUBCASE("correct") { group.acquire(9); }
    SUBCASE("above the high watermark")
    {
        group.acquire(10);
        expected["share-isolation"] = 11;
    }
    SUBCASE("twice")
    {
        group.acquire(9);
        group.acquire(4, 2);
        expected["share-single-holder"] = 5;
    }
    SUBCASE("with a wrong count")
    {
        group.acquire(9, 2);
        expected["share-delivery-count"] = 10;
    }
    CHECK(group.violations() == expected);
}

TEST_CASE("a read_committed share group must not receive an open transaction")
{
    Group group(Checker::View::complete, true);
    group.acquire(9);
    group.accept(0, 9);
    CHECK(group.violations() == Counts{{"share-isolation", 10}});
}

TEST_CASE("records that a leader archives for a false reason are skipped")
{
    for (ShareChange const reason :
         {ShareChange::gap, ShareChange::aborted, ShareChange::compacted, ShareChange::log_start}) {
        Group group(Checker::View::complete);
        group.acquire(9);
        group.leader(reason, {{Offset{0}, Offset{9}, RecordState::archived, 1}});
        group.finish(1_s);
        CHECK(group.violations() == Counts{{"share-record-skipped", 10}});
    }
}

TEST_CASE("the share coordinator fences old leaders and reloads the committed state")
{
    Group group(Checker::View::complete);
    Counts expected;
    group.store(StoredKind::written, 1, Epoch{2}, 5);
    SUBCASE("same state") { group.store(StoredKind::loaded, 1, Epoch{2}, 5); }
    SUBCASE("other state")
    {
        group.store(StoredKind::loaded, 1, Epoch{2}, 0);
        expected["share-state-replay"] = 1;
    }
    SUBCASE("old leader")
    {
        group.store(StoredKind::written, 2, Epoch{1}, 5);
        expected["share-state-epoch"] = 1;
    }
    CHECK(group.violations() == expected);
}

TEST_CASE("the consumers and the final log alone reveal skipped, repeated and stalled records")
{
    Group group(Checker::View::from_outside);
    Counts expected;
    group.accept(0, 2);
    SUBCASE("complete") { group.accept(3, 9); }
    SUBCASE("skipped")
    {
        group.accept(7, 9);
        expected["share-record-skipped"] = 4;
    }
    SUBCASE("repeated")
    {
        group.accept(0, 9);
        expected["share-acknowledged-final"] = 3;
    }
    SUBCASE("stalled") { expected["share-group-drains"] = 7; }
    group.finish(60_s);
    CHECK(group.violations() == expected);
}

}  // namespace odradek::tests::share_checker_test
