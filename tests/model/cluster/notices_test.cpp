// Tests notices. A planned step that does not happen makes the run inconclusive, with a reason.
// Records that a consumer never received are counted by cause.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

using Verdict = RunResult::Verdict;
using Why = check::MissReason;

RunResult run_with(std::vector<std::string> const& set)
{
    ModelCluster cluster(set);
    return cluster.finish();
}

Finding find_notice(RunResult const& result, std::string_view name)
{
    for (Finding const& notice : result.findings)
        if (!notice.is_expect_entry() && notice.name == name)
            return notice;
    return {};
}

GroupResult group(RunResult const& result, std::string_view name)
{
    for (GroupResult const& one : result.groups)
        if (one.name == name)
            return one;
    return {};
}

bool check_contains(std::string const& text, std::string_view part)
{
    CAPTURE(text);
    CAPTURE(std::string{part});
    bool const found = text.find(part) != std::string::npos;
    CHECK(found);
    return found;
}

std::string const billing = R"("type": "consumer-group", "group": "billing", "topics": ["orders"])";

}  // namespace

TEST_CASE("a failed topic creation makes the run inconclusive and reports Kafka's error")
{
    std::string const no_third =
        R"(/timeline=[{ "at": "10ms", "do": "crash", "target": "broker:3" }])";
    std::string const three = R"(/topics/orders={ "replicationFactor": 3 })";
    RunResult const result = run_with({no_third, three});
    CHECK(result.verdict == Verdict::inconclusive);
    Finding const notice = find_notice(result, "topic-not-created");
    CHECK(notice.about() == "orders");
    check_contains(notice.what, "topic orders was never created: INVALID_REPLICATION_FACTOR (");

    RunResult const meant = run_with({no_third, three, R"(/expect={ "allow": [
        { "violation": "topic-not-created", "because": "that is what is looked at" }] })"});
    CHECK(meant.verdict == Verdict::held);
    CHECK(find_notice(meant, "topic-not-created").is_allowed());
}

TEST_CASE("a rejected step is traced as requested, and its notice has Kafka's error")
{
    ModelCluster cluster({R"(/timeline=[
        { "at": "30s", "do": "add-partitions", "with": { "topic": "orders", "partitions": 1 } },
        { "at": "35s", "do": "delete-group", "with": { "group": "nobody" } },
        { "at": "40s", "do": "config", "with": { "topic": "orders", "set": { "retention.ms": 1000000 } } }])"});
    cluster.listen();
    RunResult const result = cluster.finish();
    CHECK(result.verdict == Verdict::inconclusive);
    std::vector<std::string> refused;
    for (Finding const& notice : notices_in(result))
        if (notice.name == "step-refused")
            refused.push_back(notice.what);
    REQUIRE(refused.size() == 2);
    check_contains(refused[0],
                   "the add-partitions step at 30 s was rejected: INVALID_PARTITIONS (");
    check_contains(refused[1], "the delete-group step at 35 s was rejected: GROUP_ID_NOT_FOUND");
    check_contains(cluster.story(), "requested");
}

TEST_CASE("a step without a matching target makes the run inconclusive")
{
    // The only replica's broker is down, so the partition has no leader.
    RunResult const result = run_with({R"(/topics/orders={ "assignment": { "0": [2] } })",
                                       R"(/timeline=[
        { "at": "10s", "do": "crash", "target": "broker:2", "for": "20s" },
        { "id": "again", "at": "25s", "do": "pause", "target": "leader:orders-0", "for": "2s" }])"});
    CHECK(result.verdict == Verdict::inconclusive);
    Finding const notice = find_notice(result, "step-met-nobody");
    CHECK(notice.about() == "again");
    check_contains(notice.what,
                   "\"again\" at 25.000000 s found no target: no process matched leader:orders-0");
}

TEST_CASE("a group without a coordinator is reported as having received nothing")
{
    std::string const no_coordinator = R"(/cluster/config/offsets.topic.replication.factor=3)";
    std::string const two = R"(/cluster/brokers={ "count": 2 })";
    std::string const topic = R"(/topics/orders={ "replicationFactor": 2 })";
    std::string const readers = "/workloads/billing={ " + billing + " }";
    RunResult const result =
        run_with({no_coordinator, two, topic, readers,
                  R"(/expect={ "require": [{ "violation": "nothing-received" }],
                          "final": ["lag-zero"] })"});
    Finding const notice = find_notice(result, "nothing-received");
    CHECK(notice.about() == "billing");
    check_contains(notice.what, "group billing received none of ");
    check_contains(notice.what, "no coordinator because topic __consumer_offsets does not exist");
    CHECK(result.consumer("billing").consumption.received == 0);
    CHECK_FALSE(find_expectation(result, "lag-zero")->is_met());
    for (Finding const& one : expectations_of(result))
        CHECK(one.is_met() == (one.name != "lag-zero"));  // It was required.
}

