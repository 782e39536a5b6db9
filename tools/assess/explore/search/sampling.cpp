#include "tools/assess/explore/search/sampling.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include <fmt/format.h>

#include "tools/assess/explore/space/timings.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

void run_sample(Sample& sample, Subject const& reduced, Context const& context)
{
    EventCounter const counter;
    kafka::Scenario scenario = context.branch_scenario(reduced, sample.faults);
    scenario.run.seed = sample.seed;
    Trial trial{reduced, std::move(scenario), context};
    RunRecord const run = trial.finish();
    sample.symptoms = select_symptoms(run, {reduced.topic}, context.outage);
    sample.accepted = accepted_in(run);
    kafka::Findings doubts =
        context.reports_explained_doubts ? explained_doubts(run) : kafka::Findings{};
    sample.gap = doubts.empty() ? inconclusive_reason(run) : "";
    if (std::ranges::none_of(sample.symptoms, breaks_guarantee))
        sample.symptoms.append_range(doubts);
    sample.near_misses = trial.near_misses(sample.faults);
    for (NearMiss const miss : sample.near_misses)
        if (miss == NearMiss::uninformed_vote
                ? sample.accepted.contains("metadata-quorum-data-lost") ||
                      std::ranges::any_of(sample.symptoms, kafka::loses_metadata)
                : run.result.records && run.result.records->lost != 0)
            sample.losses.insert(miss);
    sample.events = counter.events();
}

}  // namespace

bool run_samples(Subject const& reduced, std::vector<Sample> samples, Context const& context,
                 std::function<bool(std::size_t, Sample const&)> const& visit)
{
    std::atomic<bool> stop{false};
    context.runner->run_until(
        stop, samples.size(), [&](std::size_t i) { run_sample(samples[i], reduced, context); },
        [&](std::size_t i) { stop = stop || !visit(i, samples[i]); },
        [&] {
            context.progress(fmt::format("other timings on {}: {} runs in total", reduced.topic,
                                         context.cost->runs.load()));
        });
    return !stop;
}

Recurrence measure_recurrence(kafka::Finding const& symptom, Faults const& faults, Subject reduced,
                              Context const& context, std::optional<unsigned> runs)
{
    constexpr unsigned batch = 20;  // Our choice: the runs between two chances to stop.
    unsigned const max_runs = runs.value_or(fails_search(symptom) ? runs_for_rarity : batch);
    constexpr unsigned enough_hits = 2 * runs_for_rarity / rare_one_in;  // Twice the rare rate.
    // These symptoms show early, but a client that they leave stuck would prolong every run.
    constexpr sim::Duration max_extension = 30_s;  // Our choice: above a default failover.
    if (kafka::Run& run = reduced.scenario.run; category_of(symptom) < Category::invariant)
        run.max_settle_extension = std::min(run.max_settle_extension, max_extension);
    std::vector<Sample> samples;
    for (std::size_t i = 0; i < max_runs + 2 * batch; ++i)  // Inconclusive runs are replaced.
        samples.push_back({random_timing(faults, i, reduced.start, context.space),
                           reduced.scenario.run.seed.value_or(1) + i + 1});
    Recurrence result;
    run_samples(reduced, std::move(samples), context, [&](std::size_t, Sample const& sample) {
        bool const is_hit = std::ranges::any_of(
            sample.symptoms, [&](kafka::Finding const& found) { return repeats(found, symptom); });
        result.hits += is_hit ? 1 : 0;
        result.runs += is_hit || sample.gap.empty() ? 1 : 0;
        return result.runs < max_runs &&
               (runs || result.hits < enough_hits || result.runs % batch != 0);
    });
    return result;
}

}  // namespace odradek::cli::explore
