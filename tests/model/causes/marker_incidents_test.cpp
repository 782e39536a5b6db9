// The causes of transactions that end wrongly.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "model/kafka/group/group_records.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::marker_incidents_test {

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

void write(Replay& run, TopicPartition partition, RecordBatch batch)
{
    batch.transactional = true;
    batch.producer_id = producer;
    run.see(RecordsAppended{b1, partition, true, sim::share<RecordBatch>(batch)});
}

// Reads offset `number` of refunds, writes record `number` to orders, and sends the next offset.
void begin_transaction(Replay& run, int number = 0)
{
    Offset const next{number + 1};
    run.elect(b1, 0, {b1});
    run.see(TransactionEnded{});
    run.see(RecordsTransformed{0, "billing", refunds, Offset{number}, next, {}, 0, true});
    run.see(TransactionBegan{0, static_cast<std::uint64_t>(number), "tx"});
    enter(run, TransactionState::ongoing);
    write(run, orders, records(number, number + 1));
    write(run, offsets_log,
          *make_coordinator_batch({offset_record("billing", "refunds", 0, {next})}, run.now));
}

std::string record_causes(Replay const& run, std::string const& invariant, int number = 0)
{
    return run.causes_of({.name = invariant,
                          .partition = orders,
                          .records = {{0, static_cast<std::uint64_t>(number)}},
                          .time = run.now,
                          .subject = {.offset = Offset{number}, .producer = producer}});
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
            "late-end-without-epochs", {"requested", "epoch bump"},
            [&](Replay& run, std::string const& change) {
                begin_transaction(run);
                run.see(TransactionEnding{0, 0, change == "requested" ? commits : !commits});
                enter(run,
                      commits ? TransactionState::prepare_commit : TransactionState::prepare_abort,
                      change == "epoch bump" ? 1 : 0);
                return record_causes(run, "lost-write");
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
                      begin_transaction(run, 1);
                      if (change == "requested")
                          run.see(TransactionEnding{0, 1, true});
                      if (change == "timed out")
                          enter(run, TransactionState::prepare_abort, 1);
                      if (change == "no data")
                          run.state.partition = refunds;
                      write_marker(run, change == "timed out" || change == "other epoch" ? 1 : 0);
                      return record_causes(run, "txn-atomic", 1);
                  });
}

