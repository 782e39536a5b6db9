// What transactions promise to those who read, and what a leader's log says of them.
#include <doctest/doctest.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/transactions.h"
#include "model/base/record_bytes/control_record.h"
#include "tests/model/check/court.h"

namespace odradek::kafka::check::test {

namespace {

// One record of payments[0], in a transaction.
BatchRef in_transaction(std::uint64_t number, std::int16_t epoch = 0, std::int64_t offset = -1)
{
    RecordBatch made = *batch(number);
    made.transactional = true;
    made.producer_id = pid;
    made.producer_epoch = epoch;
    made.base_sequence = static_cast<std::int32_t>(number);
    auto const shared = sim::share<RecordBatch>(made);
    return offset < 0 ? shared : shared->stamped(Offset{offset}, Epoch{0});
}

BatchRef marker(bool committed, std::int64_t offset, std::int16_t epoch = 0)
{
    return make_end_transaction_batch(pid, epoch, committed, 0, {})
        ->stamped(Offset{offset}, Epoch{0});
}

// payments[0] is "clerk" and sends records 0 and 1 in its first transaction.
struct Clerk : Court {
    Clerk()
    {
        see(TransactionalProducerReady{0, "clerk", pid, 0});
        see(TransactionBegan{0, 0, "clerk"});
        sent(in_transaction(0));
        sent(in_transaction(1));
    }
    void asks(bool commit) { see(TransactionEnding{0, 0, commit}); }
    void ended(TransactionOutcome how) { see(TransactionEnded{0, 0, how, Error::none}); }
    void both_acknowledged()
    {
        acknowledged(in_transaction(0), 0);
        acknowledged(in_transaction(1), 1);
    }
    void read_committed(BatchRef const& what)
    {
        RecordsConsumed consumed;
        consumed.client = 1;
        consumed.partition = orders;
        consumed.from = what->base_offset;
        consumed.to = what->end_offset();
        consumed.batches = {what};
        consumed.read_committed = true;
        see(consumed);
    }
    // The leader's log in the end: all of it is committed.
    void ends(std::vector<BatchRef> const& log)
    {
        ends_with(1, log, static_cast<std::int64_t>(log.back()->end_offset().value));
        finish();
    }
};

}  // namespace

TEST_CASE("G1a: what is read read_committed is of no aborted transaction")
{
    for (bool const committed : {true, false}) {
        CAPTURE(committed);
        Clerk court;
        court.both_acknowledged();
        court.asks(committed);
        court.ended(committed ? TransactionOutcome::committed : TransactionOutcome::aborted);
        court.read_committed(in_transaction(0, 0, 0));
        CHECK(court.exercised("G1a") == 1);
        CHECK(court.said() == (committed ? "" : "G1a 1"));
    }
}

TEST_CASE("G1a: an aborted transaction is not visible in the end, whether it was read or not")
{
    for (bool const committed : {true, false}) {
        CAPTURE(committed);
        Clerk court;
        court.both_acknowledged();
        court.asks(false);
        court.ended(TransactionOutcome::aborted);
        court.ends({in_transaction(0, 0, 0), in_transaction(1, 0, 1), marker(committed, 2)});
        CHECK(court.exercised("G1a") == 1);
        CHECK(court.said() == (committed ? "G1a 2" : ""));
    }
}

TEST_CASE("precommitted-read: nothing is read before its application asks for the commit")
{
    for (bool const asked : {true, false}) {
        CAPTURE(asked);
        Clerk court;
        court.both_acknowledged();
        if (asked)
            court.asks(true);
        court.read_committed(in_transaction(0, 0, 0));
        CHECK(court.said() == (asked ? "" : "precommitted-read 1"));
    }
}

TEST_CASE("G1a: it is told who has read it, and what its application did and was told")
{
    Clerk court;
    court.asks(false);
    court.ended(TransactionOutcome::aborted);
    court.read_committed(in_transaction(0, 0, 5));
    CHECK(court.first() ==
          "payments[1] read payments[0]#0 at offset 5 of orders-0, but transaction 0 of "
          "payments[0] was aborted");
    CHECK(court.proof("G1a") == "payments[0] begins transaction 0\n"
                                "payments[0] sends payments[0]#0\n"
                                "payments[0] calls abortTransaction()\n"
                                "payments[0] learns that transaction 0 is aborted\n"
                                "payments[1] receives payments[0]#0 (read_committed)\n");
}

TEST_CASE("unseen: what is acknowledged and has no marker is there, and nobody is given it")
{
    Clerk court;
    court.both_acknowledged();
    court.asks(true);
    court.ended(TransactionOutcome::committed);
    court.ends({in_transaction(0, 0, 0), in_transaction(1, 0, 1)});
    std::string said;
    for (Violation const& violation : court.judges.violations())
        if (violation.name == "unseen")
            said = violation.what;
    CHECK(said.find("its transaction has no end marker") != std::string::npos);
}

TEST_CASE("txn-atomic: what was committed is there in whole")
{
    for (bool const whole : {true, false}) {
        CAPTURE(whole);
        Clerk court;
        court.both_acknowledged();
        court.asks(true);
        court.ended(TransactionOutcome::committed);
        std::vector<BatchRef> log{in_transaction(0, 0, 0), marker(true, 1)};
        if (whole)
            log = {in_transaction(0, 0, 0), in_transaction(1, 0, 1), marker(true, 2)};
        court.ends(log);
        CHECK(court.exercised("txn-atomic") == 1);
        bool const says = court.said().find("txn-atomic 1") != std::string::npos;
        CHECK(says == !whole);
    }
}

TEST_CASE("txn-atomic: offsets of a group are there when the records of their transaction are")
{
    for (std::int64_t const committed : {5, 4}) {
        CAPTURE(committed);
        Clerk court;
        court.both_acknowledged();
        court.see(OffsetsInTransaction{0, 0, "billing", 1, {{orders, Offset{5}}}});
        court.asks(true);
        court.ended(TransactionOutcome::committed);
        court.ends_well(orders,
                        {in_transaction(0, 0, 0), in_transaction(1, 0, 1), marker(true, 2)});
        court.ends_well(offsets_log, {committed_of_orders("billing", committed)});
        court.finish();
        CHECK(court.said() == (committed == 5 ? "" : "txn-atomic 1"));
    }
}

TEST_CASE("txn-atomic: offsets may be deleted with their topic, or rewound by an external client")
{
    for (bool const rewound : {true, false}) {
        CAPTURE(rewound);
        TopicPartition const source = rewound ? orders : TopicPartition{orders.topic, 99};
        Clerk court;
        court.both_acknowledged();
        court.see(OffsetsInTransaction{0, 0, "billing", 1, {{source, Offset{5}}}});
        court.asks(true);
        court.ended(TransactionOutcome::committed);
        court.see(ExternalGroupUse{rewound ? "billing" : "other"});
        court.ends_well(orders,
                        {in_transaction(0, 0, 0), in_transaction(1, 0, 1), marker(true, 2)});
        court.ends_well(offsets_log, {committed_of_orders("billing", 4)});
        court.finish();
        CHECK(court.said() == "");
    }
}

TEST_CASE("txn-atomic: a transaction of which nothing is known puts nothing to the test")
{
    Clerk court;
    court.ends({stored(9, 0)});
    CHECK(court.exercised("txn-atomic") == 0);
}

TEST_CASE("inconsistent-offsets: what is acknowledged in a transaction counts when it is committed")
{
    for (bool const committed : {true, false}) {
        CAPTURE(committed);
        Clerk court;
        court.acknowledged(in_transaction(0), 0);
        court.asks(committed);
        court.ended(committed ? TransactionOutcome::committed : TransactionOutcome::aborted);
        court.sent(batch(9));
        court.polled({stored(9, 0)});
        CHECK(court.said() == (committed ? "inconsistent-offsets 1" : ""));
    }
}

TEST_CASE("one-open-transaction: none of another epoch is opened, and no older one is written")
{
    for (std::int16_t const epoch : {std::int16_t{1}, std::int16_t{2}, std::int16_t{0}}) {
        CAPTURE(epoch);
        Clerk court;
        court.appended(1, in_transaction(0, 1, 0), true);
        court.appended(1, in_transaction(1, epoch, 1), true);
        CHECK(court.said() == (epoch == 1 ? "" : "one-open-transaction 1"));
    }
}

TEST_CASE("one-open-transaction: behind its marker the next may begin")
{
    Clerk court;
    court.appended(1, in_transaction(0, 1, 0), true);
    court.appended(1, marker(true, 1, 1), true);
    court.appended(1, in_transaction(1, 2, 2), true);
    CHECK(court.exercised("one-open-transaction") == 3);
    CHECK(court.said() == "");
}

TEST_CASE("one-open-transaction: what a deposed leader still writes is nobody's")
{
    for (bool const deposed : {true, false}) {
        CAPTURE(deposed);
        Clerk court;
        if (deposed) {
            court.see(BecameLeader{BrokerId{2}, orders, Epoch{1}, {}, Offset{0}, Offset{0}});
            // It hears late that it was to lead.
            court.see(BecameLeader{BrokerId{1}, orders, Epoch{0}, {}, Offset{0}, Offset{0}});
        }
        court.appended(1, in_transaction(0, 1, 0), true);
        court.appended(2, in_transaction(1, 2)->stamped(Offset{1}, Epoch{1}), true);
        CHECK(court.said() == (deposed ? "" : "one-open-transaction 1"));
    }
}

TEST_CASE("zombie-never-commits: who asks after another has its id is refused")
{
    for (bool const before : {true, false}) {
        CAPTURE(before);
        Clerk court;
        if (before)
            court.asks(true);
        court.see(TransactionalProducerReady{1, "clerk", pid, 1});
        if (!before)
            court.asks(true);
        court.ended(TransactionOutcome::committed);
        CHECK(court.said() == (before ? "" : "zombie-never-commits 1"));
    }
}

TEST_CASE("hanging-transaction: what is open in a log is known to a coordinator")
{
    for (bool const known : {true, false}) {
        CAPTURE(known);
        Clerk court;
        if (known) {
            TransactionEnd transaction;
            transaction.broker = BrokerId{2};
            transaction.transactional_id = "clerk";
            transaction.is.producer_id = pid;
            transaction.is.producer_epoch = 0;
            transaction.is.state = TransactionState::ongoing;
            transaction.is.partitions = {orders};
            court.end.transactions.push_back(transaction);
        }
        court.ends({in_transaction(0, 0, 0)});
        CHECK(court.exercised("hanging-transaction") == 1);
        bool const says = court.said().find("hanging-transaction") != std::string::npos;
        CHECK(says == !known);
    }
}

TEST_CASE("lso-le-hw: the last stable offset is not above the high watermark")
{
    for (std::int64_t const stable : {1, 2}) {
        CAPTURE(stable);
        Clerk court;
        court.ends_with(1, {in_transaction(0, 0, 0)}, 1);
        court.end.replicas.front().last_stable_offset = Offset{stable};
        court.finish();
        bool const says = court.said().find("lso-le-hw") != std::string::npos;
        CHECK(says == (stable == 2));
    }
}

TEST_CASE("txn-atomic: compaction excuses only the batches that it removed, read or not")
{
    for (std::int64_t const cleaned_to : {1, 2}) {
        Clerk court;
        court.both_acknowledged();
        court.asks(true);
        court.ended(TransactionOutcome::committed);
        court.read_committed(in_transaction(1, 0, 1));
        court.cleaned(cleaned_to, {});
        court.ends({marker(true, 2)});
        CHECK(has(court.said(), "txn-atomic 1") == (cleaned_to == 1));
    }
}

TEST_CASE("coordinator-agrees-with-log: a state that is not in the log must be pending")
{
    for (bool const pending : {true, false}) {
        Clerk court;
        TransactionSnapshot state;
        state.producer_id = pid;
        state.producer_epoch = 0;
        court.end.transactions.push_back({BrokerId{1}, "clerk", state, pending});
        court.finish();
        CHECK(court.said() == (pending ? "" : "coordinator-agrees-with-log 1"));
    }
}

TEST_CASE("compaction-keeps-markers: a marker may go after retention has deleted its records")
{
    for (bool const deleted : {false, true}) {
        Court court;
        RecordBatch expired = *marker(true, 1);
        expired.delete_horizon = sim::Instant{};
        court.appended(1, in_transaction(0, 0, 0));
        court.appended(1, sim::share<RecordBatch>(expired));
        Offset const end{2};
        if (deleted)
            court.see(SegmentDeleted{
                BrokerId{1}, orders, DeletionReason::size, Offset{0}, Offset{1}, {}, {}, {}, end});
        court.see(LogCompacted{BrokerId{1}, orders, Offset{1}, end, {}, end, end, {}});
        CHECK(court.said() == (deleted ? "" : "compaction-keeps-markers 1"));
    }
}

}  // namespace odradek::kafka::check::test
