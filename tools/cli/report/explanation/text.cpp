// An explanation as text: what went wrong, what led to it, who waits for whom, how probable it was.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/explanation/report.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

using kafka::explain::Odds;
using kafka::explain::RecordLife;
using kafka::explain::Saying;
using kafka::explain::Step;
using kafka::explain::ToldStep;
using kafka::explain::Wait;

// Lines; with the prompt and the command it is forty.
constexpr std::size_t screen = 38;

std::string percent(Odds const& odds)
{
    return fmt::format("{} %", odds.tried == 0 ? 0 : 100 * odds.came / odds.tried);
}

// "*>  40.013816 s  broker-3: truncate from 751 to 750", each sentence on lines of its own. Without
// `who` the first one names him.
std::string step_lines(sim::Instant time, std::string_view marks, std::string const& who,
                       std::vector<std::string> const& sentences)
{
    constexpr std::size_t margin = 17;
    std::string text = fmt::format("{:<2}{:>13}  ", marks, to_string(time));
    bool first = true;
    for (std::string const& sentence : sentences) {
        if (!first)
            text.append(margin, ' ');
        flow(text, margin, margin,
             sim::one_line(first && !who.empty() ? who + ": " + sentence : sentence));
        first = false;
    }
    return text;
}

// To a thousandth of its unit: "8.269 s".
// The waits of one record, in their order.
std::string record_waits_text(kafka::RecordDelay const& delay, std::string const& title)
{
    std::string text = paragraph("  ", 2,
                                 sim::one_line(fmt::format("{}. From {}, {} waited:", title,
                                                           to_string(delay.start), delay.record)));
    for (kafka::DelayPart const& part : delay.parts)
        text += paragraph(fmt::format("{:>15}", rounded_duration(part.time.ns)), 17,
                          sim::one_line(reason_text(part.reason)));
    return text;
}

class Text {
public:
    Text(ExplainReport const& report, bool full, Paint const& paint)
        : report_(report), full_(full), paint_(paint)
    {
    }

    // With so many steps of those that matter most.
    std::string with(std::size_t most) const
    {
        std::string text = headline();
        text += steps(most);
        text += waits(most);
        if (report_.course && report_.course->slowest)
            text +=
                "\n" + record_waits_text(*report_.course->slowest,
                                         "The slowest write took " +
                                             rounded_duration(report_.course->slowest->total().ns));
        text += likelihood();
        return text + others();
    }
    std::string fitting() const
    {
        std::size_t most =
            full_ ? report_.steps.size() : std::min<std::size_t>(report_.steps.size(), 10);
        std::string text = with(most);
        while (!full_ && most > 3 &&
               static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) > screen)
            text = with(--most);
        return text;
    }
    // The cause is in the plugin, and the violation's text has it.
    std::string of_storage_backend() const
    {
        return headline() +
               fmt::format("to find the fewest calls that fail:\n  {}\n", report_.shrink_command) +
               others();
    }
    std::string with_program_trace() const
    {
        std::string text = headline();
        std::vector<std::string> const& evidence = report_.complaints[report_.chosen].because;
        for (std::string const& line : evidence)
            text += paragraph("    ", 6, sim::one_line(line));
        ProgramTrace const& trace = *report_.program_trace;
        text += id_trail(trace.trail);
        text +=
            fmt::format("{}the nearest faults (F), requests and program events, {} of {}{}:\n",
                        evidence.empty() ? "" : "\n", trace.entries.size(),
                        trace.entries.size() + trace.omitted,
                        !full_ && report_.served && trace.omitted != 0 ? " (more: --full)" : "");
        for (ProgramTrace::Entry const& entry : trace.entries)
            text += step_lines(entry.time, entry.kind == "fault" ? "F" : " ", entry.process,
                               {entry.text});
        if (report_.served)
            text += "\nthis invariant checks the programs, not the brokers\n";
        return text + server_incidents() + shrink_hint() + others();
    }

