// Tests that each invariant has one declaration (model/base/catalog/laws.h), which all code uses.
#include <doctest/doctest.h>

#include <set>

#include "model/base/catalog/laws.h"
#include "model/base/catalog/vocabulary.h"
#include "tests/model/check/court.h"

namespace odradek::tests::laws_test {

using namespace odradek;
using namespace odradek::kafka;
using check::test::Court;
using check::test::stored;

TEST_CASE("laws: names and descriptions are unique")
{
    std::set<std::string_view> names;
    std::set<std::string_view> sentences;
    for (Law const& law : laws) {
        CAPTURE(law.name);
        CHECK(names.insert(law.name).second);
        CHECK(sentences.insert(law.sentence).second);
        CHECK_FALSE(law.sentence.ends_with('.'));
    }
}

TEST_CASE("laws: a scenario can name each invariant, and gets the same description")
{
    for (Law const& law : laws) {
        CAPTURE(law.name);
        bool const is_seen = law.seen == Law::Seen::by_clients;
        Word const* const word =
            find_word(is_seen ? known_anomalies() : known_invariants(), law.name);
        REQUIRE(word != nullptr);
        CHECK(word->doc == law.sentence);
        CHECK(word->simulated == (law.is_judged_in_runs()));
    }
}

TEST_CASE("laws: a run lists the checked invariants and how often each was exercised")
{
    Court court;
    court.acknowledged(stored(1, 0), 0);
    court.leads(1, 0, 1);
    std::size_t judged = 0;
    for (Law const& law : laws)
        if (!law.needs_feature())
            judged += law.is_judged_in_runs() && law.judged != Law::Judged::with_programs ? 1 : 0;
    CHECK(court.judges.properties().size() == judged);
    CHECK(court.exercised("leader-epoch-unique") == 1);
    CHECK(court.exercised("leader-has-committed") == 1);
    CHECK(court.exercised("poll-skip") == 0);
}

TEST_CASE("laws: a violation is counted in the unit of its invariant")
{
    Court court;
    court.acknowledged(stored(1, 0, 0, 5), 0);
    court.leads(1, 0, 0);
    REQUIRE(court.said() == "leader-has-committed 5");
    CHECK(court.judges.violations().front().unit == "record");
}

}  // namespace odradek::tests::laws_test
