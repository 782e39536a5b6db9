// What led to what in a run. Steps are numbered in the order in which they happened, so a cause has
// a smaller number than its effect, and to go by number is to go in topological order.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace odradek::kafka::explain {

class CausalGraph {
public:
    using Step = std::uint32_t;
    struct Edge {
        Step cause{0};
        Step effect{0};
    };

    Step add_step() { return steps_++; }
    // Of one effect after the other, in their order. Said again it counts once.
    void add_cause(Step effect, Step cause);

    std::uint32_t size() const { return steps_; }
    std::vector<Edge> const& edges() const { return edges_; }

    // The slice backwards from an effect: by step, over how few edges it led there. Nothing: it did
    // not lead there at all.
    std::vector<std::optional<std::uint32_t>> distances_to(Step effect) const;

    // Through which steps everything had to pass that came from one of `roots` to `effect`: without
    // any one of these it would not have come there. In order, without the effect itself.
    std::vector<Step> inevitable(std::vector<Step> const& roots, Step effect) const;

private:
    std::uint32_t steps_{0};
    std::vector<Edge> edges_;  // In the order of their effects.
};

}  // namespace odradek::kafka::explain
