// One run of a search. It follows a plan, draws moves while it runs, and collects the visited
// states.
#pragma once

#include <functional>

#include "model/analysis/guided/coverage.h"
#include "model/analysis/guided/data_loss_limit.h"
#include "model/analysis/guided/plan.h"

namespace odradek::kafka::guided {

class Branch {
public:
    struct Context {
        Scenario const& searched;
        Window window;
        DataLossLimit const& limit;
        Archive& archive;
        Random& random;
        std::function<bool()> const& stop;
    };

    Branch(Context context, Plan const& plan, Cluster const& start);

    // Called in this order. They return false if the run was stopped.
    bool replay_prefix();
    bool finish();
    bool ended_early() const { return early_result_.has_value(); }
    RunResult result();

    Cluster& cluster() { return cluster_; }
    Path& path() { return *path_; }
    std::vector<Visit>& visits() { return visits_; }

private:
    struct Occurrences {
        std::uint64_t count{0};
        sim::Instant next_sample;
    };

    bool step();
    void schedule(Move move);
    bool act();
    bool has_nothing_left() const;
    bool end_early();
    RunResult run_to_end(Cluster& cluster) const;
    void add_random_move(sim::Instant at);
    void plan_next_move(sim::Instant after);
    void arm_trigger();
    void restart_if_halted(NodeId node, sim::Instant at);
    void observe();
    bool waits_for_trigger() const { return plan_.trigger && moves_left_ == 0; }
    bool triggers(std::size_t signal);

    Context context_;
    Plan const& plan_;
    Cluster cluster_;
    std::shared_ptr<Scenario> extended_;
    std::shared_ptr<Path> path_;
    std::uint64_t steps_{0};
    bool stopped_{false};
    sim::Instant next_recovery_check_;
    std::optional<RunResult> early_result_;

    std::multimap<sim::Instant, Move> pending_;
    std::multimap<sim::Instant, NodeId> disk_repairs_;
    std::uint64_t episodes_left_;
    std::uint64_t moves_left_{0};  // In the current episode.
    sim::Instant episode_end_;
    bool is_between_episodes_{false};
    sim::Instant next_move_;
    sim::Instant armed_from_{sim::Instant::never()};  // A signal may then trigger the move early.
    Focus focus_;

    std::vector<Signal> signals_;
    std::vector<Occurrences> occurrences_;    // By signal.
    std::vector<std::size_t> last_decision_;  // By node.
    std::vector<Visit> visits_;
};

}  // namespace odradek::kafka::guided
