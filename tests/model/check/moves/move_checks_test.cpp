// The invariants of moves between log directories.
#include "model/check/moves/move_checks.h"

#include <vector>

#include <doctest/doctest.h>

#include "model/base/observations/any.h"
#include "tests/model/check/facts.h"

namespace odradek::tests::move_checks_test {

using namespace kafka;
using kafka::test::batch;
using kafka::test::orders_0;

TEST_CASE("a promoted log keeps the records and offsets of the log that it replaces")
{
    BatchRef const first = batch(0, 2, Offset{2});
    BatchRef const compacted = batch(2, 2, Offset{4});
    BatchRef const last = batch(4, 2, Offset{6});
    struct Row {
        int start;
        int high_watermark;
        int end;
        std::vector<BatchRef> batches;
        bool valid;
    };
    auto const log = [](Row const& row) {
        return LogRecovered{.log_end = Offset{row.end},
                            .high_watermark = Offset{row.high_watermark},
                            .batches = row.batches,
                            .log_start = Offset{row.start}};
    };
    Row const replaced{2, 6, 8, {first, last}, true};
    for (Row const& row : {replaced,
                           {1, 6, 8, {first, last}, false},
                           {2, 5, 8, {first, last}, false},
                           {2, 7, 8, {first, last}, true},
                           {2, 6, 9, {first, last}, false},
                           {2, 6, 8, {first, compacted, last}, true},
                           {2, 6, 8, {first, batch(4, 2, Offset{6}, Epoch{1})}, false},
                           {2, 6, 8, {first}, false},
                           {3, 6, 8, {last}, false},
                           {4, 6, 8, {last}, true}}) {
        ReplicaMoveChanged const move{.partition = orders_0, .logs = {log(replaced), log(row)}};
        check::Verdicts verdicts;
        check::check_promotion({{}, 1, nullptr, move}, move, {}, kafka::test::shop_names(),
                               verdicts);
        REQUIRE(verdicts.violations().empty() == row.valid);
        if (!row.valid)
            CHECK(verdicts.violations()[0].name == "move-preserves-log");
    }
}

}  // namespace odradek::tests::move_checks_test
