// The causes of records that a replica loses or stores twice.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/protocol/share_state.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::log_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

TEST_CASE("an unclean election explains a loss only if its winner lacks committed records")
{
    check_pattern("unclean-election", {"clean", "complete log", "other partition"},
                  [](Replay& run, std::string const& change) {
                      int const log_end = change == "complete log" ? 10 : 9;
                      run.commit_ten();
                      run.append({b3}, records(0, log_end));
                      run.state.unclean = change != "clean";
                      run.elect(b3, 1, {b3});
                      CHECK(run.evidence.elected_uncleanly.contains(orders) == run.state.unclean);
                      run.lead(b3, 1, log_end);
                      return run.causes("lost-write", {},
                                        change == "other partition" ? refunds : orders);
                  });
}

TEST_CASE("an unclean election explains the commits of the leader that it replaced")
{
    check_pattern("unclean-election", {"clean"}, [](Replay& run, std::string const& change) {
        run.commit_ten();
        run.append({b3}, records(0, 11));
        run.state.unclean = change != "clean";
        run.elect(b3, 1, {b3});
        run.commit(b1, 0, 11);
        std::string const cause = run.causes("isr-has-committed");
        run.lead(b3, 1, 11);
        CHECK(run.causes("isr-has-committed") == "");
        CHECK(run.causes("lost-write") == "");
        run.commit(b1, 0, 12);
        run.commit(b1, 0, 13);
        CHECK(run.causes("lost-write") == cause);
        return cause;
    });
}

TEST_CASE("a leader's lost disk is blamed on the setting that left no other copy")
{
    struct Row {
        TopicPartition partition;
        std::vector<BrokerId> replicas;
        std::vector<BrokerId> isr;
        int min_isr;
        std::string cause;
    };
    for (Row const& row : std::vector<Row>{
             {orders, {b1}, {b1}, 1, "replication-factor-1"},
             {orders, {b1, b2}, {b1}, 1, "min-insync-replicas-1"},
             {orders, {b1, b2}, {b1}, 2, "data-lost-on-disk"},
             {orders, {b1, b2}, {b1, b2}, 1, "data-lost-on-disk"},
             {offsets_log, {b1}, {b1}, 1, "offsets-replication-factor-1"},
             {transaction_log, {b1, b2}, {b1}, 1, "transaction-state-min-insync-replicas-1"},
         }) {
        Replay run;
        run.state = {.partition = row.partition, .replicas = row.replicas, .min_isr = row.min_isr};
        run.commit_ten(row.isr);
        run.restart(b1, 9);
        CHECK(run.causes("lost-write", {}, row.partition) == "");
        run.lead(b1, 1, 9);
        CHECK(run.causes("lost-write", {}, row.partition) == row.cause);
        // Only an internal topic affects other partitions.
        CHECK(run.causes("txn-atomic", run.pipeline(), refunds) ==
              (row.partition == orders ? "" : row.cause));
        CHECK(run.causes("lost-write", {}, refunds) == "");
    }
}

TEST_CASE("a loss in an internal partition explains only the groups and transactions stored in it")
{
    for (TopicPartition const log : {offsets_log, transaction_log})
        check_pattern("unclean-election", {"other partition"},
                      [&](Replay& run, std::string const& change) {
                          // The Java hashes of "a" and "b" are 97 and 98, so "b" is in partition 0
                          // of 2.
                          std::string const key = change.empty() ? "b" : "a";
                          run.see(TopicCreated{log.topic, run.names.topic(log.topic), 2});
                          run.see(TransactionalProducerReady{0, key, producer});
                          run.see(PartitionsAssigned{0, key});
                          run.state.partition = log;
                          run.commit_ten();
                          run.elect_uncleanly(b3, 1);
                          run.lead(b3, 1, 0);
                          return run.causes("double-processing", {.group = key});
                      });
}

TEST_CASE_FIXTURE(Replay, "lost share state explains only the share partitions stored in that log")
{
    TopicId const log{5};
    names.add_topic(log, "__share_group_state");
    see(TopicCreated{log, "__share_group_state", 50});
    state.partition = {log, internal_partition_of(share_coordinator_key("a", orders), 50)};
    commit_ten();
    elect_uncleanly(b3, 1);
    lead(b3, 1, 0);
    CHECK(causes("share-start-offset", {.group = "a"}) == "unclean-election");
    CHECK(causes("share-start-offset", {.group = "b"}) == "");
    CHECK(causes("share-start-offset", {.group = "a"}, {orders.topic, 1}) == "");
}

TEST_CASE("a lost disk explains an incomplete ISR member until it has caught up")
{
    check_pattern("data-lost-on-disk", {"outside the ISR", "caught up"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      if (change == "outside the ISR")
                          run.elect(b1, 0, {b1});
                      run.restart(b2, 8);
                      run.restart(b2, 5);
                      run.append({b2}, records(5, change == "caught up" ? 10 : 9));
                      run.wait();
                      return run.causes("isr-has-committed");
                  });
}

