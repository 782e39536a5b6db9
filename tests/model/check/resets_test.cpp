#include <doctest/doctest.h>

#include "tests/model/check/court.h"

namespace odradek::tests::resets_test {

using namespace odradek;
using namespace odradek::kafka;
using check::Judges;
using check::test::Court;
using check::test::orders;
using check::test::stored;

namespace {

// Delivers one record to a consumer.
void give(Court& court, BatchRef const& batch)
{
    court.sent(batch);
    court.polled({batch});
}

}  // namespace

TEST_CASE("reset-skips-nothing: a reset moves an active consumer past unread records")
{
    Judges::Options asked;
    asked.only = {"reset-skips-nothing"};
    Court court(asked);
    // The initial reset never counts as a skip.
    court.see(OffsetReset{1, orders, Offset{3}, words::ResetReason::nothing_committed});
    give(court, stored(4, 3));
    CHECK(court.said().empty());
    court.see(OffsetReset{1, orders, Offset{9}, words::ResetReason::out_of_range});
    CHECK(court.said() == "reset-skips-nothing 5");
    CHECK(court.first() == "payments[1] never received offsets 4..8 of orders-0: "
                           "auto.offset.reset skipped ahead to offset 9 (position out "
                           "of range)");
}

TEST_CASE("reset-skips-nothing: Kafka does not promise it, so it is a notice by default")
{
    Court court;
    give(court, stored(1, 0));
    court.see(OffsetReset{1, orders, Offset{9}, words::ResetReason::out_of_range});
    CHECK(court.said().empty());
    REQUIRE(court.judges.asides().size() == 1);
    CHECK(court.judges.asides().front().name == "reset-skips-nothing");

    Judges::Options silent;
    silent.skip = {"reset-skips-nothing"};
    Court other(silent);
    give(other, stored(1, 0));
    other.see(OffsetReset{1, orders, Offset{9}, words::ResetReason::out_of_range});
    CHECK(other.judges.asides().empty());
    CHECK(other.exercised("reset-skips-nothing") == 2);
}

}  // namespace odradek::tests::resets_test
