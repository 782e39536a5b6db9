// Which random faults a run gets, and when those strike that wait for their moment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/engine.h"
#include "model/cluster/steps/conditions.h"
#include "model/cluster/steps/script.h"

namespace odradek::kafka {

// Each seed, and each rotation, switches on its own subset of the faults.
class Swarm {
public:
    explicit Swarm(std::size_t faults) : enabled_(faults, true) {}

    void rotate(sim::Chance& chance);  // Each with even chances.
    // The time from one rotation to the next.
    static sim::Duration period(Chaos const& chaos, sim::Chance& chance);
    bool has(std::size_t fault) const { return enabled_[fault]; }

private:
    std::vector<bool> enabled_;
};

// Faults that do not strike when their time has come, but at the next moment that matters: between
// an append and its high watermark, during an election, between prepare and commit.
class Ambushes {
public:
    // None, until they are laid. The chaos outlives them.
    void lay(Chaos const& chaos, std::uint32_t first_fault, sim::Chance& chance);
    bool any() const { return !ambushes_.empty(); }

    // What was before the time of one has come does not count for it.
    void see(Observation const& fact, Names const& names, sim::Instant now);
    void see(WorldEvent const& event, sim::Instant now);
    // Those whose moment it is are due now. `there`: whose doing it was.
    void spring(sim::Agenda& agenda, sim::Chance& chance, Script& script,
                std::optional<NodeId> there, MetricSource const& metrics);

private:
    struct Ambush {
        std::uint32_t step{0};
        std::uint32_t fault{0};  // Of the chaos.
        DurationSpec const* every{nullptr};
        ConditionState condition;
        sim::Instant from;
    };
    static sim::Instant next(Ambush const& ambush, sim::Instant after, sim::Chance& chance);

    std::vector<Ambush> ambushes_;
    sim::Instant until_;
};

}  // namespace odradek::kafka
