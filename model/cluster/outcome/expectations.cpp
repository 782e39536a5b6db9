#include "model/cluster/outcome/expectations.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/laws.h"
#include "model/base/catalog/vocabulary.h"
#include "model/cluster/outcome/failure_subjects.h"
#include "model/cluster/outcome/notices.h"

namespace odradek::kafka {

// Only the invariants that the scenario names must apply; the default set covers all features.
static void add_unchecked_notices(Findings const& checks, Expect const& expect, RunResult& result)
{
    auto const add = [&](std::string const& name, std::string const& reason) {
        result.findings.push_back(Finding::doubt(
            "nothing-checked", name, fmt::format("{} had nothing to check: {}", name, reason)));
    };
    for (Finding const& expectation : checks)
        if (expectation.is_vacuous)
            add(expectation.name,
                expectation.bound
                    ? fmt::format("{} ({})", expectation.what,
                                  place_text(expect.metrics[*expectation.bound].source))
                    : expectation.what);
    for (std::string const& name : expect.invariants) {
        auto const found = std::ranges::find(result.properties, name, &sim::Property::name);
        if (find_word(known_notices(), name) == nullptr &&
            std::ranges::count(expect.skip, name) == 0 &&
            (found == result.properties.end() || found->exercised + found->violated == 0))
            add(name, "this invariant never applied");
    }
}

std::vector<std::string> const* topics_of_group(Workload const& workload)
{
    if (auto const* transform = std::get_if<TransformWorkload>(&workload.is))
        return &transform->topics;
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    return reader != nullptr && reader->group ? &reader->topics : nullptr;
}

Finding sometimes_finding(Sometimes const& condition, bool is_reached, std::string detail)
{
    Finding finding = Finding::expectation(Finding::Source::sometimes, condition.name, is_reached,
                                           std::move(detail));
    finding.place = place_text(condition.source);
    if (condition.optional)
        finding.allow();
    return finding;
}

bool has_group(Scenario const& scenario)
{
    return std::any_of(
        scenario.workloads.begin(), scenario.workloads.end(),
        [](Workload const& workload) { return topics_of_group(workload) != nullptr; });
}

void check_run_expectations(Watches const& watches, Findings metrics, check::ClusterEnd const& end,
                            Situation const& cluster, GroupFigures const& groups,
                            check::Judges& checkers, RunResult& result)
{
    std::vector<std::uint64_t> occurrences;
    for (std::size_t i = 0; i < cluster.scenario.expect.sometimes.size(); ++i)
        occurrences.push_back(watches.seen(i));
    check_run_expectations(cluster.scenario, cluster.names, occurrences, std::move(metrics), end,
                           *simulated_final_state(cluster, groups, result), checkers, result);
}

void check_run_expectations(Scenario const& scenario, Names const& names,
                            std::vector<std::uint64_t> const& occurrences, Findings metrics,
                            check::ClusterEnd const& end, FinalState const& cluster,
                            check::Judges& checkers, RunResult& result)
{
    using From = Finding::Source;
    Expect const& expect = scenario.expect;
    Findings checks = std::move(metrics);
    if (result.inconclusive_because.empty()) {
        for (std::string const& state : expect.final_states)
            checks.push_back(
                check_final_state(state, {scenario, names, end, cluster, checkers, result}));
        add_unchecked_notices(checks, expect, result);
    }
    // No entry of `expect.allow` can name this notice.
    for (std::string const& text : scenario.ignored.texts)
        result.findings.push_back(Finding::doubt("input-ignored", "", text));
    weigh(result.findings, expect);
    // Allows the failures that the entry covers, and counts them.
    auto const tally = [&](auto const& entry) {
        std::uint64_t found = 0;
        for (Finding& finding : result.findings) {
            bool const is_named = finding.is_violation()
                                      ? covers_invariant(entry.violation, finding.name)
                                      : finding.is_notice() && finding.name == entry.violation;
            if (is_named && (covers_subject(entry, {finding.is_notice() ? finding.about() : ""}) ||
                             covers_subject(entry, failure_subject(finding, result, scenario)))) {
                found += finding.name == entry.violation ? finding.count : 0;
                finding.allow();
            }
        }
        return found;
    };
    for (Require const& require : expect.require) {
        std::uint64_t const found = tally(require);
        bool const held =
            found >= static_cast<std::uint64_t>(require.min) || !require.in_every_seed;
        result.findings.push_back(Finding::expectation(
            From::requirement, require.violation, held,
            fmt::format("{} found, at least {} required{}", found, require.min,
                        require.in_every_seed ? "" : " in at least one seed")));
    }
    for (Allow const& allow : expect.allow) {
        std::uint64_t const found = tally(allow);
        bool const held = !allow.max || found <= static_cast<std::uint64_t>(*allow.max);
        result.findings.push_back(Finding::expectation(
            From::allowance, allow.violation, held,
            fmt::format("{} found; allowed because {}", found, allow.because)));
    }
    for (auto const& [sometimes, seen] : std::views::zip(expect.sometimes, occurrences))
        result.findings.push_back(
            sometimes_finding(sometimes, seen >= static_cast<std::uint64_t>(sometimes.min),
                              fmt::format("seen {}", seen)));
    std::ranges::move(checks, std::back_inserter(result.findings));
    decide_verdict(result);
}

}  // namespace odradek::kafka
