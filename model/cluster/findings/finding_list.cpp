#include "model/cluster/findings/finding_list.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace odradek::kafka {

namespace {

constexpr char const* unfinished_run_name = "run-unfinished";

int position_in_list(Finding const& finding)
{
    if (finding.is_violation())
        return 0;
    if (finding.is_expect_entry())
        return 1;
    if (finding.is_measured())
        return 2;
    if (finding.is_notice())
        return finding.is_doubt() ? 3 : 4;
    return 5;
}

Finding doubt_of_unreached(Finding const& missed, std::size_t runs)
{
    bool const is_condition = missed.source == Finding::Source::sometimes;
    bool const is_property = missed.name == "nothing-checked";
    std::string const problem =
        is_property ? missed.what + (runs == 1 ? "" : fmt::format(" in {} runs", runs))
        : !is_condition
            ? missed.what + (runs == 1 ? "" : fmt::format(" (no effect in {} runs)", runs))
        : runs == 1
            ? "this `sometimes` condition was not reached"
            : fmt::format("this `sometimes` condition was not reached in any of the {} runs", runs);
    char const* const remedy =
        is_condition  ? R"(correct it, run more seeds, or add "optional": true)"
        : is_property ? "correct its \"when\", add a step that causes it, or run more seeds"
        : missed.step
            ? R"(correct its trigger or target, run more seeds, or add "optional": true)"
            : "shorten the intervals of its faults, widen its window or budget, or remove it";
    std::string const label = is_condition             ? missed.name
                              : is_property            ? "property " + missed.about()
                              : !missed.step           ? "chaos"
                              : missed.about().empty() ? fmt::format("step {}", *missed.step)
                                                       : "step " + missed.about();
    return Finding::doubt(
        "not-reached", label,
        fmt::format("{}{}; {}", missed.place.empty() ? "" : missed.place + ": ", problem, remedy));
}

}  // namespace

void add_violations(std::vector<check::Violation> const& violations, Names const& names,
                    RunResult& result)
{
    for (check::Violation const& violation : violations)
        result.findings.push_back(Finding::of_violation(violation, names));
}

bool fails_run(Finding const& finding)
{
    return finding.acceptance == Acceptance::none &&
           (finding.is_violation() || finding.is_unmet() ||
            row_of(finding.kind).run == Fails::always);
}

bool is_inconclusive(Finding const& finding) { return finding.is_doubt() && !finding.is_allowed(); }

void decide_verdict(RunResult& result)
{
    Findings& findings = result.findings;
    std::erase_if(findings, [](Finding const& finding) {
        return finding.source == Finding::Source::simulator && finding.name == unfinished_run_name;
    });
    if (!result.inconclusive_because.empty())
        findings.emplace_back(FindingKind::inconclusive, Finding::Source::simulator,
                              unfinished_run_name, result.inconclusive_because);
    for (Finding& finding : findings)
        if (!finding.is_violation())
            finding.time = result.end;
    std::ranges::stable_sort(findings, {}, position_in_list);
    if (std::ranges::any_of(findings, fails_run))
        result.verdict = RunResult::Verdict::violated;
    else if (std::ranges::any_of(findings, is_inconclusive))
        result.verdict = RunResult::Verdict::inconclusive;
    else
        result.verdict = RunResult::Verdict::held;
}

void leave_unfinished(RunResult& result, std::string reason)
{
    result.inconclusive_because = std::move(reason);
    decide_verdict(result);
}

bool misses_too(Findings const& run, Finding const& missed)
{
    return std::ranges::any_of(run, [&](Finding const& other) {
        return other.kind == FindingKind::unreached && other.source == missed.source &&
               other.step == missed.step &&
               (other.is_notice() ? other.about() == missed.about() : other.name == missed.name);
    });
}

Findings never_reached(std::span<Findings const* const> runs)
{
    // A run that ended early reports no steps, so it shows nothing either way.
    std::vector<Findings const*> finished(runs.begin(), runs.end());
    std::erase_if(finished, [](Findings const* run) {
        return find_named(*run, Finding::Source::simulator, unfinished_run_name) != nullptr;
    });
    Findings doubts;
    if (finished.empty())
        return doubts;
    for (Finding const& missed : *finished.front())
        if (missed.kind == FindingKind::unreached && !missed.is_allowed() &&
            std::ranges::all_of(finished,
                                [&](Findings const* run) { return misses_too(*run, missed); }))
            doubts.push_back(doubt_of_unreached(missed, finished.size()));
    return doubts;
}

}  // namespace odradek::kafka