TEST_CASE("records written before a reader starts count as missed by its offset reset")
{
    RunResult const result = run_with({R"(/workloads/late={ "type": "reader", "topics": ["orders"],
                                     "start": "25s" })"});
    check::Account const late = result.consumer("late[0]");
    CHECK(late.inputs.total() == result.consumer("audit[0]").inputs.total());
    // 100 records a second, from 5 s to 25 s.
    CHECK(late.consumption.missed.at(Why::reset) > 1900);
    CHECK(late.consumption.missed.at(Why::reset) < 2100);
    CHECK(late.consumption.received + late.consumption.missed.at(Why::reset) ==
          late.inputs.total());
    check_contains(find_notice(result, "before-start").sentence(), "auto.offset.reset=latest");
    CHECK(result.verdict == Verdict::held);
}

TEST_CASE("lag is measured from the committed offset, as in Kafka's tool")
{
    // The consumer processes records immediately, but commits only every 20 s.
    RunResult const result = run_with({"/workloads/billing={ " + billing +
                                       R"(, "config": { "auto.offset.reset": "earliest",
                                                   "auto.commit.interval.ms": 20000 } })"});
    GroupResult const billed = group(result, "billing");
    REQUIRE_FALSE(billed.lag.empty());
    auto const most = std::max_element(
        billed.lag.begin(), billed.lag.end(),
        [](GroupResult::Lag const& a, GroupResult::Lag const& b) { return a.records < b.records; });
    CHECK(most->records > 1500);
    CHECK(most->records < 2500);
    CHECK(billed.repeated == 0);
}

TEST_CASE("compacted records do not count as processed")
{
    RunResult const result =
        run_with({R"(/run/duration=90s)", R"(/cluster/config={ "log.cleaner.backoff.ms": 1000 })",
                  R"(/topics/orders/config={ "cleanup.policy": "compact", "segment.ms": 5000,
                                        "min.cleanable.dirty.ratio": 0.01 })",
                  R"(/workloads/payments/key={ "gen": "uniform", "cardinality": 10 })",
                  R"(/workloads/payments/stop=50s)",
                  "/workloads/billing={ " + billing +
                      R"(, "start": "75s", "config": { "auto.offset.reset": "earliest" } })"});
    check::Account const account = result.consumer("billing");
    GroupResult const billed = group(result, "billing");
    CHECK(billed.records == account.consumption.received);
    CHECK(billed.records < 2000);  // Out of 4500.
    CHECK(account.consumption.missed.at(Why::compacted) > 2000);
}

TEST_CASE("after a kill, at-most-once loses records and at-least-once repeats them")
{
    auto const with_pattern = [](std::string const& pattern) {
        return run_with({R"(/run={ "duration": "30s", "settle": "20s" })",
                         "/workloads/billing={ " + billing + R"(, "pattern": ")" + pattern +
                             R"(", "processing": "300ms",
                                 "config": { "auto.offset.reset": "earliest",
                                             "session.timeout.ms": 6000,
                                             "heartbeat.interval.ms": 2000 } })",
                         R"(/timeline=[{ "at": "15s", "do": "kill-client",
                                          "target": "client:billing[0]", "for": "1s" }])"})
            .consumer("billing");
    };
    check::Account const at_most = with_pattern("at-most-once");
    CHECK(at_most.inputs[check::InputOutcome::lost] > 0);
    CHECK(at_most.inputs[check::InputOutcome::repeated] == 0);
    check::Account const at_least = with_pattern("at-least-once");
    CHECK(at_least.inputs[check::InputOutcome::lost] == 0);
    CHECK(at_least.inputs[check::InputOutcome::repeated] > 0);
    CHECK(at_least.inputs[check::InputOutcome::repeated] == at_least.consumption.reprocessed);
}

