// The state that all simulated drivers share: the engine, and the ways to report an effect.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/derived.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/cluster/story.h"

namespace odradek::kafka {

// Keeps the checkers, metrics and trace up to date. A call may trigger further actions.
class ActionObserver {
public:
    virtual ~ActionObserver() = default;

    virtual void before_change() = 0;   // Unparks idle fetches (sim/network/network.h).
    virtual void process_called() = 0;  // An action has called a handler of a process directly.
    virtual void process_changed(WorldEvent::Kind kind, NodeId node) = 0;
    virtual void pause_changed() = 0;
    virtual void trace(std::string node, std::string event,
                       std::vector<sim::Note> const& notes) = 0;
    // Replaces before_change() for an admin request. The servers report its effects, so the outage
    // metrics need not inspect every partition.
    virtual void before_request() = 0;
};

struct ActionContext {
    Engine& engine;
    Situation cluster;
    ActionObserver& observer;
    std::vector<sim::Note>& notes;  // The immediate effects of the current step.

    template <class Event>
    void note(Event const& payload) const
    {
        notes.push_back(words_of(payload, engine.who()));
    }
    template <class Event>
    void trace(std::string event, Event const& payload) const
    {
        observer.trace("", std::move(event), {words_of(payload, engine.who())});
    }
};

}  // namespace odradek::kafka