private:
    std::string id_trail(ProgramTrace::Trail const& trail) const
    {
        if (!trail.last_seen)
            return {};
        std::string text = fmt::format(
            "the calls, statements, records and lines that contain `{}`{}:\n", trail.id,
            trail.omitted == 0 ? "" : fmt::format(", without {} in the middle", trail.omitted));
        for (ProgramTrace::Entry const& entry : trail.entries)
            text += step_lines(entry.time, " ", entry.process, {entry.text});
        return text + fmt::format("it was last seen at {}, by {}\n\n",
                                  to_string(trail.last_seen->time), trail.last_seen->process);
    }

    std::string shrink_hint() const
    {
        return report_.shrink_command.empty()
                   ? ""
                   : fmt::format("to find the necessary faults:\n  {}\n", report_.shrink_command);
    }

    std::string headline() const
    {
        kafka::Finding const& complaint = report_.complaints[report_.chosen];
        std::string text = fmt::format("{}\n\n", paint_.strong(report_.title));
        // Where a proof has its moments, they are told; what is judged in the end has none.
        std::string const when = complaint.because.empty() && complaint.time < report_.end
                                     ? ", at " + to_string(complaint.time)
                                     : std::string{};
        text += fmt::format("  {}{}{}{}\n", paint_.bad(complaint.name),
                            complaint.partition.empty() ? "" : ", " + complaint.partition,
                            extent_text(complaint.count, complaint.unit), when);
        text += paragraph("    ", 4, complaint.what);
        if (auto const* const found = complaint.attribution.get())
            text += cause_lines(*found, complaint.is_allowed());
        return text + (report_.flaw ? flaw(*report_.flaw) : "") + "\n";
    }

    std::string server_incidents() const
    {
        constexpr std::size_t most = 3;
        std::string text;
        std::size_t count = 0;
        for (kafka::Finding const& notice : report_.notices)
            if (notice.name.starts_with("server-") && (count++ < most || full_))
                text += paragraph("incident:", 2, notice.what);
        return text;
    }

    static std::string flaw(FlawWords const& is)
    {
        std::string text = paragraph("  bug:", 4, is.name);
        if (!is.subject.empty())
            text += paragraph("   ", 4, is.subject);
        if (!is.flawed.empty())
            text += paragraph("    with the bug:", 6, is.flawed);
        if (!is.fixed.empty())
            text += paragraph("    with the fix:", 6, is.fixed);
        return text;
    }

    bool is_deed(OtherWithFix const& other) const
    {
        return other.step &&
               report_.chronicle->steps()[report_.steps[*other.step].step].process.empty();
    }

    // "with the fix: producer 0 sent sequence 600 again; it is at offset 600 already"
    std::string with_fix(OtherWithFix const& other) const
    {
        if (other.later)
            return fmt::format("with the fix: later, at {}", to_string(*other.later));
        if (other.instead.empty())
            return is_deed(other) ? "with the fix, this step does not have this effect"
                                  : "with the fix, this does not happen";
        constexpr std::size_t most = 2;
        std::string text = "with the fix" + (other.step ? "" : ", " + other.process) + ":";
        std::size_t const count = std::min(other.instead.size(), most);
        for (std::size_t i = 0; i < count; ++i)
            text += (i == 0 ? " " : "; ") + words_of(other.instead[i]);
        return text;
    }

    // Without the name of what it is about, where nothing else of its kind was asked about: then it
    // stands in the headline.
    std::string words_of(Saying const& said) const
    {
        std::set<sim::Subject> const& asked = report_.chronicle->question().about;
        auto const stands_alone = [&](sim::Subject const& one) {
            return asked.contains(one) &&
                   std::count_if(asked.begin(), asked.end(), [&](sim::Subject const& other) {
                       return other.kind == one.kind;
                   }) == 1;
        };
        bool const is_clear = !said.about.empty() && stands_alone(said.about.front());
        return is_clear ? said.words.substr(said.heading) : said.words;
    }

    // What a process did is mostly said last; what a deed did comes first.
    std::vector<std::string> sentences_of(ToldStep const& told) const
    {
        Step const& step = report_.chronicle->steps()[told.step];
        bool const is_deed = step.process.empty();
        std::size_t const most = full_ ? told.notes.size() : is_deed ? 1 : 2;
        std::size_t const count = std::min(told.notes.size(), most);
        std::size_t const first = is_deed ? 0 : told.notes.size() - count;
        std::vector<std::string> sentences;
        if (is_deed || count == 0 || full_)
            sentences.push_back(count == 0 && step.is_message ? "receives the " + step.what
                                                              : step.what);
        for (std::size_t i = first; i < first + count; ++i)
            sentences.push_back(words_of(told.notes[i]));
        return sentences;
    }

    std::string steps(std::size_t most) const
    {
        std::string text;
        bool any_needed = false;
        bool told_other = false;  // What there is with the fix only.
        std::vector<Step> const& all = report_.chronicle->steps();
        for (std::size_t i = 0; i < report_.steps.size(); ++i) {
            ToldStep const& told = report_.steps[i];
            bool const is_flaw = report_.other && report_.other->step == i;
            if (report_.other && !report_.other->step && !told_other &&
                report_.other->time <= all[told.step].time) {
                told_other = true;
                text += step_lines(report_.other->time, "!", "", {with_fix(*report_.other)});
            }
            if (report_.turn != i && !is_flaw && (told.rank >= most || (told.aside && !full_)))
                continue;
            Step const& step = all[told.step];
            bool const is_needed = told.inevitable && step.timeline_step.has_value();
            any_needed = any_needed || is_needed;
            std::vector<std::string> sentences = sentences_of(told);
            if (is_flaw)
                sentences.push_back(with_fix(*report_.other));
            text += step_lines(step.time,
                               fmt::format("{}{}",
                                           is_needed ? "*"
                                           : is_flaw ? "!"
                                                     : " ",
                                           report_.turn == i ? ">" : " "),
                               // A judge says himself who did it.
                               step.in_judges_words && !full_ ? "" : step.process, sentences);
        }
        if (report_.other && !report_.other->step && !told_other)
            text += step_lines(report_.other->time, "!", "", {with_fix(*report_.other)});
        if (!text.empty())
            text += "\n";
        if (any_needed)
            text +=
                "* necessary: the violation does not occur if any one of these steps is removed\n";
        if (report_.served)
            text += "necessary steps and bug fixes were not tested: recorded clients cannot react "
                    "to changes\n" +
                    shrink_hint();
        else if (report_.undecided)
            text += "the search budget was too small to determine which steps are necessary\n";
        std::string const incidents = server_incidents();
        text += incidents;
        if (report_.by_itself && incidents.empty())
            text += "the violation occurs without any fault or timeline step\n";
        if (report_.other)
            text += "! the bug takes effect: the run with the fix diverges here\n";
        if (report_.turn)
            text += report_.moments.empty()
                        ? "> point of no return: healing all faults after this step is too late\n"
                        : "> this step raised the probability of the violation most\n";
        return text;
    }

    std::string waits(std::size_t most) const
    {
        if (report_.waits.empty())
            return {};
        std::string text = "\nblocked at the end of the run (A -> B: A waits for B):\n";
        std::size_t const shown =
            full_ ? report_.waits.size() : std::min(report_.waits.size(), most);
        for (std::size_t i = 0; i < shown; ++i) {
            Wait const& wait = report_.waits[i];
            text +=
                paragraph(sim::one_line(fmt::format("  {}{}:", wait.who,
                                                    wait.whom.empty() ? "" : " -> " + wait.whom)),
                          4, wait.why);
        }
        if (shown < report_.waits.size())
            text += fmt::format("  and {} more (--full)\n", report_.waits.size() - shown);
        return text;
    }

    std::string likelihood() const
    {
        if (report_.moments.empty())
            return {};
        std::string text =
            "\n" + paragraph("probability of the violation:", 2,
                             fmt::format("out of {} random continuations from each point, with all "
                                         "faults healed and no further steps",
                                         report_.futures));
        for (ProbableMoment const& moment : report_.moments) {
            std::size_t const bar =
                moment.odds.tried == 0 ? 0 : 20 * std::size_t{moment.odds.came} / moment.odds.tried;
            text += fmt::format("{:>15}  {:>5}  {}\n", to_string(moment.at), percent(moment.odds),
                                std::string(bar, '#'));
        }
        return text;
    }

    std::string others() const
    {
        std::vector<std::string_view> names;
        for (kafka::Finding const& complaint : report_.complaints)
            if (complaint.name != report_.complaints[report_.chosen].name &&
                std::find(names.begin(), names.end(), complaint.name) == names.end())
                names.push_back(complaint.name);
        if (names.empty())
            return {};
        return "\n" + paragraph("other violations (select with --violation NAME):", 4,
                                fmt::format("{}", fmt::join(names, ", ")));
    }

    ExplainReport const& report_;
    bool full_;
    Paint const& paint_;
};

