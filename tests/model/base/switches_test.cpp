#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "model/base/switches/switches.h"

namespace odradek::kafka {

TEST_CASE("a Kafka version is two numbers and orders as such")
{
    CHECK(parse_kafka_version("4.0") == KafkaVersion{4, 0});
    CHECK(to_string(KafkaVersion{3, 9}) == "3.9");
    CHECK(KafkaVersion{3, 9} < KafkaVersion{3, 10});
    for (char const* wrong :
         {"", "4", "4.", ".4", "4.0.1", "-1.0", "4.-1", "four", "4.0 ", "99999999999.1"}) {
        CAPTURE(wrong);
        CHECK_FALSE(parse_kafka_version(wrong));
    }
}

TEST_CASE("each Kafka version truncates by the rule of its time")
{
    CHECK(default_switches({0, 10}).truncation == Truncation::high_watermark);
    CHECK(default_switches({0, 11}).truncation == Truncation::kip_101);
    CHECK(default_switches({2, 0}).truncation == Truncation::kip_279);
    CHECK(default_switches({2, 6}).truncation == Truncation::kip_320_truncating);
    CHECK(default_switches({2, 7}).truncation == Truncation::kip_320);
}

// Read in the classes of 3.9.1, 4.0.1, 4.1.2, 4.2.0, 4.3.0 and 4.4.0; what a ticket names as its
// fix version is often another.
TEST_CASE("a version has the rules that its last release has, and no others")
{
    std::map<std::string_view, KafkaVersion> const since{
        {"ongoing-transaction-in-same-epoch", {4, 0}},
        {"size-retention-finds-remote-offset", {4, 4}},
        {"unfinished-deletion-repeated", {4, 0}},
        {"metadata-manager-failure-exits", {4, 2}},
        {"remote-read-awaits-metadata", {4, 2}},
        {"lists-pending-upload-offset", {4, 2}},
        {"share-write-keeps-epochs", {4, 2}},
        {"share-added-partitions-start-at-zero", {4, 4}},
        {"share-stored-start-never-falls", {4, 4}},
        {"share-unsent-acknowledgements-fail", {4, 3}},
        {"share-gaps-tracked", {4, 1}},
        {"share-rollback-checks-lock", {4, 2}},
        {"share-gap-stops-at-range", {4, 2}},
        {"share-start-keeps-log-start", {4, 2}},
        {"share-release-skips-other-members", {4, 2}},
        {"share-acquire-from-start-offset", {4, 2}},
        {"share-session-end-keeps-count", {4, 2}},
        {"share-window-limits-fetch", {4, 2}},
        {"share-redeliveries-shrink", {4, 2}},
        {"unmapped-id-is-fatal", {4, 0}},
        {"pending-before-producer-id", {4, 0}},
        {"partitioner-asked-once", {4, 0}},
        {"buffered-stay-in-session", {4, 0}},
        {"committed-before-fetched", {4, 0}},
        {"balanced-assignment-stays", {4, 0}},
        {"unclean-shutdown-detected", {4, 0}},
        {"controller-looks-at-the-beat", {4, 0}},
        {"session-of-each-life", {4, 0}},
        {"heartbeat-interval-after-failure", {4, 0}},
        {"concurrent-transactions-told", {4, 0}},
        {"former-life-leaves-isr", {4, 0}},
        {"pre-vote", {4, 0}},
        {"pre-vote-refused-by-followers", {4, 0}},
        {"first-sequence-in-transaction", {4, 1}},
        {"epoch-before-verification", {4, 1}},
        {"downgrade-heeds-subscription", {4, 1}},
        {"produce-by-topic-id", {4, 1}},
        {"taken-back-at-once", {4, 1}},
        {"last-known-leader-must-be-acceptable", {4, 1}},
        {"marker-epoch-strictly-newer", {4, 2}},
        {"marker-retry-idempotent", {4, 2}},
        {"fenced-member-joins-at-once", {4, 2}},
        {"epoch-stays-till-all-is-given", {4, 2}},
        {"failed-heartbeat-backs-off", {4, 2}},
        {"unsubscribed-taken-at-once", {4, 2}},
        {"split-again-in-halves", {4, 2}},
        {"deletes-where-nothing-cleans", {4, 2}},
        {"quota-removal-stops-metering", {4, 2}},
        {"begin-epoch-skips-active-voters", {4, 2}},
        {"observer-retries-leader", {4, 2}},
        {"reassignment-waits-for-added-only", {4, 3}},
        {"classic-join-needs-migration", {4, 3}},
        {"revocation-starts-in-poll", {4, 3}},
        {"index-files-fsynced", {4, 4}},
        {"fence-takes-new-id", {4, 3}},
        {"older-commit-of-owned", {4, 3}},
        {"producer-ids-in-log", {4, 3}},
        {"assignments-wait", {4, 3}},
        {"exact-offset-errors", {4, 4}},
        {"full-group-takes-replacement", {4, 4}},
        {"dead-replicas-keep-racks", {4, 4}},
        {"new-assignor-counts", {4, 4}},
    };
    std::set<std::string_view> const open{
        "answers-before-leaving-ignored",
        "bump-waits-for-earlier",
        "commits-in-order",
        "coordinator-awaits-its-record",
        "coordinator-loads-what-is-committed",
        "copy-found-in-log",
        "deposed-coordinator-is-silent",
        "driver-begins-anew",
        "every-member-has-a-session",
        "few-epochs",
        "forgotten-member-owns-nothing",
        "last-in-sync-not-called-off",
        "late-commit-is-fenced",
        "leadership-awaits-registration",
        "log-start-written-at-once",
        "producer-begins-at-zero",
        "proposal-outlives-equal-epoch",
        "reassignment-keeps-leader",
        "recovery-stops-at-a-gap",
        "reelected-leader-forgets-followers",
        "removed-replica-not-eligible",
        "retried-commit-is-worked-on",
        "revoked-is-committed",
        "shared-quota-is-owed",
        "stale-epoch-registers-again",
        "states-in-zookeepers-epoch",
        "static-rejoin-heeds-subscription",
        "target-counts-as-owned",
        "unclean-leader-cuts-to-stable",
        "auto-commit-omits-current-poll",
        "written-isr-recognized",
        "rebuild-downloads-first",
        "deletion-lowers-remote-offset",
        "rebuild-accepts-empty-store",
        "truncation-lowers-remote-offset",
        "remote-read-stops-at-epoch-end",
        "remote-deletion-is-retried",
        "max-timestamp-searches-remote",
        "remote-overlaps-count-once",
        "deep-truncation-rebuilds",
        "disabling-raises-follower-start",
        "share-reset-bumps-epoch",
        "share-initialization-idempotent",
        "share-start-persisted",
        "share-aborted-moves-start",
        "share-gap-follows-log-start",
        "share-stale-epoch-reloads",
        "share-truncation-resets-start",
        "share-dead-letters-retried",
        "share-start-passes-filled-gap",
        "share-aborted-batch-spans-start",
        "share-start-survives-clearing",
        "startup-keeps-current-log",
        "promotion-keeps-leader-epoch",
    };
    for (Switch const& each : all_switches())
        for (KafkaVersion const version : simulated_versions()) {
            CAPTURE(each.name);
            CAPTURE(to_string(version));
            auto const changed = since.find(each.name);
            bool const has =
                changed != since.end() ? version >= changed->second : open.count(each.name) == 0;
            CHECK(each.get(default_switches(version)) == (has ? each.values.size() - 1 : 0));
        }
}

TEST_CASE("each rule names the class and the method of Kafka that it was read in")
{
    for (Switch const& each : all_switches()) {
        CAPTURE(each.name);
        CHECK(std::count(each.read_in.begin(), each.read_in.end(), '.') == 1);
        CHECK(each.read_in.find(' ') == std::string_view::npos);
    }
}

TEST_CASE("the values of a switch are in the order of their enumerators")
{
    CHECK(to_string(Truncation::high_watermark) == "high-watermark");
    CHECK(to_string(Truncation::kip_279) == "kip-279");
    CHECK(to_string(Truncation::kip_320_first_try) == "kip-320-first-try");
    CHECK(to_string(Truncation::kip_320_truncating) == "kip-320-truncating");
    CHECK(to_string(Truncation::kip_320) == "kip-320");
    REQUIRE(find_switch("truncation") != nullptr);
    CHECK(find_switch("truncation")->values.size() == 6);
    CHECK(find_switch("elections") == nullptr);
}

}  // namespace odradek::kafka