TEST_CASE("records that are still pending at the end are counted separately")
{
    RunResult const result =
        run_with({R"(/workloads/payments={ "type": "producer", "topic": "orders", "rate": "2000/s",
                 "start": "5s", "value": { "size": 1000 },
                 "config": { "acks": "all", "buffer.memory": 536870912 } })",
                  "/run/maxSettleExtension=0s",
                  R"(/network={ "links": [{ "between": ["client:payments[0]", "brokers"],
                                       "is": { "bandwidth": "3Mbit/s", "latency": "40ms" } }] })"});
    for (ClientResult const& client : result.clients) {
        if (!client.producer)
            continue;
        CHECK(client.records_unsettled > 0);
        CHECK(client.records_sent == client.records_acknowledged + client.records_failed +
                                         client.records_unknown + client.records_unsettled);
    }
    check_contains(find_notice(result, "no-outcome").what,
                   "had neither succeeded nor failed when the run ended");
}

TEST_CASE("a producer without any acknowledgement gets a notice with the error")
{
    RunResult const result = run_with({R"(/topics/orders/config={ "cleanup.policy": "compact" })",
                                       R"(/expect={ "allow": [{ "violation": "nothing-acknowledged",
                                                           "because": "that is looked at" }] })"});
    check_contains(find_notice(result, "nothing-acknowledged").what, "INVALID_RECORD");
}

TEST_CASE("a halt after a disk error is counted, and its notice has the error")
{
    RunResult const result = run_with(
        {R"(/timeline=[{ "at": "20s", "do": "disk-full", "target": "broker:2", "for": "10s" }])"});
    CHECK(result.process_halts > 0);
    Finding const notice = find_notice(result, "server-halted");
    CHECK(notice.about() == "broker-2");
    check_contains(notice.what, "no space left");
}

TEST_CASE("each key in order: adding partitions breaks it, which is a violation only on request")
{
    // One member is behind in the old partition when the other one begins in the new ones.
    std::vector<std::string> set{
        R"(/run={ "duration": "20s", "settle": "10s" })",
        R"(/workloads/payments={ "type": "producer", "topic": "orders", "rate": "200/s",
               "start": "2s", "key": { "gen": "uniform", "cardinality": 20 },
               "config": { "metadata.max.age.ms": 1000 } })",
        "/workloads/billing={ " + billing +
            R"(, "members": 2, "processing": "100ms",
                 "config": { "auto.offset.reset": "earliest", "max.poll.records": 5,
                             "metadata.max.age.ms": 1000 } })",
        R"(/timeline=[{ "at": "10s", "do": "add-partitions",
                        "with": { "topic": "orders", "partitions": 4 } }])"};
    RunResult const told = run_with(set);
    CHECK(told.verdict == Verdict::held);
    check_contains(find_notice(told, "key-order").what, "which was sent earlier with the same key");
    set.emplace_back(R"(/expect={ "invariants": ["all", "key-order"] })");
    RunResult const judged = run_with(set);
    CHECK(judged.verdict == Verdict::violated);
    REQUIRE(find_violation(judged, "key-order") != nullptr);
    CHECK(find_violation(judged, "key-order")->count > 10);
}

TEST_CASE("a key that its producer sends to several partitions is seen to lose its order")
{
    RunResult const told =
        run_with({R"(/run={ "duration": "20s", "settle": "10s" })",
                  R"(/topics/orders={ "partitions": 4, "replicationFactor": 3 })",
                  R"(/workloads/payments={ "type": "producer", "topic": "orders", "rate": "200/s",
               "start": "2s", "key": { "gen": "uniform", "cardinality": 20 },
               "config": { "partitioner.ignore.keys": true, "batch.size": 1000 } })",
                  "/workloads/billing={ " + billing + R"(, "members": 2, "processing": "100ms",
               "config": { "auto.offset.reset": "earliest", "max.poll.records": 5 } })"});
    check_contains(find_notice(told, "key-order").what, "which was sent earlier with the same key");
}

TEST_CASE("an offset reset that skips records of a new partition is detected")
{
    auto const with_reset = [](std::string const& reset) {
        return run_with(
            {R"(/workloads/payments/config/metadata.max.age.ms=1000)",
             "/workloads/billing={ " + billing +
                 R"(, "config": { "metadata.max.age.ms": 20000, "auto.offset.reset": ")" + reset +
                 R"(" } })",
             R"(/timeline=[{ "at": "21s", "do": "add-partitions",
                                    "with": { "topic": "orders", "partitions": 3 } }])",
             R"(/expect={ "invariants": ["all", "reset-skips-nothing"] })"});
    };
    RunResult const skipped = with_reset("latest");
    CHECK(skipped.verdict == Verdict::violated);
    REQUIRE(find_violation(skipped, "reset-skips-nothing") != nullptr);
    CHECK(with_reset("earliest").verdict == Verdict::held);
}

}  // namespace odradek::kafka::test
