// The numbered steps of a run: first the timeline, then the chaos faults, then the steps that were
// added during the run.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "model/cluster/engine.h"
#include "model/cluster/steps/trigger_source.h"
#include "model/scenario/scenario.h"
#include "sim/engine/timeline.h"

namespace odradek::kafka {

class Script {
public:
    explicit Script(std::shared_ptr<Scenario const> scenario);

    // The schedule of the steps.
    sim::Timeline& timeline() { return timeline_; }
    Action const& action(std::uint32_t step) const;
    Step const* step(std::uint32_t number) const;  // Null for a chaos fault.
    bool is_chaos(std::uint32_t step) const
    {
        return step >= first_fault() && step < first_added();
    }
    std::uint32_t first_fault() const
    {
        return static_cast<std::uint32_t>(scenario_->timeline.size());
    }
    // Calls visit(number, Step const&) for each step except the chaos faults.
    template <class Visit>
    void for_each_step(Visit&& visit) const
    {
        for (std::uint32_t i = 0; i < first_fault(); ++i)
            visit(i, scenario_->timeline[i]);
        for (std::uint32_t i = 0; i < added_.size(); ++i)
            visit(first_added() + i, *added_[i]);
    }

    // The number of steps except the chaos faults.
    std::size_t step_count() const { return first_fault() + added_.size(); }
    // Schedules further steps. Returns the first one's number.
    std::uint32_t add(std::vector<std::shared_ptr<Step const>> const& steps, sim::Agenda& agenda,
                      sim::Chance& chance);

    // Schedules a step whose condition has become true. `source` is the triggering process, if any.
    void condition_met(sim::Agenda& agenda, std::uint32_t step, TriggerSource source,
                       sim::Duration delay = {});
    TriggerSource source(std::uint32_t step) const;

private:
    sim::TimelineStep schedule_of(Step const& step) const;
    std::uint32_t first_added() const { return first_fault() + faults_; }

    std::shared_ptr<Scenario const> scenario_;
    std::uint32_t faults_{0};
    std::vector<std::shared_ptr<Step const>> added_;
    sim::Timeline timeline_;
    std::map<std::uint32_t, TriggerSource> sources_;  // By step.
};

}  // namespace odradek::kafka