TEST_CASE("a marker is late while the producer is still flushing")
{
    check_pattern("late-end-without-epochs", {"other client"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      run.see(TransactionEnding{0, 0, false});
                      enter(run, TransactionState::prepare_abort);
                      write_marker(run);
                      begin_transaction(run, 1);
                      run.see(TransactionEnding{0, 1, true});
                      write_marker(run);
                      run.see(RecordsAcknowledged{change.empty() ? 0U : 1U, orders,
                                                  sim::share<RecordBatch>(records(1, 2))});
                      return record_causes(run, "txn-atomic", 1);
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

TEST_CASE_FIXTURE(Replay, "a wrong marker explains only the contents of its own transaction")
{
    pipeline();
    begin_transaction(*this, 0);
    write_marker(*this);
    begin_transaction(*this, 1);
    enter(*this, TransactionState::prepare_abort);
    hit("marker-skipped-without-metadata", {orders, "", "tx"});
    CHECK(causes("fenced-is-told", {.client = 0}, {}) == "late-end-without-epochs");
    CHECK(causes("fenced-is-told", {.client = 1}, {}) == "");
    begin_transaction(*this, 2);
    CHECK(causes("fenced-is-told", {.client = 0}, {}) == "");

    for (int const number : {0, 1, 2}) {
        CAPTURE(number);
        std::string const expected =
            number == 1 ? "late-end-without-epochs marker-skipped-without-metadata" : "";
        for (char const* const invariant :
             {"unseen", "G1a", "txn-atomic", "hanging-transaction", "one-open-transaction"})
            CHECK(record_causes(*this, invariant, number) == expected);
        CHECK(causes("lost-processing", billing_at(number), refunds) == expected);
        CHECK(causes("double-processing", billing_at(number), refunds) == expected);
        CHECK(causes("txn-atomic", billing_at(number + 1), refunds) == expected);
    }
    CHECK(causes("hanging-transaction", {.offset = Offset{1}, .producer = ProducerId{8}}) == "");
    CHECK(causes("hanging-transaction", {}, refunds) == "");
    CHECK(causes("lost-processing", {.group = "audit", .offset = Offset{1}}, refunds) == "");
}

TEST_CASE_FIXTURE(Replay, "a skipped marker breaks only atomicity in another partition")
{
    begin_transaction(*this);
    hit("marker-skipped-without-metadata", {offsets_log, "", "tx"});
    CHECK(record_causes(*this, "unseen") == "");
    CHECK(record_causes(*this, "hanging-transaction") == "");
    CHECK(record_causes(*this, "txn-atomic") == "marker-skipped-without-metadata");
    // The producer is no member, so only its offsets link it to the group.
    CHECK(causes("txn-atomic", billing_at(1), refunds) == "marker-skipped-without-metadata");
}

TEST_CASE("an unrequested end also explains what the application writes afterwards")
{
    check_pattern("late-end-without-epochs", {"restarted"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      enter(run, TransactionState::prepare_commit);
                      write_marker(run);
                      if (change == "restarted") {
                          run.pipeline();
                          run.see(TransactionBegan{0, 1, "tx"});
                      }
                      write(run, orders, records(5, 8));
                      return record_causes(run, "txn-atomic", 6);
                  });
}

TEST_CASE("a commit is unrequested while the producer is still flushing")
{
    check_pattern("late-end-without-epochs", {"other client"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      run.see(TransactionEnding{0, 0, true});
                      enter(run, TransactionState::prepare_commit);
                      run.see(RecordsFailed{change.empty() ? 0U : 1U, orders,
                                            sim::share<RecordBatch>(records(1, 2))});
                      return record_causes(run, "G1a");
                  });
}

TEST_CASE("a batch that fails during a commit explains only itself and the batch that it replaces")
{
    check_pattern("late-batch-without-epochs", {"before the commit", "epoch bump"},
                  [](Replay& run, std::string const& change) {
                      begin_transaction(run);
                      if (change != "before the commit")
                          run.see(TransactionEnding{0, 0, true});
                      run.see(RecordsFailed{0, orders, sim::share<RecordBatch>(records(5, 6))});
                      if (change == "epoch bump")
                          enter(run, TransactionState::empty, 1);
                      begin_transaction(run, 1);
                      write(run, orders, records(5, 6));
                      run.see(RecordsAcknowledged{0, orders, sim::share<RecordBatch>(records(6, 7)),
                                                  Offset{5}});
                      CHECK(record_causes(run, "G1a", 0) == "");
                      CHECK(record_causes(run, "lost-write", 1) == "");
                      CHECK(record_causes(run, "lost-write", 6) == record_causes(run, "G1a", 5));
                      return record_causes(run, "G1a", 5);
                  });
}

TEST_CASE_FIXTURE(Replay, "a late batch explains only the input of its records")
{
    auto const batch = [](int from, int to) { return sim::share<RecordBatch>(records(from, to)); };
    // The input records are at offsets 10, 12, 13 and 14.
    auto const transform = [&](std::uint64_t first_output) {
        see(RecordsTransformed{0,
                               "billing",
                               refunds,
                               Offset{10},
                               Offset{15},
                               {batch(8, 11), batch(12, 20)},
                               first_output,
                               true});
    };
    begin_transaction(*this);
    transform(4);
    see(TransactionEnding{0, 0, true});
    see(RecordsFailed{0, orders, batch(5, 6)});
    begin_transaction(*this, 1);
    transform(8);
    write(*this, orders, records(5, 6));
    see(RecordsAcknowledged{0, orders, batch(10, 11), Offset{5}});

    std::string const cause = "late-batch-without-epochs";
    for (int offset = 10; offset < 15; ++offset) {
        CAPTURE(offset);
        CHECK(causes("double-processing", billing_at(offset), refunds) ==
              (offset == 12 ? cause : ""));
        CHECK(causes("lost-processing", billing_at(offset), refunds) ==
              (offset == 13 ? cause : ""));
    }
}

}  // namespace odradek::tests::marker_incidents_test
