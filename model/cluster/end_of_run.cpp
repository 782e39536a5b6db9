// Decides whether a run can end, and then assembles its result.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/findings/balance.h"
#include "model/cluster/outcome/accounts.h"
#include "model/cluster/outcome/continued_run.h"
#include "model/cluster/outcome/deciding_settings.h"
#include "model/cluster/outcome/excuses.h"
#include "model/cluster/outcome/expectations.h"
#include "model/cluster/outcome/machine_results.h"
#include "model/cluster/outcome/network_results.h"
#include "model/cluster/outcome/outcome_notices.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/outcome/step_results.h"
#include "model/cluster/parts.h"
#include "model/cluster/scaling/scaling_report.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

using namespace sim::literals;

// Admin requests, restarts and controlled shutdowns can outlast `run.duration`.
static void add_step_work(TimelineState const& steps, Operator const& operators,
                          Situation const& cluster, std::vector<PendingWork>& work)
{
    constexpr sim::Duration admin_timeout = 61_s;  // default.api.timeout.ms
    constexpr sim::Duration shutdown_timeout = 5_min;
    auto const& results = cluster.engine.process(cluster.roster.admin()).as<Admin>()->results();
    if (!operators.requests().empty() && operators.requests().rbegin()->first >= results.size())
        work.push_back({PendingWork::Kind::background, "admin", "an admin request is in flight",
                        admin_timeout, std::ssize(results)});
    for (Restarts::Round const& round : steps.restarts.rounds())
        if (!round.left.empty()) {
            std::string const text = step_label(steps.script, round.by) + " is in progress";
            work.push_back(
                {PendingWork::Kind::background, text, text,
                 2 * shutdown_timeout + round.details.down + round.details.readiness_delay,
                 -std::ssize(round.left)});
        }
    // Replicas that are being copied report their own progress.
    if (Scaling const* const step = steps.scalings.current()) {
        std::string const text = step_label(steps.script, step->by) + " is in progress";
        work.push_back({PendingWork::Kind::background, text + " " + progress_text(*step), text,
                        2 * admin_timeout});
    }
    for (NodeId const node : cluster.roster.servers())
        if (steps.processes[node].stopping && cluster.engine.running(node))
            work.push_back({PendingWork::Kind::background, cluster.name(node),
                            cluster.name(node) + " is shutting down", shutdown_timeout});
}

// A final state such as `reassignments-complete` applies to a step that was added during the run.
static std::optional<Scenario> with_added_steps(Scenario const& scenario, Script const& script)
{
    std::optional<Scenario> extended;
    if (!scenario.external && !scenario.expect.final_states.empty())
        script.for_each_step([&](std::uint32_t number, Step const& step) {
            if (number >= script.first_fault())
                (extended ? *extended : extended.emplace(scenario)).timeline.push_back(step);
        });
    return extended;
}

// `final_state` is set if the inspection needed it.
std::vector<PendingWork> Cluster::pending_work(std::optional<check::ClusterEnd>& final_state) const
{
    Situation const cluster = situation();
    std::vector<PendingWork> work;
    add_server_work(cluster, work);
    add_client_work(cluster, work);
    add_step_work(parts_->steps, parts_->operators, cluster, work);
    parts_->properties.add_pending_work(*this, parts_->current_metrics(cluster), work);
    auto const lazy_state = [&]() -> check::ClusterEnd const& {
        return final_state ? *final_state : final_state.emplace(state());
    };
    for (auto const& monitor : parts_->figures.monitors())
        monitor->add_pending_work(cluster, lazy_state, work);
    return work;
}

// A copy runs the final checks as if nothing changed until the regular end, so that those with a
// grace period apply too.
void Cluster::end_if_recovered()
{
    RecoveryWatch& recovery = parts_->recovery;
    if (now() < settle_begin_ + recovery.next_inspection() ||
        now() >= std::min(end_, settle_begin_ + scenario_->run.settle))
        return;
    std::optional<check::ClusterEnd> inspected;
    if (!recovery.inspect(situation(), pending_work(inspected).empty(), end_))
        return;
    std::vector<check::Violation> const& before = violations();
    Cluster trial(*this);
    check::ClusterEnd unchanged = trial.state();
    if (!recovery.has_metadata_arrived(unchanged))
        return;
    unchanged.settled_for += end_ - now();
    unchanged.time = end_;
    HitCollector discarded_hits;
    trial.finish(unchanged);
    if (passes_final_checks(trial.result_, before))
        end_ = now();
}

