// Traces each event back, through messages, timers and disk operations, to a step: an event that is
// a node of the CausalGraph. Also tracks the send time of messages.
#pragma once

#include <cstdint>
#include <vector>

#include "model/analysis/explain/causal_graph.h"
#include "sim/engine/event.h"
#include "sim/time.h"

namespace odradek::kafka::explain {

class Origins {
public:
    struct Origin {
        CausalGraph::Step step{0};
        std::uint32_t hops{none};  // Distance from `step`, in events that are not steps.
        sim::Instant begun{};      // The event's time, or the send time of a message in flight.

        bool is_known() const { return hops < none; }
    };
    // At this distance, an event counts as periodic background work.
    static constexpr std::uint32_t none = 9;

    // The origin of an event that is not itself a step.
    Origin of(sim::Event const& event) const;
    // The send time of the event's message, or the event's own time if it has no message.
    sim::Instant begun(sim::Event const& event) const;
    // Stores the event's origin. An event that does not reach a process keeps the send time of its
    // message.
    void remember(sim::Event const& event, Origin origin, bool to_process);

private:
    std::vector<Origin> by_number_;  // Indexed by event number.
};

}  // namespace odradek::kafka::explain
