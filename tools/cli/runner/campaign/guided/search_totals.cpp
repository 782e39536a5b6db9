#include "tools/cli/runner/campaign/guided/search_totals.h"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "tools/cli/host/signals.h"
#include "tools/cli/runner/results/counts.h"

namespace odradek::cli {

namespace {

// Returns the element with the item's name, and adds the item if there is none.
template <class T>
T& find_or_add_named(std::vector<T>& list, T const& item)
{
    auto const found = std::find_if(list.begin(), list.end(),
                                    [&](T const& entry) { return entry.name == item.name; });
    return found != list.end() ? *found : list.emplace_back(item);
}

std::uint64_t occurrences_in_all_topics(kafka::RunResult const& result, std::string const& name)
{
    std::uint64_t count = 0;
    for (kafka::check::Violation const& violation : result.violations)
        count += violation.name == name ? violation.count : 0;
    for (kafka::Notice const& notice : result.notices)
        count += notice.name == name ? 1 : 0;
    return count;
}

}  // namespace

SearchTotals::SearchTotals(kafka::Scenario const& scenario, std::uint64_t seed)
    : scenario_(scenario)
{
    record_.seed = seed;
    record_.required_found.resize(scenario.expect.require.size());
}

void SearchTotals::add(kafka::guided::Trial const& trial, std::size_t states)
{
    kafka::RunResult const& result = trial.result;
    bool const inconclusive = result.verdict == kafka::RunResult::Verdict::inconclusive;
    ++counts_.runs;
    counts_.failed_runs += trial.failures.empty() ? 0 : 1;
    counts_.inconclusive_runs += inconclusive ? 1 : 0;
    counts_.states = states;
    tested_steps_ = tested_steps_ || (!inconclusive && !trial.steps.empty());

    digest_.add(std::string_view{result.digest});
    record_.result.digest = digest_.text();
    record_.result.end.ns += result.end.ns;
    for (RunCount const& count : run_counts)
        record_.result.*count.field += result.*count.field;

    // Later notices are caused by the added steps, such as an operator action that Kafka rejects.
    if (counts_.runs == 1)
        record_.result.notices = result.notices;
    for (kafka::Notice const& notice : result.notices)
        if (inconclusive && notice.name == "not-recovered" && !notice.expected)
            add_notice(notice.name,
                       fmt::format("run {} of the search: {}; a state in expect.final would save "
                                   "such a run as a finding",
                                   counts_.runs, notice.what));
    if (inconclusive && !result.inconclusive_because.empty())
        add_notice("search-run-unfinished", fmt::format("run {} of the search: {}", counts_.runs,
                                                        result.inconclusive_because));
    add_coverage(result);
    add_allowed(result);
    add_required(trial);
}

void SearchTotals::finish()
{
    if (!tested_steps_)
        add_notice("search-tested-nothing",
                   "no run with an added fault or operator action reached a verdict; check the "
                   "faults, window and budget in `chaos`, or raise --runs");
    for (std::size_t i = 0; i < scenario_.expect.require.size(); ++i) {
        kafka::Require const& require = scenario_.expect.require[i];
        if (require.in_every_seed &&
            record_.required_found[i] < static_cast<std::uint64_t>(require.min))
            record_.result.expectations.push_back(
                {kafka::ExpectationResult::Kind::require, require.violation, false,
                 fmt::format("none of the {} runs had at least {}", counts_.runs, require.min)});
    }
}

void SearchTotals::add_coverage(kafka::RunResult const& result)
{
    for (sim::Property const& property : result.properties) {
        sim::Property& total = find_or_add_named(record_.result.properties, property);
        total.exercised = std::max(total.exercised, property.exercised);
    }
    for (kafka::ExpectationResult const& entry : result.expectations)
        if (entry.kind == kafka::ExpectationResult::Kind::sometimes)
            find_or_add_named(record_.result.expectations, entry).held |= entry.held;
}

// Keeps one example of each allowed violation.
void SearchTotals::add_allowed(kafka::RunResult const& result)
{
    for (std::size_t i = 0; i < result.expected.size(); ++i)
        if (result.expected[i])
            find_or_add_named(record_.result.violations, result.violations[i]);
    record_.result.expected.resize(record_.result.violations.size(), true);
    record_.violation_partitions.resize(record_.result.violations.size());
}

void SearchTotals::add_required(kafka::guided::Trial const& trial)
{
    for (std::size_t i = 0; i < scenario_.expect.require.size(); ++i) {
        kafka::Require const& require = scenario_.expect.require[i];
        auto const min = static_cast<std::uint64_t>(require.min);
        if (record_.required_found[i] >= min ||
            occurrences_in_all_topics(trial.result, require.violation) < min)
            continue;
        // A trial has no topic names, so a rerun does the exact count.
        auto const scenario = std::make_shared<kafka::Scenario>(
            kafka::guided::scenario_of(scenario_, record_.seed, trial.steps));
        scenario->expect.require = {require};
        Watch watch{interrupted_flag()};
        RunRecord const rerun = run_one({scenario, record_.seed, {}, {}}, watch);
        if (rerun.outcome == Outcome::broken)
            throw std::runtime_error(rerun.error);
        record_.required_found[i] = rerun.required_found.at(0);
    }
}

// Makes the search inconclusive.
void SearchTotals::add_notice(std::string const& name, std::string const& text)
{
    find_or_add_named(record_.result.notices, kafka::Notice{name, "", text, true, false});
}

}  // namespace odradek::cli
