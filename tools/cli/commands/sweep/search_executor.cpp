#include "tools/cli/commands/sweep/search_executor.h"

#include <algorithm>
#include <ctime>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/causes/acceptance.h"
#include "model/scenario/concise.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/runner/campaign/conductor.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/campaign/guided/search_totals.h"
#include "tools/cli/runner/execution/execute_run.h"
#include "tools/cli/runner/results/findings/failure_counts.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/runs/determinism.h"

namespace odradek::cli {

namespace {

// Measured in events, so that the last report before a worker dies is reproducible.
constexpr std::uint64_t events_between_reports = 100'000;

// The finding_key() of each failure that is unexpected, or accepted only because of its cause.
std::set<std::string> failure_keys(RunRecord const& run)
{
    std::set<std::string> keys;
    for (CauseCount const& count : count_causes({&run}))
        for (std::string const& name : count.failures)
            keys.insert(finding_key(name, run.error));
    return keys;
}

void append_failure(RunRecord& record, RunRecord const& failure)
{
    record.result.findings.append_range(failure.result.findings);
    if (record.error.empty())
        record.error = failure.error;
}

class SeedSearch {
public:
    SeedSearch(Campaign const& campaign, SweepOptions const& options, std::size_t number)
        : options_(options),
          scenario_(campaign.scenario_of(number)),
          number_(number),
          seed_(campaign.seed_of(number)),
          planned_runs_(campaign.runs_per_search()),
          runs_twice_(options.run_twice && is_in_share(number, *options.run_twice)),
          totals_(scenario_, seed_)
    {
    }

    RunRecord run()
    {
        keep_failure(unconfirmed_, [this] { run_trials(); });
        return summary();
    }

private:
    struct Confirmed {
        SearchFinding finding;
        RunRecord failure;
    };

    void run_trials()
    {
        kafka::guided::Search search(scenario_, seed_);
        std::optional<kafka::guided::Search> twin;
        if (runs_twice_)
            twin.emplace(scenario_, seed_);
        std::uint64_t next_report = 0;
        while (totals_.counts().runs < planned_runs_) {
            kafka::guided::Trial const original = next_trial(search);
            kafka::guided::Trial trial = original;
            bool const is_new = needs_confirmation(trial) && confirm(trial);
            totals_.add(trial, search.state_count());
            if (twin && !repeats(original, next_trial(*twin)))
                return;
            if (!trial.failures.empty() && !options_.keep_going)
                break;
            if (is_new || totals_.record().result.events >= next_report) {
                send_partial_result(number_, summary());
                next_report = totals_.record().result.events + events_between_reports;
            }
        }
        if (totals_.counts().runs == planned_runs_)
            totals_.finish();
    }

    kafka::guided::Trial next_trial(kafka::guided::Search& search) const
    {
        WorkerCpuLimit const limit(options_.run_limit_s);
        return search.next().value();
    }

    bool repeats(kafka::guided::Trial const& first, kafka::guided::Trial const& second)
    {
        if (first.result.digest == second.result.digest && first.failures == second.failures)
            return true;
        unconfirmed_.divergence +=
            fmt::format("run {} had the digest {}, but {} in a second search\n",
                        totals_.counts().runs, first.result.digest, second.result.digest);
        return false;
    }

    bool needs_confirmation(kafka::guided::Trial const& trial) const
    {
        return !trial.failures.empty() ||
               kafka::explain::needs_causes(scenario_.expect, trial.result);
    }

    bool improves(FailureCount const& kind, std::size_t steps) const
    {
        auto const known =
            confirmed_.find({finding_key(kind.name, kind.first->error), *kind.cause});
        return known == confirmed_.end() || steps < known->second.finding.steps;
    }

