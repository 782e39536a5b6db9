#include <doctest/doctest.h>

#include "model/analysis/history/progress.h"
#include "tests/model/check/history/told.h"

namespace odradek::tests::progress_test {

using namespace odradek::kafka::history;

TEST_CASE("a poll lags for as long as what it has yet to see was known to exist")
{
    // The example of Jepsen's own test; an operation takes from one line to the next.
    std::string events = R"(
        0 invoke
        0 ok assign x
        0 invoke
        0 ok poll
        0 invoke
        0 ok send x@0=a
        0 invoke
        0 ok poll
        1 invoke
        1 ok send x@2=c x@3=d
        0 invoke
        0 ok poll
        0 invoke
        0 ok poll x@0=a x@1=b
    )";
    // The first message was there from line 6 on, and this one began at 11.
    auto lag = worst_realtime_lag(test::told(events));
    REQUIRE(lag);
    CHECK(lag->lag == 5);
    CHECK(lag->time == 11);
    // Who is assigned a key anew begins anew, and has seen nothing of it.
    events += R"(
        0 invoke
        0 ok assign x y
        0 invoke
        0 ok poll
        0 invoke
        0 ok assign y
        0 invoke
        0 ok assign x
        0 invoke
        0 ok poll
        0 invoke
        0 ok poll x@0=a x@1=b poll x@2=c x@3=d
    )";
    lag = worst_realtime_lag(test::told(events));
    REQUIRE(lag);
    CHECK(lag->lag == 17);
    CHECK(lag->time == 23);
}

TEST_CASE("who reads everything at once lags behind nothing")
{
    CHECK(!worst_realtime_lag(test::told("0 ok send x@0=a\n1 ok poll x@0=a")));
}

TEST_CASE("what a subscribed process is given again is counted, by process")
{
    ConsumeCounts const counts = count_consumed(test::told(R"(
        0 ok   send x@0=a x@1=b
        1 ok   subscribe x
        1 ok   poll x@0=a x@1=b
        1 fail poll x@0=a
        1 ok   poll x@0=a
        2 ok   subscribe x
        2 ok   poll x@0=a
        3 ok   assign x
        3 ok   poll x@0=a
        3 ok   poll x@0=a
    )"));
    CHECK(counts.distribution == std::map<std::uint32_t, std::uint64_t>{{1, 2}, {2, 1}});
    REQUIRE(counts.again.size() == 1);
    CHECK(counts.again.front().count == 2);
}

}  // namespace odradek::tests::progress_test
