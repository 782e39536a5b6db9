// Tests the checks of the replicas at the end of a run.
#include <cstdint>

#include <doctest/doctest.h>

#include "tests/model/check/batches_and_counts.h"
#include "tests/model/check/court.h"

namespace odradek::tests::final_replicas_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;
using namespace odradek::tests::check_helpers;

TEST_CASE("the final high watermark must be between the log start and end offsets")
{
    for (std::int64_t const high_watermark : {4, 5, 6}) {
        Court court;
        court.ends_with(1, {}, high_watermark);
        court.end.replicas.front().log_start = court.end.replicas.front().log_end = Offset{5};
        court.finish();
        CHECK(court.said() == (high_watermark == 5 ? "" : "log-offsets-ordered 1"));
    }
}

TEST_CASE("replicas may have no batch in common only if their partition is compacted")
{
    for (bool const compacted : {false, true})
        for (std::int64_t const offset : {0, 1}) {
            Court court;
            if (compacted)
                court.cleaned(2, {});
            court.ends_with(1, {stored(0, offset)}, 2);
            court.ends_with(2, {stored(1, 1 - offset)}, 2);
            for (ReplicaEnd& replica : court.end.replicas)
                replica.log_end = Offset{2};
            court.finish();
            CHECK(violations(court, "replicas-identical-after-settle") == (compacted ? 0 : 1));
        }
}

}  // namespace odradek::tests::final_replicas_test
