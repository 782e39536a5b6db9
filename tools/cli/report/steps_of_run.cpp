#include "tools/cli/report/steps_of_run.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "model/base/words/gists.h"
#include "model/base/words/matter.h"
#include "tools/cli/report/explanation/decisive_times.h"
#include "tools/cli/report/explanation/question.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::report {

namespace {

using kafka::explain::CausalGraph;
using kafka::explain::Chronicle;
using kafka::explain::Question;
using kafka::explain::Weight;
using Number = CausalGraph::Step;

// Keeps the page usable. The least important steps are dropped first.
constexpr std::size_t max_report_steps = 4000;
// The limit on steps per finding. The most important and nearest are kept.
constexpr std::size_t max_causal_steps = 16;
constexpr std::size_t max_report_findings = 40;

// Selects the steps to show, and traces their causes through the hidden steps.
class Selection {
public:
    Selection(Chronicle const& chronicle, std::set<Number> const& needed)
        : places_(chronicle.steps().size())
    {
        std::uint8_t min_weight = 0;
        while (count(chronicle, needed, min_weight) > max_report_steps && min_weight < 3)
            ++min_weight;
        for (Number number = 0; number < chronicle.effect(); ++number)
            if (is_shown(chronicle, needed, number, min_weight)) {
                places_[number] = shown_.size();
                shown_.push_back(number);
            }
    }

    std::vector<Number> const& shown() const { return shown_; }
    std::optional<Place> place_of(Number number) const { return places_[number]; }

    // The latest causes of each shown step, by its index.
    std::vector<std::vector<Place>> causes(CausalGraph const& graph) const
    {
        constexpr std::size_t max_causes = 6;
        // A hidden step, such as a large metadata commit, passes on only its latest causes.
        // Otherwise, every step would depend on all earlier ones.
        constexpr std::size_t max_hidden_causes = 2;
        std::vector<std::vector<Place>> causes_by_step(places_.size());
        auto const keep_latest = [&](Number effect) {
            std::vector<Place>& causes = causes_by_step[effect];
            std::sort(causes.begin(), causes.end());
            causes.erase(std::unique(causes.begin(), causes.end()), causes.end());
            std::size_t const limit = places_[effect] ? max_causes : max_hidden_causes;
            if (causes.size() > limit)
                causes.erase(causes.begin(), causes.end() - static_cast<std::ptrdiff_t>(limit));
        };
        std::vector<CausalGraph::Edge> const& edges = graph.edges();
        for (std::size_t i = 0; i < edges.size(); ++i) {
            auto const& [cause, effect] = edges[i];
            if (places_[cause])
                causes_by_step[effect].push_back(*places_[cause]);
            else
                causes_by_step[effect].insert(causes_by_step[effect].end(),
                                              causes_by_step[cause].begin(),
                                              causes_by_step[cause].end());
            if (i + 1 == edges.size() || edges[i + 1].effect != effect)
                keep_latest(effect);
        }
        std::vector<std::vector<Place>> shown_causes;
        for (Number const number : shown_)
            shown_causes.push_back(std::move(causes_by_step[number]));
        return shown_causes;
    }

private:
    static bool is_shown(Chronicle const& chronicle, std::set<Number> const& needed, Number number,
                         std::uint8_t min_weight)
    {
        kafka::explain::Step const& step = chronicle.steps()[number];
        bool const only_notes_lateness = step.sent && step.notes.size() == 1;
        return needed.contains(number) || (weight_of(step) >= min_weight && !only_notes_lateness &&
                                           (!step.notes.empty() || step.process.empty()));
    }
    static std::size_t count(Chronicle const& chronicle, std::set<Number> const& needed,
                             std::uint8_t min_weight)
    {
        std::size_t shown = 0;
        for (Number number = 0; number < chronicle.effect(); ++number)
            shown += is_shown(chronicle, needed, number, min_weight);
        return shown;
    }

