#include "tools/assess/explore/search/trial.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "model/analysis/guided/timeouts.h"
#include "model/analysis/view/replicas.h"
#include "model/base/observations/any.h"
#include "model/causes/acceptance.h"
#include "model/causes/detection.h"
#include "tools/assess/explore/space/classes.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

using namespace sim::literals;

static thread_local std::uint64_t events_of_thread = 0;

EventCounter::EventCounter() : start_(events_of_thread) {}

std::uint64_t EventCounter::events() const { return events_of_thread - start_; }

Context default_context(kafka::Scenario const& scenario, std::shared_ptr<CampaignRunner> runner,
                        std::optional<sim::Duration> outage)
{
    DetectionTimes const detection = detection_times(scenario);
    sim::Duration const failover = longest_failover(detection.session);
    Context context;
    context.runner = std::move(runner);
    context.outage = {outage.value_or(failover), outage.has_value()};
    // The phases of the heartbeat and of the expiry check shift a failover by up to this much. By
    // default, a heartbeat takes under 2/8 of a session, and the controller checks every 1/8.
    context.outage_margin = detection.session * 3 / 8;
    FaultSpace& space = context.space;
    for (FaultKind const kind : all_fault_kinds())
        if (missing_feature(kind, scenario).empty())
            space.kinds.push_back(kind);
    // Faults outlast every outage limit, or a partition that never fails over would pass.
    space.duration =
        std::max({failover, context.outage.longest, longest_outage_bound(scenario)}) + 1_s;
    space.partial_cut_duration = std::max(space.duration, detection.partial_cut + timeout_margin);
    space.longest_duration =
        std::max(space.duration, kafka::guided::longest_timeout(scenario) + timeout_margin);
    return context;
}

void Context::progress(std::string const& line) const
{
    if (!quiet)
        runner->progress.say(line);
}

void Context::count_events(std::uint64_t events) const
{
    cost->events += events;
    events_of_thread += events;
}

PhaseProgress Context::begin_phase(std::string phase) const
{
    if (!quiet)
        runner->progress.clear();
    return {!quiet, std::move(phase)};
}

std::function<bool()> Context::stop_condition() const
{
    return [this] {
        cost->cause_events.fetch_add(1, std::memory_order_relaxed);
        ++events_of_thread;
        return runner->must_stop();
    };
}

kafka::Scenario Context::branch_scenario(Subject const& reduced, Faults const& faults) const
{
    kafka::Scenario scenario = with_faults(reduced.scenario, faults, space);
    // Compaction and retention act long after the recovery. Tiering reports its pending tasks.
    scenario.run.ends_when_recovered =
        shortcuts && (!rolls_during_search(reduced) || expects_remote_records(reduced));
    return scenario;
}

void Context::conclude(kafka::Cluster& cluster, std::shared_ptr<kafka::Scenario const> scenario,
                       RunRecord& record, kafka::explain::IncidentWatch* watch) const
{
    ++cost->runs;
    record.result = cluster.run();
    name_outcome(*scenario, record);
    kafka::explain::FailedRun run{std::move(scenario), record.seed};
    if (watch != nullptr && kafka::explain::needs_causes(run.scenario->expect, record.result))
        run.detection = std::make_shared<kafka::explain::Detection>(watch->finish(record.result));
    accept_causes(record, run, stop_condition());
    // An incomplete search for causes can neither accept nor reject a violation.
    check_budget();
}

Trial::Trial(Subject const& subject, kafka::Scenario scenario, Context const& context)
    : subject_(subject),
      context_(context),
      scenario_(std::make_shared<kafka::Scenario const>(std::move(scenario))),
      cluster_(scenario_, *scenario_->run.seed),
      state_{subject.replicas, subject.replicas.front(), subject.replicas},
      has_weak_acks_(durability_of(subject).acks != "all")
{
}

void Trial::watch_incidents()
{
    watch_ = std::make_shared<kafka::explain::IncidentWatch>(cluster_);
}

void Trial::run_while(std::function<bool()> const& condition)
{
    cluster_.listen_to_facts([this](kafka::check::Fact const& fact) {
        observe(fact);
        if (watch_)
            watch_->see(fact);
    });
    std::uint64_t events = 0;
    for (; condition() && cluster_.step(); ++events) {
        if (watch_)
            watch_->after_event();
        if (events % 32 == 0)
            context_.check_budget();
    }
    context_.count_events(events);
}

