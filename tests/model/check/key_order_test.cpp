// The order in which a reader receives the records of one key.
#include <doctest/doctest.h>

#include "tests/model/check/court.h"
#include "tests/model/keyed_batch.h"

namespace odradek::kafka::check::test {

TEST_CASE("key-order: swapping two records matters only if they have the same key")
{
    for (std::uint32_t const second_key : {7U, 8U}) {
        Court court({.all = false, .only = {"key-order"}, .skip = {}});
        std::uint64_t number = 0;
        BatchRef const first = kafka::test::keyed({.keys = {7}}, number);
        BatchRef const second = kafka::test::keyed({.keys = {second_key}}, number);
        court.sent(first);
        court.sent(second);
        std::vector<BatchRef> const log = {second->stamped(Offset{0}, Epoch{0}),
                                           first->stamped(Offset{1}, Epoch{0})};
        court.polled(log);
        court.ends_well(orders, log);
        court.finish();
        CHECK(court.said() == (second_key == 7 ? "key-order 1" : ""));
    }
}

}  // namespace odradek::kafka::check::test
