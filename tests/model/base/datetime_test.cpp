#include "model/base/text/datetime.h"

#include <doctest/doctest.h>

namespace odradek::tests::datetime_test {

using namespace odradek::kafka;

TEST_CASE("a date and time is one of the run, which begins with 2024")
{
    CHECK(datetime_ms("2024-01-01T00:00:00.000") == run_begins.ms());
    CHECK(datetime_ms("2024-01-01T00:00:01.500") == run_begins.ms() + 1500);
    CHECK(datetime_ms("2024-01-01T01:00:00.000+01:00") == run_begins.ms());
    CHECK(datetime_ms("2024-01-01T01:00:00.000+0100") == run_begins.ms());
    CHECK(datetime_ms("2024-03-01T00:00:00.000Z") ==
          run_begins.ms() + std::int64_t{60} * 86'400'000);
    CHECK(datetime_text(run_begins.ms() + 1500) == "2024-01-01T00:00:01.500");
    for (char const* bad : {"", "yesterday", "2024-02-30T00:00:00.000", "2024-01-01 00:00:00",
                            "2024-01-01T24:00:00.000", "2024-01-01T00:00:00.000+1"})
        CHECK_FALSE(datetime_ms(bad));
}

}  // namespace odradek::tests::datetime_test
