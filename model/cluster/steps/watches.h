// Conditions of a running cluster: those that steps of the timeline wait for, and what is to be
// seen sometimes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/engine.h"
#include "model/cluster/steps/conditions.h"
#include "model/cluster/steps/script.h"

namespace odradek::kafka {

// The conditions outlive it and its copies.
class Watches {
public:
    // That step is due when the condition has come true.
    void await(std::uint32_t step, Condition const& condition);
    // Counts how often the condition comes true; its number in seen() is the next. Changes no run.
    void count(Condition const& condition);
    // The same of a cluster that runs: it may be the case already.
    void count(Condition const& condition, sim::Instant now, MetricSource const& metrics);
    void remove(std::size_t number);  // Stops counting; the number may be reused.
    std::size_t counted() const { return counted_.size(); }
    std::uint64_t seen(std::size_t number) const { return counted_[number].seen; }

    void see(Observation const& fact, Names const& names)
    {
        if (fact.index() < kinds_.size() && kinds_[fact.index()])
            show(fact, names);
    }
    void see(WorldEvent const& event);
    // check() would do nothing.
    bool is_quiet() const { return only_events_ && !has_news_; }
    // Something has changed. `there`: whose doing it was.
    void check(sim::Agenda& agenda, Script& script, std::optional<NodeId> there,
               MetricSource const& metrics);

    // A metric may come true by the passing of time alone. That starts a step at that moment, which
    // is an event; to look at what is counted is none, and has to be done before the next event.
    std::optional<sim::Instant> next_look() const { return look_at_; }
    void look(sim::Instant time, MetricSource const& metrics);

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

    void show(Observation const& fact, Names const& names);
    void look_at(Counted& one, sim::Instant time, MetricSource const& metrics);

    std::vector<Awaited> awaited_;  // By step.
    std::vector<Counted> counted_;
    std::vector<bool> kinds_;  // Of facts that count for any.
    // None can come true before one of these facts, and there was none since they were looked at.
    bool only_events_{true};
    bool has_news_{false};
    std::optional<sim::Instant> recheck_at_;  // An event is planned then.
    std::optional<sim::Instant> look_at_;
};

}  // namespace odradek::kafka
