#include "tools/cli/commands/replay/applied_faults.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/deed_words.h"
#include "model/analysis/shrink/written_out.h"
#include "model/cluster/outcome/excuses.h"
#include "model/scenario/verbs.h"
#include "tools/cli/commands/replay/narrow_text.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/loading/more_steps.h"

namespace odradek::cli {

AppliedFaults::AppliedFaults(kafka::Cluster const& finished, AppliedSteps const& steps)
    : finished_(finished),
      scenario_(steps.with_parsed_steps()),
      applied_(steps.applied_actions(finished))
{
    for (std::size_t i = 0; i < applied_.size(); ++i)
        if (verb_row(applied_[i].action.verb).mechanism != kafka::Mechanism::annotation)
            listed_.push_back(i);
}

std::string AppliedFaults::text(sim::Instant now) const
{
    std::string text;
    for (std::size_t number = 1; number <= listed_.size(); ++number) {
        kafka::Deed const& step = finished_.deeds()[index_of(number)];
        sim::Instant const end = end_of_fault(step, finished_.deeds(), finished_.heal_time());
        bool const lasts = verb_row(step.action.verb).has(kafka::VerbRow::fault) &&
                           step.had_effect && end > step.at;
        char const* const state = step.at > now        ? "to come"
                                  : lasts && end > now ? "ACTIVE"
                                                       : "past";
        constexpr std::size_t margin = 14;
        text += paragraph(fmt::format("{:>3}  {}", number, state), margin,
                          fmt::format("{}{}: {}", sim::to_string(step.at),
                                      lasts ? " to " + sim::to_string(end) : "",
                                      kafka::explain::words_of(step, finished_)),
                          narrow_width);
    }
    return text.empty() ? "this run has no faults\n" : text;
}

std::size_t AppliedFaults::index_of(std::size_t number) const
{
    if (number == 0 || number > listed_.size())
        throw usage_error(fmt::format("this run has no fault {}", number),
                          "`show faults` lists their numbers");
    return listed_[number - 1];
}

kafka::Scenario AppliedFaults::written_out(std::optional<std::size_t> omitted) const
{
    using kafka::shrink::Again;
    auto const times_applied = [&](std::size_t step) {
        return std::ranges::count(applied_, step, &kafka::Deed::step);
    };
    bool const splits =
        omitted && !applied_[*omitted].chaos && times_applied(applied_[*omitted].step) > 1;
    kafka::Scenario changed = kafka::shrink::written_out(
        scenario_, applied_, finished_.request_faults(), finished_.seed(),
        splits ? Again::each_time : Again::as_written, omitted);
    // A step that never came can come in the changed run.
    for (std::size_t i = 0; i < scenario_.timeline.size(); ++i)
        if (times_applied(i) == 0)
            changed.timeline.push_back(scenario_.timeline[i]);
    return changed;
}

// Its ID goes to the replacement, because other steps can wait for it.
kafka::Scenario AppliedFaults::with_replacement(std::size_t number, kafka::Step replacement) const
{
    kafka::Scenario changed = written_out(index_of(number));
    std::uint32_t const step = applied_[index_of(number)].step;
    if (step < scenario_.timeline.size() &&
        !std::ranges::contains(changed.timeline, scenario_.timeline[step].id, &kafka::Step::id))
        replacement.id = scenario_.timeline[step].id;
    if (!replacement.id.empty() || replacement.action.verb != kafka::Verb::note)
        changed.timeline.push_back(std::move(replacement));
    return changed;
}

kafka::Scenario AppliedFaults::unchanged() const { return written_out({}); }

std::shared_ptr<kafka::Scenario const> AppliedFaults::edited(FaultEdit const& edit) const
{
    return edit.time ? with_settings(moved(edit.fault, *edit.time), {}, "move")
                     : with_settings(without(edit.fault), {}, "skip");
}

kafka::Scenario AppliedFaults::without(std::size_t number) const
{
    kafka::Deed const& skipped = applied_[index_of(number)];
    kafka::Step note;
    note.trigger = kafka::At{skipped.at - sim::Instant{}};
    note.action.verb = kafka::Verb::note;
    note.action.with = kafka::NoteDetails{"skipped: " + kafka::short_action_text(skipped.action)};
    return with_replacement(number, std::move(note));
}

kafka::Scenario AppliedFaults::moved(std::size_t number, sim::Instant time) const
{
    if (time >= finished_.heal_time())
        throw usage_error(fmt::format("no fault begins after run.duration, at {}",
                                      sim::to_string(finished_.heal_time())),
                          "choose an earlier time, or use `skip`");
    kafka::Step step = kafka::shrink::step_of(applied_[index_of(number)], finished_.heal_time());
    step.trigger = kafka::At{time - sim::Instant{}};
    return with_replacement(number, std::move(step));
}

}  // namespace odradek::cli
