#include "tools/cli/report/explanation/flaw.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/switches.h"
#include "model/cluster/cluster.h"
#include "tools/cli/runner/runs/lockstep.h"

namespace odradek::cli {

namespace {

using kafka::Cluster;
using kafka::explain::Chronicle;
using kafka::explain::Saying;
using kafka::explain::Step;
using kafka::explain::ToldStep;
using Notes = std::vector<Saying>;

// So far apart one message is handled in two runs that have parted somewhere else.
constexpr sim::Duration about_then{20'000'000};
// And so far the first message that is another one.
constexpr sim::Duration at_once{1'000'000};

// All that somebody ever decides in a run, whatever it is about.
class Decisions {
public:
    explicit Decisions(Chronicle const& chronicle)
    {
        for (Step const& step : chronicle.steps())
            for (Saying const& note : step.notes)
                made_.emplace(step.process, note.gist);
    }
    // What he never decides here.
    Notes only(std::string const& process, Notes notes) const
    {
        std::erase_if(notes, [&](Saying const& note) {
            return !note.gist || made_.contains({process, note.gist});
        });
        return notes;
    }

private:
    std::set<std::pair<std::string, sim::Gist>> made_;
};

bool has(Notes const& notes, Saying const& words)
{
    return std::any_of(notes.begin(), notes.end(),
                       [&](Saying const& note) { return note.words == words.words; });
}

Notes without(Notes notes, Notes const& others)
{
    std::erase_if(notes, [&](Saying const& note) { return has(others, note); });
    return notes;
}

// What the same process makes of the same input there.
Step const* counterpart(Step const& step, Chronicle const& other)
{
    Step const* nearest = nullptr;
    auto const distance = [&](Step const& one) {
        return one.time < step.time ? step.time - one.time : one.time - step.time;
    };
    for (Step const& one : other.steps())
        if (one.process == step.process && one.what == step.what && distance(one) <= about_then &&
            (nearest == nullptr || distance(one) < distance(*nearest)))
            nearest = &one;
    return nearest;
}

class OtherSteps {
public:
    OtherSteps(Chronicle const& flawed, Chronicle const& fixed, std::vector<ToldStep>& told)
        : flawed_(flawed), fixed_(fixed), told_(told)
    {
    }

    std::optional<OtherWithFix> where_they_part(Parting const& parting) const
    {
        for (std::size_t i = 0; parting.flawed != 0 && i < told_.size(); ++i) {
            Step const& step = step_of(i);
            if (step.event != parting.flawed)
                continue;
            Notes with_fix;
            for (Step const& one : fixed_.steps())
                if (one.event == parting.fixed && one.process == step.process)
                    with_fix = one.notes;
            Notes const own = step.in_judges_words ? Notes{} : without(told_[i].notes, with_fix);
            Notes const instead = about(without(with_fix, step.notes));
            if (own.empty() && instead.empty())
                continue;
            OtherWithFix other{i, instead, {}};
            if (instead.empty())
                other.later = said_later(step, own.back());
            if (!own.empty())
                told_[i].notes = own;
            return decided_again(other, own);
        }
        return std::nullopt;
    }

    // What proves it is where they part: who is given something tells nothing of it.
    std::optional<OtherWithFix> where_they_part_in_silence(Parting const& parting) const
    {
        for (std::size_t i = 0; i < told_.size(); ++i)
            if (step_of(i).event == parting.flawed && step_of(i).in_judges_words)
                return OtherWithFix{i, {{"it receives a different input"}}, {}};
        return std::nullopt;
    }

    // The first at which something is lost, else the first that is told early, else one of which
    // the fix has something to say, too.
    std::optional<OtherWithFix> that_matters() const
    {
        constexpr std::size_t early = 10;
        Decisions const of_flawed(flawed_);
        Decisions const of_fixed(fixed_);
        std::optional<OtherWithFix> first;
        std::optional<OtherWithFix> later;
        for (std::size_t i = 0; i < told_.size(); ++i) {
            Step const& step = step_of(i);
            bool const is_deed = step.process.empty();
            bool const is_turn = step.weight == kafka::explain::Weight::turn;
            if (is_deed || step.in_judges_words || step.sent || told_[i].aside ||
                (!is_turn && first))
                continue;
            Notes instead;
            if (Step const* const other = counterpart(step, fixed_))
                instead = about_it(flawed_, of_flawed.only(step.process, other->notes));
            if (instead.empty() && of_fixed.only(step.process, told_[i].notes).empty())
                continue;
            if (!is_turn && told_[i].rank >= early) {
                if (!later && !instead.empty())
                    later = OtherWithFix{i, std::move(instead), {}};
                continue;
            }
            first = OtherWithFix{i, std::move(instead), {}};
            if (is_turn)
                break;
        }
        return first ? first : later;
    }

