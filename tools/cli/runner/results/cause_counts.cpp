#include "tools/cli/runner/results/cause_counts.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/cluster/findings/finding_list.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/findings/failure_counts.h"
#include "tools/cli/runner/results/search_details.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

std::vector<CauseCount> causes_in_run(RunRecord const& run)
{
    std::vector<CauseCount> counts;
    auto const add = [&](std::optional<kafka::explain::Cause> const& cause,
                         std::string const& failure) {
        add_cause_counts(counts, {{cause, cause && cause->allowed, {failure}, 1, run.seed}});
    };
    for (kafka::Finding const& finding : run.result.findings)
        if (finding.attribution && !finding.is_measured())
            for (kafka::explain::Cause const& cause : finding.attribution->causes())
                if (cause.allowed || kafka::fails_run(finding))
                    add(cause, finding.name);
    for (FailureCount const& kind : failures_by_cause(run))
        if (kind.cause->empty())
            add(std::nullopt, kind.name);
    for (CauseCount& entry : counts)
        entry.runs = 1;
    return counts;
}

}  // namespace

void add_cause_counts(std::vector<CauseCount>& totals, std::vector<CauseCount> const& more)
{
    for (CauseCount const& entry : more) {
        auto const total = std::ranges::find_if(totals, [&](CauseCount const& known) {
            return known.name() == entry.name() && known.accepted == entry.accepted &&
                   known.cause.has_value() == entry.cause.has_value();
        });
        if (total == totals.end()) {
            totals.push_back(entry);
            continue;
        }
        total->runs += entry.runs;
        for (std::string const& failure : entry.failures)
            if (std::ranges::count(total->failures, failure) == 0)
                total->failures.push_back(failure);
    }
}

std::vector<CauseCount> count_causes(std::vector<RunRecord const*> const& runs)
{
    std::vector<CauseCount> totals;
    for (RunRecord const* run : runs)
        add_cause_counts(totals, run->search && !run->search->causes.empty() ? run->search->causes
                                                                             : causes_in_run(*run));
    return totals;
}

std::vector<std::string> accepted_cause_lines(std::vector<RunRecord const*> const& runs)
{
    std::vector<std::string> lines;
    for (CauseCount const& entry : count_causes(runs))
        if (entry.accepted)
            lines.push_back(fmt::format("accepted in {}: {}", counted(entry.runs, "run"),
                                        entry.cause->kind == kafka::explain::Cause::Kind::known_bug
                                            ? "known Kafka bug " + entry.name()
                                            : cause_title(*entry.cause)));
    return lines;
}

nlohmann::ordered_json cause_counts_json(std::vector<CauseCount> const& counts)
{
    auto json = nlohmann::ordered_json::array();
    for (CauseCount const& entry : counts)
        json.push_back(
            {{"cause", entry.cause ? cause_json(*entry.cause) : nlohmann::ordered_json()},
             {"accepted", entry.accepted},
             {"failures", entry.failures},
             {"runs", entry.runs},
             {"firstSeed", std::to_string(entry.first_seed)}});
    return json;
}

std::vector<CauseCount> read_cause_counts(nlohmann::ordered_json const& json)
{
    std::vector<CauseCount> counts;
    for (auto const& entry : json) {
        CauseCount& count = counts.emplace_back();
        if (!entry.at("cause").is_null())
            count.cause = read_cause(entry.at("cause")).cause;
        count.accepted = count.cause && count.cause->allowed;
        count.failures = entry.at("failures").get<std::vector<std::string>>();
        count.runs = entry.at("runs");
        count.first_seed = std::stoull(entry.at("firstSeed").get<std::string>());
        if (count.failures.empty())
            throw std::runtime_error("a cause has no failures");
    }
    return counts;
}

RunRecord const& first_run_of(CauseCount const& count, std::vector<RunRecord const*> const& runs)
{
    auto const first = std::ranges::find(runs, count.first_seed, &RunRecord::seed);
    return first != runs.end() ? **first : *runs.front();
}

}  // namespace odradek::cli
