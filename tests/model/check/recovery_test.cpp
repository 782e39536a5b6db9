#include <doctest/doctest.h>

#include "tests/model/check/court.h"

namespace odradek::tests::recovery_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check::test;

TEST_CASE("a log that is read back as far as it was written is what it was")
{
    Court court;
    for (int i = 0; i < 3; ++i)
        court.appended(1, stored(static_cast<std::uint64_t>(i), i));
    court.recovered(1, {stored(0, 0), stored(1, 1)});
    CHECK(court.said().empty());
    CHECK(court.exercised("recovered-was-written") == 2);
}

TEST_CASE("a disk may give back what was cut away, and nothing that never was there")
{
    for (bool const cut_away : {true, false}) {
        Court court;
        court.appended(1, stored(0, 0));
        court.appended(1, stored(1, 1));
        court.truncated(1, 2, 1);
        court.appended(1, stored(7, 1, 1));
        court.recovered(1, {stored(0, 0), cut_away ? stored(1, 1) : stored(5, 1)});
        CHECK(court.said() == (cut_away ? "" : "recovered-was-written 1"));
    }
}

TEST_CASE("a hole in a log is found, and told")
{
    Court court;
    for (int i = 0; i < 3; ++i)
        court.appended(1, stored(static_cast<std::uint64_t>(i), i));
    court.recovered(1, {stored(0, 0), stored(2, 2)});
    CHECK(court.said() == "offsets-contiguous 1");
    CHECK(court.first() == "orders-0: broker-1 recovered its log with a gap between "
                           "offsets 1 and 2");
}

}  // namespace odradek::tests::recovery_test
