#include "tools/assess/explore/search/reproduction.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "tools/assess/findings/scenario_edits.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

// Finds the moments of faults in a run of `base`, and adds each fault to that run.
class FaultTimer {
public:
    FaultTimer(Subject const& subject, kafka::Scenario base, Context const& context)
        : subject_(subject), scenario_(std::move(base)), context_(context)
    {
    }

    Faults retime(Faults const& faults)
    {
        for (std::size_t i = 0; i < faults.size(); ++i) {
            Fault fault = faults[i];
            if (i != 0)
                fault.at = moved_.back().at + (faults[i].at - faults[i - 1].at);
            else if (fault.moment.is_event())
                fault.at = subject_.start;
            if (fault.moment.is_event()) {
                find_moment(fault.moment);
                fault.at = state_ ? state_->at : fault.at;
            }
            if (state_)
                retarget(fault, *state_, context_.space);
            moved_.push_back(std::move(fault));
        }
        return moved_;
    }

    // Nothing if the run is too short for the faults, or may have been too short for a moment.
    std::optional<Reproduction> finish()
    {
        if (has_missed_moment_ ||
            with_faults(subject_.scenario, moved_, context_.space).run.duration >
                scenario_.run.duration)
            return {};
        add_moved_faults();
        return Reproduction{scenario_, trial_->finish()};
    }

private:
    // Returns the time at which a scenario with only these faults would end.
    sim::Instant add_moved_faults()
    {
        kafka::Scenario const planned = with_faults(subject_.scenario, moved_, context_.space);
        scenario_.timeline = planned.timeline;
        if (state_) {
            trial_->extend(scenario_);
        } else {  // No trial yet, or it ran past a fault's time while awaiting a moment.
            trial_.emplace(subject_, scenario_, context_);
            trial_->watch_incidents();
        }
        return sim::Instant{} + planned.run.duration;
    }

    void find_moment(Moment moment)
    {
        sim::Instant const until = add_moved_faults();
        if (!moved_.empty())
            trial_->advance_to(moved_.back().at);
        state_ = moved_.empty() ? trial_->await_first(moment) : trial_->await(moment, until);
        has_missed_moment_ = has_missed_moment_ || !state_;
    }

    Subject const& subject_;
    kafka::Scenario scenario_;
    Context const& context_;
    Faults moved_;
    std::optional<Trial> trial_;
    std::optional<State> state_;  // At the last moment, if it has occurred.
    bool has_missed_moment_{false};
};

}  // namespace

Faults retime(Faults const& faults, Subject const& subject, Context const& context)
{
    return FaultTimer{subject, open_ended(subject), context}.retime(faults);
}

Reproduction reproduce(Subject const& subject, kafka::Scenario const& scenario,
                       Context const& context)
{
    kafka::ReadResult const read = read_as_saved(scenario);
    if (!read.has_errors())
        return {read.variants.front(), Trial{subject, read.variants.front(), context}.finish()};
    Reproduction invalid{scenario, {}};
    invalid.run.outcome = Outcome::broken;
    invalid.run.error = kafka::render(read.diagnostics);
    return invalid;
}

// A run's duration is fixed when it starts, so the single run has to guess it.
static std::optional<Reproduction> reproduce_in_one_run(Faults& faults, sim::Duration shift,
                                                        Subject const& subject,
                                                        Context const& context)
{
    // A later moment can follow a timer, whose phase differs between the scenarios.
    auto const waits = [](Fault const& fault) { return fault.moment.is_event(); };
    bool const waits_again = std::any_of(faults.begin() + 1, faults.end(), waits);
    sim::Duration const margin = waits_again ? context.space.duration : 2_s;
    Faults expected = faults;
    // A margin delays the final healing, on which a race can depend. Fixed times need none.
    if (std::ranges::any_of(faults, waits))
        for (Fault& fault : expected)
            fault.at = fault.at + std::max(shift, 0_s) + margin;
    kafka::ReadResult read = read_as_saved(with_faults(subject.scenario, expected, context.space));
    if (read.has_errors())
        return {};
    FaultTimer timer{subject, std::move(read.variants.front()), context};
    Faults moved = timer.retime(faults);
    std::optional<Reproduction> result = timer.finish();
    if (result)
        faults = std::move(moved);
    return result;
}

Reproduction reproduce_faults(Faults& faults, sim::Duration shift, Subject const& subject,
                              Context const& context)
{
    if (context.shortcuts)
        if (auto result = reproduce_in_one_run(faults, shift, subject, context))
            return *std::move(result);
    faults = retime(faults, subject, context);
    return reproduce(subject, with_faults(subject.scenario, faults, context.space), context);
}

}  // namespace odradek::cli::explore
