// Selects the random faults of a run, and schedules those that a condition triggers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/engine.h"
#include "model/cluster/steps/conditions.h"
#include "model/cluster/steps/script.h"
#include "model/cluster/steps/trigger_origin.h"

namespace odradek::kafka {

// Swarm testing: each seed and each rotation enables a different subset of the faults.
class Swarm {
public:
    explicit Swarm(std::size_t faults) : enabled_(faults, true) {}

    void rotate(sim::Chance& chance);  // Enables each fault with probability 1/2.
    // The time from one rotation to the next.
    static sim::Duration period(Chaos const& chaos, sim::Chance& chance);
    bool has(std::size_t fault) const { return enabled_[fault]; }

private:
    std::vector<bool> enabled_;
};

// Triggered faults. Once due, each waits for a critical moment: between an append and its commit,
// during an election, or between the prepare and commit of a transaction.
class Ambushes {
public:
    // Arms the triggered faults of `chaos`, which must outlive this object.
    void lay(Chaos const& chaos, std::uint32_t first_fault, sim::Chance& chance);
    bool any() const { return !ambushes_.empty(); }

    // A fault ignores events that occur before it is due.
    void see(Observation const& fact, Names const& names, sim::Instant now);
    // Schedules the faults whose condition has become true.
    void spring(sim::Agenda& agenda, sim::Chance& chance, Script& script,
                TriggerOrigin const& origin, MetricSource const& metrics);

private:
    struct Ambush {
        std::uint32_t step{0};
        std::uint32_t fault{0};  // Index among the chaos faults.
        DurationSpec const* every{nullptr};
        ConditionState condition;
        sim::Instant from;
    };
    static sim::Instant next(Ambush const& ambush, sim::Instant after, sim::Chance& chance);

    std::vector<Ambush> ambushes_;
    sim::Instant until_;
};

}  // namespace odradek::kafka