// How it began and how it ended; who copies and reads it meanwhile may be many.
std::string life_text(RecordLife const& life, bool full, Paint const& paint)
{
    constexpr std::size_t first = 18;
    constexpr std::size_t last = 6;
    std::size_t const count = life.events.size();
    std::string text = fmt::format("{}\n", paint.strong(life.name));
    for (std::size_t i = 0; i < count; ++i) {
        if (!full && i == first && count > first + last) {
            text += fmt::format("{:>17}{} more (--full)\n", "", count - first - last);
            i = count - last;
        }
        kafka::explain::LifeEvent const& event = life.events[i];
        std::vector<std::string> sentences{event.what};
        sentences.insert(sentences.end(), event.reasons.begin(), event.reasons.end());
        text += step_lines(event.time, " ", event.process, sentences);
    }
    return text + paragraph("  final state:", 4, life.end);
}

// What it came to, and the steps that matter most.
std::string course_text(Course const& course, std::size_t most)
{
    std::string text;
    for (std::string const& sentence : course.summary)
        text += paragraph("  -", 4, sim::one_line(sentence));
    text += "\n";
    std::size_t untold = 0;
    for (CourseStep const& step : course.steps)
        if (step.rank < most)
            text += step_lines(step.time, " ", step.process, {step.what});
        else
            ++untold;
    if (untold != 0)
        text += fmt::format("{:>17}{} (--full)\n", "", counted(untold, "more minor step"));
    if (!course.steps.empty())
        text += "\n";
    for (RepeatedInGroup const& group : course.repeated) {
        text += paragraph("  " + sim::one_line(group.group), 4,
                          fmt::format("reprocessed {}; these events led to the first one:",
                                      counted(group.records, "record")));
        for (kafka::explain::RepeatedWork::Fact const& fact : group.first.facts)
            text += step_lines(fact.time, " ", "", {fact.words});
        text += "\n";
    }
    if (course.longest)
        text += record_waits_text(*course.longest, course.longest_title) + "\n";
    return text;
}

