// The causes of transactions that end wrongly, and of groups that cannot rebalance.
#include <cstdint>
#include <string>
#include <tuple>

#include <doctest/doctest.h>

#include "model/kafka/coordinator/coordinator_record.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::client_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

void enter(Replay& run, TransactionState state, int producer_epoch = 0)
{
    run.see(TransactionStateChanged{.transactional_id = "tx",
                                    .to = state,
                                    .producer_id = producer,
                                    .producer_epoch = static_cast<std::int16_t>(producer_epoch)});
}

void begin_transaction(Replay& run)
{
    run.elect(b1, 0, {b1});
    run.see(TransactionBegan{0, 0, "tx"});
    enter(run, TransactionState::ongoing);
    RecordBatch batch = records(0, 1);
    batch.transactional = true;
    run.append({b1}, batch);
}

void write_marker(Replay& run, int producer_epoch = 0)
{
    RecordBatch marker = records(1, 2);
    marker.control = true;
    marker.producer_epoch = static_cast<std::int16_t>(producer_epoch);
    run.append({b1}, marker);
}

TEST_CASE("an unrequested end without an epoch bump explains the loss of transactional records")
{
    for (bool const commits : {true, false})
        check_pattern(
            "late-end-without-epochs", {"requested", "epoch bump", "other client"},
            [&](Replay& run, std::string const& change) {
                begin_transaction(run);
                run.see(TransactionEnding{0, 0, change == "requested" ? commits : !commits});
                enter(run,
                      commits ? TransactionState::prepare_commit : TransactionState::prepare_abort,
                      change == "epoch bump" ? 1 : 0);
                return run.causes("lost-write", {.client = change == "other client" ? 1U : 0U});
            });
}

TEST_CASE("a late marker explains the broken transaction that follows in the same epoch")
{
    check_pattern("late-end-without-epochs",
                  {"version 2", "requested", "timed out", "other epoch", "no data"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      run.see(TransactionEnding{0, 0, true});
                      enter(run, TransactionState::prepare_commit, change == "version 2" ? 1 : 0);
                      write_marker(run);
                      begin_transaction(run);
                      if (change == "requested")
                          run.see(TransactionEnding{0, 1, true});
                      if (change == "timed out")
                          enter(run, TransactionState::prepare_abort, 1);
                      if (change == "no data")
                          run.state.partition = refunds;
                      write_marker(run, change == "timed out" || change == "other epoch" ? 1 : 0);
                      return run.causes("txn-atomic");
                  });
}

TEST_CASE("a skipped marker counts only if the partition still needs it")
{
    check_pattern("marker-skipped-without-metadata", {"topic deleted", "already written"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      run.see(
                          TopicDeleted{change == "topic deleted" ? orders.topic : refunds.topic});
                      if (change == "already written")
                          write_marker(run);
                      run.hit("marker-skipped-without-metadata", {orders, "", "tx"});
                      return run.causes("hanging-transaction");
                  });
}

TEST_CASE_FIXTURE(Replay, "a wrong marker explains only its own producer's records and groups")
{
    ProducerId const other{8};
    see(TransactionalProducerReady{0, "tx", producer});
    see(TransactionalProducerReady{1, "other", other});
    see(RecordsConsumed{1, refunds});
    see(RecordsSent{1, orders, sim::share<RecordBatch>(records(0, 1))});
    see(PartitionsAssigned{1, "billing"});
    begin_transaction(*this);
    enter(*this, TransactionState::prepare_abort);
    hit("marker-skipped-without-metadata", {orders, "", "tx"});
    std::string const both = "late-end-without-epochs marker-skipped-without-metadata";
    for (char const* const invariant : {"unseen", "G1a", "txn-atomic", "hanging-transaction"}) {
        CHECK(causes(invariant, {.producer = producer}) == both);
        CHECK(causes(invariant, {.producer = other}) == "");
    }
    CHECK(causes("hanging-transaction") == both);
    CHECK(causes("hanging-transaction", {}, refunds) == "");
    CHECK(causes("fenced-is-told", {.client = 0}, {}) == "late-end-without-epochs");
    CHECK(causes("lost-processing", billing, refunds) == "");

    SUBCASE("it is a member") { join_billing(); }
    SUBCASE("it has sent the group's offsets")
    {
        RecordBatch offsets = *make_coordinator_batch({{"billing", "key", {}}}, now);
        offsets.transactional = true;
        offsets.producer_id = producer;
        state.partition = offsets_log;
        append({b1}, offsets);
    }
    CHECK(causes("lost-processing", billing, refunds) == both);
    CHECK(causes("txn-atomic", {.client = 1}, refunds) == both);
    CHECK(causes("unseen", {.client = 1}) == "");
    CHECK(causes("fenced-is-told", {.client = 1}, {}) == "");
}

TEST_CASE("retried commits for a deleted topic are a bug only in the classic auto-commit")
{
    for (auto const& [protocol, commit, cause] : {
             std::tuple{"classic", GroupSpec::Commit::automatic,
                        "auto-commit-retries-deleted-topic"},
             {"consumer", GroupSpec::Commit::automatic, "member-blocked-on-deleted-topic"},
             {"classic", GroupSpec::Commit::synchronous, "member-blocked-on-deleted-topic"},
         }) {
        ReaderWorkload reader;
        reader.config["group.protocol"] = protocol;
        reader.group = GroupSpec{.group = "billing", .commit = commit};
        check_pattern(cause, {"not deleted", "retries ended"},
                      [&](Replay& run, std::string const& change) {
                          run.scenario.workloads.emplace_back().is = reader;
                          run.join_billing();
                          if (change != "not deleted")
                              run.see(TopicDeleted{orders.topic});
                          run.hit("auto-commit-retries-deleted-topic");
                          run.wait(change == "retries ended" ? 5000 : 4999);
                          run.finish();
                          CHECK(run.causes("group-rebalance-ends", {.group = "audit"}) == "");
                          return run.causes("group-rebalance-ends", billing);
                      });
    }
}

TEST_CASE("a pipeline that still writes to a deleted topic explains a stuck rebalance")
{
    check_pattern("member-blocked-on-deleted-topic",
                  {"other topic", "committed", "transaction ended"},
                  [](Replay& run, std::string const& change) {
                      TransformWorkload pipeline;
                      pipeline.group = "billing";
                      pipeline.to = {"refunds"};
                      run.scenario.workloads.emplace_back().is = pipeline;
                      run.join_billing();
                      run.see(RecordsTransformed{0, "billing", orders});
                      run.see(TopicDeleted{change == "other topic" ? orders.topic : refunds.topic});
                      if (change == "committed")
                          run.see(OffsetsAcknowledged{0, "billing"});
                      if (change == "transaction ended")
                          run.see(TransactionEnded{});
                      run.finish();
                      return run.causes("group-rebalance-ends", billing);
                  });
}

}  // namespace odradek::tests::client_incidents_test