    std::vector<std::optional<Place>> places_;
    std::vector<Number> shown_;
};

// The steps that are evidence of the failure, and their most important and nearest causes.
std::vector<Number> causal_steps_of(Chronicle const& chronicle, kafka::Finding const& failure)
{
    std::vector<std::optional<std::uint32_t>> distances(chronicle.graph().size());
    std::vector<Number> steps;
    for (Number number = 0; number < chronicle.effect(); ++number) {
        std::uint64_t const event = chronicle.steps()[number].event;
        if (!std::ranges::contains(failure.events, event) &&
            (!failure.decisive || failure.decisive->event != event))
            continue;
        steps.push_back(number);
        std::vector<std::optional<std::uint32_t>> const to_this =
            chronicle.graph().distances_to(number);
        for (std::size_t i = 0; i < to_this.size(); ++i)
            if (to_this[i])
                distances[i] = std::min(distances[i].value_or(UINT32_MAX), *to_this[i]);
    }
    std::vector<std::pair<std::int64_t, Number>> candidates;
    for (Number number = 0; number < chronicle.effect(); ++number) {
        kafka::explain::Step const& step = chronicle.steps()[number];
        if (!distances[number] || *distances[number] == 0 || weight_of(step) == 0 ||
            (step.notes.empty() && !step.process.empty()))
            continue;
        candidates.emplace_back(
            4 * static_cast<std::int64_t>(step.weight) - std::int64_t{*distances[number]}, number);
    }
    std::sort(candidates.rbegin(), candidates.rend());
    for (auto const& [score, number] : candidates)
        if (steps.size() < max_causal_steps)
            steps.push_back(number);
    std::sort(steps.begin(), steps.end());
    return steps;
}

std::string invariant_description(cli::RunRecord const& record, std::string const& invariant)
{
    for (sim::Property const& property : record.result.properties)
        if (property.name == invariant)
            return std::string(property.law);
    return {};
}

RecordedFinding finding_of(kafka::Finding const& failure, cli::RunRecord const& record)
{
    RecordedFinding finding;
    finding.law = failure.name;
    finding.about = failure.partition.empty() ? failure.unreached_in : failure.partition;
    finding.promise = invariant_description(record, failure.name);
    finding.text = failure.what;
    if (failure.attribution)
        finding.text += ". " + cli::cause_sentences(*failure.attribution, failure.is_allowed());
    finding.because = failure.because;
    finding.count = failure.count;
    finding.unit = failure.unit;
    finding.expected = failure.is_allowed();
    finding.at = failure.decisive_time();
    finding.times = cli::evidence_times(failure);
    return finding;
}

// The index of the note that summarizes a step: the last one that is unique in kind, unlike, for
// example, one of a hundred leader elections.
std::size_t main_note_index(std::vector<kafka::explain::Saying> const& notes)
{
    if (notes.size() < 2)
        return 0;
    std::map<decltype(kafka::explain::Saying::gist), std::size_t> counts;
    for (kafka::explain::Saying const& note : notes)
        ++counts[note.gist];
    for (std::size_t i = notes.size(); i-- > 0;)
        if (counts[notes[i].gist] == 1)
            return i;
    return 0;
}

// Truncates a long text, such as a list of a thousand partitions.
std::string truncated_text(std::string text)
{
    constexpr std::size_t limit = 400;
    if (text.size() <= limit)
        return text;
    std::size_t end = text.rfind(' ', limit);
    if (end == std::string::npos)
        end = kafka::utf8_until(std::string_view(text).substr(0, limit));
    return text.substr(0, end) + " ...";
}

bool has_lane(sim::Subject const& about)
{
    auto const kind = static_cast<kafka::Matter::Kind>(about.kind);
    return !about.name.empty() &&
           (kind == kafka::Matter::Kind::partition || kind == kafka::Matter::Kind::group ||
            kind == kafka::Matter::Kind::transaction);
}

RecordedStep recorded(kafka::explain::Step const& step, ProcessesOverTime const& processes)
{
    // A broker may emit a note for each of thousands of partitions.
    constexpr std::size_t max_notes = 20;
    RecordedStep recorded;
    recorded.at = step.time;
    recorded.event = step.event;
    recorded.process = processes.place_of(step.process);
    recorded.weight = weight_of(step);
    std::size_t const main_note = main_note_index(step.notes);
    bool const is_action = step.process.empty();
    recorded.what =
        truncated_text(is_action || step.notes.empty() ? step.what : step.notes[main_note].words);
    if (!is_action)
        recorded.input = step.what;
    for (std::size_t i = 0; i < step.notes.size(); ++i) {
        if ((is_action || i != main_note) && recorded.notes.size() < max_notes)
            recorded.notes.push_back(truncated_text(step.notes[i].words));
        for (sim::Subject const& about : step.notes[i].about)
            if (has_lane(about) && recorded.about.size() < max_notes &&
                std::find(recorded.about.begin(), recorded.about.end(), about.name) ==
                    recorded.about.end())
                recorded.about.push_back(about.name);
    }
    if (std::size_t const shown = recorded.notes.size() + (is_action ? 0 : 1);
        shown < step.notes.size())
        recorded.notes.push_back(fmt::format("and {} more", step.notes.size() - shown));
    return recorded;
}

// Whether `effect` commits a change of a partition that its direct cause has decided.
bool commits_decision(kafka::explain::Step const& effect, kafka::explain::Step const& cause,
                      PartitionCommits const& commits)
{
    auto const is_changed_by = [&](kafka::explain::Step const& step, std::string const& name) {
        auto const commit = commits.find(step.event);
        return commit != commits.end() && commit->second.partitions.contains(name);
    };
    if (effect.process != cause.process || !commits.contains(effect.event))
        return false;
    return std::ranges::any_of(cause.notes, [&](kafka::explain::Saying const& note) {
        return std::ranges::any_of(note.about, [&](sim::Subject const& about) {
            return is_changed_by(effect, about.name) && !is_changed_by(cause, about.name);
        });
    });
}

// Maps each event in `found_out` to a step, preferring a step with notes.
std::map<std::uint64_t, Number> steps_of_events(Chronicle const& chronicle,
                                                std::vector<FoundOut> const& found_out)
{
    std::set<std::uint64_t> events;
    for (FoundOut const& found : found_out)
        for (FoundOut::CausalEvent const& cause : found.events)
            events.insert(cause.event);
    std::map<std::uint64_t, Number> steps;
    for (Number number = 0; number < chronicle.effect(); ++number) {
        kafka::explain::Step const& step = chronicle.steps()[number];
        if (!events.contains(step.event))
            continue;
        auto const [known, is_new] = steps.try_emplace(step.event, number);
        if (!is_new && chronicle.steps()[known->second].notes.empty())
            known->second = number;
    }
    return steps;
}

// Returns the finding that `found` explains, and adds one if necessary.
RecordedFinding& finding_about(FoundOut const& found, std::vector<RecordedFinding>& findings)
{
    auto const known =
        std::find_if(findings.begin(), findings.end(), [&](RecordedFinding const& entry) {
            return entry.law == found.law && entry.about == found.about;
        });
    if (known != findings.end())
        return *known;
    RecordedFinding finding;
    finding.law = found.law;
    finding.about = found.about;
    finding.text = found.text;
    finding.at = found.at;
    finding.expected = true;
    return *findings.insert(findings.begin(), std::move(finding));
}

}  // namespace

