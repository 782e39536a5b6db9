#include "tools/cli/runner/results/failure_kinds.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

constexpr char const* internal_error = "internal error";
constexpr char const* not_deterministic = "not deterministic";

struct FailureName {
    std::string_view name;
    bool expected;
};

bool is_unmet(kafka::ExpectationResult const& expectation)
{
    return !expectation.held && expectation.kind != kafka::ExpectationResult::Kind::sometimes;
}

// Each name once.
std::vector<FailureName> names_in(RunRecord const& run)
{
    std::vector<FailureName> names;
    auto const add = [&](std::string_view name, bool expected) {
        auto const known = std::find_if(names.begin(), names.end(),
                                        [&](FailureName const& each) { return each.name == name; });
        if (known == names.end())
            names.push_back({name, expected});
        else
            known->expected = known->expected && expected;
    };
    for (std::size_t i = 0; i < run.result.violations.size(); ++i)
        add(run.result.violations[i].name,
            i < run.result.expected.size() && run.result.expected[i]);
    for (kafka::ExpectationResult const& expectation : run.result.expectations)
        if (is_unmet(expectation))
            add(expectation.name, false);
    if (run.outcome == Outcome::broken)
        add(internal_error, false);
    if (!run.divergence.empty())
        add(not_deterministic, false);
    return names;
}

// The causes that make a failure unexpected. An empty name stands for an unknown cause.
std::vector<std::string> failing_cause_names(kafka::explain::Attribution const* found)
{
    std::vector<std::string> names;
    if (found != nullptr)
        for (kafka::explain::Cause const& cause : found->causes())
            if (!cause.allowed)
                names.push_back(cause.name);
    if (names.empty())
        names.emplace_back();
    return names;
}

bool has_cause_of(FailureKind const& kind, kafka::explain::Attribution const* found)
{
    return !kind.cause || std::ranges::count(failing_cause_names(found), *kind.cause) != 0;
}

}  // namespace

std::vector<FailureKind> failure_kinds_by_cause(RunRecord const& run)
{
    std::vector<FailureKind> kinds;
    auto const add = [&](std::string const& name, kafka::explain::Attribution const* found) {
        for (std::string const& cause : failing_cause_names(found))
            if (std::ranges::none_of(kinds, [&](FailureKind const& known) {
                    return known.name == name && known.cause == cause;
                }))
                kinds.push_back({name, 1, &run, false, cause});
    };
    for (std::size_t i = 0; i < run.result.violations.size(); ++i)
        if (i >= run.result.expected.size() || !run.result.expected[i])
            add(run.result.violations[i].name, find_cause(run, i));
    for (kafka::ExpectationResult const& expectation : run.result.expectations)
        if (is_unmet(expectation))
            add(expectation.name, find_cause(run, expectation));
    if (run.outcome == Outcome::broken)
        add(internal_error, nullptr);
    if (!run.divergence.empty())
        add(not_deterministic, nullptr);
    return kinds;
}

std::vector<FailureKind> failure_kinds(std::vector<RunRecord const*> const& runs)
{
    std::vector<FailureKind> kinds;
    for (RunRecord const* run : runs)
        for (FailureName const& named : names_in(*run)) {
            auto kind = std::find_if(kinds.begin(), kinds.end(), [&](FailureKind const& each) {
                return each.name == named.name;
            });
            if (kind == kinds.end())
                kind =
                    kinds.insert(kinds.end(), FailureKind{std::string{named.name}, 0, run, true});
            ++kind->runs;
            if (kind->expected && !named.expected) {
                kind->first = run;
                kind->expected = false;
            }
        }
    return kinds;
}

RunRecord only_of(FailureKind const& kind)
{
    RunRecord const& run = *kind.first;
    RunRecord only;
    only.variant = run.variant;
    only.seed = run.seed;
    for (std::size_t i = 0; i < run.result.violations.size(); ++i) {
        bool const expected = i < run.result.expected.size() && run.result.expected[i];
        if (run.result.violations[i].name != kind.name || expected != kind.expected ||
            !has_cause_of(kind, find_cause(run, i)))
            continue;
        only.result.violations.push_back(run.result.violations[i]);
        only.result.expected.push_back(expected);
        if (i < run.violation_partitions.size())
            only.violation_partitions.push_back(run.violation_partitions[i]);
        add_cause(only, find_cause(run, i));
        break;
    }
    for (kafka::ExpectationResult const& expectation : run.result.expectations)
        if (is_unmet(expectation) && expectation.name == kind.name) {
            only.result.expectations.push_back(expectation);
            add_cause(only, find_cause(run, expectation));
        }
    if (kind.name == internal_error) {
        only.outcome = run.outcome;
        only.error = run.error;
    }
    if (kind.name == not_deterministic)
        only.divergence = run.divergence;
    return only;
}

}  // namespace odradek::cli
