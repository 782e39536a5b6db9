// Tests the checks of transactions and transforms against final logs that are incomplete.
#include <algorithm>
#include <cstdint>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/observations/groups.h"
#include "model/base/observations/transactions.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"

namespace odradek::tests::final_logs_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;

namespace {

// Commits a transaction with one record, whose offset the producer does not learn.
void commit_record(Court& court)
{
    court.see(TransactionBegan{0, 0, "t"});
    court.sent(in_transaction(batch(0)));
    court.acknowledged(in_transaction(batch(0)), no_offset.value);
    court.see(TransactionEnding{0, 0, true});
    court.see(TransactionEnded{0, 0, TransactionOutcome::committed});
}

// Group g turns offset 0 of orders-0 into record 1 of client 0, and commits.
void transform(Court& court, std::vector<BatchRef> const& output)
{
    court.see(RecordsTransformed{0, "g", orders, Offset{0}, Offset{1}, {stored(0, 0)}, 1, true});
    court.sent(batch(1), refunds);
    court.ends_well(refunds, output);
    court.ends_well(offsets_log, {committed_of_orders("g", 1)});
}

}  // namespace

TEST_CASE("a commit marker counts only below the high watermark")
{
    for (std::int64_t const high_watermark : {1, 2}) {
        Court court;
        commit_record(court);
        court.ends_with(1, {in_transaction(stored(0, 0)), end_marker(1)}, high_watermark);
        court.finish();
        CHECK(court.judges.account().unreadable == (high_watermark == 1 ? 1 : 0));
    }
}

TEST_CASE("txn-atomic excuses a missing record only if it may be removed, or the leader is down")
{
    Court court;
    commit_record(court);
    court.ends_well(orders, {end_marker(1)});
    std::uint64_t expected = 0;
    SUBCASE("no excuse") { expected = 1; }
    SUBCASE("retention") { court.end.replicas.front().log_start = Offset{1}; }
    SUBCASE("compaction") { court.cleaned(1, {}); }
    SUBCASE("stopped leader") { court.end.replicas.front().running = false; }
    court.finish();
    CHECK(violations(court, "txn-atomic") == expected);
}

TEST_CASE("txn-atomic checks committed offsets only if the group coordinator is running")
{
    for (bool const running : {false, true}) {
        Court court;
        court.see(TransactionBegan{0, 0, "t"});
        court.see(OffsetsInTransaction{0, 0, "g", 1, {{orders, Offset{2}}}});
        court.see(TransactionEnded{0, 0, TransactionOutcome::committed});
        court.ends_well(orders, {});
        court.ends_well(offsets_log, {committed_of_orders("g", 1)});
        court.end.replicas.back().running = running;
        court.finish();
        CHECK(court.said() == (running ? "txn-atomic 1" : ""));
    }
}

TEST_CASE("a transform's output is not reported as lost while its leader is down")
{
    for (bool const running : {false, true}) {
        Court court;
        transform(court, {});
        court.end.replicas.front().running = running;
        court.finish();
        CHECK(court.said() == (running ? "lost-processing 1" : ""));
    }
}

TEST_CASE("another record of the same client does not replace a transform's output")
{
    for (std::uint64_t const number : {0U, 1U, 2U}) {
        Court court;
        transform(court, {stored(number, 0)});
        court.finish();
        CHECK(violations(court, "lost-processing") == (number == 1 ? 0 : 1));
    }
}

TEST_CASE("a deletion excuses a transform's missing output only in the same partition")
{
    TopicPartition const other{refunds.topic, 1};
    for (TopicPartition const deleted : {refunds, other}) {
        Court court;
        court.ends_well(other, {});
        transform(court, {});
        std::ranges::sort(court.end.replicas, {}, &ReplicaEnd::partition);
        court.acknowledged(batch(1), 0, -1, refunds);
        court.sent(batch(2), other);
        court.deleted_before(1, deleted);
        court.finish();
        CHECK(violations(court, "lost-processing") == (deleted == refunds ? 0 : 1));
    }
}

}  // namespace odradek::tests::final_logs_test
