// Where the events of a run come from, over messages and disks: from which step that is told, and
// when that was sent which an event brings.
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
        std::uint32_t hops{none};  // Over how many events that are no steps.
        sim::Instant begun{};      // When it happened; of a message on its way, when it was sent.

        bool is_known() const { return hops < none; }
    };
    static constexpr std::uint32_t none = 9;  // So far back it is routine that goes round.

    // Of an event that is no step.
    Origin of(sim::Event const& event) const;
    // When that was sent which the event brings; when it happens, if it brings nothing.
    sim::Instant begun(sim::Event const& event) const;
    // What only happens on the way to a process does not begin there.
    void remember(sim::Event const& event, Origin origin, bool to_process);

private:
    std::vector<Origin> by_number_;  // Of the event.
};

}  // namespace odradek::kafka::explain
