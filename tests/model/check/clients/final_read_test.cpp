// Tests how the final log is compared with the sends and polls of clients.
#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "model/check/history/operations.h"
#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"
#include "tests/model/check/history/told.h"

namespace odradek::tests::final_read_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;

TEST_CASE("poll-skip ignores records that a later leader wrote into the skipped offsets")
{
    for (std::int32_t const epoch : {0, 1}) {
        Court court;
        court.polled({stored(0, 0)});
        court.polled({stored(2, 2)});
        court.ends_well(orders, {stored(0, 0), stored(1, 1, epoch)});
        court.finish();
        CHECK(violations(court, "poll-skip") == (epoch == 0 ? 1 : 0));
    }
}

TEST_CASE("the final read of a run's history stops at a corrupt batch")
{
    for (BatchRef const& first : {stored(0, 0), stored(0, 0)->rotten()}) {
        Court court;
        court.judges.keep_history();
        court.sent(batch(0));
        court.sent(batch(1));
        court.acknowledged(batch(1), 1);
        court.ends_well(orders, {first, stored(1, 1)});
        court.finish();
        std::string const anomalies =
            history::test::found(court.judges.history(court.end, court.names));
        CHECK(anomalies.starts_with("unseen") == first->damaged);
    }
}

}  // namespace odradek::tests::final_read_test
