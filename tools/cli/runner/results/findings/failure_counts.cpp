#include "tools/cli/runner/results/findings/failure_counts.h"

#include <algorithm>
#include <map>

#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

bool is_counted_failure(kafka::Finding const& finding)
{
    return kafka::fails_run(finding) || finding.source == kafka::Finding::Source::violation;
}

// An empty name stands for an unknown cause.
std::vector<std::string> failing_cause_names(kafka::Finding const& finding)
{
    std::vector<std::string> names;
    if (finding.attribution)
        for (kafka::explain::Cause const& cause : finding.attribution->causes())
            if (!cause.allowed)
                names.push_back(cause.name);
    if (names.empty())
        names.emplace_back();
    return names;
}

}  // namespace

std::vector<FailureCount> failures_by_cause(RunRecord const& run)
{
    std::vector<FailureCount> failures;
    for (kafka::Finding const& finding : findings_of(run))
        for (std::string const& cause : failing_cause_names(finding))
            if (kafka::fails_run(finding) &&
                std::ranges::none_of(failures, [&](FailureCount const& known) {
                    return known.name == finding.name && known.cause == cause;
                }))
                failures.push_back({finding.name, 1, &run, false, cause});
    return failures;
}

std::vector<FailureCount> count_failures(std::vector<RunRecord const*> const& runs)
{
    std::vector<FailureCount> counts;
    std::map<std::string, RunRecord const*> last_runs;
    for (RunRecord const* run : runs)
        for (kafka::Finding const& finding : findings_of(*run)) {
            if (!is_counted_failure(finding))
                continue;
            auto count = std::ranges::find(counts, finding.name, &FailureCount::name);
            if (count == counts.end())
                count = counts.insert(count, {finding.name, 0, run});
            count->runs += std::exchange(last_runs[finding.name], run) != run ? 1 : 0;
            if (count->expected && !finding.is_allowed()) {
                count->first = run;
                count->expected = false;
            }
        }
    return counts;
}

RunRecord isolate_failure(FailureCount const& failure)
{
    using Source = kafka::Finding::Source;
    RunRecord const& run = *failure.first;
    RunRecord only;
    only.variant = run.variant;
    only.seed = run.seed;
    for (kafka::Finding const& finding : findings_of(run)) {
        if (finding.name != failure.name || !is_counted_failure(finding))
            continue;
        if (finding.is_violation() &&
            (has_violation(only.result.findings) || finding.is_allowed() != failure.expected ||
             (failure.cause &&
              !std::ranges::contains(failing_cause_names(finding), *failure.cause))))
            continue;
        if (finding.source != Source::simulator) {
            only.result.findings.push_back(finding);
        } else if (finding.name == internal_error_name) {
            only.outcome = run.outcome;
            only.error = run.error;
        } else {
            only.divergence = run.divergence;
        }
    }
    return only;
}

}  // namespace odradek::cli
