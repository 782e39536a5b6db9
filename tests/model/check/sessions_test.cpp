#include <doctest/doctest.h>

#include "tests/model/check/court.h"

namespace odradek::tests::sessions_test {

using namespace odradek;
using namespace odradek::kafka;
using check::test::Court;
using check::test::orders;

TEST_CASE("fetch-session-agrees: the broker and the fetcher have the same session state")
{
    Court court;
    FetchSessionUsed used{BrokerId{1}, BrokerId{2}, 17, 4, 3, true};
    court.see(used);
    CHECK(court.said().empty());
    used.agrees = false;
    court.see(used);
    court.see(used);
    CHECK(court.said() == "fetch-session-agrees 2");
    CHECK(court.first().starts_with("broker-1 and broker-2 disagree about fetch session 17"));
}

TEST_CASE("fetch-session-agrees: no update for a consumer is still unsent at the end")
{
    Court court;
    court.end.sessions = 1;
    court.end.untold = {{BrokerId{1}, no_broker, orders, "its high watermark is 7"}};
    court.finish();
    CHECK(court.said() == "fetch-session-agrees 1");
    CHECK(court.first() == "orders-0: broker-1 has not sent a consumer a pending update in their "
                           "fetch session: its high watermark is 7");
}

}  // namespace odradek::tests::sessions_test
