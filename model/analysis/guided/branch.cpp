#include "model/analysis/guided/branch.h"

#include "model/analysis/guided/admission.h"
#include "model/analysis/guided/sequences.h"
#include "model/analysis/guided/targets.h"
#include "model/cluster/actions/sequencer.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/outcome/expectations.h"
#include "model/cluster/process.h"
#include "model/cluster/steps/selection.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

Branch::Branch(Context context, Plan const& plan, Cluster const& start)
    : context_(context),
      plan_(plan),
      cluster_(start),
      extended_(std::make_shared<Scenario>(cluster_.scenario())),
      episodes_left_(plan.episodes),
      next_move_(plan.episodes > 0 ? plan.start : sim::Instant::never()),
      focus_(plan.baseline_event ? plan.baseline_event->focus : Focus{})
{
}

bool Branch::step()
{
    constexpr std::uint64_t steps_per_poll = 4096;
    if (steps_++ % steps_per_poll == 0 && context_.stop && context_.stop())
        stopped_ = true;
    return !stopped_ && cluster_.step();
}

bool Branch::run_to_start()
{
    cluster_.lengthen_timeline(extended_);  // Also starts a cluster that has not run yet.
    while (cluster_.next_event_time() < plan_.start && step()) {
    }
    return !stopped_;
}

bool Branch::finish()
{
    cluster_.engine().output().track_coverage();
    while (cluster_.now() < cluster_.heal_time() && !cluster_.over()) {
        if (act())
            continue;
        if (!step())
            break;
        if (cluster_.engine().last().to_process && cluster_.now() < context_.window.until)
            observe();
        if (cluster_.now() >= next_recovery_check_ && end_early())
            return true;
    }
    while (step()) {
    }
    return !stopped_;
}

RunResult Branch::result()
{
    return early_result_ ? *std::move(early_result_) : run_to_end(cluster_);
}

// Finishes the run. As in scenario_of(), Kafka may reject an operator action.
RunResult Branch::run_to_end(Cluster& cluster) const
{
    RunResult result = cluster.run();
    if (std::ranges::any_of(moves_, is_operator_action, &Move::action)) {
        for (Finding& finding : result.findings)
            if (finding.is_notice() && finding.name == "step-refused")
                finding.allow();
        decide_verdict(result);
    }
    return result;
}

// True if neither the plan nor the scenario has a step left, and all faults have ended.
bool Branch::has_nothing_left() const
{
    constexpr sim::Duration aftermath = 5_s;
    Scenario const& searched = context_.searched;
    sim::Instant const quiet_from = cluster_.now() - aftermath;
    if (moves_.empty() || next_move_ != sim::Instant::never() || !pending_.empty() ||
        !disk_repairs_.empty() || !cluster_.timeline().active_faults.empty() ||
        std::ranges::any_of(moves_, [&](Move const& move) { return move.end() > quiet_from; }))
        return false;
    auto const is_over = [&](Step const& step) {
        auto const* const trigger = std::get_if<At>(&step.trigger);
        return trigger != nullptr && sim::Instant{} + trigger->at < quiet_from &&
               !verb_row(step.action.verb).ends_by_itself();
    };
    return std::ranges::all_of(searched.timeline, is_over) &&
           std::ranges::all_of(cluster_.situation().roster.plans(),
                               [&](auto const& client) { return client.start < quiet_from; });
}

