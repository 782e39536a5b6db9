#include "tools/cli/commands/assess/runs/sample.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/cluster/cluster.h"
#include "model/cluster/delays/delay_account.h"
#include "tools/cli/commands/assess/runs/schedule.h"
#include "tools/cli/runner/loading/more_steps.h"
#include "tools/cli/runner/runs/cause_search.h"

namespace odradek::cli::assess {

namespace {

// Records that were finished before `start` do not count.
sim::Duration longest_delay(kafka::DelayAccount const& account, sim::Instant start)
{
    sim::Duration longest;
    for (kafka::WorkloadDelays const& workload : account.workloads)
        for (kafka::RecordDelay const& delay : workload.timeline)
            if (delay.end >= start && !delay.predates_consumer)
                longest = std::max(longest, delay.total());
    return longest;
}

void measure(Sample& sample, kafka::RunResult const& result, sim::Instant start)
{
    using kafka::check::InputOutcome;
    std::uint64_t lost = result.records->lost + result.records->unreadable;
    std::uint64_t repeated = result.records->duplicated;
    std::uint64_t failed = 0;
    for (kafka::check::Account const& account : result.accounts)
        if (account.kind != kafka::check::Account::Kind::producer) {
            lost += account.inputs[InputOutcome::lost];
            repeated += account.inputs[InputOutcome::repeated];
        }
    for (kafka::ClientErrorResult const& error : failed_sends(result))
        failed += error.count;
    sample.values = {static_cast<std::int64_t>(lost), static_cast<std::int64_t>(repeated),
                     static_cast<std::int64_t>(failed), longest_delay(*result.delays, start).ns};
    for (kafka::ClientResult const& client : result.clients)
        sample.write_latency =
            std::max(sample.write_latency, sim::Duration{client.latency_p50_us * 1000});
}

// Whether every step from `first` on was applied, and chaos injected a fault.
bool has_injected_faults(kafka::Cluster const& cluster, kafka::Scenario const& scenario,
                         std::size_t first)
{
    std::set<std::uint32_t> applied;
    for (kafka::Deed const& step : cluster.deeds())
        if (!step.chaos && step.step >= first)
            applied.insert(step.step);
    return first + applied.size() == scenario.timeline.size() &&
           (!scenario.chaos || std::ranges::any_of(cluster.deeds(), &kafka::Deed::chaos));
}

}  // namespace

bool Sample::has(Harm const& harm) const
{
    return std::ranges::any_of(harms, [&](Harm const& other) { return harm.resembles(other); });
}

Sample run_sample(Plan const& plan, RunKey const& key, Setup const& setup, Watch& watch)
{
    Case const& planned = plan.case_of(key);
    Severity const severity = plan.rows[key.row].failure->severity;
    RunRecord run;
    run.seed = plan.seed_of(key);
    Schedule schedule(setup, planned, key, run.seed);
    auto const initial = std::make_shared<kafka::Scenario>(setup.scenario);
    initial->run.seed = run.seed;
    Sample sample{initial};
    if (planned.variant != nullptr) {
        initial->run.duration = schedule.run_duration();
        if (!planned.variant->chaos.empty())
            sample.scenario = with_settings(*initial, {"/chaos=" + schedule.chaos()}, "assess");
    }
    bool is_idle = false;
    keep_failure(run, [&] {
        kafka::Cluster cluster(sample.scenario, run.seed);
        cluster.track_delays();
        if (severity >= Severity::single) {
            std::optional<std::string> const steps = schedule.aim(cluster);
            is_idle = !steps;
            if (is_idle)
                return;
            if (planned.variant->chaos.empty()) {
                sample.scenario = with_more_steps(*initial, *steps, cluster.now(), "assess");
                cluster.lengthen_timeline(sample.scenario);
            }
        }
        finish_run(cluster, {sample.scenario, run.seed}, watch, run);
        accept_causes(run, {sample.scenario, run.seed});
        sample.counts = run.result.records &&
                        has_injected_faults(cluster, *sample.scenario, initial->timeline.size());
    });
    if (is_idle)
        return sample;
    sample.events = run.result.events;
    sample.harms = harms_of(run, {severity, setup.timeout, sample.scenario->run.duration});
    if (severity != Severity::own && std::erase_if(sample.harms, [](Harm const& harm) {
                                         return harm.name == "step-met-nobody";
                                     }) != 0)
        sample.counts = false;
    if (run.result.records)
        measure(sample, run.result, schedule.start());
    return sample;
}

}  // namespace odradek::cli::assess