void Trial::advance_to(sim::Instant time)
{
    run_while([&] { return cluster_.now().ns == 0 || cluster_.next_event_time() < time; });
    moments_.clear();
    state_.moment = {};
    committing_client_.reset();
    first_new_offset_.reset();
}

void Trial::extend(kafka::Scenario longer)
{
    scenario_ = std::make_shared<kafka::Scenario const>(std::move(longer));
    cluster_.lengthen_timeline(scenario_);
}

std::optional<State> Trial::await(Moment moment, sim::Instant until)
{
    auto const find = [&] { return std::ranges::find(moments_, moment, &State::moment); };
    run_while([&] {
        return find() == moments_.end() && cluster_.now() < std::min(until, cluster_.heal_time());
    });
    return find() == moments_.end() ? std::nullopt : std::optional{*find()};
}

std::optional<State> Trial::await_first(Moment moment)
{
    // Linux writes dirty pages back after 30 s, and looks for them every 5 s.
    bool const is_late = moment.kind == Moment::Kind::writeback;
    constexpr sim::Duration first_writeback = 30_s + 5_s;
    sim::Duration const delay = is_late ? first_writeback : 0_s;
    sim::Instant const until = sim::Instant{} + subject_.scenario.run.duration + delay;
    awaits_roll_ = moment.kind == Moment::Kind::roll;
    if (moment.kind == Moment::Kind::idle) {
        advance_to(sim::Instant{} + client_starts(subject_).producer.value_or(0_s) -
                   light_send_interval);
        mark(Moment::Kind::idle);
    } else if (!moment.startup) {
        advance_to(subject_.start + delay + sample_spacing * moment.sample);
    }
    auto const find = [&] {
        return std::ranges::find(moments_, is_late ? Moment::Kind::acknowledgement : moment.kind,
                                 [](State const& state) { return state.moment.kind; });
    };
    run_while([&] { return find() == moments_.end() && cluster_.now() < until; });
    if (find() == moments_.end())
        return {};
    State state = *find();
    state.moment = moment;
    if (is_late)
        add_client_coordinators(state.features, cluster_);
    return state;
}

bool Trial::begins_segment(kafka::TopicPartition partition, kafka::Offset offset) const
{
    auto const leader = kafka::view::replica(cluster_, kafka::BrokerId{state_.leader}, partition);
    return leader && leader->active_segment == offset;
}

RunRecord Trial::finish()
{
    RunRecord record;
    record.seed = cluster_.seed();
    keep_failure(record, [&] {
        run_while([] { return true; });
        context_.conclude(cluster_, scenario_, record, watch_.get());
    });
    // Ignores the errors of producers that stand in for a transform, which would repeat the failed
    // sends. The search of the transform's input topic checks that it does.
    std::erase_if(record.result.findings, [&](kafka::Finding const& finding) {
        return finding.is_measured() && finding.kind == kafka::FindingKind::failed_sends &&
               subject_.repeating_writers.contains(finding.subject.workload);
    });
    std::erase_if(record.result.client_errors, [&](kafka::ClientErrorResult const& error) {
        return subject_.repeating_writers.contains(error.workload);
    });
    if (record.outcome == Outcome::broken)
        context_.runner->add_internal_error(record.error, record.seed, scenario_);
    return record;
}

std::set<NearMiss> Trial::near_misses(Faults const& faults) const
{
    std::set<NearMiss> found;
    if (has_uninformed_vote_)
        found.insert(NearMiss::uninformed_vote);
    std::set<std::int32_t> healthy = ineligible_replicas_;
    for (Fault const& fault : faults)
        for (std::size_t const server : fault.targets)
            healthy.erase(context_.space.servers[server].broker);
    if (!healthy.empty())
        found.insert(NearMiss::healthy_replica_left);
    std::erase_if(found, [&](NearMiss miss) {
        return !is_exposed_to(miss, faults, subject_.replicas, context_.space);
    });
    return found;
}