// Once the cluster has recovered, the rest of the run would only repeat the steady state, so a copy
// settles at once. If the copy fails, the run continues in full, because the saved scenario must
// reproduce a finding, and it does not settle early.
bool Branch::end_early()
{
    constexpr sim::Duration least_gain = 10_s;
    auto const is_decided_by_recovery = [](MetricBound const& bound) {
        return is_outage(bound) && !bound.window;
    };
    next_recovery_check_ = cluster_.now() + 1_s;
    if (!std::ranges::all_of(context_.searched.expect.metrics, is_decided_by_recovery) ||
        !context_.searched.expect.never.empty() ||
        cluster_.now() + least_gain > cluster_.heal_time() || !has_nothing_left() ||
        !has_recovered(cluster_.situation()))
        return false;
    next_recovery_check_ = sim::Instant::never();
    Cluster copy(cluster_);
    copy.settle_early();
    RunResult result = run_to_end(copy);
    steps_ += copy.events_handled() - cluster_.events_handled();
    if (result.verdict != RunResult::Verdict::held || has_violation(result.findings))
        return false;
    early_result_ = std::move(result);
    return true;
}

void Branch::schedule(Move move)
{
    Verb const verb = move.action.verb;
    if (move.action.lasts &&
        (verb == Verb::disk || verb == Verb::disk_fail || verb == Verb::disk_full))
        for (NodeId const node : move.impact.touched)
            disk_repairs_.emplace(move.end() + 1_ns, node);
    extended_->timeline.push_back(move.step());
    moves_.push_back(std::move(move));
}

// Makes at most one move before the next event. Returns false if none is due.
bool Branch::act()
{
    sim::Instant const never = sim::Instant::never();
    sim::Instant const repair = disk_repairs_.empty() ? never : disk_repairs_.begin()->first;
    sim::Instant const pending = pending_.empty() ? never : pending_.begin()->first;
    sim::Instant const due = std::min({repair, pending, next_move_});
    // Simultaneous events run in the order of their creation, which differs when the move is read
    // from a file. A move therefore gets a nanosecond of its own.
    sim::Instant const at = std::max(due, cluster_.now() + 1_ns);
    if (at >= cluster_.next_event_time() || at >= cluster_.heal_time())
        return false;
    std::size_t const before = moves_.size();
    if (due == repair) {
        restart_if_halted(disk_repairs_.extract(disk_repairs_.begin()).mapped(), at);
    } else if (due == pending) {
        MoveRequest request = std::move(pending_.extract(pending_.begin()).mapped());
        request.at = at;
        if (at < context_.window.until)
            try_move(request);
    } else if (is_between_episodes_) {
        is_between_episodes_ = plan_.awaits_recovery && !has_recovered(cluster_.situation());
        next_move_ = at + context_.random.between(100_ms, 2_s);
        if (!is_between_episodes_)
            arm_trigger();
    } else {
        if (at < context_.window.until && plan_.uses_sequences && moves_left_ == 0)
            add_sequence(at);
        else if (at < context_.window.until)
            add_random_move(at);
        plan_next_move(at);
    }
    if (moves_.size() != before)
        cluster_.lengthen_timeline(extended_);
    return true;
}

// The cluster's state with the searched scenario, which still has its chaos section.
Situation Branch::situation() const
{
    Situation const now = cluster_.situation();
    return {context_.searched, now.engine, now.roster, now.names, now.last_image, now.processes};
}

bool Branch::try_move(MoveRequest const& request)
{
    Random& random = context_.random;
    std::optional<Move> move = draw_move(request, situation(), random);
    if (!move || !is_admitted(*move, moves_, cluster_, context_.searched, context_.limit))
        return false;
    episode_end_ = std::max({episode_end_, move->end(), request.at + request.length / 2});
    // Operators move a leader by reordering the replicas and starting an election.
    if (move->action.verb == Verb::reassign && random.percent(plan_.is_rapid ? 95 : 60)) {
        sim::Instant const at = request.at + random.between(20_ms, plan_.is_rapid ? 200_ms : 1_s);
        pending_.emplace(at, MoveRequest{index_of(MoveKind::elect_leaders), at, {}, {}});
    }
    schedule(*std::move(move));
    return true;
}

