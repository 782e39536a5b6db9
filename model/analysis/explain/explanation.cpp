#include "model/analysis/explain/explanation.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "model/base/words/gists.h"

namespace odradek::kafka::explain {

namespace {

using Number = CausalGraph::Step;

// What a note is about, seen from the question.
enum class About : std::uint8_t { it, something_else, nothing_named };

class Choice {
public:
    explicit Choice(Chronicle const& chronicle) : asked_(chronicle.question().about)
    {
        // Who asks about nothing in particular may be told of anything.
        is_particular_ = std::any_of(asked_.begin(), asked_.end(), [](sim::Subject const& one) {
            return one.kind != subject(Matter::Kind::condition).kind;
        });
    }

    About of(Saying const& note) const
    {
        auto const is_asked = [&](sim::Subject const& one) { return asked_.contains(one); };
        if (std::any_of(note.about.begin(), note.about.end(), is_asked))
            return About::it;
        return is_particular_ && std::any_of(note.about.begin(), note.about.end(), is_one_of_many)
                   ? About::something_else
                   : About::nothing_named;
    }

    // Of what one step had to say: what is about it, and what was said just before that.
    std::vector<Saying> choose(std::vector<Saying> const& notes, bool is_deed) const
    {
        std::vector<About> about;
        for (Saying const& note : notes)
            about.push_back(of(note));
        bool const any = std::find(about.begin(), about.end(), About::it) != about.end();
        std::vector<Saying> chosen;
        for (std::size_t i = 0; i < notes.size(); ++i) {
            bool const leads_there =
                about[i] == About::nothing_named &&
                (!any || (!is_deed && i + 1 < notes.size() && about[i + 1] == About::it));
            if (about[i] == About::it || leads_there)
                chosen.push_back(notes[i]);
        }
        return chosen;
    }

private:
    // Processes have to do with all of them.
    static bool is_one_of_many(sim::Subject const& one)
    {
        auto const kind = static_cast<Matter::Kind>(one.kind);
        return kind == Matter::Kind::partition || kind == Matter::Kind::group ||
               kind == Matter::Kind::transaction;
    }

    std::set<sim::Subject> const& asked_;
    bool is_particular_{false};
};

// Who noticed something and was close to it; who changed something, or decided it, from further
// away.
constexpr std::int64_t least_merit = 5;
// Who does what was done before, or what was not needed.
constexpr std::int64_t again = 24;

enum class Need : std::uint8_t { untried, needed, needless };

Need need_of(Step const& step, Tried const& tried)
{
    std::optional<std::uint32_t> const of =
        step.timeline_step ? step.timeline_step : step.ended_step;
    auto const found = of ? tried.find(*of) : tried.end();
    return found == tried.end() ? Need::untried : found->second ? Need::needed : Need::needless;
}

// What was done to the cluster and has to do with it.
std::vector<Number> deeds_in(Chronicle const& chronicle,
                             std::vector<std::optional<std::uint32_t>> const& distances,
                             Tried const& tried)
{
    std::vector<Number> deeds;
    for (Number number = 0; number < chronicle.effect(); ++number) {
        Step const& step = chronicle.steps()[number];
        Need const need = need_of(step, tried);
        if (step.weight == Weight::deed && step.process.empty() &&
            (need == Need::needed || (need == Need::untried && distances[number])))
            deeds.push_back(number);
    }
    return deeds;
}

// What was before anything was done, or proves anything, has only led to a cluster that was well.
// Where nothing was done it is one when a client has something to say.
Number begin_of(Chronicle const& chronicle, std::vector<Number> const& deeds)
{
    Number begin = deeds.empty() ? chronicle.effect() : deeds.front();
    for (Number number = 0; number < begin; ++number) {
        Step const& step = chronicle.steps()[number];
        if (step.proof || (deeds.empty() && step.by_client))
            begin = number;
    }
    return begin;
}

// What is done again and again: a step of the timeline, or what one process makes of an input or
// decides.
struct Habit {
    std::optional<std::uint32_t> timeline_step{};
    std::string process{};
    std::string input{};
    sim::Gist decision{};

