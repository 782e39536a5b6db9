// A checker that cannot fail proves nothing. This test reads the results of all other checker
// tests. doctest orders tests by file name, so this file's name must sort last in its folder.
#include <doctest/doctest.h>

#include "model/base/catalog/laws.h"
#include "tests/model/check/violation_coverage.h"

namespace odradek::tests::violation_coverage_test {

TEST_CASE("every invariant has failed in one of the preceding checker tests")
{
    for (kafka::Law const& invariant : kafka::laws) {
        if (invariant.judged == kafka::Law::Judged::with_programs)
            continue;  // These are violated in tests/programs/.
        if (invariant.needs_feature())
            continue;  // These are violated in tests/model/kafka/share/.
        auto const& violated =
            invariant.is_judged_in_runs() ? violated_in_runs : violated_in_histories;
        CHECK_MESSAGE(
            violated.contains(invariant.name), std::string{invariant.name},
            " never failed: add a test that violates it, and run check_tests without a filter");
    }
}

}  // namespace odradek::tests::violation_coverage_test
