// The rules for findings that `assess` and `explore` share.
#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <doctest/doctest.h>

#include "tools/assess/findings/recurrence.h"
#include "tools/assess/findings/remedy_search.h"

namespace odradek::tests::findings {

TEST_CASE("a finding is rare only after enough runs")
{
    CHECK(cli::Recurrence{1, 200}.is_rare());
    CHECK_FALSE(cli::Recurrence{2, 200}.is_rare());
    CHECK_FALSE(cli::Recurrence{0, 199}.is_rare());
    CHECK_FALSE(cli::Recurrence{}.is_rare());
}

TEST_CASE("a recurrence names its runs, even without a hit")
{
    CHECK(cli::share_text({3, 12}) == "3 of 12");
    CHECK(cli::share_text({0, 12}) == "none of 12");
    CHECK(cli::timings_text({3, 200}) == "3 of 200 random timings");
    CHECK(cli::timings_text({0, 200}) == "too rare for 200 random timings");
}

TEST_CASE("a remedy is the first cure, without the changes that it does not need")
{
    using cli::ChangeSet;
    auto const cures = [](ChangeSet const& changes) {
        return std::ranges::contains(changes, 2U) || std::ranges::contains(changes, 4U);
    };
    CHECK(cli::first_cure(std::array{ChangeSet{0}, ChangeSet{1, 2, 3}, ChangeSet{4}}, cures) ==
          ChangeSet{2});
    CHECK(cli::first_cure(std::array{ChangeSet{0}, ChangeSet{1, 3}}, cures).empty());
}

}  // namespace odradek::tests::findings
