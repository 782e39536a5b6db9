// Executes one run of a guided search. It follows a Plan, and draws moves (faults and operator
// actions) while it runs. move.h, plan.h and coverage.h define the terms.
#pragma once

#include <functional>
#include <map>

#include "model/analysis/guided/coverage.h"
#include "model/analysis/guided/data_loss_limit.h"
#include "model/analysis/guided/moves.h"
#include "model/analysis/guided/plan.h"

namespace odradek::kafka::guided {

class Branch {
public:
    struct Context {
        Scenario const& searched;  // The user's scenario, without moves.
        Window window;
        DataLossLimit const& limit;
        Random& random;
        std::function<bool()> const& stop;
    };

    // Continues from a copy of `start`, a snapshot from before the plan's first move.
    Branch(Context context, Plan const& plan, Cluster const& start);

    // Call these two in this order: they run up to Plan::start, and from there to the end. They
    // return false if Context::stop interrupted the run.
    bool run_to_start();
    bool finish();
    // The run passed, and was ended once the cluster had recovered.
    bool ended_early() const { return early_result_.has_value(); }
    RunResult result();

    std::uint64_t event_count() const { return steps_; }
    Cluster& cluster() { return cluster_; }
    std::vector<Move> const& moves() const { return moves_; }  // In the order of time.
    // How often each kind of event occurred, by Signal::key.
    std::map<std::uint64_t, std::uint64_t> const& occurrences() const { return occurrences_; }
    // Only collected in the baseline run.
    BaselineEvents const& baseline_events() const { return baseline_events_; }

private:
    bool step();
    void schedule(Move move);
    // Performs the next move or disk repair. False if none is due before the next event.
    bool act();
    bool has_nothing_left() const;
    bool end_early();
    RunResult run_to_end(Cluster& cluster) const;
    Situation situation() const;
    bool try_move(MoveRequest const& request);
    void add_sequence(sim::Instant at);
    void add_random_move(sim::Instant at);
    void plan_next_move(sim::Instant after);
    void arm_trigger();
    void restart_if_halted(NodeId node, sim::Instant at);
    void observe();

    Context context_;
    Plan const& plan_;
    Cluster cluster_;
    std::shared_ptr<Scenario> extended_;
    std::vector<Move> moves_;
    std::uint64_t steps_{0};
    bool stopped_{false};
    sim::Instant next_recovery_check_;
    std::optional<RunResult> early_result_;

    std::multimap<sim::Instant, MoveRequest> pending_;
    std::multimap<sim::Instant, NodeId> disk_repairs_;
    std::uint64_t episodes_left_;
    std::uint64_t moves_left_{0};  // In the current episode.
    sim::Instant episode_end_;
    bool is_between_episodes_{false};
    sim::Instant next_move_;
    // From this time on, an event can trigger the next move early.
    sim::Instant armed_from_{sim::Instant::never()};
    Focus focus_;  // The preferred targets of the next move.

    std::vector<Signal> signals_;
    std::map<std::uint64_t, std::uint64_t> occurrences_;
    BaselineEvents baseline_events_;
};

}  // namespace odradek::kafka::guided
