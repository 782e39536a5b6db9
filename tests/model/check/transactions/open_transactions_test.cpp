// Tests open transactions and fencing against the state and the log of the coordinator.
#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/observations/transactions.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/transaction/transaction_log.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"

namespace odradek::tests::open_transactions_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;
using namespace odradek::sim::literals;

namespace {

using State = TransactionState;
using check::TransactionEnd;

constexpr TopicPartition state_log{TopicId{4}, 0};

TransactionEnd tracked(State state, TopicPartition partition = orders, std::int16_t epoch = 0)
{
    return {
        BrokerId{1},
        "t",
        {.producer_id = pid, .producer_epoch = epoch, .state = state, .partitions = {partition}}};
}

CoordinatorRecord state_record(State state)
{
    std::vector<std::pair<TopicId, std::string>> const topics{{orders.topic, "orders"}};
    return {"t", transaction_log_key("t"),
            sim::share<TransactionLogValue>(tracked(state).is, topics, true)};
}

BatchRef state_batch(std::vector<CoordinatorRecord> const& records)
{
    return make_coordinator_batch(records, {})->stamped(Offset{0}, Epoch{0});
}

struct Transaction : Court {
    Transaction()
    {
        names.add_topic(state_log.topic, "__transaction_state");
        see(TransactionalProducerReady{0, "t", pid, 0});
        see(TransactionBegan{0, 0, "t"});
    }
    void ends_open(TransactionEnd const& transaction, sim::Duration settled_for)
    {
        ends_well(orders, {in_transaction(stored(0, 0))});
        end.transactions = {transaction};
        end.settled_for = settled_for;
        finish();
    }
    std::string hanging_message() const
    {
        auto const found =
            std::ranges::find(judges.violations(), "hanging-transaction", &Violation::name);
        return found != judges.violations().end() ? found->what : "";
    }
};

}  // namespace

TEST_CASE("an open transaction hangs unless its coordinator is going to end it")
{
    struct Row {
        TransactionEnd transaction;
        std::string reason;  // Empty: it does not hang.
        sim::Duration settled_for{9999_ms};
    };
    for (Row const& row : {
             Row{tracked(State::ongoing), ""},
             Row{tracked(State::ongoing, orders, 1), "different epoch"},
             Row{tracked(State::ongoing, refunds), "does not list this partition"},
             Row{tracked(State::prepare_commit), ""},
             Row{tracked(State::prepare_abort), ""},
             Row{tracked(State::prepare_commit), "blocks read_committed", 10_s},
             Row{tracked(State::prepare_commit, refunds), "does not include this partition"},
             Row{tracked(State::prepare_abort, refunds), "does not include this partition"},
             Row{tracked(State::empty), "no ongoing transaction"},
         }) {
        CAPTURE(row.reason);
        Transaction court;
        court.ends_open(row.transaction, row.settled_for);
        CHECK(court.hanging_message().empty() == row.reason.empty());
        CHECK(has(court.hanging_message(), row.reason));
    }
}

TEST_CASE("a hanging transaction is identified by its producer and its first offset")
{
    Transaction court;
    court.ends_well(orders,
                    {stored(0, 0), in_transaction(stored(1, 1)), in_transaction(stored(2, 2))});
    court.end.transactions = {tracked(State::complete_abort)};
    court.finish();
    auto const& found = court.judges.violations();
    auto const hanging = std::ranges::find(found, "hanging-transaction", &Violation::name);
    REQUIRE(hanging != found.end());
    CHECK(hanging->subject.producer == pid);
    CHECK(hanging->subject.offset == Offset{1});
}

TEST_CASE("an external producer's transaction may time out in the last 10 s of a run")
{
    struct Row {
        State state;
        bool pending;
        sim::Duration age;
        bool is_timing_out;
    };
    for (Row const& row : {
             Row{State::ongoing, true, 1_s, true},
             Row{State::ongoing, false, 1_s, false},
             Row{State::prepare_abort, false, 9999_ms, true},
             Row{State::prepare_abort, false, 10_s, false},
             Row{State::prepare_commit, false, 1_s, false},
         })
        for (bool const is_external : {false, true}) {
            Transaction court;
            if (is_external)
                court.names.mark_external(0);
            court.see(TransactionStateChanged{.transactional_id = "t", .to = row.state});
            court.see_after(row.age - 1_ms, ClientFinished{0});
            TransactionEnd transaction = tracked(row.state, orders, 1);
            transaction.pending = row.pending;
            court.ends_open(transaction, 30_s);
            CHECK(court.hanging_message().empty() == (is_external && row.is_timing_out));
        }
}