    // Gives the trial the verdict of a fresh run, which finds causes and can accept them. Returns
    // false if there is no new or shorter finding.
    bool confirm(kafka::guided::Trial& trial)
    {
        std::uint64_t const run = totals_.counts().runs + 1;
        kafka::Scenario scenario = kafka::guided::scenario_of(scenario_, seed_, trial.steps);
        scenario.name = finding_name(scenario_, seed_, run);
        Watch watch{interrupted_flag()};
        RunRecord fresh =
            run_with_causes({std::make_shared<kafka::Scenario const>(scenario), seed_, {}, {}},
                            options_.run_limit_s, watch);
        // A finding runs again exactly as it will be saved. Writing it costs more than a run.
        std::string text;
        if (std::ranges::any_of(failures_by_cause(fresh), [&](FailureCount const& kind) {
                return improves(kind, trial.steps.size());
            })) {
            text = kafka::concise_json(scenario);
            fresh =
                run_with_causes({read_finding(text), seed_, {}, {}}, options_.run_limit_s, watch);
        }
        add_cause_counts(causes_, count_causes({&fresh}));
        if (check_repeated(trial, fresh, run)) {
            trial.failures.clear();
            for (FailureCount const& kind : failures_by_cause(fresh))
                trial.failures.push_back(kind.name);
            if (trial.failures.empty())
                trial.result = fresh.result;
        }
        return keep_findings(fresh,
                             {"", fresh.error, run, trial.steps.size(), fresh.result.digest, text});
    }

    bool check_repeated(kafka::guided::Trial const& trial, RunRecord const& fresh,
                        std::uint64_t run)
    {
        RunRecord found;
        found.result = trial.result;
        found.error = trial.error;
        found.outcome = trial.error.empty() ? Outcome::violated : Outcome::broken;
        std::set<std::string> missing = failure_keys(found);
        for (std::string const& key : failure_keys(fresh))
            missing.erase(key);
        for (std::string const& key : missing)
            if (not_repeated_.insert(key).second)
                unconfirmed_.divergence +=
                    fmt::format("run {} failed with {}, but a fresh run of its scenario did not\n",
                                run, found.error.empty() ? key : found.error);
        return missing.empty();
    }

    bool keep_findings(RunRecord const& fresh, SearchFinding const& common)
    {
        bool improved = false;
        for (FailureCount const& kind : failures_by_cause(fresh)) {
            if (!improves(kind, common.steps))
                continue;
            Confirmed& kept = confirmed_[{finding_key(kind.name, fresh.error), *kind.cause}];
            improved = true;
            kept = {common, isolate_failure(kind)};
            kept.finding.name = kind.name;
            for (CauseCount const& count : count_causes({&kept.failure}))
                if (count.name() == kind.cause)
                    kept.finding.cause = count.cause;
        }
        return improved;
    }

    RunRecord summary() const
    {
        RunRecord record = totals_.record();
        record.error = unconfirmed_.error;
        record.divergence = unconfirmed_.divergence;
        record.run_twice = runs_twice_;
        record.cpu_us = (std::clock() - started_) / (CLOCKS_PER_SEC / 1000) * 1000;
        SearchDetails details{totals_.counts(), false, {}, causes_};
        for (auto const& [key, entry] : confirmed_) {
            append_failure(record, entry.failure);
            details.findings.push_back(entry.finding);
        }
        std::stable_sort(details.findings.begin(), details.findings.end(),
                         [](auto const& a, auto const& b) { return a.steps < b.steps; });
        if (unconfirmed_.outcome == Outcome::broken || !record.error.empty())
            record.outcome = Outcome::broken;
        else if (details.counts.failed_runs != 0 || !failures_by_cause(record).empty())
            record.outcome = Outcome::violated;
        else if (!deciding_notices(record.result).empty())
            record.outcome = Outcome::inconclusive;
        else if (has_violation(record.result.findings))
            record.outcome = Outcome::expected;
        set_search_details(record, std::move(details));
        return record;
    }

    SweepOptions const& options_;
    kafka::Scenario const& scenario_;
    std::size_t number_;  // In the campaign.
    std::uint64_t seed_;
    std::uint64_t planned_runs_;
    bool runs_twice_;
    std::clock_t started_{std::clock()};
    SearchTotals totals_;
    // By finding_key() and cause.
    std::map<std::pair<std::string, std::string>, Confirmed> confirmed_;
    std::vector<CauseCount> causes_;
    std::set<std::string> not_repeated_;
    RunRecord unconfirmed_;  // An error or nondeterminism that no scenario reproduces.
};

}  // namespace

RunRecord SearchExecutor::execute(std::size_t run) const
{
    return SeedSearch(campaign_, options_, run).run();
}

}  // namespace odradek::cli
