#include "tools/assess/verdict/decision.h"

#include <algorithm>

#include "tools/cli/runner/trials/interval.h"

namespace odradek::cli::assess {

namespace {

// The sizes of the samples are our choices, which weigh a sure answer against the CPU time.

// A control needs this many runs without a harm to show that it does not have it. The rate is then
// below 3.6 %, by interval_of().
constexpr unsigned runs_for_absence = 100;
// With fewer hits in the file, no interval can lie above the control's, so the control does not
// run.
constexpr unsigned min_compared_hits = 3;
// A control shares a harm if it has three quarters of the file's rate. Half suffices once the rate
// is well known: with this many hits, in the last sample, and for a race.
constexpr unsigned many_hits = 30;
constexpr std::uint64_t early_shared_percent = 75;
constexpr std::uint64_t shared_percent = 50;
// Beside a failure, the comparison is repeated with the remedies. One such comparison without a
// limit took 786 of the 1,242 runs of a table.
constexpr std::size_t max_brief_runs = 50;
// Only a large difference shows an exhausted resource, so few runs suffice.
constexpr std::size_t max_exhaustion_runs = 25;
// Our choice: a figure is excessive above this multiple of the control's worst. Twice the default
// session timeout then passes: it delays records by 20 s instead of 11 s.
constexpr std::int64_t excess_factor = 2;

enum class Match : std::uint8_t { as_often, ever };  // When the control shares a harm.

bool is_clearly_more(Recurrence const& found, Recurrence const& control)
{
    return control.runs != 0 &&
           interval_of(found.hits, found.runs).low > interval_of(control.hits, control.runs).high;
}

Status compare_race(Counts const& counts, Control control, Match match, Decision& decision)
{
    for (unsigned runs = decision.recurrence.runs; runs != 0 && runs <= max_compared_runs;
         runs *= 2) {
        Recurrence const own = decision.recurrence = counts.recurrence({}, runs);
        if (own.is_rare())
            return Status::rare;
        Recurrence const other = counts.recurrence(control, runs);
        decision.comparison = {own, other};
        if (match == Match::ever && other.hits != 0)
            return Status::shared;
        if (is_clearly_more(own, other) && (match == Match::as_often || runs >= runs_for_absence))
            return Status::fails;
        if (other.hits != 0 && std::uint64_t{100} * other.hits >= shared_percent * own.hits)
            return Status::shared;
    }
    return Status::undecided;
}

// Begins with the runs that had the harm, and then doubles a fair sample until the answer is clear.
Status compare_rows(Evidence const& evidence, Counts const& counts, Control control, Match match,
                    Decision& decision)
{
    // A loss fails as soon as the difference is clear: a later hit must not excuse it.
    bool const needs_absence = match == Match::ever && !evidence.is_loss;
    if (auto const same = counts.same_runs(control, match == Match::ever)) {
        decision.comparison = same;
        return Status::shared;
    }
    for (std::size_t scale = 1;; scale *= 2) {
        std::size_t const count = scale * 25 / 4;  // 6, 12, 25, 50, 100, 200, ...
        if (evidence.is_brief && count > max_brief_runs)
            return Status::undecided;
        bool const is_last = count >= evidence.max_runs;
        Recurrence const own = counts.recurrence({}, count);
        if (own.is_rare()) {
            decision.recurrence = own;
            return Status::rare;
        }
        if (own.hits < min_compared_hits && !is_last && !needs_absence)
            continue;
        Recurrence const other = counts.recurrence(control, count);
        decision.comparison = {own, other};
        if (match == Match::ever && other.hits != 0)
            return Status::shared;
        if (is_clearly_more(own, other) && (!needs_absence || count >= runs_for_absence || is_last))
            return Status::fails;
        std::uint64_t const percent =
            own.hits >= many_hits || is_last ? shared_percent : early_shared_percent;
        if (other.hits != 0 &&
            std::uint64_t{100} * other.hits * own.runs >= percent * own.hits * other.runs)
            return Status::shared;
        if (is_last || other.runs == 0)
            return Status::undecided;
    }
}

Status compare_with_controls(Evidence const& evidence, Counts const& counts, Decision& decision)
{
    for (Control const control : {Control::usual_settings, Control::default_tuning}) {
        if (!counts.differs(control))
            continue;
        // Any tuning makes Kafka's own flaws more or less frequent. It is to blame only for those
        // that do not occur without it.
        Match const match = control == Control::default_tuning && evidence.has_cause
                                ? Match::ever
                                : Match::as_often;
        Status const status = evidence.is_race
                                  ? compare_race(counts, control, match, decision)
                                  : compare_rows(evidence, counts, control, match, decision);
        // The default settings can meet the same bug after another fault. That excuses no loss.
        bool const is_excusable =
            match == Match::ever && !evidence.is_loss && status != Status::rare;
        if (status != Status::shared &&
            !(is_excusable && counts.has_cause_after_one_fault(control)))
            return status;
    }
    // A control that lacks one of the usual settings excuses nothing.
    return counts.has_all_usual_settings() ? Status::shared : Status::undecided;
}

bool needs_exhaustion(Evidence evidence, Counts const& counts, Decision& decision)
{
    evidence.max_runs = std::min(evidence.max_runs, max_exhaustion_runs);
    Decision compared = decision;
    if (!counts.differs(Control::larger_hardware) ||
        compare_rows(evidence, counts, Control::larger_hardware, Match::as_often, compared) !=
            Status::fails)
        return false;
    decision.comparison = compared.comparison;
    return true;
}

}  // namespace

bool fails_by_itself(Evidence const& evidence)
{
    if (evidence.is_accepted)
        return false;
    if (evidence.is_unexplained)
        return !evidence.is_inconclusive;
    return evidence.is_inexcusable && !(evidence.is_race && evidence.recurrence.is_rare());
}

Decision decide(Evidence const& evidence, Counts const& counts)
{
    Decision decision{.recurrence = evidence.recurrence};
    decision.is_exhaustion = !evidence.is_accepted && needs_exhaustion(evidence, counts, decision);
    if (evidence.is_accepted)
        decision.status = Status::accepted;
    else if (decision.is_exhaustion || fails_by_itself(evidence))
        decision.status = Status::fails;
    else if (evidence.is_unexplained)
        decision.status = Status::undecided;
    else if (evidence.is_race && evidence.recurrence.is_rare())
        decision.status = Status::rare;
    else if (evidence.is_beside_failure)
        decision.status = Status::deferred;
    else
        decision.status = compare_with_controls(evidence, counts, decision);
    return decision;
}

Decision decide_novelty(Evidence const& evidence, Counts const& counts)
{
    Decision decision{.recurrence = evidence.recurrence};
    decision.status =
        evidence.is_race
            ? compare_race(counts, Control::reference, Match::ever, decision)
            : compare_rows(evidence, counts, Control::reference, Match::ever, decision);
    return decision;
}

std::int64_t excess_limit(std::int64_t worst_of_control, std::int64_t floor)
{
    return std::max(excess_factor * worst_of_control, floor);
}

std::optional<Decision> decide_excess(Evidence const& evidence, Counts const& counts)
{
    Decision decision{.recurrence = evidence.recurrence};
    Status const status =
        compare_rows(evidence, counts, Control::default_tuning, Match::as_often, decision);
    // An excess that could not fail leaves no doubt about the verdict.
    if (status != Status::fails && (status != Status::undecided || evidence.is_tolerable))
        return std::nullopt;
    decision.status = evidence.is_accepted    ? Status::accepted
                      : evidence.is_tolerable ? Status::tuning
                                              : status;
    return decision;
}

}  // namespace odradek::cli::assess
