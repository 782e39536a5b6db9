#include "model/causes/setting_search.h"

#include <algorithm>
#include <deque>
#include <list>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/causes/user_settings.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

namespace {

constexpr std::size_t max_setting_reruns = 64;
constexpr std::uint64_t max_setting_events = 20'000'000;
// A variation is a seed and timing for a rerun. Variation 0 is the failed run, and the next ones
// use the lowest other seeds. The last ones use the failed seed and start the clients later, for a
// failure that needs that seed's random faults.
constexpr int other_seeds = 4;
constexpr int other_timings = 4;

// The violations, expectations and notices that keep a run from passing, without causes.
std::vector<Attribution> failures_in(RunResult const& result)
{
    std::vector<Attribution> failures;
    for (std::size_t i = 0; i < result.violations.size(); ++i)
        if (!result.expected[i])
            failures.push_back({.invariant = result.violations[i].name,
                                .count = result.violations[i].count,
                                .violation = i});
    for (ExpectationResult const& expectation : result.expectations)
        if (!expectation.held &&
            (expectation.bound || expectation.kind == ExpectationResult::Kind::final_state))
            failures.push_back({expectation.name});
    for (Notice const& notice : result.notices)
        if (notice.untried && !notice.expected)
            failures.push_back({notice.name});
    return failures;
}

using SettingSet = std::vector<std::size_t>;  // Indexes of settings.
struct SettingTrial {
    std::set<std::string> failures;
    std::set<std::string> obstacles;  // The failures that can hide others.
    std::uint64_t work{0};            // The inputs that succeeded.
    std::uint64_t events{0};
};
using TrialsBySeed = std::map<std::pair<SettingSet, std::uint64_t>, SettingTrial>;

// The failed seeds of a scenario share their reruns of the lowest seeds. A cached rerun counts
// against the budget like a new one, so no result depends on earlier searches.
TrialsBySeed& cached_trials(std::shared_ptr<Scenario const> const& scenario)
{
    thread_local std::list<std::pair<std::weak_ptr<Scenario const>, TrialsBySeed>> cache;
    cache.remove_if([](auto const& entry) { return entry.first.expired(); });
    for (auto& [owner, trials] : cache)
        if (owner.lock() == scenario)
            return trials;
    return cache.emplace_back(scenario, TrialsBySeed{}).second;
}

class SettingSearch {
public:
    // `has_effect` counts as a failure with an empty name.
    SettingSearch(FailedRun const& run, RunResult const& result,
                  std::function<bool()> const& interrupted,
                  std::function<bool(RunResult const&)> has_effect = {})
        : run_(run),
          interrupted_(interrupted),
          has_effect_(std::move(has_effect)),
          settings_(user_settings(*run.scenario)),
          run_events_(result.events)
    {
        trials_[{}] = trial_of(result);
    }

    // Tries the deliberate settings (UserSetting::is_deliberate) last. They can cost time or
    // availability, but are never blamed for a safety violation.
    std::vector<Cause> causes_of(std::string const& failure, bool is_about_safety)
    {
        failure_ = failure;
        std::vector<Cause> causes = search(false);
        return causes.empty() && !is_about_safety ? search(true) : causes;
    }

private:
    SettingTrial trial_of(RunResult const& result, std::uint64_t events = 0) const
    {
        SettingTrial trial{{}, {}, 0, events};
        if (has_effect_ && has_effect_(result))
            trial.failures.emplace();
        for (Attribution const& failure : failures_in(result)) {
            trial.failures.insert(failure.invariant);
            if (!failure.violation)
                trial.obstacles.insert(failure.invariant);
        }
        for (check::Account const& account : result.accounts)
            trial.work += account.inputs.succeeded();
        return trial;
    }

    std::uint64_t seed_of(int variation) const
    {
        if (variation == 0 || variation > other_seeds)
            return run_.seed;
        auto const seed = static_cast<std::uint64_t>(variation);
        return seed < run_.seed ? seed : seed + 1;
    }

    std::optional<SettingTrial> simulate(SettingSet const& reverted, int variation)
    {
        auto scenario = std::make_shared<Scenario>(*run_.scenario);
        for (std::size_t const index : reverted)
            settings_[index].apply(*scenario);
        for (Workload& workload : scenario->workloads)
            workload.start += sim::Duration{137'000'000} * std::max(variation - other_seeds, 0);
        std::uint64_t const before = events_;
        try {
            Cluster cluster(std::move(scenario), seed_of(variation));
            while (!interrupted_() && ++events_ < max_setting_events && cluster.step()) {
            }
            RunResult const result = cluster.stop("interrupted");
            if (!result.inconclusive_because.empty() || events_ >= max_setting_events)
                return {};
            return trial_of(result, events_ - before);
        } catch (std::exception const&) {
            return {};  // The remaining settings contradict a default.
        }
    }