void Trial::observe(kafka::check::Fact const& fact)
{
    auto const is_subject = [&](auto const* event) {
        return event != nullptr && event->partition.partition == subject_.partition &&
               cluster_.names().topic(event->partition.topic) == subject_.topic;
    };
    if (auto const* ack = get_if<kafka::RecordsAcknowledged>(&fact.is); is_subject(ack)) {
        if (has_weak_acks_ && ack->acks < 0)
            return;
        // A batch that has waited for an ISR change may already have been flushed.
        if (ack->acks != 0 && (!first_new_offset_ || ack->base_offset < *first_new_offset_))
            return;
        // A transactional record counts as acknowledged when its transaction commits.
        if (ack->batch->transactional)
            committing_client_ = ack->client;
        else
            mark(Moment::Kind::acknowledgement);
    } else if (auto const* end = get_if<kafka::TransactionEnded>(&fact.is)) {
        if (committing_client_ == end->client &&
            end->outcome == kafka::TransactionOutcome::committed)
            mark(Moment::Kind::acknowledgement);
    } else if (auto const* append = get_if<kafka::RecordsAppended>(&fact.is); is_subject(append)) {
        if (awaits_roll_ && !append->as_leader &&
            begins_segment(append->partition, append->batch->base_offset))
            mark(Moment::Kind::roll);
        if (!append->as_leader)
            mark(Moment::Kind::replication);
        else if (!first_new_offset_)
            first_new_offset_ = append->batch->base_offset;
    } else if (auto const* commit = get_if<kafka::HighWatermarkAdvanced>(&fact.is);
               !subject_.client_topic.empty() && is_subject(commit)) {
        // Our choices. In the first time, the coordinator's response reaches its client. The second
        // exceeds the default `auto.commit.interval.ms`.
        constexpr sim::Duration response_time = 10_ms;
        constexpr sim::Duration next_commit = 6_s;
        if (commit->as_leader && first_new_offset_ && commit->to > *first_new_offset_) {
            mark(Moment::Kind::acknowledgement, response_time);
            mark(Moment::Kind::later, next_commit);
        }
    } else if (auto const* change = get_if<kafka::PartitionChanged>(&fact.is); is_subject(change)) {
        bool const is_election = state_.leader != change->leader.value;
        state_.leader = change->leader.value;
        state_.isr = broker_numbers(change->isr);
        state_.elr = broker_numbers(change->elr);
        for (std::int32_t const broker : state_.replicas)
            if (fact.time > subject_.start &&
                std::ranges::count(state_.isr, broker) + std::ranges::count(state_.elr, broker) ==
                    0)
                ineligible_replicas_.insert(broker);
        ++state_.moment.changes;
        committing_client_.reset();
        first_new_offset_.reset();
        mark(is_election ? Moment::Kind::election : Moment::Kind::isr_change);
    } else if (get_if<kafka::QuorumLeaderElected>(&fact.is) != nullptr) {
        mark(Moment::Kind::controller_election);
    } else if (auto const* log = get_if<kafka::TieredLogChanged>(&fact.is); is_subject(log)) {
        if (log->kind == kafka::TieredLogChanged::Kind::rebuild_started)
            mark(Moment::Kind::rebuild);
    } else if (auto const* poll = get_if<kafka::ShareConsumerEvent>(&fact.is);
               poll != nullptr && poll->kind == kafka::ShareConsumerEvent::Kind::delivered &&
               is_subject(poll)) {
        lock_holder_ = cluster_.names().client(poll->client);
        mark(Moment::Kind::delivery);
    } else if (fact.time > subject_.start) {
        observe_quorum(fact);
    }
}

void Trial::observe_quorum(kafka::check::Fact const& fact)
{
    if (auto const* start = get_if<kafka::QuorumNodeStarted>(&fact.is)) {
        if (start->log_end <= kafka::Offset{0})
            empty_voters_.insert(start->node.id);
    } else if (auto const* append = get_if<kafka::MetadataAppended>(&fact.is)) {
        empty_voters_.erase(append->node.id);
    } else if (auto const* vote = get_if<kafka::VoteGranted>(&fact.is)) {
        has_uninformed_vote_ = has_uninformed_vote_ || empty_voters_.contains(vote->node.id);
    }
}

// Records the first moment of each kind after each change of the partition.
void Trial::mark(Moment::Kind kind, sim::Duration delay)
{
    state_.moment.kind = kind;
    if (cluster_.now() >= cluster_.heal_time() ||
        std::ranges::count(moments_, state_.moment, &State::moment) != 0)
        return;
    state_.at = sim::Instant{(cluster_.now().ns / 1000 + 1) * 1000} + delay;
    state_.controller = active_controller(cluster_);
    state_.features = feature_state(subject_, cluster_);
    state_.features.lock_holder = lock_holder_;
    moments_.push_back(state_);
}

kafka::Scenario open_ended(Subject const& subject)
{
    kafka::Scenario scenario = subject.scenario;
    scenario.run.duration += 10 * 24 * 60_min;
    return scenario;
}

}  // namespace odradek::cli::explore
