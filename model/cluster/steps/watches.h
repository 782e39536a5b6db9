// Evaluates the conditions of a run: step triggers and `sometimes` expectations.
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

// The conditions must outlive this object and its copies.
class Watches {
public:
    // Schedules the step once the condition becomes true.
    void await(std::uint32_t step, Condition const& condition);
    // Counts how often the condition becomes true, under the next index of seen(). Counting never
    // affects the run.
    void count(Condition const& condition);
    // The overload for a running cluster, in which the condition may already be true.
    void count(Condition const& condition, sim::Instant now, MetricSource const& metrics);
    void remove(std::size_t number);  // Stops counting; the number may be reused.
    std::size_t counted() const { return counted_.size(); }
    std::uint64_t seen(std::size_t number) const { return counted_[number].seen; }

    void see(Observation const& observation, Names const& names)
    {
        if (observation.index() < kinds_.size() && kinds_[observation.index()])
            update_conditions(observation, names);
    }
    // check() would do nothing.
    bool is_quiet() const { return only_events_ && !has_unchecked_event_; }
    // Reevaluates the conditions after a change.
    void check(sim::Agenda& agenda, Script& script, TriggerOrigin const& origin,
               MetricSource const& metrics);

    // A metric condition can become true through elapsed time alone. A step trigger schedules an
    // event for that time. A counted condition does not, so call sample() before any later event.
    std::optional<sim::Instant> next_sample() const { return next_sample_; }
    void sample(sim::Instant time, MetricSource const& metrics);

private:
    struct Awaited {
        std::uint32_t step{0};
        ConditionState condition;
    };
    struct Counted {
        ConditionState condition;
        std::uint64_t seen{0};
        bool removed{false};
    };

    void update_conditions(Observation const& observation, Names const& names);
    void sample_condition(Counted& watch, sim::Instant time, MetricSource const& metrics);

    std::vector<Awaited> awaited_;  // By step.
    std::vector<Counted> counted_;
    std::vector<bool> kinds_;  // The observation types that any condition depends on.
    // Whether all conditions need an observation to become true, and whether one
    // has arrived since the last check.
    bool only_events_{true};
    bool has_unchecked_event_{false};
    std::optional<sim::Instant> recheck_at_;  // The time of the scheduled recheck event.
    std::optional<sim::Instant> next_sample_;
};

}  // namespace odradek::kafka
