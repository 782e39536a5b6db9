#include "model/causes/setting_search.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <fmt/format.h>

#include "model/causes/user_settings.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

namespace {

constexpr std::size_t max_setting_reruns = 64;
constexpr std::uint64_t max_setting_events = 20'000'000;
// Variation 0 is the failed run. The next ones have other seeds, and the last ones have its seed
// with later clients, for a failure that needs its random faults.
constexpr int other_seeds = 4;
constexpr int other_timings = 4;

// Each violation, expectation and notice that keeps a run from passing. It has no cause yet.
std::vector<Attribution> failures_in(RunResult const& result)
{
    std::vector<Attribution> failures;
    for (std::size_t i = 0; i < result.violations.size(); ++i)
        if (!result.expected[i])
            failures.push_back({.invariant = result.violations[i].name,
                                .count = result.violations[i].count,
                                .violation = i});
    for (ExpectationResult const& each : result.expectations)
        if (!each.held && (each.bound || each.kind == ExpectationResult::Kind::final_state))
            failures.push_back({each.name});
    for (Notice const& notice : result.notices)
        if (notice.untried && !notice.expected)
            failures.push_back({notice.name});
    return failures;
}

class SettingSearch {
public:
    SettingSearch(FailedRun const& run, RunResult const& result,
                  std::function<bool()> const& interrupted)
        : run_(run),
          interrupted_(interrupted),
          settings_(user_settings(*run.scenario)),
          run_events_(result.events)
    {
        trials_[{}] = trial_of(result);
    }

    // `is_about_safety`: the failure cannot be the price of a deliberate setting.
    std::vector<Cause> causes_of(std::string const& failure, bool is_about_safety)
    {
        failure_ = failure;
        std::vector<Cause> causes = search(false);
        return causes.empty() && !is_about_safety ? search(true) : causes;
    }

private:
    using Selection = std::vector<std::size_t>;  // Indexes of settings.
    struct Trial {
        std::set<std::string> failures;
        std::set<std::string> obstacles;  // The failures that can hide others.
        std::uint64_t work{0};
    };

    static Trial trial_of(RunResult const& result)
    {
        Trial trial;
        for (Attribution const& failure : failures_in(result)) {
            trial.failures.insert(failure.invariant);
            if (!failure.violation)
                trial.obstacles.insert(failure.invariant);
        }
        for (check::Account const& account : result.accounts)
            trial.work += account.inputs.succeeded();
        return trial;
    }

    // Nothing: the budget is spent, or the scenario does not run without these settings.
    std::optional<Trial> const& rerun(Selection const& reverted, int variation)
    {
        auto const [known, is_new] = trials_.try_emplace({reverted, variation});
        if (!is_new || trials_.size() > max_setting_reruns + 1 ||
            events_ + run_events_ > max_setting_events)
            return known->second;
        auto scenario = std::make_shared<Scenario>(*run_.scenario);
        for (std::size_t const index : reverted)
            revert(settings_[index], *scenario);
        for (Workload& workload : scenario->workloads)
            workload.start += sim::Duration{137'000'000} * std::max(variation - other_seeds, 0);
        try {
            Cluster cluster(
                std::move(scenario),
                run_.seed + static_cast<std::uint64_t>(variation <= other_seeds ? variation : 0));
            while (!interrupted_() && ++events_ < max_setting_events && cluster.step()) {
            }
            if (RunResult const result = cluster.stop("interrupted");
                result.inconclusive_because.empty())
                known->second = trial_of(result);
        } catch (std::exception const&) {
            known->second.reset();  // The remaining settings contradict a default.
        }
        return known->second;
    }

    bool fails(Selection const& reverted, int variation = 0)
    {
        std::optional<Trial> const& trial = rerun(reverted, variation);
        return trial && trial->failures.contains(failure_);
    }

    // A rerun that no longer does the work has only avoided the failure.
    bool cures(Selection const& reverted, int variation = 0)
    {
        std::optional<Trial> const& before = rerun({}, variation);
        std::optional<Trial> const& after = rerun(reverted, variation);
        return before && after && !after->failures.contains(failure_) &&
               std::ranges::includes(before->obstacles, after->obstacles) &&
               2 * after->work >= before->work;
    }