// A sequence counts as the first move of an episode. One random move may join it.
void Branch::add_sequence(sim::Instant at)
{
    for (MoveRequest const& request : draw_sequence(at, focus_, situation(), context_.random)) {
        episode_end_ = std::max(episode_end_, request.at + request.length);
        pending_.emplace(request.at, request);
    }
    --episodes_left_;
    moves_left_ = context_.random.percent(35) ? 2 : 1;
}

void Branch::add_random_move(sim::Instant at)
{
    constexpr int attempts = 12;
    Random& random = context_.random;
    Situation const now = situation();
    if (plan_.is_rapid && !focus_.partition)
        focus_.partition = Targets{now, focus_, random}.partition();
    for (int attempt = 0; attempt < attempts; ++attempt) {
        sim::Duration length = random.percent(plan_.is_rapid ? 50 : 15)
                                   ? random.between(50_ms, 2_s)
                                   : random.between(plan_.longest_fault / 4, plan_.longest_fault);
        if (random.percent(20))  // Only the longest faults outlast the longest timeout.
            length = plan_.longest_fault;
        if (plan_.baseline_event && moves_.empty() && at + length < plan_.baseline_event->at)
            length += plan_.baseline_event->at - at;
        if (try_move({random.weighted(plan_.weights), at, length, focus_}))
            return;
    }
}

void Branch::plan_next_move(sim::Instant after)
{
    Random& random = context_.random;
    if (moves_left_ == 0) {
        --episodes_left_;
        moves_left_ = plan_.episode_size - random.below(1 + plan_.episode_size / 3);
    }
    --moves_left_;
    next_move_ = armed_from_ = sim::Instant::never();
    if ((moves_left_ == 0 && episodes_left_ == 0) || after >= context_.window.until)
        return;
    if (moves_left_ > 0 && (plan_.is_rapid || random.percent(35))) {  // On the same participants.
        next_move_ = after + random.between(plan_.is_rapid ? 30_ms : 8_ms, 2_s);
        return;
    }
    focus_ = {.partition = focus_.partition};
    sim::Instant const end = std::max(episode_end_, after);
    is_between_episodes_ = moves_left_ == 0;
    if (is_between_episodes_) {
        next_move_ = end + random.between(200_ms, 6_s);
        return;
    }
    if (random.percent(35))
        next_move_ = end + random.between(1_ms, 1_s);  // During the recovery.
    else
        next_move_ = after + (end - after) / 1000 * static_cast<std::int64_t>(random.below(1000));
    arm_trigger();
}

// Lets most moves wait a little longer, so that an event can trigger them.
void Branch::arm_trigger()
{
    if (context_.random.percent(65))
        armed_from_ = std::exchange(next_move_, next_move_ + 4_s);
}

// As under ordinary chaos, a server that halted because of a disk fault starts when it ends.
void Branch::restart_if_halted(NodeId node, sim::Instant at)
{
    Situation const now = cluster_.situation();
    ProcessStates::State const& process = cluster_.timeline().processes[node];
    if (now.roster.is_server(node) && !now.engine.running(node) && !process.must_stay_down() &&
        !process.supervision.restart_at && now.engine.has_power(now.engine.host_of(node)))
        schedule({at, {.verb = Verb::restart, .target = selector_of({node}, now)}, {}});
}

// Counts the last event's signals, which may trigger the next move. That probability falls with a
// signal's count, or frequent signals would trigger nearly all moves.
void Branch::observe()
{
    collect_signals(cluster_, signals_);
    for (Signal const& signal : signals_) {
        std::uint64_t const count = ++occurrences_[signal.key];
        if (plan_.episodes == 0)
            baseline_events_.add_event(signal.key, {cluster_.now(), focus_of(cluster_, signals_)},
                                       context_.random);
        if (cluster_.now() >= armed_from_ && context_.random.below(8 * count) == 0) {
            focus_ = focus_of(cluster_, signals_);
            next_move_ = cluster_.now();
            armed_from_ = sim::Instant::never();
        }
    }
}

}  // namespace odradek::kafka::guided
