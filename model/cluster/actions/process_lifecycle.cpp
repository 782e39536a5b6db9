#include "model/cluster/actions/process_lifecycle.h"

#include "model/cluster/ticks.h"

namespace odradek::kafka {

void ProcessLifecycle::crash(NodeId node)
{
    before_change();
    keep_down(node);
    driver_.crash(node);
}

void ProcessLifecycle::release(NodeId node)
{
    if (states_[node].down_faults > 0)
        --states_[node].down_faults;
}

void ProcessLifecycle::shut_down(NodeId node)
{
    states_[node].supervision.restart_at.reset();
    states_[node].supervision.stops_for_probe = false;
    if (!is_running(node))
        return;
    driver_.shut_down(node);
    states_[node].stopping = true;
}

void ProcessLifecycle::start(NodeId node)
{
    if (states_[node].must_stay_down() || !driver_.has_power(node))
        return;
    if (!is_running(node)) {
        states_[node].stopping = false;
        driver_.start(node);
    } else if (states_[node].stopping)
        start_later(node, Restarts::poll_interval);
}

void ProcessLifecycle::start_later(NodeId node, sim::Duration delay)
{
    schedule(agenda_, agenda_.now() + delay, TickKind::restart, node.value);
}

void ProcessLifecycle::bounce(NodeId node, bool kill, sim::Duration down)
{
    before_change();
    if (kill) {
        crash(node);
        release(node);
    } else
        shut_down(node);
    start_later(node, down);
}

void ProcessLifecycle::pause(NodeId node)
{
    before_change();
    ++states_[node].pauses;
    driver_.pause(node);
}

void ProcessLifecycle::end_pause(NodeId node)
{
    before_change();
    if (states_[node].pauses > 0)
        --states_[node].pauses;
    driver_.pause_ended(node);
}

void ProcessLifecycle::end_all_pauses(NodeId node)
{
    states_[node].pauses = 0;
    driver_.pause_ended(node);
}

void ProcessLifecycle::heal(Roster const& roster)
{
    for (std::size_t i = 0; i < states_.size(); ++i) {
        NodeId const node{static_cast<std::uint16_t>(i)};
        states_[node].down_faults = 0;
        states_[node].pauses = 0;
        driver_.repair(node);
        if (roster.is_server(node))
            start(node);
    }
}

}  // namespace odradek::kafka