std::uint8_t weight_of(kafka::explain::Step const& step)
{
    if (std::ranges::any_of(step.notes, kafka::words::is_failed_call,
                            &kafka::explain::Saying::gist))
        return 3;
    // A late message can be an important cause, but on a bad network every message is late.
    bool const is_only_late = step.sent && step.weight == Weight::decision;
    switch (is_only_late ? step.if_in_time : step.weight) {
    case Weight::routine:
    case Weight::minor:
        return 0;
    case Weight::change:
        return 1;
    case Weight::decision:
        return 2;
    case Weight::turn:
    case Weight::deed:
        return 3;
    }
    return 0;
}

Question question_about(kafka::Findings const& failures)
{
    Question question;
    question.to_the_end = true;
    for (kafka::Finding const& failure : failures) {
        if (!failure.partition.empty())
            question.about.insert(
                kafka::subject(kafka::Matter::Kind::partition, failure.partition));
        cli::add_proof(failure, question);
    }
    return question;
}

void add_steps(Chronicle const& chronicle, kafka::Findings const& failures,
               cli::RunRecord const& record, PartitionCommits const& commits,
               std::vector<FoundOut> const& found_out, ProcessesOverTime const& processes,
               RecordedRun& run)
{
    std::vector<std::vector<Number>> causes_by_failure;
    std::set<Number> needed;
    for (kafka::Finding const& failure : failures) {
        if (causes_by_failure.size() == max_report_findings)
            break;
        causes_by_failure.push_back(causal_steps_of(chronicle, failure));
        needed.insert(causes_by_failure.back().begin(), causes_by_failure.back().end());
    }
    std::map<std::uint64_t, Number> const by_event = steps_of_events(chronicle, found_out);
    for (auto const& [event, number] : by_event)
        needed.insert(number);
    Selection const selection(chronicle, needed);
    std::vector<std::vector<Place>> causes = selection.causes(chronicle.graph());
    for (Number const number : selection.shown()) {
        run.steps.push_back(recorded(chronicle.steps()[number], processes));
        run.steps.back().causes = std::move(causes[run.steps.size() - 1]);
        if (auto const commit = commits.find(run.steps.back().event);
            commit != commits.end() && commit->second.has_election)
            run.steps.back().weight = 3;
    }
    for (auto const& [cause, effect] : chronicle.graph().edges())
        if (std::optional<Place> const place = selection.place_of(cause);
            place && !run.steps[*place].committed &&
            commits_decision(chronicle.steps()[effect], chronicle.steps()[cause], commits))
            run.steps[*place].committed = chronicle.steps()[effect].time;
    for (std::size_t i = 0; i < causes_by_failure.size(); ++i) {
        RecordedFinding finding = finding_of(failures[i], record);
        for (Number const number : causes_by_failure[i])
            finding.steps.push_back(*selection.place_of(number));
        run.findings.push_back(std::move(finding));
    }
    for (FoundOut const& found : found_out) {
        RecordedFinding& finding = finding_about(found, run.findings);
        finding.steps.clear();
        for (FoundOut::CausalEvent const& cause : found.events) {
            auto const number = by_event.find(cause.event);
            if (number == by_event.end())
                continue;
            Place const place = *selection.place_of(number->second);
            finding.steps.push_back(place);
            if (cause.needed)
                finding.needed.push_back(place);
            if (cause.turn)
                finding.turn = place;
        }
    }
}

}  // namespace odradek::report