    auto operator<=>(Habit const&) const = default;
};

// Nothing: a decision counts each time.
std::optional<Habit> habit_of(Step const& step, std::vector<Saying> const& notes)
{
    if (step.timeline_step)
        return Habit{.timeline_step = step.timeline_step};
    // That it came late is no decision.
    if (step.sent && notes.size() == 1)
        return Habit{.process = step.process, .input = step.what};
    if (step.weight > Weight::change || step.proof || notes.empty() || !notes.back().gist)
        return std::nullopt;
    return Habit{.process = step.process, .decision = notes.back().gist};
}

// Each decision that proves it had to come; so had whatever lies on every way from the deeds to it.
std::set<Number> inevitable_in(Chronicle const& chronicle, std::vector<Number> const& roots)
{
    std::set<Number> inevitable;
    for (Number step = 0; step < chronicle.effect(); ++step)
        if (chronicle.steps()[step].proof && chronicle.steps()[step].weight >= Weight::decision) {
            std::vector<Number> const before = chronicle.graph().inevitable(roots, step);
            inevitable.insert(before.begin(), before.end());
        }
    if (inevitable.empty()) {
        std::vector<Number> const before = chronicle.graph().inevitable(roots, chronicle.effect());
        inevitable.insert(before.begin(), before.end());
    }
    return inevitable;
}

// The last ISR shrink of the affected partition between the faults. It left fewer copies for the
// later faults, so it ranks like evidence.
std::optional<Number> shrink_between(Chronicle const& chronicle, std::vector<Number> const& faults,
                                     std::vector<std::optional<std::uint32_t>> const& distances,
                                     Choice const& choice)
{
    if (faults.empty())
        return std::nullopt;
    for (Number number = faults.back(); number > faults.front(); --number)
        if (distances[number] &&
            std::ranges::any_of(chronicle.steps()[number].notes, [&](Saying const& note) {
                return words::is_isr_shrink(note.gist) && choice.of(note) == About::it;
            }))
            return number;
    return std::nullopt;
}

}  // namespace

std::vector<ToldStep> explain(Chronicle const& chronicle, Tried const& tried)
{
    std::vector<std::optional<std::uint32_t>> const distances =
        chronicle.graph().distances_to(chronicle.effect());
    std::vector<Number> const deeds = deeds_in(chronicle, distances, tried);
    std::set<Number> const inevitable = inevitable_in(chronicle, deeds);
    Number const begin = begin_of(chronicle, deeds);
    Choice const choice(chronicle);
    std::optional<Number> const shrink = shrink_between(chronicle, deeds, distances, choice);
    // The heavier and the nearer, the sooner it is told.
    struct Candidate {
        ToldStep told;
        std::int64_t merit{0};
    };
    std::vector<Candidate> candidates;
    std::set<Habit> known;  // Of these only the last is told early.
    bool any_proof = false;
    for (Number number = chronicle.effect(); number-- > 0;) {
        Step const& step = chronicle.steps()[number];
        Need const need = need_of(step, tried);
        if (!distances[number] && need != Need::needed)
            continue;
        bool const is_deed = step.process.empty();
        Candidate candidate{{number, choice.choose(step.notes, is_deed)}, 0};
        // What is watched has led there, whatever it is about.
        bool const is_watched = step.event == chronicle.question().watched;
        if (candidate.told.notes.empty() && is_watched)
            candidate.told.notes = step.notes;
        if (candidate.told.notes.empty() && !is_deed && !is_watched)
            continue;
        // That it ended is no cause, unless all that was done led through it.
        candidate.told.inevitable = (need == Need::needed && !step.ended_step) ||
                                    (need != Need::needless && inevitable.count(number) != 0);
        bool const shows_it = step.proof && !std::exchange(any_proof, true);
        std::optional<Habit> const habit = habit_of(step, candidate.told.notes);
        bool const is_again = habit && !known.insert(*habit).second && number != shrink;
        candidate.merit = 4 * static_cast<std::int64_t>(step.weight) +
                          (step.proof || number == shrink ? 16 : 0) +
                          (need == Need::needed && !step.ended_step ? 20
                           : candidate.told.inevitable              ? 8
                                                                    : 0) +
                          (shows_it ? 100 : 0) -
                          (number < begin || need == Need::needless || is_again ? again : 0) -
                          static_cast<std::int64_t>(distances[number].value_or(0));
        candidate.told.aside = candidate.merit < least_merit;
        candidates.push_back(std::move(candidate));
    }
    // Of several who lose the same it is enough to tell of the first.
    std::set<sim::Gist> lost;
    for (auto candidate = candidates.rbegin(); candidate != candidates.rend(); ++candidate) {
        Step const& step = chronicle.steps()[candidate->told.step];
        if (step.weight == Weight::turn && !candidate->told.notes.empty() &&
            candidate->told.notes.back().gist &&
            !lost.insert(candidate->told.notes.back().gist).second)
            candidate->merit -= again;
    }
    std::stable_sort(candidates.begin(), candidates.end(),
                     [](Candidate const& a, Candidate const& b) {
                         return std::pair(a.merit, a.told.step) > std::pair(b.merit, b.told.step);
                     });
    std::vector<ToldStep> told;
    for (Candidate& candidate : candidates) {
        candidate.told.rank = told.size();
        told.push_back(std::move(candidate.told));
    }
    std::sort(told.begin(), told.end(),
              [](ToldStep const& a, ToldStep const& b) { return a.step < b.step; });
    return told;
}

std::vector<Saying> about_it(Chronicle const& chronicle, std::vector<Saying> const& notes)
{
    return Choice(chronicle).choose(notes, false);
}

std::set<std::uint32_t> timeline_behind(Chronicle const& chronicle)
{
    std::set<std::uint32_t> steps;
    for (Number const number :
         deeds_in(chronicle, chronicle.graph().distances_to(chronicle.effect()), {}))
        if (std::optional<std::uint32_t> const step = chronicle.steps()[number].timeline_step)
            steps.insert(*step);
    return steps;
}

}  // namespace odradek::kafka::explain
