#include "tools/sweep/test_text.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/core.h>

#include "sim/trace/one_line.h"
#include "tools/run/words.h"
#include "tools/sweep/test_details.h"
#include "tools/text/counted.h"
#include "tools/text/values.h"

namespace odradek::cli {

namespace {

struct TestProblem {
    std::string name;
    std::string message;
    std::vector<std::string> evidence{};
};

// The most important first. Empty if the run has passed.
std::vector<TestProblem> test_problems(RunRecord const& run)
{
    kafka::RunResult const& result = run.result;
    std::vector<TestProblem> problems;
    if (run.outcome == Outcome::broken)
        problems.push_back({"internal error", run.error});
    for (std::size_t i = 0; i < result.violations.size(); ++i)
        if (auto const& violation = result.violations[i]; !result.expected[i])
            problems.push_back({violation.name, violation.what, violation.because});
    for (kafka::ExpectationResult const& each : result.expectations)
        if (!each.held && each.kind != kafka::ExpectationResult::Kind::sometimes)
            problems.push_back({each.name, fmt::format("{}{}: {}", each.name, unmet_text(each.kind),
                                                       each.detail)});
    if (!run.divergence.empty())
        problems.push_back(
            {"not deterministic", run.divergence.substr(0, run.divergence.find('\n'))});
    if (run.outcome == Outcome::inconclusive)
        problems.push_back(
            {"inconclusive", result.inconclusive_because.empty() && !result.notices.empty()
                                 ? result.notices.front().what
                                 : remark(run)});
    if (!run.storage_failure.empty())
        problems.push_back({"files incomplete", run.storage_failure});
    return problems;
}

std::string rerun_phrase(TestDetails const& details)
{
    switch (details.repeat) {
    case TestDetails::Repeat::exact:
        return "repeated exactly";
    case TestDetails::Repeat::same_violation:
        return "failed again, but did not repeat exactly";
    case TestDetails::Repeat::different:
        return "did not repeat";
    case TestDetails::Repeat::not_rerun:
        break;
    }
    return "not rerun";
}

std::string test_evidence_lines(RunRecord const& run, bool verbose)
{
    std::string text;
    std::set<std::string> shown;
    for (TestProblem const& problem : test_problems(run)) {
        bool const is_headline = shown.empty();
        if (!shown.insert(problem.name).second && !verbose)
            continue;
        if (!is_headline)
            text +=
                sim::one_line(fmt::format("  also:    {} ({})", problem.message, problem.name)) +
                "\n";
        if (is_headline || verbose)
            for (std::string const& fact : problem.evidence)
                text += fmt::format("    {}\n", sim::one_line(fact));
    }
    TestDetails const& details = test_details(run);
    for (std::string const& cause : details.causes)
        text += fmt::format("  cause:   {}\n", sim::one_line(cause));
    if (!details.rerun_outcome.empty())
        text += fmt::format("  rerun:   {}\n", sim::one_line(details.rerun_outcome));
    return text;
}

std::string test_next_commands(RunRecord const& run, std::string const& repeat)
{
    TestDetails const& details = test_details(run);
    std::string text = fmt::format("  repeat:  {}\n", repeat);
    if (details.can_replay() && run.outcome == Outcome::violated)
        text += fmt::format("  explain: odradek explain {0}\n"
                            "  shrink:  odradek shrink {0} --allow-programs\n",
                            shell_word(details.folder));
    return text;
}

std::string flow_total_lines(std::vector<RunRecord const*> const& runs, std::string const& prefix)
{
    std::vector<TestDetails::FlowCount> totals;
    for (RunRecord const* run : runs) {
        auto const& flows = test_details(*run).flows;
        totals.resize(std::max(totals.size(), flows.size()));
        for (std::size_t i = 0; i < flows.size(); ++i)
            totals[i] = {flows[i].name, totals[i].inputs + flows[i].inputs,
                         totals[i].outputs + flows[i].outputs, totals[i].missing + flows[i].missing,
                         totals[i].duplicated + flows[i].duplicated};
    }
    std::string text;
    for (TestDetails::FlowCount const& total : totals)
        text += fmt::format("  {}flow \"{}\": {}, {}, {} missing, {} duplicated\n", prefix,
                            sim::one_line(total.name), counted(total.inputs, "input"),
                            counted(total.outputs, "output"), total.missing, total.duplicated);
    return text;
}

}  // namespace

std::string test_headline(RunRecord const& run)
{
    std::vector<TestProblem> const problems = test_problems(run);
    if (problems.empty())
        return remark(run);
    return sim::one_line(
        fmt::format("{} ({}{})", problems.front().message, problems.front().name,
                    has_failed(run) ? "; " + rerun_phrase(test_details(run)) : ""));
}

std::string test_log_lines(RunRecord const& run)
{
    std::string text;
    if (TestDetails const& details = test_details(run); !details.folder.empty())
        for (std::string const& log : details.logs)
            text += fmt::format("  log:     {}\n", shell_word(details.folder + "/" + log));
    return text;
}

std::string test_failures(CampaignResult const& result, bool verbose, Paint const& paint)
{
    constexpr std::size_t max_brief_lines = 20;
    Campaign const& campaign = *result.campaign;
    std::string failed;
    std::string inconclusive;
    std::string brief;
    std::size_t brief_count = 0;
    std::set<std::pair<std::size_t, std::string>> kinds;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part)
        for (RunRecord const* run : result.of_part(part)) {
            std::vector<TestProblem> const problems = test_problems(*run);
            if (problems.empty())
                continue;
            std::size_t const number = campaign.run_of(part, run->seed);
            std::string const title = campaign.parts().size() == 1
                                          ? fmt::format("seed {}", run->seed)
                                          : campaign.title(number);
            std::string const line =
                fmt::format("{}: {}\n", has_failed(*run) ? paint.bad(title) : paint.warning(title),
                            test_headline(*run));
            if (kinds.emplace(part, problems.front().name).second || verbose)
                (has_failed(*run) ? failed : inconclusive) +=
                    line + test_evidence_lines(*run, verbose) + test_log_lines(*run) +
                    test_next_commands(*run, campaign.command(number)) + "\n";
            else if (++brief_count <= max_brief_lines)
                brief += line;
        }
    if (brief_count > max_brief_lines)
        brief += fmt::format("{} not shown (-v lists every run)\n",
                             counted(brief_count - max_brief_lines, "more run"));
    return failed + inconclusive + brief + (brief.empty() ? "" : "\n");
}

std::string test_coverage(CampaignResult const& result)
{
    Campaign const& campaign = *result.campaign;
    std::string text;
    for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
        std::vector<RunRecord const*> const runs = result.of_part(part);
        if (runs.empty() || !runs.front()->test)
            continue;
        Variant const& variant = campaign.variant_of(campaign.parts()[part]);
        std::string const prefix = campaign.parts().size() == 1 ? "" : title_of(variant) + ": ";
        text += flow_total_lines(runs, prefix);
        RunRecord const& first = *runs.front();
        if (first.test->has_check)
            text += fmt::format("  {}the verdict includes the --check command\n", prefix);
        else if (variant.scenario->application.flows.empty())
            text += fmt::format(
                "  {}only the programs' requests and exit codes were checked; to check their\n"
                "  results, declare application.flows in the scenario or pass --check\n",
                prefix);
        if (campaign.run_count() != 1)
            continue;
        if (test_problems(first).empty())
            text += test_log_lines(first);
        text +=
            fmt::format("  digest:  {}{}\n", sim::one_line(first.result.digest),
                        first.test->real_time ? " (in real time, only `replay` repeats it)" : "");
    }
    return text.empty() ? text : text + "\n";
}

}  // namespace odradek::cli
