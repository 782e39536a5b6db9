// What is done to a running cluster: by steps of its timeline, by faults of chaos, and by whoever
// runs it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/parts.h"
#include "model/cluster/story.h"

namespace odradek::kafka {

struct Asking;

// Made of references, for the length of a call.
class Cluster::Hands {
public:
    explicit Hands(Cluster& cluster)
        : cluster_(cluster),
          engine_(*cluster.engine_),
          parts_(*cluster.parts_),
          roster_(cluster.roster_),
          situation_(cluster.situation())
    {
    }

    // performing.cpp: steps and faults.
    // What is parked (sim/network/network.h) is unparked before anything is done to the world.
    void disturb();
    void perform(sim::Timeline::Due due);
    void undo(sim::Timeline::Due due);
    void heal_everything();  // For good: nothing is done any more.

    // processes.cpp: what can be done to one, and to its host.
    void crash(NodeId node);
    void start(NodeId node);
    void start_later(NodeId node, sim::Duration delay);
    void bounce(NodeId node, bool kill, sim::Duration down);
    void go_on_restarting(std::size_t number);

    // ordering.cpp: what clients are told to do.
    void order(NodeId node, Order order);
    void give_waiting(NodeId node);
    void go_on_with_resets();

private:
    bool needs_healing() const;
    template <class Fact>
    void note(Fact const& fact)
    {
        parts_.notes.push_back(words_of(fact, engine_.who()));
    }
    // To the story, at once.
    template <class Fact>
    void tell(std::string what, Fact const& fact)
    {
        cluster_.tell("", std::move(what), {words_of(fact, engine_.who())});
    }

    using Nodes = std::vector<NodeId>;

    void act(Action const& action, Nodes const& targets, Sides const& sides, Done& done);
    void act_on_process(Action const& action, NodeId node, Done& done);
    void ask_as_operator(Asking asking);
    void heal(Action const& action, Nodes const& targets);
    void take_back(Done const& done);

    void bring_up_to_date(NodeId node);  // Before it is killed or paused, or its clock changed.
    void before_clock_changes(NodeId node);
    void pause(NodeId node);
    void resume(NodeId node);
    void went_on(NodeId node);  // It stands still no longer, if it did.
    void lose_power(NodeId node, std::optional<PowerLoss> model);
    void wipe_disk(NodeId node);
    void restore_power(NodeId node);
    void restart_in_order(Action const& action, Nodes const& targets, std::uint32_t step);
    void restarted(std::size_t number);
    // migrating.cpp: from ZooKeeper to KRaft.
    void migrate(MigrationStep step, Asked by);
    bool go_on_migrating(Asked by, MigrationStep done);
    bool may_migrate(NodeId node, MigrationStep step) const;
    void install_migrated(NodeId node, MigrationStep step);

    void apply_settings(std::uint32_t workload);
    void scale(NodeId node, bool wanted);

    Cluster& cluster_;  // Who tells of it, and hears what comes of it.
    Engine& engine_;
    Parts& parts_;
    Roster const& roster_;
    Situation situation_;
};

}  // namespace odradek::kafka
