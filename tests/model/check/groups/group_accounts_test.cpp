// Tests why a group skips records, and which skips and rewinds are violations.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/observations/groups.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"

namespace odradek::tests::group_accounts_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;
using namespace odradek::sim::literals;

namespace {

using words::ResetReason;

// Client 1 is the only member of group g. It has processed offset 0 of orders-0.
struct Group : Court {
    Group()
    {
        see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
        see(BecameLeader{BrokerId{1}, offsets_log, Epoch{0}});
        leads(1, 0, 0);
        see(PartitionsAssigned{1, "g", 1, "a", {orders}, {orders}});
        write(stored(0, 0));
        process(stored(0, 0));
    }
    void write(BatchRef const& records)
    {
        sent(records);
        appended(1, records);
        acknowledged(records, records->base_offset.value);
        log.push_back(records);
    }
    void process(BatchRef const& records)
    {
        polled({records});
        see(RecordsProcessed{1, "g", orders, records->base_offset, records->end_offset()});
    }
    void commit()
    {
        see(OffsetCommitted{BrokerId{1}, "g", "a", 1, orders, Offset{1}});
        see(OffsetsAcknowledged{1, "g", 1, {{orders, Offset{1}}}});
    }
    Account close(FinalPosition position = {})
    {
        ends_well(orders, log);
        return account_in(orders, position);
    }
    Account account_in(TopicPartition partition, FinalPosition position = {})
    {
        finish({{{"g"}, Account::Kind::group, "g", false, {{partition, position}}}});
        return judges.consumer_accounts().at(0);
    }

    std::vector<BatchRef> log;
};

std::uint64_t skipped(Account const& account, SkipReason reason)
{
    auto const& counts = account.consumption.skipped;
    return counts.contains(reason) ? counts.at(reason) : 0;
}

}  // namespace

TEST_CASE("a reset loses records unless the application or an operator asked for it")
{
    struct Row {
        ResetReason reset;
        bool offset_deleted;
        SkipReason reason;
        std::uint64_t lost;
    };
    for (Row const& row : {Row{ResetReason::nothing_committed, false, SkipReason::lost_commit, 3},
                           Row{ResetReason::nothing_committed, true, SkipReason::seek, 0},
                           Row{ResetReason::seeks_there, false, SkipReason::seek, 0}}) {
        Group court;
        court.commit();
        court.write(stored(1, 1, 0, 3));
        if (row.offset_deleted)
            court.see(OffsetDeleted{BrokerId{1}, "g", orders});
        court.see(OffsetReset{1, orders, Offset{4}, row.reset});
        CHECK(skipped(court.close(), row.reason) == 3);
        CHECK(violations(court, "lost-processing") == row.lost);
    }
}

TEST_CASE("retention is no violation for a group that never resumes")
{
    for (bool const resumes : {false, true}) {
        Group court;
        court.write(stored(1, 1, 0, 3));
        court.write(stored(4, 4));
        court.see(SegmentDeleted{.broker = BrokerId{1},
                                 .partition = orders,
                                 .reason = DeletionReason::size,
                                 .from = Offset{0},
                                 .to = Offset{4},
                                 .high_watermark = Offset{5}});
        court.log = {stored(4, 4)};
        if (resumes)
            court.see(OffsetReset{1, orders, Offset{4}, ResetReason::out_of_range});
        CHECK(skipped(court.close(), SkipReason::retention) == 3);
        CHECK(court.said() == (resumes ? "lost-processing 3" : ""));
    }
}

TEST_CASE("processing an offset does not cover a record that reuses it in the same leader epoch")
{
    for (bool const reads_again : {false, true}) {
        Group court;
        court.process(stored(1, 1));
        court.recovered(1, court.log);
        court.leads(1, 0, 1);
        court.write(stored(2, 1));
        if (reads_again)
            court.process(stored(2, 1));
        // A seek from the next offset does not excuse it.
        court.write(stored(3, 2));
        court.see(PositionMoved{1, orders, Offset{2}, Offset{3}});
        Account const account = court.close();
        CHECK(skipped(account, SkipReason::seek) == 1);
        CHECK(skipped(account, SkipReason::log_diverged) == (reads_again ? 0 : 1));
        CHECK(violations(court, "lost-processing") == (reads_again ? 0 : 1));
    }
}

TEST_CASE("a group's account covers the requested partitions, even without a leader")
{
    for (TopicPartition const partition : {orders, refunds}) {
        Group court;
        court.ends_well(orders, court.log);
        court.end.partitions.front().leader = no_broker;
        CHECK(court.account_in(partition).inputs[InputOutcome::done] ==
              (partition == orders ? 1 : 0));
    }
}

TEST_CASE("committed records are lost unless a member is still working on them, or is external")
{
    for (std::string const member : {"stopped", "working", "external"}) {
        Group court;
        court.write(stored(1, 1, 0, 3));
        court.polled({stored(1, 1, 0, 3)});
        if (member == "external")
            court.see(ExternalGroupUse{"g"});
        Account const account = court.close({4, 1, member == "working" ? 4 : 1});
        CHECK(account.inputs[member == "stopped" ? InputOutcome::lost : InputOutcome::unknown] ==
              3);
        CHECK(violations(court, "lost-processing") == account.inputs[InputOutcome::lost]);
    }
}

TEST_CASE("only an offset deletion or an external member lets a group resume below its commit")
{
    struct Row {
        Observation event;
        bool excuses;
    };
    for (Row const& row : {
             Row{OffsetDeleted{BrokerId{1}, "g", orders}, true},
             Row{OffsetDeleted{BrokerId{1}, "g", refunds}, false},
             Row{OffsetDeleted{BrokerId{2}, "g", orders}, false},  // A deposed coordinator.
             Row{ExternalGroupUse{"g"}, true},
             Row{ExternalGroupUse{"other"}, false},
         }) {
        Group court;
        court.commit();
        court.see(row.event);
        court.see(PositionFromCommitted{1, "g", orders, Offset{0}});
        CHECK(court.said() == (row.excuses ? "" : "committed-offset-monotonic 1"));
    }
}

TEST_CASE("group-rebalance-ends does not apply to a group with external members")
{
    for (std::string const external : {"g", "other"}) {
        Court court;
        court.see(GroupStateChanged{BrokerId{1}, "g", 1, GroupState::stable,
                                    GroupState::preparing_rebalance, 2});
        court.see_after(20_s, ExternalGroupUse{external});
        court.end.settled_for = 40_s;
        court.finish();
        CHECK(court.said() == (external == "g" ? "" : "group-rebalance-ends 1"));
    }
}

}  // namespace odradek::tests::group_accounts_test