TEST_CASE("an untracked transaction at the log start hangs once, even if its records were deleted")
{
    for (BatchRef const& first : {stored(5, 5), in_transaction(stored(5, 5))})
        for (TopicPartition const listed : {orders, refunds}) {
            Transaction court;
            court.ends_well(orders, {first});
            ReplicaEnd& leader = court.end.replicas.front();
            leader.log_start = leader.last_stable_offset = Offset{5};
            court.end.transactions = {tracked(State::ongoing, listed)};
            court.finish();
            CHECK(violations(court, "hanging-transaction") == (listed == orders ? 0 : 1));
        }
}

TEST_CASE("one-open-transaction counts a deposed leader's marker if that broker is re-elected")
{
    for (BatchRef const& between : {end_marker(1), stored(1, 1)}) {
        Court court;
        court.appended(1, in_transaction(stored(0, 0)), true);
        court.leads(2, 1, 1);
        court.appended(1, between, true);
        court.leads(1, 2, 2);
        court.appended(1, in_transaction(stored(2, 2, 2), 1), true);
        CHECK(court.said() == (between->control ? "" : "one-open-transaction 1"));
    }
}

TEST_CASE("one-open-transaction ignores a transaction beyond the end of the leader's log")
{
    for (std::int64_t const offset : {4, 6}) {
        Court court;
        court.appended(1, in_transaction(stored(0, 5)), true);
        court.appended(2, in_transaction(stored(1, offset, 1), 1), true);
        CHECK(court.said() == (offset == 4 ? "" : "one-open-transaction 1"));
        for (Violation const& violation : court.judges.violations()) {
            CHECK(violation.subject.producer == pid);
            CHECK(violation.subject.offset == Offset{5});
        }
    }
}

TEST_CASE("coordinator-agrees-with-log reports a transactional ID that outlives its tombstone")
{
    CoordinatorRecord const value = state_record(State::ongoing);
    CoordinatorRecord const tombstone{value.name, value.key, {}};
    for (auto const& log : {std::vector{value, tombstone}, std::vector{tombstone, value}}) {
        Transaction court;
        court.ends_well(state_log, {state_batch(log)});
        court.end.transactions = {tracked(State::ongoing)};
        court.finish();
        CHECK(court.said() == (log.back().value ? "" : "coordinator-agrees-with-log 1"));
    }
}

TEST_CASE("a deposed coordinator's abort fences the producer if it is re-elected with the record")
{
    for (std::int32_t const broker : {1, 3})
        for (std::int64_t const log_end : {0, 1}) {
            Transaction court;
            court.see(BecameLeader{BrokerId{2}, state_log, Epoch{1}});
            court.see(RecordsAppended{BrokerId{1}, state_log, true,
                                      state_batch({state_record(State::prepare_abort)})});
            court.see(BecameLeader{BrokerId{broker}, state_log, Epoch{2}, {}, Offset{log_end}});
            court.see(TransactionEnded{0, 0, TransactionOutcome::unknown, Error::producer_fenced});
            CHECK(court.said() == (broker == 1 && log_end == 1 ? "" : "fenced-for-a-reason 1"));
        }
}

TEST_CASE("an external producer's markers are checked, but its fencing errors are not")
{
    for (std::uint32_t const client : {0U, 1U}) {
        Court court;
        court.names.mark_external(1);
        court.see(TransactionalProducerReady{client, "t", pid, 0});
        court.appended(
            1, make_end_transaction_batch(pid, 1, false, 0, {})->stamped(Offset{0}, Epoch{0}),
            true);
        court.see(BatchRefused{BrokerId{1}, orders, pid, 0, Error::invalid_txn_state});
        CHECK(court.exercised("coordinator-epoch-regress") == 1);
        CHECK(court.said() == (client == 0 ? "fenced-is-told 1" : ""));
    }
}

}  // namespace odradek::tests::open_transactions_test
