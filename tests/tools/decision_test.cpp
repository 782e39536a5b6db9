// The status that `assess` gives a finding, for known frequencies in the file and its controls.
#include "tools/assess/verdict/decision.h"

#include <set>
#include <string>
#include <vector>

#include <doctest/doctest.h>

namespace odradek::tests::decision {

namespace {

using cli::Recurrence;
using cli::assess::Comparison;
using cli::assess::Control;
using cli::assess::Counts;
using cli::assess::Evidence;
using cli::assess::Status;

constexpr int absent = -1;  // The control does not differ from the file.

// Hits in 1,000 runs.
struct Rates {
    int file{0};
    int usual{absent};
    int defaults{absent};
    bool shares_runs{false};
    bool has_cause_elsewhere{false};
    bool lacks_usual_setting{false};
    int hardware{absent};
};

Counts counts_at(Rates const& rates)
{
    auto const rate_of = [rates](std::optional<Control> control) {
        if (!control)
            return rates.file;
        if (*control == Control::larger_hardware)
            return rates.hardware;
        return *control == Control::usual_settings ? rates.usual : rates.defaults;
    };
    return {
        .differs = [rate_of](Control control) { return rate_of(control) != absent; },
        .recurrence =
            [rate_of](std::optional<Control> control, std::size_t runs) {
                auto const count = static_cast<unsigned>(runs);
                return Recurrence{count * static_cast<unsigned>(rate_of(control)) / 1000, count};
            },
        .same_runs =
            [rates](Control /*control*/, bool /*only_first*/) {
                return rates.shares_runs ? std::optional{Comparison{{1, 1}, {1, 1}}} : std::nullopt;
            },
        .has_cause_after_one_fault =
            [rates](Control /*control*/) { return rates.has_cause_elsewhere; },
        .has_all_usual_settings = [rates] { return !rates.lacks_usual_setting; },
    };
}

struct Case {
    std::string name;
    Evidence evidence;
    Rates rates;
    Status status;
};

std::vector<Case> all_cases()
{
    using enum Status;
    constexpr Recurrence in_row{1, 12};
    constexpr Recurrence in_race{20, 200};
    constexpr std::size_t many = 1600;
    Evidence const measured{in_row, many};
    Evidence const bug{.recurrence = in_row, .max_runs = many, .has_cause = true};
    Evidence const loss{.recurrence = in_row, .max_runs = many, .has_cause = true, .is_loss = true};
    Evidence const race{.recurrence = in_race, .is_race = true, .has_cause = true};
    // clang-format off
    return {
        {"acceptance comes first", {.is_accepted = true, .is_unexplained = true}, {}, accepted},
        {"a violation needs a cause", {.is_unexplained = true}, {500, 500}, fails},
        {"an unexplained race is never rare",
         {.recurrence = {1, 200}, .is_unexplained = true, .is_race = true}, {}, fails},
        {"an inconclusive run", {.is_unexplained = true, .is_inconclusive = true}, {}, undecided},
        {"a race in 1 of 200 timings",
         {.recurrence = {1, 200}, .is_race = true, .is_inexcusable = true}, {}, rare},
        {"a race in 2 of 200 timings",
         {.recurrence = {2, 200}, .is_race = true, .is_inexcusable = true}, {}, fails},
        {"no control excuses a setting", {.is_inexcusable = true}, {500, 500}, fails},
        {"beside a failure", {.is_beside_failure = true}, {500, 0}, deferred},
        {"the file is its own control", measured, {500}, shared},
        {"the control is incomplete", measured, {.file = 500, .lacks_usual_setting = true},
         undecided},
        {"the control lacks it", measured, {500, 0}, fails},
        {"the control has it far less often", measured, {500, 50}, fails},
        {"the control has it as often", measured, {500, 500}, shared},
        {"the control has it in the same runs", measured,
         {.file = 500, .usual = 0, .shares_runs = true}, shared},
        {"it is rare in a row", measured, {5, 0}, rare},
        {"too few runs are affordable", {in_row, 12}, {100, 0}, undecided},
        {"tuning makes measured harm more frequent", measured, {500, 500, 50}, fails},
        {"tuning makes a bug more frequent", bug, {500, 500, 50}, shared},
        {"tuning exposes a bug", bug, {500, 500, 0}, fails},
        {"another fault exposes that bug too", bug,
         {.file = 500, .usual = 500, .defaults = 0, .has_cause_elsewhere = true}, shared},
        {"that excuses no loss", loss,
         {.file = 500, .usual = 500, .defaults = 0, .has_cause_elsewhere = true}, fails},
        {"a later hit excuses no loss", loss, {1000, 1000, 10}, fails},
        {"no control excuses an overload", bug, {.file = 800, .usual = 800, .hardware = 0}, fails},
        {"larger hardware has it too", bug, {.file = 800, .usual = 800, .hardware = 800}, shared},
        {"a small effect of the hardware", bug, {.file = 100, .usual = 100, .hardware = 0}, shared},
        {"a race that the control lacks", race, {100, 0}, fails},
        {"a race that the control shares", race, {100, 60}, shared},
        {"a race that cannot be measured", {.is_race = true}, {100, 0}, undecided},
    };
    // clang-format on
}

}  // namespace

TEST_CASE("each rule of the decision gives its status")
{
    std::set<Status> reached;
    for (Case const& row : all_cases()) {
        CAPTURE(row.name);
        Status const status = decide(row.evidence, counts_at(row.rates)).status;
        CHECK(status == row.status);
        reached.insert(status);
    }
    CHECK(reached.size() == cli::assess::status_names.size() - 1);  // Only an excess is `tuning`.
}

TEST_CASE("an excess counts only if the control clearly lacks it, and a tolerable one never fails")
{
    using enum Status;
    struct ExcessCase {
        std::string name;
        Evidence evidence;
        int file;
        int control;
        std::optional<Status> status;
    };
    Evidence const outage{.max_runs = 25};
    Evidence const delay{.max_runs = 25, .is_tolerable = true};
    Evidence const allowed{.max_runs = 25, .is_accepted = true};
    std::vector<ExcessCase> const cases{
        {"an outage that the control lacks", outage, 1000, 0, fails},
        {"an outage in half of the runs", outage, 500, 0, fails},
        {"an outage that the control has too", outage, 500, 500, std::nullopt},
        {"too few long outages to tell", outage, 100, 0, undecided},
        {"a delay that the control lacks", delay, 1000, 0, tuning},
        {"a delay that the control has too", delay, 500, 500, std::nullopt},
        {"too few long delays to tell", delay, 100, 0, std::nullopt},
        {"an accepted excess", allowed, 1000, 0, accepted},
        {"acceptance creates no finding", allowed, 500, 500, std::nullopt},
    };
    for (ExcessCase const& row : cases) {
        CAPTURE(row.name);
        auto const decision =
            decide_excess(row.evidence, counts_at({row.file, absent, row.control}));
        CHECK((decision ? std::optional{decision->status} : std::nullopt) == row.status);
    }
    CHECK(cli::assess::excess_limit(11, 9) == 22);
    CHECK(cli::assess::excess_limit(1, 9) == 9);
}

TEST_CASE("a decision reports the counts that it rests on")
{
    auto const decision = decide({{1, 12}, 1600}, counts_at({1000, 0}));
    Comparison const counts = decision.comparison.value_or(Comparison{});
    CHECK(counts.first.hits == 6);
    CHECK(counts.second.hits == 0);
    CHECK(counts.second.runs == 6);
}

}  // namespace odradek::tests::decision
