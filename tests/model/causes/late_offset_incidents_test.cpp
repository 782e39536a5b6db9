// The cause of an offset that a later transaction commits.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "model/kafka/group/group_records.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::late_offset_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

void append_offset(Replay& run, int offset, std::int16_t epoch = 0)
{
    RecordBatch batch =
        *make_coordinator_batch({offset_record("billing", "orders", 0, {Offset{offset}})}, run.now);
    batch.transactional = true;
    batch.producer_id = producer;
    batch.producer_epoch = epoch;
    run.see(RecordsAppended{b1, offsets_log, true, sim::share<RecordBatch>(batch)});
}

void process_until(Replay& run, int offset)
{
    run.see(RecordsTransformed{0, "billing", orders, Offset{0}, Offset{offset}});
    append_offset(run, offset);
}

void append_marker(Replay& run, TopicPartition partition)
{
    RecordBatch marker = records(0, 1);
    marker.control = true;
    run.see(RecordsAppended{b1, partition, true, sim::share<RecordBatch>(marker)});
}

void apply_offset(Replay& run, int offset)
{
    run.see(OffsetCommitted{
        .group = "billing", .partition = orders, .offset = Offset{offset}, .transactional = true});
}

TEST_CASE("an earlier transaction's offset explains repeated input only once it is committed")
{
    check_pattern(
        "late-offsets-without-epochs", {"no marker", "own offset", "new epoch", "uncommitted"},
        [](Replay& run, std::string const& change) {
            run.pipeline();
            process_until(run, 5);
            append_marker(run, change == "no marker" ? refunds : offsets_log);
            process_until(run, change == "own offset" ? 5 : 9);
            append_offset(run, 5, change == "new epoch" ? 1 : 0);
            if (change != "uncommitted")
                apply_offset(run, 5);
            CHECK(run.causes("lost-processing", billing_at(5)) == "");
            CHECK(run.causes("double-processing", {.group = "audit", .offset = Offset{5}}) == "");
            CHECK(run.causes("txn-atomic", {.client = 0, .producer = producer}) == "");
            return run.causes("double-processing", billing_at(5));
        });
}

TEST_CASE("the late offset of an aborted transaction explains skipped input")
{
    check_pattern(
        "late-offsets-without-epochs", {"committed"}, [](Replay& run, std::string const& change) {
            run.pipeline();
            process_until(run, 5);
            run.see(TransactionEnded{.outcome = change.empty() ? TransactionOutcome::aborted
                                                               : TransactionOutcome::committed});
            append_marker(run, offsets_log);
            append_offset(run, 5);
            apply_offset(run, 5);
            CHECK(run.causes("lost-processing", billing_at(5)) == "");
            return run.causes("lost-processing", billing_at(4));
        });
}

TEST_CASE_FIXTURE(Replay, "a late offset explains only the input that it rewinds")
{
    std::string const cause = "late-offsets-without-epochs";
    pipeline();
    process_until(*this, 5);
    append_marker(*this, offsets_log);
    SUBCASE("the pipeline has advanced") { process_until(*this, 9); }
    SUBCASE("another member has advanced")
    {
        see(TransactionEnded{.outcome = TransactionOutcome::aborted});
        apply_offset(*this, 9);
    }
    append_offset(*this, 5);
    apply_offset(*this, 5);
    apply_offset(*this, 8);
    wait();
    CHECK(causes("committed-offset-monotonic", billing) == cause);
    apply_offset(*this, 9);
    wait();
    CHECK(causes("committed-offset-monotonic", billing) == "");
    for (int const input : {4, 5, 8, 9}) {
        std::string const expected = input == 5 || input == 8 ? cause : "";
        CHECK(causes("double-processing", billing_at(input)) == expected);
        CHECK(causes("txn-atomic", {.client = 0, .offset = Offset{input + 1}}) == expected);
    }
}

}  // namespace odradek::tests::late_offset_incidents_test
