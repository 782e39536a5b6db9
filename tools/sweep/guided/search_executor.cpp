#include "tools/sweep/guided/search_executor.h"

#include <algorithm>
#include <ctime>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/concise.h"
#include "tools/run/determinism.h"
#include "tools/run/failure_kinds.h"
#include "tools/run/notice_text.h"
#include "tools/sweep/conductor.h"
#include "tools/sweep/guided/finding_files.h"
#include "tools/sweep/guided/search_totals.h"
#include "tools/sweep/simulation_executor.h"
#include "tools/terminal/signals.h"

namespace odradek::cli {

namespace {

// Measured in events, so that the last report before a worker dies is reproducible.
constexpr std::uint64_t events_between_reports = 100'000;

// The unexpected failures of a run, by finding_key().
std::map<std::string, FailureKind> keyed_failures(RunRecord const& run)
{
    std::map<std::string, FailureKind> kinds;
    for (FailureKind const& kind : failure_kinds({&run}))
        if (!kind.expected)
            kinds.emplace(finding_key(kind.name, run.error), kind);
    return kinds;
}

void append_failure(RunRecord& record, RunRecord const& failure)
{
    auto const append = [](auto& to, auto const& from) {
        to.insert(to.end(), from.begin(), from.end());
    };
    append(record.result.violations, failure.result.violations);
    append(record.result.expected, failure.result.expected);
    append(record.violation_partitions, failure.violation_partitions);
    append(record.result.expectations, failure.result.expectations);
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
            kafka::guided::Trial const trial = next_trial(search);
            totals_.add(trial, search.state_count());
            bool const is_new = !trial.failures.empty() && add_failure(trial);
            if (twin && !repeats(trial, next_trial(*twin)))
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

    bool improves(std::string const& key, std::size_t steps) const
    {
        auto const known = confirmed_.find(key);
        return known == confirmed_.end() || steps < known->second.finding.steps;
    }

    // Returns false if all of its failures are already known, with at most as many steps.
    bool add_failure(kafka::guided::Trial const& trial)
    {
        RunRecord found;
        found.result = trial.result;
        found.error = trial.error;
        found.outcome = trial.error.empty() ? Outcome::violated : Outcome::broken;
        auto const kinds = keyed_failures(found);
        if (std::none_of(kinds.begin(), kinds.end(), [&](auto const& kind) {
                return improves(kind.first, trial.steps.size());
            }))
            return false;
        RunRecord const fresh = confirm(trial.steps);
        auto const repeated = keyed_failures(fresh);
        for (auto const& [key, kind] : kinds) {
            if (repeated.contains(key) || !not_repeated_.insert(key).second)
                continue;
            unconfirmed_.divergence +=
                fmt::format("run {} failed with {}, but a fresh run of its scenario did not\n",
                            totals_.counts().runs, found.error.empty() ? kind.name : found.error);
        }
        return true;
    }

    // Runs the scenario exactly as it will be saved, and keeps the failures of that run.
    RunRecord confirm(std::vector<kafka::Step> const& steps)
    {
        std::uint64_t const run = totals_.counts().runs;
        kafka::Scenario scenario = kafka::guided::scenario_of(scenario_, seed_, steps);
        scenario.name = finding_name(scenario_, seed_, run);
        std::string const text = kafka::concise_json(scenario);
        WorkerCpuLimit const limit(options_.run_limit_s);
        Watch watch{interrupted_flag()};
        RunRecord fresh = run_one({read_finding(text), seed_, {}, {}}, watch);
        for (auto const& [key, kind] : keyed_failures(fresh))
            if (improves(key, steps.size()))
                confirmed_[key] = {
                    {kind.name, fresh.error, run, steps.size(), fresh.result.digest, text},
                    only_of(kind)};
        return fresh;
    }

    RunRecord summary() const
    {
        RunRecord record = totals_.record();
        record.error = unconfirmed_.error;
        record.divergence = unconfirmed_.divergence;
        record.run_twice = runs_twice_;
        record.cpu_us = (std::clock() - started_) / (CLOCKS_PER_SEC / 1000) * 1000;
        SearchDetails details{totals_.counts(), false, {}};
        for (auto const& [key, each] : confirmed_) {
            append_failure(record, each.failure);
            details.findings.push_back(each.finding);
        }
        std::stable_sort(details.findings.begin(), details.findings.end(),
                         [](auto const& a, auto const& b) { return a.steps < b.steps; });
        if (unconfirmed_.outcome == Outcome::broken || !record.error.empty())
            record.outcome = Outcome::broken;
        else if (details.counts.failed_runs != 0 || !keyed_failures(record).empty())
            record.outcome = Outcome::violated;
        else if (!deciding_notices(record.result).empty())
            record.outcome = Outcome::inconclusive;
        else if (!record.result.violations.empty())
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
    std::map<std::string, Confirmed> confirmed_;  // By finding_key().
    std::set<std::string> not_repeated_;
    RunRecord unconfirmed_;  // An error or nondeterminism that no scenario reproduces.
};

}  // namespace

RunRecord SearchExecutor::execute(std::size_t run) const
{
    return SeedSearch(campaign_, options_, run).run();
}

}  // namespace odradek::cli
