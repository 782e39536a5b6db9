#include "tools/assess/explore/search/confirmation.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "tools/assess/explore/space/features.h"

namespace odradek::cli::explore {

namespace {

// Our choices, which limit the runs of the full scenario. A failure that they leave unconfirmed is
// a gap of `explore`, and still a race of `assess`.
constexpr unsigned max_reseeded_attempts = 32;
constexpr unsigned max_race_attempts = 256;
constexpr unsigned timer_phases = 3;  // The timings that are tried with one seed.

void attempt_confirmation(Finding& finding, Faults const& faults, Subject const& full,
                          Exploration const& all)
{
    Context const& context = all.context;
    sim::Duration const shift = full.start - all.classes[finding.origin].reduced.start +
                                sample_spacing * faults.front().moment.sample;
    finding.faults = faults;
    finding.full =
        reproduce_faults(finding.faults, finding.race ? sim::Duration{} : shift, full, context);
    ++finding.attempts;
    RunRecord const& run = finding.full.run;
    if (run.outcome == Outcome::violated && (!finding.other_failure || all.loses_records(run)))
        finding.other_failure = {finding.full, finding.faults};
    if (auto const symptom = find_symptom(run, finding.symptom, all.classes[finding.origin].topics,
                                          context.outage)) {
        finding.symptom = *symptom;
        finding.confirmed = true;
        context.on_confirmed(finding);
    }
}

}  // namespace

void pin_replicas(kafka::Scenario& scenario, Placement const& placement)
{
    for (kafka::Topic& topic : scenario.topics)
        if (auto const known = placement.topics.find(topic.name); known != placement.topics.end()) {
            std::int32_t index = 0;
            for (Placement::Partition const& partition : known->second)
                topic.assignment[index++] = partition.replicas;
        }
}

void confirm_finding(Finding& finding, std::size_t origin, Faults const& faults,
                     Exploration const& all)
{
    PartitionClass const& group = all.classes[origin];
    PhaseProgress const phase =
        all.context.begin_phase("confirming a finding on the full scenario");
    finding.origin = origin;
    finding.faults = finding.reduced_faults = faults;
    finding.reduced = with_faults(group.reduced.scenario, faults, all.context.space);
    // A failure can depend on the phase of a timer, so it is also tried a few seconds later.
    Moment const first = faults.front().moment;
    unsigned samples = fails_search(finding.symptom) && !first.startup ? timer_phases : 1;
    if (first.kind == Moment::Kind::roll)
        samples = roll_samples;
    Faults sampled = faults;
    for (unsigned i = 0; i < samples && !finding.confirmed; ++i) {
        sampled.front().moment.sample = i;
        attempt_confirmation(finding, sampled, group.full, all);
    }
}

bool confirm_with_other_seeds(Finding& finding, Exploration const& all)
{
    PhaseProgress const phase = all.context.begin_phase("confirming a finding with other seeds");
    PartitionClass const& group = all.classes[finding.origin];
    Subject reduced = group.reduced;
    reduced.scenario.run.seed = finding.reduced.run.seed;
    auto const controller = initial_controller(reduced, all.context);
    Subject full = group.full;
    pin_replicas(full.scenario, all.placement);
    unsigned const limit = finding.attempts + max_reseeded_attempts;
    for (std::uint64_t seed = 1; seed <= max_candidate_seeds && finding.attempts < limit; ++seed) {
        full.scenario.run.seed = seed;
        if (initial_controller(full, all.context) != controller)
            continue;
        attempt_confirmation(finding, finding.reduced_faults, full, all);
        if (finding.confirmed) {
            finding.reseeded = std::move(full);
            return true;
        }
        if (finding.other_failure && all.loses_records(finding.other_failure->first.run))
            break;
    }
    return finding.other_failure.has_value();
}

void confirm_race(Finding& finding, Exploration const& all, std::uint64_t max_events)
{
    Context const& context = all.context;
    PhaseProgress const phase = context.begin_phase("confirming a finding with other timings");
    EventCounter const counter;
    auto const continues = [&] {
        return !finding.confirmed && finding.attempts < max_race_attempts &&
               counter.events() < max_events;
    };
    auto [pattern, sample] = finding.race.value();
    Subject full = all.classes[finding.origin].full;
    pin_replicas(full.scenario, all.placement);
    std::uint64_t const first = finding.reduced.run.seed.value_or(1);
    for (std::uint64_t i = 0; i < max_candidate_seeds && continues(); ++i) {
        full.scenario.run.seed = pattern.critical_seed = first + i;
        if (initial_controller(full, context) != pattern.controller ||
            !calibrate(pattern, full, context))
            continue;
        std::size_t const timings =
            i == 0 || pattern.aim == Aim::ends_when_detected ? detection_timings : timer_phases;
        for (std::size_t timing = 0; timing < timings && continues(); ++timing)
            attempt_confirmation(
                finding, aimed_timing(pattern, sample++, full.start, context.space), full, all);
    }
    if (finding.confirmed)
        finding.reseeded = std::move(full);
}

}  // namespace odradek::cli::explore
