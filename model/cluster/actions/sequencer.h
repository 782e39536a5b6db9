// Executes a scenario's timeline on a simulated or a real cluster.
//
// The Sequencer has no clock and no thread. Its owner advances an Agenda, in virtual or wall-clock
// time, passes the fault and tick events to on_event(), and feeds observations to `watches`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "model/cluster/actions/rolling_restarts.h"
#include "model/cluster/scaling/scaling_steps.h"
#include "model/cluster/steps/settings.h"
#include "model/cluster/steps/watches.h"

namespace odradek::kafka {

// The progress of a timeline. It refers to no driver, so it can be copied with its cluster.
struct TimelineState {
    TimelineState(std::shared_ptr<Scenario const> const& scenario, std::size_t process_count);

    // Adds steps during a run. Returns the first one's number.
    std::uint32_t add_steps(std::vector<std::shared_ptr<Step const>> const& steps,
                            sim::Agenda& agenda, sim::Chance& random);

    Script script;
    Watches watches;
    ProcessStates processes;
    Settings settings;
    Restarts restarts;
    Scalings scalings;
    std::vector<ActiveFault> active_faults;
    std::vector<Deed> applied;
    struct SkippedFault {
        std::uint64_t times{0};
        std::string_view limit;  // The forbidding_limit(), if there was one every time.
    };
    std::map<std::uint32_t, SkippedFault> skipped;  // The random faults, by step.
    std::optional<sim::Instant> healing;  // The time of the final healing, if it ended a fault.
    struct BlockedStep {
        Asked by;
        NodeId server;  // The step waited for it, and only the final healing repaired it.
    };
    std::vector<BlockedStep> blocked;
    struct MadeCall {
        NodeId client;
        std::uint64_t id{0};  // A CallId.
        sim::Instant at;
    };
    std::vector<MadeCall> calls;

private:
    void watch_trigger(std::uint32_t number, Step const& step);
};

// Contains only references, so an owner may keep it or create one for each call.
class Sequencer {
public:
    struct Drivers {
        StepDriver& steps;
        ClientDriver& clients;
        RestartDriver& restarts;
        MigrationDriver& migration;
    };
    // `layout` supplies the scenario and the names and roles of the processes.
    Sequencer(TimelineState& state, Situation const& layout, sim::Agenda& agenda,
              sim::Chance& random, ProcessLifecycle& processes, Drivers drivers);

    void on_event(sim::Event const& event);
    // Begins the settle phase: ends every fault and starts no further step.
    void heal();

private:
    void perform(sim::Timeline::Due due);
    void advance_restart(std::size_t number);
    void apply(ResolvedStep& step);
    void apply_to_process(ResolvedStep& step, NodeId node);
    bool can_affect(Verb verb, NodeId node) const;
    bool heal_network(ResolvedStep const& step);
    void schedule_bounces(ResolvedStep const& step);
    void set_workload(ResolvedStep& step);
    void send_settings(std::uint32_t workload);
    void scale(Roster::Client const& client, bool wanted);
    void expire(sim::Timeline::Due due);
    void revert(ActiveFault const& fault);
    void keep_unregistered_brokers_down();
    ScalingSteps scaling_steps();

    TimelineState& state_;
    Situation layout_;
    sim::Agenda& agenda_;
    sim::Chance& random_;
    ProcessLifecycle& processes_;
    Drivers drivers_;
    RollingRestarts restarts_;
};

}  // namespace odradek::kafka