// Call it when no event is left before end_. Returns true if pending work has postponed end_.
bool Cluster::extend_settle(std::optional<check::ClusterEnd>& final_state)
{
    take_samples();
    engine_->advance_to(end_);
    end_ = end_ + parts_->extension.extend(pending_work(final_state), situation());
    return end_ > now();
}

void Cluster::reach_end()
{
    std::optional<check::ClusterEnd> final_state;
    if (!extend_settle(final_state))
        finish(final_state ? *std::move(final_state) : state());
}

void Cluster::run_without_finishing(sim::Instant time)
{
    while (!over_) {
        std::optional<check::ClusterEnd> final_state;
        if (next_event_time() <= std::min(time, end_))
            step();
        else if (time < end_)
            return run_until(time);
        else if (!extend_settle(final_state))
            return;
    }
}

void Cluster::collect_results(check::ClusterEnd const& end)
{
    Situation const cluster = situation();
    result_.digest = digest();
    result_.events = engine_->events_handled();
    result_.end = now();
    result_.messages = engine_->network().messages_sent();
    result_.bytes_on_the_wire = engine_->network().bytes_sent();
    result_.properties = judges().properties();
    result_.groups = parts_->figures.groups().results(now());
    result_.clients = client_results(cluster, parts_->figures.reading());
    add_external_clients(parts_->figures.external(), cluster, result_.clients);
    for (auto const& [client, throttling] : parts_->figures.throttled().clients()) {
        result_.clients[client].throttled = throttling.all();
        result_.clients[client].quota = throttling.most();
    }
    result_.client_errors = parts_->figures.failures().results(result_.clients, names_);
    result_.partitions = partition_results(end, names_);
    result_.availability = parts_->availability.result(now());
    parts_->figures.outages().summarize(cluster, parts_->steps.script, parts_->steps.applied,
                                        result_.availability);
    result_.machines =
        machine_results(cluster, gateway_ ? std::min(settle_begin_, now()) : settle_begin_);
    for (AdminResult const& response : admin().results())
        if (auto const request = parts_->operators.requests().find(response.request);
            request != parts_->operators.requests().end())
            result_.availability.requests.push_back(
                {response.what,
                 parts_->availability.done_at(now(), request->second.at, response) -
                     request->second.at,
                 response.topic_operation});
}

// A busy client can fall behind by chance. A longer run tells that from an overload.
std::vector<GrowingBacklog> Cluster::lasting_backlogs() const
{
    constexpr std::int64_t factor = 16;
    std::vector<GrowingBacklog> backlogs = parts_->backlogs.results(situation(), deeds());
    if (!has_backlog_trials_ || !result_.inconclusive_because.empty())
        return backlogs;
    // The backlogs of one period share their run.
    std::map<std::tuple<sim::Instant, sim::Instant, sim::Duration>, std::vector<std::size_t>>
        trials;
    for (std::size_t i = 0; i < backlogs.size(); ++i)
        if (backlogs[i].may_be_chance())
            trials[{backlogs[i].from, backlogs[i].to, backlogs[i].cycle}].push_back(i);
    std::vector<bool> is_chance(backlogs.size());
    for (auto& [key, undecided] : trials) {
        auto const [from, to, cycle] = key;
        sim::Duration const period = to - from;
        sim::Instant const end = to + period * factor;
        auto scenario = continued_scenario(*scenario_, deeds(), to, cycle, end - sim::Instant{});
        if (!scenario)
            continue;
        HitCollector const discarded_hits;
        Cluster longer(std::make_shared<Scenario const>(*std::move(scenario)), seed_);
        BacklogFigures const& figures = longer.parts_->backlogs;
        for (sim::Instant time = to + period; time + period < end && !undecided.empty();
             time = time + period) {
            longer.run_until(time + period);
            std::erase_if(undecided, [&](std::size_t i) {
                GrowingBacklog const& backlog = backlogs[i];
                std::int64_t const initial = backlog.records - (backlog.arrived - backlog.done);
                std::optional<bool> const result = figures.has_caught_up(backlog, time, initial);
                is_chance[i] = result.value_or(false);
                return result.has_value();
            });
        }
        if (!undecided.empty())
            longer.run_until(end - 1_ms);
        for (std::size_t const i : undecided)
            is_chance[i] = figures
                               .has_caught_up(backlogs[i], end - period * (factor / 4),
                                              backlogs[i].records - 1)
                               .value_or(false);
    }
    std::vector<GrowingBacklog> lasting;
    for (std::size_t i = 0; i < backlogs.size(); ++i)
        if (!is_chance[i])
            lasting.push_back(std::move(backlogs[i]));
    return lasting;
}

