#include "model/kafka/kraft/snapshot_schedule.h"

#include <doctest/doctest.h>

namespace odradek::kafka {

using namespace sim::literals;

TEST_CASE("a snapshot is due after enough bytes, or in time if anything was committed")
{
    SnapshotSchedule schedule(100, 60_s);
    Instant const begin = Instant{} + 10_s;
    schedule.begin(begin);
    CHECK_FALSE(schedule.is_due(begin + 90_s));  // No records were committed.
    CHECK(schedule.due() == Instant::never());
    schedule.committed(99);
    CHECK_FALSE(schedule.is_due(begin + 59_s));
    CHECK(schedule.due() == begin + 60_s);
    CHECK(schedule.is_due(begin + 60_s));
    schedule.committed(1);
    CHECK(schedule.is_due(begin));
}

TEST_CASE("one snapshot is made at a time, and the next counts from when it was made")
{
    SnapshotSchedule schedule(100, 60_s);
    Instant const made = Instant{} + 10_s;
    schedule.committed(100);
    schedule.under_way();
    CHECK_FALSE(schedule.is_due(made));
    schedule.made(made);
    schedule.committed(1);
    CHECK(schedule.due() == made + 60_s);
    schedule.committed(99);
    CHECK(schedule.is_due(made));
}

TEST_CASE("without an interval a snapshot is due by its bytes alone")
{
    SnapshotSchedule schedule(100, 0_s);
    schedule.committed(99);
    CHECK(schedule.due() == Instant::never());
    CHECK_FALSE(schedule.is_due(Instant{} + 3600_s));
}

}  // namespace odradek::kafka
