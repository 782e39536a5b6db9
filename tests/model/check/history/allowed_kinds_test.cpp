// Tests which anomalies of a history Kafka permits.
#include <doctest/doctest.h>

#include "model/analysis/history/anomalies.h"

namespace odradek::tests::allowed_kinds_test {

using namespace odradek::kafka::history;

TEST_CASE("interleaved writes are always allowed, and other anomalies only with their option")
{
    for (Expected const expected :
         {Expected{}, Expected{.subscribe = true}, Expected{.ww_deps = true}}) {
        for (Kind const kind : {Kind::int_send_skip, Kind::g0, Kind::g0_process, Kind::g0_realtime})
            CHECK(is_allowed(kind, expected));
        for (Kind const kind : {Kind::poll_skip, Kind::nonmonotonic_poll})
            CHECK(is_allowed(kind, expected) == expected.subscribe);
        for (Kind const kind : {Kind::g1c, Kind::g1c_process, Kind::g1c_realtime})
            CHECK(is_allowed(kind, expected) == expected.ww_deps);
        CHECK_FALSE(is_allowed(Kind::int_poll_skip, expected));
    }
}

}  // namespace odradek::tests::allowed_kinds_test