void Cluster::finish(check::ClusterEnd const& end)
{
    over_ = true;
    parts_->steps.restarts.stop();
    Situation const cluster = situation();
    if (parts_->figures.outages().has_changes())
        parts_->reevaluate_outages(cluster);
    parts_->properties.check(*this, parts_->current_metrics(cluster), now());
    if (result_.inconclusive_because.empty()) {
        judges().finish(end, names_, subscriptions_of(parts_->figures.groups(), cluster));
        for (auto& monitor : parts_->figures.monitors())
            monitor->finish(end, cluster, judges());
        if (gateway_) {
            gateway_->check_end(end, names_, judges().verdicts());
            ExternalResult external;
            Findings unused;
            gateway_->describe(external, unused);
            result_.accounts = gateway_->accounts(
                fault_periods_of_programs(*scenario_, deeds(), heal_time_, &external.usage),
                names_);
        }
    }
    collect_results(end);
    if (result_.inconclusive_because.empty()) {
        result_.records = record_account(judges(), result_.clients);
        ensure_sends_add_up(judges().send_outcomes(), result_);
        for (check::Account const& account : judges().consumer_accounts())
            result_.accounts.push_back(account);
        result_.findings =
            notices_of({parts_->steps, parts_->request_faults, parts_->operators, parts_->incidents,
                        parts_->saturation, judges(), parts_->figures.limits(), heal_time_},
                       result_, cluster);
    }
    if (auto const server = parts_->incidents.first_out_of_memory())
        result_.exhausted[Hardware::heap] = name(*server) + " ran out of heap memory";
    parts_->saturation.add_exhausted(cluster, result_.exhausted);
    if (gateway_) {
        result_.external = {std::min(settle_begin_, now()) - sim::Instant{}, {}};
        gateway_->describe(*result_.external, result_.findings);
    }
    for (auto const& monitor : parts_->figures.monitors())
        monitor->report(end, cluster, judges(), result_);
    if (!parts_->steps.scalings.all().empty())
        result_.sections.push_back(
            scaling_section(parts_->steps.scalings, ScalingDetail::simulated));
    if (has_several_racks(scenario_->cluster))
        add_cross_rack_traffic(cluster, result_);
    sim::Duration const duration = std::min(heal_time_, now()) - sim::Instant{};
    if (result_.inconclusive_because.empty())
        close_accounts({*scenario_, deeds(), duration}, end, judges(), result_);
    add_violations(judges().violations(), names_, result_);
    if (parts_->delays) {
        result_.delays = parts_->delays->finish(
            result_, {cluster, parts_->links, parts_->steps, parts_->figures.outages()});
        if (result_.inconclusive_because.empty() && !gateway_)
            add_imbalance_notices(result_, cluster, result_.findings);
        if (result_.inconclusive_because.empty())
            add_marker_notices(end, cluster, result_.findings);
    }
    if (result_.inconclusive_because.empty() && !gateway_)
        add_arrival_notices(result_);
    result_.findings.append_range(
        balance_of({*scenario_, deeds(), duration, lasting_backlogs()}, result_));
    if (result_.inconclusive_because.empty())
        result_.steps = step_results(parts_->steps, result_);
    parts_->extension.report(cluster, result_);
    parts_->properties.report(*this, parts_->current_metrics(cluster), result_);
    auto const read = [&](MetricBound const& bound) {
        return final_reading(bound, cluster, parts_->figures, result_.clients);
    };
    parts_->measures.end(now(), read);
    std::optional<Scenario> const extended = with_added_steps(*scenario_, parts_->steps.script);
    Situation const as_run{extended ? *extended : *scenario_,
                           cluster.engine,
                           roster_,
                           names_,
                           cluster.last_image,
                           cluster.processes};
    check_run_expectations(parts_->steps.watches, parts_->measures.judge(read), end, as_run,
                           parts_->figures.groups(), judges(), result_);
    if (parts_->storage_check) {
        unmount_disks();
        parts_->storage_check->finish(cluster, result_);
    }
}

}  // namespace odradek::kafka