    // Returns nothing if the budget is spent, or if the scenario does not run without these
    // settings.
    std::optional<SettingTrial> const& rerun(SettingSet const& reverted, int variation)
    {
        auto const [known, is_new] = trials_.try_emplace({reverted, variation});
        std::optional<SettingTrial>& trial = known->second;
        if (!is_new || trials_.size() > max_setting_reruns + 1 ||
            events_ + run_events_ > max_setting_events)
            return trial;
        std::pair const key{reverted, seed_of(variation)};
        bool const is_shared =
            !has_effect_ && variation <= other_seeds && key.second <= other_seeds + 1;
        TrialsBySeed& cache = cached_trials(run_.scenario);
        if (auto const cached = cache.find(key); is_shared && cached != cache.end()) {
            events_ += cached->second.events;
            if (events_ < max_setting_events)
                trial = cached->second;
            return trial;
        }
        trial = simulate(reverted, variation);
        if (is_shared && trial)
            cache.emplace(key, *trial);
        return trial;
    }

    bool fails(SettingSet const& reverted, int variation = 0)
    {
        std::optional<SettingTrial> const& trial = rerun(reverted, variation);
        return trial && trial->failures.contains(failure_);
    }

    // True if reverting the settings removes the failure. A rerun that completes less than half of
    // the work has only avoided it.
    bool cures(SettingSet const& reverted, int variation = 0)
    {
        std::optional<SettingTrial> const& before = rerun({}, variation);
        std::optional<SettingTrial> const& after = rerun(reverted, variation);
        return before && after && !after->failures.contains(failure_) &&
               std::ranges::includes(before->obstacles, after->obstacles) &&
               2 * after->work >= before->work;
    }

    // Any change shifts the timing, which alone can remove a failure. Returns the number of further
    // variations that the cure has passed, or 0 if they refute it.
    int confirmations(SettingSet const& reverted)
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

    void add_causes(SettingSet const& reverted, std::vector<Cause>& causes)
    {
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
                     reverted.size() == 1 ? "this setting is" : "the named settings are",
                     confirmations(reverted)),
                 .settings = setting.key,
                 .reverted_for = ""});
        }
    }

    // Bisects the settings to find those that remove the failure alone. Reverting one setting can
    // undo the effect of reverting another, so in the failed run a half that still fails is split
    // too, but only while nothing has been found.
    std::vector<Cause> single_causes(SettingSet const& all, int variation)
    {
        std::multimap<std::size_t, SettingSet> found;  // By the number of failures that remain.
        std::deque<SettingSet> promising{all};
        std::deque<SettingSet> others;
        while (!promising.empty() || (variation == 0 && found.empty() && !others.empty())) {
            std::deque<SettingSet>& queue = promising.empty() ? others : promising;
            SettingSet const part = std::move(queue.front());
            queue.pop_front();
            if (part.size() == 1 && cures(part) && confirmations(part) != 0)
                found.emplace(rerun(part, 0)->failures.size(), part);
            if (part.size() < 2)
                continue;
            auto const middle = part.begin() + std::ssize(part) / 2;
            for (SettingSet const& half :
                 {SettingSet(part.begin(), middle), SettingSet(middle, part.end())})
                (fails(half, variation) ? others : promising).push_back(half);
        }
        // Keep the settings that remove the most failures. The others only affect the symptoms.
        std::vector<Cause> causes;
        for (auto const& [remaining, part] : found)
            if (remaining == found.begin()->first)
                add_causes(part, causes);
        return causes;
    }

    std::vector<Cause> search(bool deliberate)
    {
        SettingSet all;
        for (std::size_t i = 0; i < settings_.size(); ++i)
            if (settings_[i].is_deliberate == deliberate)
                all.push_back(i);
        std::vector<Cause> causes;
        for (int lower = 1; all.size() > 1 && seed_of(lower) < run_.seed; ++lower)
            if (fails({}, lower)) {  // Its bisection is probably cached.
                causes = single_causes(all, lower);
                break;
            }
        if (causes.empty())
            causes = single_causes(all, 0);
        if (!causes.empty() || !cures(all))
            return causes;
        for (std::size_t const index :
             SettingSet{all}) {  // Each of several settings suffices to fail.
            SettingSet fewer = all;
            std::erase(fewer, index);
            if (cures(fewer))
                all = fewer;
        }
        if (confirmations(all) != 0)
            add_causes(all, causes);
        return causes;
    }

    FailedRun const& run_;
    std::function<bool()> const& interrupted_;
    std::function<bool(RunResult const&)> has_effect_;
    std::vector<UserSetting> settings_;
    std::uint64_t run_events_;
    std::uint64_t events_{0};
    std::string failure_;
    std::map<std::pair<SettingSet, int>, std::optional<SettingTrial>> trials_;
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
            if (failure.violation || find_word(known_notices(), name) != nullptr)
                cause.reverted_for = name;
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

std::vector<Cause> settings_behind(std::function<bool(RunResult const&)> const& has_effect,
                                   FailedRun const& run, RunResult const& result,
                                   std::function<bool()> const& interrupted)
{
    return SettingSearch(run, result, interrupted, has_effect).causes_of("", false);
}

}  // namespace odradek::kafka::explain
