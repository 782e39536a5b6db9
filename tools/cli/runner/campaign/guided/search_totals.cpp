#include "tools/cli/runner/campaign/guided/search_totals.h"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "model/cluster/findings/finding_list.h"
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

// The same for findings, whose names are unique only within their source.
kafka::Finding& find_or_add_finding(kafka::Findings& list, kafka::Finding const& item)
{
    auto const found = std::ranges::find_if(list, [&](kafka::Finding const& entry) {
        return entry.source == item.source && entry.name == item.name;
    });
    return found != list.end() ? *found : list.emplace_back(item);
}

std::uint64_t occurrences_in_all_topics(kafka::RunResult const& result, std::string const& name)
{
    std::uint64_t count = 0;
    for (kafka::Finding const& finding : result.findings)
        if ((finding.is_violation() || finding.is_notice()) && finding.name == name)
            count += finding.count;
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
        record_.result.findings.append_range(
            from_source(result.findings, kafka::Finding::Source::notice));
    else if (result.inconclusive_because.empty())
        std::erase_if(record_.result.findings, [&](kafka::Finding const& missed) {
            return missed.is_notice() && missed.kind == kafka::FindingKind::unreached &&
                   !kafka::misses_too(result.findings, missed);
        });
    for (kafka::Finding const& notice :
         from_source(result.findings, kafka::Finding::Source::notice))
        if (inconclusive && notice.name == "not-recovered" && !notice.is_allowed())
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
            record_.result.findings.push_back(kafka::Finding::expectation(
                kafka::Finding::Source::requirement, require.violation, false,
                fmt::format("none of the {} runs had at least {}", counts_.runs, require.min)));
    }
}

void SearchTotals::add_coverage(kafka::RunResult const& result)
{
    for (sim::Property const& property : result.properties) {
        sim::Property& total = find_or_add_named(record_.result.properties, property);
        total.exercised = std::max(total.exercised, property.exercised);
    }
    for (kafka::Finding const& entry :
         from_source(result.findings, kafka::Finding::Source::sometimes))
        if (kafka::Finding& total = find_or_add_finding(record_.result.findings, entry);
            entry.is_met())
            total.kind = entry.kind;
}

// Keeps one example of each allowed violation.
void SearchTotals::add_allowed(kafka::RunResult const& result)
{
    for (kafka::Finding const& finding : result.findings)
        if (finding.is_violation() && finding.is_allowed())
            find_or_add_finding(record_.result.findings, finding);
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
    find_or_add_finding(record_.result.findings, kafka::Finding::doubt(name, "", text));
}

}  // namespace odradek::cli
