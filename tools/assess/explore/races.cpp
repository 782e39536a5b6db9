#include "tools/assess/explore/races.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/assess/explore/search/confirmation.h"
#include "tools/assess/explore/space/adaptation.h"
#include "tools/cli/output/counted.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

// Our choices, which limit the cost of the row. A million events take about two CPU seconds.
constexpr std::uint64_t events_for_moments = 1'800'000;
constexpr std::uint64_t events_for_timings = 6'000'000;
constexpr std::uint64_t events_per_confirmation = 1'500'000;
constexpr std::size_t max_classes_for_moments = 4;
constexpr std::size_t max_classes_for_timings = 2;
// Events take longer in a large cluster. Beyond this size, no finding is run on the full scenario.
constexpr std::size_t max_confirmed_partitions = 2'000;

Baseline baseline_for_races(kafka::Scenario scenario)
{
    scenario.run.seed = scenario.run.seed.value_or(1);
    scenario.expect.metrics.clear();
    return make_baseline(std::move(scenario));
}

// Keeps the worst symptom of each cause.
void keep_worst(std::vector<Finding>& findings, Finding finding)
{
    kafka::Finding const& symptom = finding.symptom;
    auto const known = std::ranges::find_if(findings, [&](Finding const& other) {
        return symptom.attribution ? symptom.cause == other.symptom.cause
                                   : is_same(symptom, other.symptom);
    });
    if (known == findings.end())
        findings.push_back(std::move(finding));
    else if (category_of(symptom) < category_of(known->symptom))
        *known = std::move(finding);
}

// Single faults at every moment, and then the most promising pairs.
void search_moments(Exploration& all, std::size_t index, std::uint64_t max_events, Races& races)
{
    Coverage coverage;
    ClassSearch search{all.classes[index].reduced, all.context, coverage};
    auto const visit = [&](Faults const& faults, kafka::Findings const& symptoms) {
        for (kafka::Finding const& symptom : symptoms)
            if (breaks_guarantee(symptom))
                keep_worst(all.findings, all.candidate(index, faults, symptom));
        return coverage.events < max_events;
    };
    while (search.depth() < all.context.max_faults && search.deepen(visit)) {
    }
    races.runs += coverage.runs;
    if (coverage.runs == 0)
        races.gaps.push_back(all.classes[index].full.topic + " was not searched: " + coverage.gap);
}

void search_reduced_scenarios(Exploration& all, Races& races)
{
    std::vector<std::size_t> chosen = classes_with_races(all.classes);
    std::size_t const timed = std::min(chosen.size(), max_classes_for_timings);
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        if (std::ranges::none_of(chosen, [&](std::size_t other) {
                return all.classes[other].topics.contains(all.classes[i].full.topic);
            }))
            chosen.push_back(i);
    chosen.resize(std::min(chosen.size(), max_classes_for_moments));
    std::set<std::string> topics;
    for (std::size_t const index : chosen)
        topics.insert(all.classes[index].topics.begin(), all.classes[index].topics.end());
    races.reduction =
        fmt::format("Races were searched with little traffic, on {} representing {} of {}.",
                    counted(chosen.size(), "partition"), topics.size(),
                    counted(all.placement.topics.size(), "topic"));
    for (std::size_t const index : chosen)
        search_moments(all, index, events_for_moments / chosen.size(), races);
    chosen.resize(timed);
    for (std::size_t const index : chosen) {
        TimingResult const result = search_timings(
            all.classes[index].reduced, all.context,
            [&](RaceTiming const& race, Faults const& faults, kafka::Finding const& symptom) {
                keep_worst(all.findings, all.candidate(index, faults, symptom, race));
                return true;
            },
            events_for_timings / timed);
        races.runs += result.runs;
        if (!result.gap.empty())
            races.gaps.push_back("a run with other timings is inconclusive: " + result.gap);
    }
}

// The finding keeps its cause, or stays unconfirmed.
void confirm_within_budget(Finding& finding, Exploration const& all)
{
    std::size_t partitions = 0;
    for (PartitionClass const& group : all.classes)
        partitions += group.partitions;
    if (partitions > max_confirmed_partitions)
        return;
    if (finding.race)
        confirm_race(finding, all, events_per_confirmation);
    else
        confirm_finding(finding, finding.origin, Faults{finding.reduced_faults}, all);
    if (finding.symptom.cause != finding.reduced_symptom.cause) {
        finding.symptom = finding.reduced_symptom;
        finding.confirmed = false;
    }
}

// A symptom merges several violations, and that of a loss or of duplicates has no name.
kafka::Finding violation_behind(kafka::Finding const& symptom)
{
    auto const& attribution = symptom.attribution;
    std::string name = attribution ? attribution->invariant : symptom.name;
    if (name.empty())
        name = symptom.kind == kafka::FindingKind::lost ? "lost-write" : "duplicate";
    kafka::Finding violation(kafka::kind_of_failure(name), kafka::Finding::Source::violation, name,
                             "");
    if (attribution) {
        violation.partition = attribution->partition;
        kafka::explain::set_cause(violation, attribution->cause);
    }
    return violation;
}

Race race_of(Finding const& finding, Exploration const& all)
{
    Race race;
    race.violation = violation_behind(finding.symptom);
    race.scenario = finding.confirmed ? finding.full.scenario : finding.reduced;
    race.recurrence = finding.recurrence;
    race.recurrence_in = [context = all.context, full = all.classes[finding.origin].full,
                          faults = finding.reduced_faults, wanted = finding.reduced_symptom](
                             kafka::Scenario const& changed, std::optional<unsigned> runs) {
        Subject const subject = adapt_subject(full, baseline_for_races(changed).scenario);
        Recurrence const result = measure_recurrence(
            wanted, adapt_faults(faults, subject, context.space), reduce(subject), context, runs);
        context.check_budget();
        return result;
    };
    return race;
}

}  // namespace

Races find_races(kafka::Scenario const& scenario, std::shared_ptr<CampaignRunner> runner)
{
    Exploration all;
    all.baseline = baseline_for_races(scenario);
    all.context = default_context(all.baseline.scenario, std::move(runner));
    all.context.max_faults = 2;
    all.context.quiet = true;
    all.context.reports_explained_doubts = true;
    Races races;
    if (work_fails_without_faults(survey_cluster(all)))
        races.gaps.emplace_back("the clients fail even without a fault");
    else if (all.classes.empty())
        races.gaps.emplace_back("the cluster has no topic to search");
    else
        search_reduced_scenarios(all, races);
    for (Finding& finding : all.findings) {
        all.measure(finding);
        confirm_within_budget(finding, all);
        races.runs += finding.recurrence.runs + finding.attempts;
        races.found.push_back(race_of(finding, all));
    }
    return races;
}

}  // namespace odradek::cli::explore
