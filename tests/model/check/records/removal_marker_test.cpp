// Tests which missing or unreadable records count as lost.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/observations/transactions.h"
#include "model/check/records/partition_account.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"
#include "tests/model/keyed_batch.h"

namespace odradek::tests::removal_marker_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;

namespace {

void write(Court& court, BatchRef const& records)
{
    court.sent(records);
    court.appended(1, records, true);
    court.acknowledged(records, records->base_offset.value);
}

BatchRef tombstone(std::uint64_t number, std::int64_t offset)
{
    RecordBatch result = *stored(number, offset);
    result.shape = kafka::test::keyed_shape(true);
    result.keys = sim::share<RecordKeys>(std::vector<std::uint32_t>{1});
    return sim::share<RecordBatch>(result);
}

}  // namespace

TEST_CASE("on a real broker, a gap counts as compaction, but truncation and overwriting are losses")
{
    struct Row {
        char const* name;
        std::vector<BatchRef> log;
        bool is_real;
        std::uint64_t lost;
    };
    for (Row const& row :
         {Row{"gap", {tombstone(1, 1)}, true, 0},
          Row{"gap on a simulated broker", {tombstone(1, 1)}, false, 1},
          Row{"truncated", {}, true, 1}, Row{"overwritten", {tombstone(1, 0)}, true, 1}}) {
        INFO(std::string(row.name));
        Court court;
        court.sent(tombstone(0, 0));
        court.acknowledged(tombstone(0, 0), 0);
        for (BatchRef const& records : row.log)
            court.appended(1, records);
        court.cleaned(row.is_real ? 0 : 1, {});  // A real broker reports an empty range.
        court.ends_well(orders, row.log);
        court.finish();
        CHECK(court.judges.account().lost == row.lost);
        CHECK(court.judges.account().removed_by_compaction == 1 - row.lost);
    }
}

TEST_CASE("a gap also counts as compaction if no append of the real leader was observed")
{
    Court court;
    court.sent(tombstone(0, 0));
    court.acknowledged(tombstone(0, 0), 0);
    PartitionAccount& account = court.judges.account_of(orders);
    PartitionLedger ledger;
    ReplicaEnd const leader{.broker = BrokerId{1}, .log_end = Offset{1}};
    account.removals.see(LogCompacted{BrokerId{2}, orders}, ledger, account.sends);
    account.removals.finish(&leader, ledger, account.sends);
    court.finish();
    CHECK(court.judges.account().removed_by_compaction == 1);
}

TEST_CASE("remote retention excuses only the records below the leader's log start offset")
{
    for (std::int64_t const start : {3, 5, 7}) {
        RemovalMarker marker;
        SentBatches sends;
        PartitionLedger ledger;
        ReplicaEnd const leader{.log_start = Offset{start}};
        marker.remove_tiered(*stored(0, 0, 0, 5), Offset{0}, Offset{5}, marks::expired, sends);
        marker.finish(&leader, ledger, sends);
        CHECK(marker.retained_from().value == (start == 3 ? 3 : 5));
    }
}

TEST_CASE("deleting a topic does not excuse the records that tiered storage had lost")
{
    Court court;
    write(court, stored(0, 0, 0, 2));
    write(court, stored(2, 2, 0, 3));
    court.judges.account_of(orders).removals.lose_tiered(Offset{0}, Offset{2});
    court.see(TopicDeleted{orders.topic, "orders"});
    court.finish();
    CHECK(court.judges.account().lost == 2);
    CHECK(court.judges.account().removed_by_operator == 3);
}

TEST_CASE("the records of a corrupt batch are lost, and later records are unreadable")
{
    Court court;
    std::vector<BatchRef> log{stored(0, 0), stored(1, 1, 0, 2), stored(3, 3, 0, 4)};
    for (BatchRef const& records : log)
        write(court, records);
    log[1] = log[1]->rotten();
    court.ends_well(orders, log);
    court.finish();
    CHECK(court.judges.account().lost == 2);
    CHECK(court.judges.account().unreadable == 4);
    CHECK(court.said() == "unseen 6");
    CHECK(has(court.first(), "corrupt batch at offset 1"));
}

TEST_CASE("a batch that is acknowledged after its abort does not join the next transaction")
{
    for (bool const sent_before_abort : {false, true}) {
        Court court;
        BatchRef const records = in_transaction(batch(0));
        if (sent_before_abort)
            court.sent(records);
        court.see(TransactionEnded{0, 0, TransactionOutcome::aborted});
        if (!sent_before_abort)
            court.sent(records);
        court.acknowledged(records, 0);
        court.see(TransactionEnded{0, 1, TransactionOutcome::committed});
        court.ends_well(orders, {});
        court.finish();
        CHECK(court.judges.account().aborted == (sent_before_abort ? 1 : 0));
        CHECK(court.said() == (sent_before_abort ? "" : "unseen 1"));
    }
}

}  // namespace odradek::tests::removal_marker_test
