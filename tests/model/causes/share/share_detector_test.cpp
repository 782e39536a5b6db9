// Each cause of a share-group violation, next to the most similar history that it must not explain.
#include <string>
#include <string_view>

#include <doctest/doctest.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/any.h"
#include "model/causes/share/detector.h"
#include "tests/model/check/facts.h"

namespace odradek::tests::share_detector_test {

using namespace kafka;
using namespace sim::literals;
using kafka::test::orders_0;
using Stored = ShareStateStored::Kind;
using Client = ShareConsumerEvent::Kind;

constexpr BrokerId broker{1};

struct Replay {
    void see(Observation const& observation)
    {
        now = now + 1_ms;
        detector.see({now, 1, nullptr, observation});
    }
    void leader(ShareChange kind, int start = 0, int end = 10)
    {
        change.change = kind;
        change.start_offset = Offset{start};
        change.end_offset = Offset{end};
        see(change);
    }
    void store(Stored kind)
    {
        stored.kind = kind;
        stored.record_offset = stored.record_offset + 1;
        if (kind == Stored::initialized)
            stored.initialized_at = stored.record_offset;
        see(stored);
    }
    // The causes of a violation that occurs `delay` after the last observation.
    std::string causes(std::string_view invariant, sim::Duration delay = {}) const
    {
        std::string found;
        for (explain::Incident const& incident : evidence.incidents)
            if (lists_name(incident.invariants, invariant) && incident.partition == orders_0 &&
                now + delay <= incident.until) {
                CHECK(incident.group == "g");  // Without a group, it would explain every group.
                found += incident.cause->name;
            }
        return found;
    }

    Names names = kafka::test::shop_names();
    Scenario scenario;
    explain::Evidence evidence;
    explain::ShareDetector detector{names, scenario, evidence};
    sim::Instant now;
    // The fields of the next observations.
    SharePartitionChanged change{.group = "g", .partition = orders_0, .broker = broker};
    ShareStateStored stored{.group = "g", .partition = orders_0};
};

TEST_CASE("compaction explains a stall only if the group still starts at the removed offset")
{
    for (int const start : {3, 4}) {
        Replay replay;
        replay.change.offset = Offset{3};
        replay.leader(ShareChange::compacted);
        replay.leader(ShareChange::start_moved, start);
        replay.detector.finish();
        CHECK(replay.causes("share-group-drains", 1_s) ==
              (start == 3 ? "share-compaction-blocks-start" : ""));
    }
}

TEST_CASE_FIXTURE(Replay, "clearing the tracked records explains a fall below the log start offset")
{
    leader(ShareChange::log_start, 5);
    leader(ShareChange::start_moved, 5, 5);
    leader(ShareChange::start_moved, 4, 5);
    CHECK(evidence.incidents.empty());
    leader(ShareChange::start_moved, 4, 4);
    CHECK(causes("share-start-offset") == "share-start-survives-clearing");
    CHECK(causes("share-start-offset", 1_ms) == "");
}

TEST_CASE_FIXTURE(Replay, "only a failed write explains a missing dead letter")
{
    change.has_dead_letter_topic = true;
    leader(ShareChange::dead_lettered);
    change.error = Error::request_timed_out;
    leader(ShareChange::read_failed);
    CHECK(evidence.incidents.empty());
    for (ShareChange const kind : {ShareChange::dead_lettered, ShareChange::rolled_back}) {
        leader(kind);
        CHECK(causes("share-dead-letter-written") == "share-dead-letters-retried");
    }
}

TEST_CASE_FIXTURE(Replay, "a deletion is late if an initialization followed its latest request")
{
    ShareGroupEvent const request{
        .kind = ShareGroupEvent::Kind::deleting, .group = "g", .partitions = {orders_0}};
    see(request);
    store(Stored::initialized);
    see(request);
    store(Stored::deleted);
    store(Stored::initialized);
    CHECK(evidence.incidents.empty());
    store(Stored::deleted);
    CHECK(causes("share-group-drains", 1_s) == "share-late-deletion");
}

TEST_CASE("a write belongs to a deleted group if no leader has loaded the new state")
{
    for (bool const loaded : {true, false}) {
        Replay replay;
        replay.store(Stored::deleted);
        replay.store(Stored::initialized);
        if (loaded)
            replay.leader(ShareChange::loaded);
        replay.store(Stored::written);
        CHECK(replay.causes("share-record-skipped", 1_s) ==
              (loaded ? "" : "share-deleted-group-overwrites"));
    }
}

TEST_CASE_FIXTURE(Replay,
                  "an initialization erases progress if it repeats the epoch of a used state")
{
    store(Stored::initialized);
    store(Stored::initialized);
    store(Stored::written);
    ++stored.state.state_epoch;
    store(Stored::initialized);
    store(Stored::written);
    CHECK(evidence.incidents.empty());
    store(Stored::initialized);
    CHECK(causes("share-acknowledged-final", 1_s) == "share-initialization-idempotent");
}

TEST_CASE_FIXTURE(Replay,
                  "an acknowledgement waits for a broker that the consumer has not seen return")
{
    scenario.run.kafka = {4, 3};
    leader(ShareChange::acquired);
    for (Client const kind : {Client::started, Client::delivered, Client::acknowledged})
        see(ShareConsumerEvent{kind, 0, "g", orders_0});
    see(BrokerUnfenced{broker});
    std::string expected;
    SUBCASE("with old metadata") { expected = "share-acknowledgement-awaits-broker"; }
    SUBCASE("not with new metadata") { see(MetadataRefreshed{0}); }
    SUBCASE("not after its outcome")
    {
        see(ShareConsumerEvent{Client::completed, 0, "g", orders_0});
    }
    SUBCASE("not since KAFKA-20736") { scenario.run.kafka = {4, 4}; }
    detector.finish();
    CHECK(causes("share-acknowledgement-completes", 1_s) == expected);
}

}  // namespace odradek::tests::share_detector_test