    // Any change shifts the timing, which alone can remove a failure. Returns the number of further
    // variations that the cure has passed, or 0 if they refute it.
    int confirmations(Selection const& reverted)
    {
        int cured = 0;
        int uncured = 0;
        auto const is_confirmed = [&] { return cured >= 2 + uncured; };
        for (int variation = 1;
             variation <= other_seeds + other_timings && uncured < 2 && !is_confirmed();
             ++variation)
            if (fails({}, variation))
                ++(cures(reverted, variation) ? cured : uncured);
            else if (fails(reverted,
                           variation))  // The change only moves the failure to other runs.
                ++uncured;
        return is_confirmed() ? cured : 0;
    }

    void add_if_confirmed(Selection const& reverted, std::vector<Cause>& causes)
    {
        int const count = confirmations(reverted);
        if (count == 0)
            return;
        for (std::size_t const index : reverted) {
            UserSetting const& setting = settings_[index];
            causes.push_back(
                {.kind = Cause::Kind::setting,
                 .name = setting.key,
                 .summary =
                     fmt::format("The failure needs {}{}{} in {}.", setting.key,
                                 setting.value.empty() ? "" : "=", setting.value, setting.place),
                 .evidence = fmt::format(
                     "it disappears when {} reverted, with this seed and with {} other seeds or "
                     "timings that fail",
                     reverted.size() == 1 ? "this setting is" : "the named settings are", count),
                 .settings = setting.key});
        }
    }

    // Reverting one setting can undo the cure of another, so a half that still fails is split too,
    // but only while nothing has been found.
    std::vector<Cause> search(bool deliberate)
    {
        Selection all;
        for (std::size_t i = 0; i < settings_.size(); ++i)
            if (settings_[i].is_deliberate == deliberate)
                all.push_back(i);
        std::multimap<std::size_t, Selection> found;  // By the number of failures that remain.
        std::deque<Selection> promising{all};
        std::deque<Selection> others;
        while (!promising.empty() || (found.empty() && !others.empty())) {
            std::deque<Selection>& queue = promising.empty() ? others : promising;
            Selection const part = std::move(queue.front());
            queue.pop_front();
            if (part.size() == 1 && cures(part) && confirmations(part) != 0)
                found.emplace(rerun(part, 0)->failures.size(), part);
            if (part.size() < 2)
                continue;
            auto const middle = part.begin() + std::ssize(part) / 2;
            for (Selection const& half :
                 {Selection(part.begin(), middle), Selection(middle, part.end())})
                (fails(half) ? others : promising).push_back(half);
        }
        // A setting that cures fewer of the run's failures has only shaped the harm of another.
        std::vector<Cause> causes;
        for (auto const& [remaining, part] : found)
            if (remaining == found.begin()->first)
                add_if_confirmed(part, causes);
        if (!causes.empty() || !cures(all))
            return causes;
        for (std::size_t const index :
             Selection{all}) {  // Each of several settings suffices to fail.
            Selection fewer = all;
            std::erase(fewer, index);
            if (cures(fewer))
                all = fewer;
        }
        add_if_confirmed(all, causes);
        return causes;
    }

    FailedRun const& run_;
    std::function<bool()> const& interrupted_;
    std::vector<UserSetting> settings_;
    std::uint64_t run_events_;
    std::uint64_t events_{0};
    std::string failure_;
    std::map<std::pair<Selection, int>, std::optional<Trial>> trials_;
};

}  // namespace

void find_setting_causes(FailedRun const& run, std::vector<std::string> const& partitions,
                         RunResult& result, std::vector<Attribution>& attributions,
                         std::function<bool()> const& interrupted)
{
    if (run.scenario->external || run.until || !result.inconclusive_because.empty())
        return;
    SettingSearch search(run, result, interrupted);
    for (Attribution& failure : failures_in(result)) {
        std::string const& name = failure.invariant;
        if (std::ranges::any_of(attributions, [&](Attribution const& known) {
                return known.invariant == name && known.violation == failure.violation;
            }))
            continue;
        std::vector<Cause> causes =
            search.causes_of(name, failure.violation && name != "work-mostly-fails");
        if (causes.empty())
            continue;
        for (Cause& cause : causes)
            cause.reverted_for =
                failure.violation || find_word(known_notices(), name) != nullptr ? name : "";
        failure.partition = failure.violation ? partitions[*failure.violation] : "";
        failure.cause = causes.front();
        failure.other_causes.assign(causes.begin() + 1, causes.end());
        if (auto const notice = std::ranges::find(result.notices, name, &Notice::name);
            notice != result.notices.end())
            for (Cause const& cause : causes)
                notice->what += fmt::format("; cause: {} (setting)", cause.name);
        attributions.push_back(failure);
    }
}

}  // namespace odradek::kafka::explain
