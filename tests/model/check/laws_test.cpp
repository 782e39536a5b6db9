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

TEST_CASE("laws: no two have one name, and each has a sentence of its own")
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

TEST_CASE("laws: a scenario may name each of them, with the sentence that judges report")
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

TEST_CASE("laws: a run reports those that are judged, each with how often it was put to the test")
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

TEST_CASE("laws: a violation counts what its law counts")
{
    Court court;
    court.acknowledged(stored(1, 0, 0, 5), 0);
    court.leads(1, 0, 0);
    REQUIRE(court.said() == "leader-has-committed 5");
    CHECK(court.judges.violations().front().unit == "record");
}

}  // namespace odradek::tests::laws_test
