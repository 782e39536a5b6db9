// The rules for findings that `assess` and `explore` share.
#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <doctest/doctest.h>

#include "tools/assess/findings/conclusion.h"
#include "tools/assess/findings/recurrence.h"
#include "tools/assess/findings/remedy_search.h"
#include "tools/assess/findings/worst_findings.h"

namespace odradek::tests::findings {

namespace {

using Kind = kafka::FindingKind;

kafka::Finding violation(Kind kind, std::string name, std::string cause)
{
    kafka::Finding finding(kind, kafka::Finding::Source::violation, std::move(name), "");
    finding.partition = "orders-0";
    finding.cause = std::move(cause);
    return finding;
}

std::string names_of(kafka::Findings const& all)
{
    std::string names;
    for (kafka::Finding const& finding : all)
        names += (names.empty() ? "" : " ") + finding.name;
    return names;
}

}  // namespace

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
    CHECK(cli::timings_text({}) == "not measured");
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

TEST_CASE("a loss hides only the violations of its own cause")
{
    CHECK(names_of(cli::without_effects({violation(Kind::guarantee, "hw-regress", "acks-1"),
                                         violation(Kind::guarantee, "txn-atomic", ""),
                                         violation(Kind::duplicates, "duplicate", "other"),
                                         violation(Kind::lost, "lost-write", "acks-1")})) ==
          "lost-write duplicate txn-atomic");
}

TEST_CASE("an allowed finding hides no failure")
{
    kafka::Finding loss = violation(Kind::lost, "lost-write", "acks-1");
    loss.allow();
    CHECK(names_of(cli::without_effects({loss, violation(Kind::guarantee, "hw-regress",
                                                         "acks-1")})) == "lost-write hw-regress");
}

TEST_CASE("a hidden finding hides no other")
{
    auto const is_next = [](kafka::Finding const& finding, kafka::Finding const& worse) {
        return finding.cause == worse.name;
    };
    CHECK(names_of(cli::without_effects({violation(Kind::lost, "a", ""),
                                         violation(Kind::duplicates, "b", "a"),
                                         violation(Kind::guarantee, "c", "b")},
                                        is_next)) == "a c");
}

TEST_CASE("only complete work without a failure passes")
{
    using cli::Conclusion;
    using cli::ExitCode;
    CHECK(Conclusion{.is_complete = true}.exit_code() == ExitCode::held);
    CHECK(Conclusion{}.exit_code() == ExitCode::inconclusive);
    CHECK(Conclusion{.has_internal_error = true, .is_complete = true}.exit_code() ==
          ExitCode::internal);
    CHECK(Conclusion{.has_failure = true, .has_internal_error = true}.exit_code() ==
          ExitCode::violated);
    CHECK(Conclusion{.has_failure = true, .is_complete = true}.exit_code() == ExitCode::violated);
    CHECK(Conclusion{.is_interrupted = true, .has_failure = true}.exit_code() ==
          ExitCode::interrupted);
}

}  // namespace odradek::tests::findings