std::string well_text(ExplainReport const& report, std::size_t most, Paint const& paint)
{
    bool const untried = std::ranges::any_of(report.notices, kafka::is_inconclusive);
    bool const has_incidents =
        (report.account && report.account->lost + report.account->unreadable != 0) ||
        std::any_of(report.notices.begin(), report.notices.end(), [](kafka::Finding const& one) {
            return one.name.starts_with("server-") || one.name == "client-errors" ||
                   one.name == "lost-work";
        });
    std::string text = fmt::format(
        "{}\n\n  {}\n", paint.strong(report.title),
        untried         ? "No violations, but part of the scenario was not tested:"
        : has_incidents ? "No checked invariant was violated, but there were incidents:"
        : report.served
            ? "No checked invariant was violated."
            : "No violations: all invariants, metric bounds and end-state expectations hold.");
    if (report.course)
        text += course_text(*report.course, most);
    bool const has_example =
        report.course && report.course->longest && !report.course->longest->partition.empty();
    text += fmt::format("  --record {:<14}  trace one record\n",
                        has_example ? sim::one_line(shell_word(report.course->longest->record))
                                    : "TOPIC-N@OFFSET");
    if (!report.served)
        text += "  odradek sweep FILE       search for a seed with a violation\n";
    return text +
           fmt::format("  {} --story\n{:27}show the run event by event\n", report.repeat, "");
}

// As many steps as a screen has room for, ten at most.
std::string fitting_well_text(ExplainReport const& report, bool full, Paint const& paint)
{
    std::size_t most = full ? std::string::npos : course_in_short;
    std::string text = well_text(report, most, paint);
    while (!full && most > 3 &&
           static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) > screen)
        text = well_text(report, --most, paint);
    return text;
}

}  // namespace

std::string explain_text(ExplainReport const& report, bool full, Paint const& paint)
{
    if (!report.lives.empty()) {
        std::string text = fmt::format("{}\n", paint.strong(report.title));
        for (RecordLife const& life : report.lives)
            text += "\n" + life_text(life, full, paint);
        return text;
    }
    if (report.program_trace)
        return Text(report, full, paint).with_program_trace();
    if (!report.chronicle && !report.shrink_command.empty())
        return Text(report, full, paint).of_storage_backend();
    if (!report.chronicle)
        return fitting_well_text(report, full, paint);
    return Text(report, full, paint).fitting();
}

}  // namespace odradek::cli