    std::optional<OtherWithFix> first_with_fix_only() const
    {
        Decisions const of_flawed(flawed_);
        for (Step const& step : fixed_.steps()) {
            if (step.time >= flawed_.steps().back().time)
                break;
            if (step.process.empty() || step.weight < kafka::explain::Weight::decision)
                continue;
            Notes only = about_it(flawed_, of_flawed.only(step.process, step.notes));
            if (!only.empty())
                return OtherWithFix{{}, std::move(only), {}, step.time, step.process};
        }
        return std::nullopt;
    }

private:
    Step const& step_of(std::size_t place) const { return flawed_.steps()[told_[place].step]; }

    Notes about(Notes const& notes) const
    {
        Notes const chosen = about_it(flawed_, notes);
        return chosen.empty() ? notes : chosen;
    }

    std::optional<sim::Instant> said_later(Step const& step, Saying const& note) const
    {
        for (Step const& one : fixed_.steps())
            if (one.time > step.time && one.process == step.process && has(one.notes, note))
                return one.time;
        return std::nullopt;
    }

    // What is decided before anything has gone wrong may be harmless there: then it is the last
    // time that counts, if the fix would have said the same.
    OtherWithFix decided_again(OtherWithFix const& first, Notes const& own) const
    {
        std::size_t const deed = first_needed_deed();
        if (*first.step > deed || first.instead.empty())
            return first;
        OtherWithFix last = first;
        for (std::size_t i = std::max(*first.step + 1, deed); i < told_.size(); ++i) {
            Step const& step = step_of(i);
            if (told_[i].aside || step.process != step_of(*first.step).process ||
                step.what != step_of(*first.step).what)
                continue;
            Step const* const other = counterpart(step, fixed_);
            if (other != nullptr && is_like(other->notes, first.instead) &&
                (own.empty() || is_like(told_[i].notes, own)))
                last = {i, about(without(other->notes, step.notes)), {}};
        }
        return last;
    }
    std::size_t first_needed_deed() const
    {
        std::size_t place = 0;
        while (place < told_.size() &&
               !(step_of(place).timeline_step.has_value() && told_[place].inevitable))
            ++place;
        return place;
    }
    static bool is_like(Notes const& notes, Notes const& others)
    {
        return std::any_of(notes.begin(), notes.end(), [&](Saying const& note) {
            return std::any_of(others.begin(), others.end(), [&](Saying const& other) {
                return note.gist && note.gist == other.gist;
            });
        });
    }

    Chronicle const& flawed_;
    Chronicle const& fixed_;
    std::vector<ToldStep>& told_;
};

}  // namespace

FlawWords words_of_flaw(FoundExhibit const& found)
{
    kafka::Exhibit const& exhibit = found.exhibit;
    std::string source = exhibit.ticket;
    std::string subject = exhibit.note;
    if (exhibit.flaw == kafka::Exhibit::Flaw::protocol) {
        kafka::Switch const& rule = *kafka::find_switch(exhibit.changed);
        subject = rule.doc;
        // Where Kafka has no ticket for it.
        if (source == "open")
            source = rule.values.back().source;
    }
    return {fmt::format("{} ({})", flaw_text(found), source), std::move(subject),
            std::string(flawed_rule(exhibit)), std::string(fixed_rule(found))};
}

Parting where_it_parts(FlawedRun const& run, sim::Instant end)
{
    // A feature differs from the first record on, which says nothing.
    if (run.flawed->cluster.features != run.fixed->cluster.features)
        return {};
    Cluster flawed(run.flawed, run.seed);
    Cluster fixed(run.fixed, run.seed);
    std::optional<Divergence> const found =
        find_divergence(flawed, fixed, Compared::events,
                        [&](std::vector<sim::StoryEvent> const&) { return flawed.now() <= end; });
    if (!found || found->left.empty() || found->right.empty())
        return {};
    sim::StoryEvent const& one = found->left.front();
    sim::StoryEvent const& other = found->right.front();
    // The same moment of the same process, though it may be asked something else there.
    bool const is_same = one.node == other.node && one.time <= other.time + at_once &&
                         other.time <= one.time + at_once;
    return is_same ? Parting{one.number, other.number, says_the_same(found->left, found->right)}
                   : Parting{};
}

std::optional<OtherWithFix> find_other(FlawedRun const& run, Parting const& parting,
                                       Chronicle const& chronicle, std::vector<ToldStep>& told)
{
    Cluster cluster(run.fixed, run.seed);
    Chronicle const fixed(cluster, {{}, {}, chronicle.question().about});
    OtherSteps const steps(chronicle, fixed, told);
    std::optional<OtherWithFix> found = parting.in_silence
                                            ? steps.where_they_part_in_silence(parting)
                                            : steps.where_they_part(parting);
    if (!found)
        found = steps.that_matters();
    return found ? found : steps.first_with_fix_only();
}

}  // namespace odradek::cli
