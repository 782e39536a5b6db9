#include "tools/assess/runs/sample.h"
#include "model/cluster/outcome/control_run.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/cluster/cluster.h"
#include "model/cluster/delays/delay_account.h"
#include "model/cluster/outcome/results.h"
#include "model/scenario/extensions.h"
#include "model/scenario/sections/stored_data.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/runs/schedule.h"
#include "tools/assess/runs/symptom_size.h"
#include "tools/cli/runner/loading/more_steps.h"
#include "tools/cli/runner/results/symptoms/symptoms.h"
#include "tools/cli/runner/runs/cause_search.h"

namespace odradek::cli::assess {

namespace {

// Records that were finished before `start`, or began before `first`, do not count.
sim::Duration longest_delay(kafka::DelayAccount const& account, sim::Instant start,
                            sim::Instant first)
{
    sim::Duration longest;
    for (kafka::WorkloadDelays const& workload : account.workloads)
        for (kafka::RecordDelay const& delay : workload.timeline)
            if (delay.end >= start && delay.start >= first && !delay.predates_consumer)
                longest = std::max(longest, delay.total());
    return longest;
}

// Nothing if no column counts the finding.
std::optional<std::size_t> column_of(kafka::Finding const& finding, Demands const& demands)
{
    using enum kafka::FindingKind;
    auto const named = [](std::string_view key) {
        return static_cast<std::size_t>(std::ranges::find(columns, key, &Column::key) -
                                        columns.begin());
    };
    if (finding.kind == repeated)
        return named("reprocessed");
    if (finding.kind == blocked_writes && finding.duration > demands.timeout)
        return named("blockedWrites");
    if (finding.kind == backlog && counts_in_row(finding, demands))
        return named(finding.name == "consumer-behind" ? "stuckGroups" : "blockedWrites");
    if (finding.is_harmless())
        return std::nullopt;
    // The records of a failed transaction are already counted as its error.
    if (finding.kind == failed_sends && finding.source == kafka::Finding::Source::balance &&
        finding.name != "records-aborted")
        return named("failedSends");
    for (auto const& [kind, key] :
         {std::pair{lost, "lost"}, {duplicates, "duplicates"}, {unread, "stuckGroups"}})
        if (finding.kind == kind)
            return named(key);
    return std::nullopt;
}

void fill_columns(Sample& sample, kafka::Findings const& all, kafka::Findings const& counted,
                  Demands const& demands)
{
    for (kafka::Finding const& finding : all)
        if (auto const column = column_of(finding, demands)) {
            auto const count = static_cast<std::int64_t>(finding.count);
            sample.values.at(*column) += count;
            if (finding.kind == kafka::FindingKind::duplicates ||
                finding.kind == kafka::FindingKind::repeated)
                sample.values.back() += count;
        }
    for (kafka::Finding const& finding : counted)
        if (auto const column = column_of(finding, demands))
            sample.is_harm.at(*column) = true;
}

// An idle partition keeps an unreachable follower in its ISR, so its outage lasts as long as the
// fault, whatever the settings.
sim::Duration longest_outage(kafka::RunResult const& result, std::int64_t least_records)
{
    std::set<std::string> busy;
    for (kafka::PartitionResult const& partition : result.partitions)
        if (partition.high_watermark >= least_records)
            busy.insert(partition.name);
    sim::Duration longest;
    for (auto const& partition : result.availability.partitions)
        if (busy.contains(partition.name))
            longest = std::max(longest, partition.outages.unwritable.longest);
    return longest;
}

void measure_times(Sample& sample, kafka::RunResult const& result, Schedule const& schedule)
{
    sample.values[delay_column] =
        longest_delay(*result.delays, schedule.start(), schedule.delays_from()).ns;
    for (kafka::ClientResult const& client : result.clients)
        sample.write_latency =
            std::max(sample.write_latency, sim::Duration{client.latency_p50_us * 1000});
}

// Empty unless the target is a group. One that holds records on purpose lets their locks expire.
std::string returning_group(Target const& target, kafka::Scenario const& scenario)
{
    auto const workload =
        std::ranges::find(scenario.workloads, target.name, &kafka::Workload::name);
    if (target.kind != TargetKind::group || workload == scenario.workloads.end())
        return "";
    kafka::ShareSpec const* const share = kafka::share_spec_of(*workload);
    if (share == nullptr)
        return kafka::group_of(*workload);
    bool const holds =
        std::ranges::count(share->rules, kafka::ShareAction::hold, &kafka::ShareRule::action) != 0;
    return holds ? "" : share->group;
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
    return std::ranges::any_of(
        harms, [&](Harm const& other) { return is_same(harm, other, kafka::Across::settings); });
}

Sample run_sample(Plan const& plan, RunKey const& key, Setup const& setup, Watch& watch)
{
    Case const& planned = plan.case_of(key);
    Severity const severity = plan.rows[key.row].failure->severity;
    RunRecord run;
    run.seed = plan.seed_of(key);
    Schedule schedule(setup, plan, key);
    auto const initial = std::make_shared<kafka::Scenario>(setup.scenario);
    initial->run.seed = run.seed;
    Sample sample{initial};
    if (planned.variant != nullptr) {
        initial->run.duration = schedule.run_duration();
        if (severity == Severity::backlog)  // A group that keeps up needs less to catch up.
            initial->run.max_settle_extension += schedule.backlog();
        if (!planned.variant->chaos.empty())
            sample.scenario = with_settings(*initial, {"/chaos=" + schedule.chaos()}, "assess");
    }
    bool is_idle = false;
    bool is_disturbed = false;
    std::shared_ptr<kafka::RunResult const> control;
    keep_failure(run, [&] {
        std::optional<kafka::Cluster> made;
        try {
            made.emplace(sample.scenario, run.seed);
        } catch (sim::StorageError const&) {
            // With more replicas, the stored data may not fit. Such a run does not count.
            if (!kafka::has_stored_data(*sample.scenario))
                throw;
            is_idle = true;
            return;
        }
        kafka::Cluster& cluster = *made;
        if (plan.symptom.empty())
            cluster.track_delays();
        else
            cluster.track_episodes();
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
        is_disturbed = kafka::has_disturbance(cluster.deeds());
        sample.counts = run.result.records &&
                        has_injected_faults(cluster, *sample.scenario, initial->timeline.size());
        made.reset();  // Each of the following runs can need as much memory again.
        accept_causes(run, {sample.scenario, run.seed});
        if (severity == Severity::own && is_disturbed &&
            std::ranges::any_of(run.result.findings, &kafka::Finding::is_measured))
            control = kafka::run_control(*sample.scenario, sample.scenario->run.duration);
        if (kafka::explain::FailedRun const again{sample.scenario, run.seed};
            !plan.symptom.empty()) {
            SymptomAnswer const answer = answer_symptom(plan.symptom, run, &again);
            sample.symptom.is_own = answer.is_present();
            for (SymptomLine const& line : answer.lines)
                sample.symptom.lines.push_back(line.text);
        }
    });
    if (is_idle)
        return sample;
    sample.events = run.result.events;
    sample.exhausted = run.result.exhausted;
    if (run.outcome == Outcome::broken) {
        sample.counts = false;
        sample.internal_error = run.error;
        return sample;
    }
    Demands const demands{severity, plan.defaults.longest,
                          returning_group(planned.target, setup.scenario)};
    kafka::Findings const all = findings_of(run);
    kafka::Findings counted = all;
    std::erase_if(counted,
                  [&](kafka::Finding const& finding) { return !counts_in_row(finding, demands); });
    if (control)
        excuse_by_faults(counted, *control, demands);
    sample.harms = distinct_harms(counted);
    if (severity == Severity::own) {
        for (kafka::Finding const& finding : counted)
            if (finding.is_measured() &&
                (!is_disturbed || occurs_without_faults(finding, *control, demands)))
                sample.harms_without_faults.push_back(finding);
        sample.harms_without_faults = distinct_harms(sample.harms_without_faults);
        std::ranges::copy_if(run.result.findings, std::back_inserter(sample.unreached),
                             [](kafka::Finding const& finding) {
                                 return finding.kind == kafka::FindingKind::unreached ||
                                        finding.source == kafka::Finding::Source::simulator;
                             });
    }
    // The invariants do not tell a loss from a log that no broker serves.
    if (auto const& records = run.result.records; records && records->lost == 0)
        for (Harm& harm : sample.harms)
            if (harm.kind == kafka::FindingKind::lost && !harm.partition.empty() &&
                records->unreadable != 0 && std::ranges::none_of(counted, kafka::is_consumer_loss))
                harm.what = "records of " + harm.topic() + " cannot be read";
    fill_columns(sample, all, counted, demands);
    if (severity != Severity::own && std::erase_if(sample.harms, [](Harm const& harm) {
                                         return harm.name == "step-met-nobody";
                                     }) != 0)
        sample.counts = false;
    if (run.result.records)
        measure_times(sample, run.result, schedule);
    if (!plan.symptom.empty())
        measure_symptom(plan.symptom, sample, run.result);
    sample.longest_outage =
        longest_outage(run.result, initial->run.duration / plan.defaults.session);
    if (severity == Severity::backlog)  // The remedy that is tried first.
        for (Harm& harm : sample.harms)
            harm.settings += harm.settings.empty() ? "max.poll.records" : " max.poll.records";
    return sample;
}

}  // namespace odradek::cli::assess
