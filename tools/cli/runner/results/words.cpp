#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/words.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

std::vector<BrokenLaw> broken_laws(std::vector<RunRecord const*> const& runs)
{
    std::vector<BrokenLaw> laws;
    for (RunRecord const* run : runs)
        for (kafka::Finding const& violation :
             from_source(run->result.findings, kafka::Finding::Source::violation)) {
            auto const known = std::find_if(laws.begin(), laws.end(), [&](BrokenLaw const& law) {
                return law.name == violation.name;
            });
            if (known == laws.end())
                laws.push_back({violation.name, violation.count, violation.unit});
            else
                known->count += violation.count;
        }
    return laws;
}

std::string violations_text(std::vector<RunRecord const*> const& runs)
{
    std::string text;
    for (BrokenLaw const& law : broken_laws(runs))
        text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", law.name,
                            counted(law.count, law.unit));
    return text;
}

static Outcome shown_outcome(RunRecord const& run)
{
    return run.divergence.empty() ? run.outcome : Outcome::broken;
}

std::string word(RunRecord const& run, Paint const& paint)
{
    return run.divergence.empty() && has_harm(run) ? paint.warning("harm")
                                                   : word(shown_outcome(run), paint);
}

std::string word(Outcome outcome, Paint const& paint)
{
    switch (outcome) {
    case Outcome::held:
        return paint.good("ok");
    case Outcome::expected:
        return paint.good("expected");
    case Outcome::violated:
        return paint.bad("VIOLATED");
    case Outcome::inconclusive:
        return paint.warning("inconclusive");
    case Outcome::broken:
        return paint.bad("ERROR");
    case Outcome::interrupted:
        return paint.warning("interrupted");
    }
    return "?";
}

std::string remark(RunRecord const& run)
{
    std::string text = violations_text({&run});
    auto const add = [&](std::string const& more) { text += (text.empty() ? "" : "; ") + more; };
    for (kafka::Finding const& entry : run.result.findings) {
        using From = kafka::Finding::Source;
        if (entry.source == From::requirement && entry.is_met())
            add(fmt::format("required: {}", entry.what));
        else if (entry.source == From::sometimes && !entry.is_met())
            add(fmt::format("not reached: {}", entry.name));
        else if (entry.is_unmet())
            add(fmt::format("{}: {}", entry.name, entry.what));
    }
    if (!run.result.inconclusive_because.empty())
        add(run.result.inconclusive_because);
    if (std::string const untried = deciding_notices(run.result); !untried.empty())
        add(untried);
    if (run.outcome == Outcome::broken)
        add(run.error.substr(0, run.error.find('\n')));
    return text;
}

std::string outcome_counts(std::vector<RunRecord const*> const& runs, std::uint64_t planned,
                           Paint const& paint)
{
    std::string text;
    for (Outcome const outcome : {Outcome::held, Outcome::expected, Outcome::violated,
                                  Outcome::inconclusive, Outcome::broken, Outcome::interrupted}) {
        auto const count = std::count_if(runs.begin(), runs.end(), [&](RunRecord const* run) {
            return shown_outcome(*run) == outcome && !(outcome == Outcome::held && has_harm(*run));
        });
        if (count != 0)
            text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, word(outcome, paint));
        if (auto const harmed = std::ranges::count_if(runs, [&](RunRecord const* run) {
                return shown_outcome(*run) == outcome && has_harm(*run);
            }))
            text += fmt::format("{}{} with {}", text.empty() ? "" : ", ", harmed,
                                paint.warning("harm"));
    }
    if (planned > runs.size())
        text += fmt::format("{}{} not run", text.empty() ? "" : ", ", planned - runs.size());
    return text;
}

std::string outcomes_text(std::vector<RunRecord const*> const& runs, std::uint64_t planned,
                          Paint const& paint)
{
    std::string const violations = violations_text(runs);
    return outcome_counts(runs, planned, paint) + (violations.empty() ? "" : "  " + violations);
}

char const* unmet_text(kafka::Finding const& expectation)
{
    switch (expectation.source) {
    case kafka::Finding::Source::requirement:
        return " is required but did not occur";
    case kafka::Finding::Source::allowance:
        return " occurred more often than allowed";
    default:
        return " is not met";
    }
}

std::string explanation(RunRecord const& run, std::string const& whose, Paint const& paint)
{
    std::string text;
    std::set<std::string> described;
    for (kafka::Finding const& violation :
         from_source(run.result.findings, kafka::Finding::Source::violation)) {
        bool const expected = violation.is_allowed();
        std::string const partition = violation.partition.empty() ? "" : ", " + violation.partition;
        // A proof has its moments, and what is judged in the end has none.
        std::string const when = violation.because.empty() && violation.time < run.result.end
                                     ? ", at " + to_string(violation.time)
                                     : std::string{};
        text += fmt::format("  {}{}{}{}{}{}\n    {}\n", whose,
                            expected ? violation.name : paint.bad(violation.name), partition,
                            extent_text(violation.count, violation.unit), when,
                            expected ? " (expected)" : "", sim::one_line(violation.what));
        for (std::string const& fact : violation.because)
            text += fmt::format("      {}\n", sim::one_line(fact));
        if (auto const* const found = violation.attribution.get())
            text +=
                cause_lines(*found, expected,
                            !described.insert(found->cause.name + found->cause.evidence).second);
    }
    for (kafka::Finding const& expectation :
         std::views::filter(run.result.findings, &kafka::Finding::is_expect_entry)) {
        auto const* const found = expectation.attribution.get();
        if (expectation.is_unmet())
            text += fmt::format("  {}{}{}: {}\n", whose, paint.bad(sim::one_line(expectation.name)),
                                unmet_text(expectation), sim::one_line(expectation.what));
        if (found != nullptr && found->accepted)
            text += fmt::format("  {}{}: {}\n", whose, expectation.name,
                                sim::one_line(expectation.what));
        else if (found != nullptr)
            text += fmt::format("    cause: {}\n", cause_title(*found));
    }
    for (kafka::Finding const& finding :
         from_source(run.result.findings, kafka::Finding::Source::balance))
        if (kafka::fails_run(finding))
            text += fmt::format("  {}{}: {}\n", whose, paint.bad(finding.name),
                                sim::one_line(finding.sentence()));
    text += internal_failure_text(run, whose, paint);
    return text.empty() ? text : text + "\n";
}

std::string internal_failure_text(RunRecord const& run, std::string const& whose,
                                  Paint const& paint)
{
    std::string text;
    if (run.outcome == Outcome::broken)
        text += run.error == too_little_memory
                    ? fmt::format("  {}{}\n", whose, paint.bad(run.error))
                    : fmt::format("  {}{}: {}\n", whose, paint.bad("internal error"), run.error);
    if (!run.divergence.empty())
        text += fmt::format("  {}{}: {}", whose, paint.bad("not deterministic"), run.divergence);
    return text;
}

}  // namespace odradek::cli
