// Crashes, stops, pauses and starts processes, and keeps one down while any fault requires it.
#pragma once

#include "model/cluster/actions/drivers.h"
#include "model/cluster/faults/process_states.h"
#include "sim/engine/agenda.h"

namespace odradek::kafka {

class ProcessLifecycle {
public:
    ProcessLifecycle(ProcessStates& states, ProcessDriver& driver, sim::Agenda& agenda)
        : states_(states), driver_(driver), agenda_(agenda)
    {
    }

    bool is_running(NodeId node) const { return driver_.is_running(node); }
    bool is_stopping(NodeId node) const { return states_[node].stopping; }
    // Not part of the cluster now, such as a spare or removed broker.
    bool is_excluded(NodeId node) const { return states_[node].excluded; }
    void before_change() { driver_.before_change(); }

    // Each keep_down() or crash() prevents a start until the matching release().
    void keep_down(NodeId node) { ++states_[node].down_faults; }
    void crash(NodeId node);
    void release(NodeId node);
    // Reports a crash that no fault will undo, so that a supervisor can restart the process.
    void left_down(NodeId node) { driver_.left_down(node); }
    void set_excluded(NodeId node, bool excluded) { states_[node].excluded = excluded; }
    void shut_down(NodeId node);
    // Does nothing while a fault keeps the process down. Waits for a shutdown in progress.
    void start(NodeId node);
    void start_later(NodeId node, sim::Duration delay);
    // Crashes the process if `kill`, or else shuts it down. Starts it again after `down`.
    void bounce(NodeId node, bool kill, sim::Duration down);

    void pause(NodeId node);
    void end_pause(NodeId node);
    void end_all_pauses(NodeId node);
    // Clears every fault and starts every server.
    void heal(Roster const& roster);

private:
    ProcessStates& states_;
    ProcessDriver& driver_;
    sim::Agenda& agenda_;
};

}  // namespace odradek::kafka