TEST_CASE_FIXTURE(Replay,
                  "each election of the last known leader is blamed once a full copy is truncated")
{
    state.elr_enabled = true;
    commit_ten();
    for (int const epoch : {2, 4}) {
        CAPTURE(epoch);
        elect(no_broker, epoch - 1, {});
        restart(b1, 5);
        elect_uncleanly(b1, epoch);
        lead(b1, epoch, 5);
        truncate(b3, 9, 5);
        CHECK(causes("lost-write").starts_with("data-lost-on-disk"));
        truncate(b2, 10, 5);
        CHECK(causes("lost-write") == "last-known-leader-lacks-records");
        append({b1, b2}, records(5, 10, epoch));
        elect(b1, epoch, {b1, b2});
        commit(b1, epoch, 10);
    }
    CHECK(evidence.elected_uncleanly.empty());
}

TEST_CASE("a leader that resumes its epoch without its uncommitted tail explains divergence")
{
    check_pattern("same-epoch-again", {"new epoch", "complete log"},
                  [](Replay& run, std::string const& change) {
                      int const log_end = change == "complete log" ? 12 : 10;
                      run.commit_ten();
                      run.append({b1, b2}, records(10, 12));
                      run.restart(b1, log_end);
                      run.lead(b1, change == "new epoch" ? 1 : 0, log_end);
                      CHECK(run.causes("offset-epoch-unique") ==
                            run.causes("committed-prefix-agree"));
                      return run.causes("committed-prefix-agree");
                  });
}

TEST_CASE("acks=1 explains only the uncommitted records of its own producer")
{
    check_pattern("acks-1", {"acks=all", "committed", "replicated", "other client"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      run.append({b1}, records(10, 11));
                      run.see(RecordsAcknowledged{
                          0, orders, sim::share<RecordBatch>(records(10, 11)), Offset{10},
                          static_cast<std::int16_t>(change == "acks=all" ? -1 : 1)});
                      if (change == "committed")
                          run.commit(b1, 0, 11);
                      run.lead(b2, 1, change == "replicated" ? 11 : 10);
                      return run.causes("lost-write", {.client = change == "other client" ? 1 : 0});
                  });
}

TEST_CASE("a missing producer ID explains the duplicates of that producer")
{
    check_pattern("no-idempotence", {"idempotent", "other client"},
                  [](Replay& run, std::string const& change) {
                      RecordBatch batch = records(10, 11);
                      batch.client = 1;
                      batch.producer_id = change == "idempotent" ? producer : no_producer;
                      run.commit_ten();
                      run.append({b1}, batch);
                      return run.causes("duplicate", {.client = change == "other client" ? 0 : 1});
                  });
}

TEST_CASE("a gap in a recovered log explains the losses from its first offset on")
{
    check_pattern(
        "recovery-stops-at-a-gap", {"no gap", "compacted", "earlier offset"},
        [](Replay& run, std::string const& change) {
            run.commit_ten();
            if (change == "compacted")
                run.see(LogCompacted{b2, orders, Offset{0}, Offset{5}});
            run.see(LogRecovered{
                .broker = b2,
                .partition = orders,
                .log_end = Offset{10},
                .batches = {sim::share<RecordBatch>(records(0, change == "no gap" ? 5 : 4)),
                            sim::share<RecordBatch>(records(5, 10))}});
            return run.causes("lost-write", {.offset = Offset{change == "earlier offset" ? 3 : 4}});
        });
}

TEST_CASE("a restart explains a rejected sequence until five batches are known again")
{
    check_pattern(
        "clean-restart-forgets-sequences", {"no restart", "five known", "other error"},
        [](Replay& run, std::string const& change) {
            run.commit_ten();
            if (change != "no restart") {
                run.restart(b1, 10);
                for (int offset = 10; offset < (change == "five known" ? 14 : 13); ++offset)
                    run.append({b1}, records(offset, offset + 1));
            }
            run.see(BatchRefused{b1, orders, producer, 0,
                                 change == "other error" ? Error::invalid_producer_epoch
                                                         : Error::out_of_order_sequence_number});
            CHECK(run.causes("duplicate", {.client = 1}) == "");
            return run.causes("duplicate", {.client = 0});
        });
}

TEST_CASE_FIXTURE(Replay, "a coordinator's provisional hit counts only if it did harm")
{
    auto const counts = [&](char const* bug) {
        return evidence.hits.find(bug, {.time = now}) != nullptr;
    };
    commit_ten();
    hit("coordinator-loads-what-is-committed", {orders});
    append({b1}, records(10, 11));
    lead(b2, 1, 11);
    CHECK_FALSE(counts("coordinator-loads-what-is-committed"));
    truncate(b1, 11, 10);
    CHECK(counts("coordinator-loads-what-is-committed"));

    hit("deposed-coordinator-is-silent", {.partition = orders, .epoch = Epoch{1}});
    CHECK_FALSE(counts("deposed-coordinator-is-silent"));
    hit("deposed-coordinator-is-silent", {.partition = orders, .epoch = Epoch{0}});
    CHECK(counts("deposed-coordinator-is-silent"));
}

TEST_CASE_FIXTURE(Replay, "a future log is a hit only if it replaces a current log at startup")
{
    HitCollector hits;
    see(ReplicaMoveChanged{b1, orders, MoveState::resumed, "/a", "/b"});
    see(ReplicaMoveChanged{b1, orders, MoveState::recovered, "", "/b"});
    CHECK(hits.take().empty());
    see(ReplicaMoveChanged{b1, orders, MoveState::recovered, "/a", "/b"});
    CHECK(hits.take().at(0).bug == "startup-keeps-current-log");
}

}  // namespace odradek::tests::log_incidents_test
