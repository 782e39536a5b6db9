#include "model/causes/setting_search.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/laws.h"
#include "model/causes/findings.h"
#include "model/causes/hardware_limits.h"
#include "model/causes/setting_trials.h"
#include "model/causes/slow_motion.h"
#include "model/causes/user_settings.h"
#include "model/cluster/outcome/failure_subjects.h"

namespace odradek::kafka::explain {

namespace {

constexpr std::size_t max_reruns_for_values = 64;
constexpr std::size_t max_reruns_for_places = 32;

struct SearchedFailure : Attribution {
    FindingKey key{};
    bool is_violation{false};
};

// For each distinct key and value, the indexes of the settings that have it.
std::vector<ChangeSet> places_by_value(std::vector<UserSetting> const& settings)
{
    std::vector<ChangeSet> places;
    std::map<std::pair<std::string, std::string>, std::size_t> indexes;
    for (std::size_t i = 0; i < settings.size(); ++i) {
        auto const [known, is_new] =
            indexes.try_emplace({settings[i].key, settings[i].value}, places.size());
        (is_new ? places.emplace_back() : places[known->second]).push_back(i);
    }
    return places;
}

std::string setting_summary(UserSetting const& setting, std::string const& where)
{
    std::string text = fmt::format("The failure needs {}{}{} in {}.", setting.key,
                                   setting.value.empty() ? "" : "=", setting.value, where);
    if (!setting.mechanism.empty())
        text += fmt::format(" It controls {}{}.", setting.mechanism,
                            setting.default_value.empty()
                                ? ""
                                : fmt::format(" (default: {})", setting.default_value));
    return text;
}

// First finds the values behind all failures, reverting each value in all of its places at once, so
// that a value on a thousand topics costs no more than on one. Then finds the places that matter.
class SettingSearch {
public:
    SettingSearch(std::vector<UserSetting> settings, FailedRun const& run, RunResult const& result,
                  std::function<bool()> const& interrupted, SettingTrials::Effect has_effect = {})
        : scenario_(*run.scenario),
          settings_(std::move(settings)),
          places_(places_by_value(settings_)),
          trials_(run, result, {settings_.begin(), settings_.end()}, interrupted,
                  std::move(has_effect))
    {
    }

    // Returns the causes of each failure.
    std::vector<std::vector<Cause>> causes_of(std::vector<SearchedFailure> const& failures)
    {
        trials_.allow_reruns(max_reruns_for_values);
        std::map<FindingKey, std::vector<Cure>> cures;
        for (SearchedFailure const& failure : failures) {
            auto const [known, is_new] = cures.try_emplace(failure.key);
            if (!is_new)
                continue;
            known->second = search(known->first, false);
            // Deliberate settings can cost time or availability, but never break a guarantee.
            if (known->second.empty() &&
                (!failure.is_violation || failure.key.kind == FindingKind::property ||
                 has_trait(failure.invariant, Law::failed_work)))
                known->second = search(known->first, true);
        }
        trials_.allow_reruns(max_reruns_for_places);
        std::vector<std::vector<Cause>> causes(failures.size());
        for (std::size_t i = 0; i < failures.size(); ++i)
            for (Cure const& cure : cures[failures[i].key])
                add_causes(failures[i], cure, causes[i]);
        return causes;
    }

private:
    struct Cure {
        ChangeSet values;  // Indexes into `places_`.
        int confirmations;
    };

    ChangeSet places_of(ChangeSet const& values) const
    {
        ChangeSet all;
        for (std::size_t const value : values)
            all.insert(all.end(), places_[value].begin(), places_[value].end());
        return all;
    }

    // Reverts the values, except that it multiplies the periods among them by `factor`, and also
    // the length of `part`. Empty if the budget does not suffice.
    std::optional<SettingTrial> const& slow_trial(ChangeSet const& values, std::int64_t factor,
                                                  std::optional<Stretch> part)
    {
        auto const [known, is_new] = slow_trials_.try_emplace({values, factor, part});
        if (!is_new)
            return known->second;
        Scenario scenario = scenario_;
        for (std::size_t const place : places_of(values))
            if (UserSetting const& setting = settings_[place]; setting.slow_down)
                setting.slow_down(scenario, factor);
            else
                setting.apply(scenario);
        if (part)
            stretch(scenario, *part, factor);
        return known->second = trials_.rerun_edited(std::move(scenario), part ? factor : 1);
    }

    // A longer period can end the run before the failure is due. So this finds a factor for the
    // periods that removes the failure, and gives the scenario that much more time. Unless the
    // failure then stays away, the periods only shorten the scenario.
    bool only_postpones(FindingKey const& failure, ChangeSet const& values)
    {
        constexpr std::int64_t max_factor = 1024;
        // A bound on a count or a total has no meaning in a longer run, and neither has an effect.
        if (failure.bound || failure == FindingKey{} ||
            std::ranges::none_of(places_of(values), [&](std::size_t place) {
                return static_cast<bool>(settings_[place].slow_down);
            }))
            return false;
        for (std::int64_t factor = 2; factor <= max_factor; factor *= 2) {
            if (auto const& slower = slow_trial(values, factor, std::nullopt);
                slower && slower->failures.contains(failure))
                continue;
            for (Stretch const part : {Stretch::longest_gap, Stretch::whole_run})
                if (auto const& longer = slow_trial(values, factor, part);
                    !longer || longer->failures.contains(failure))
                    return true;
            return false;
        }
        return true;
    }

    // Keeps the values that remove the most failures. The others only affect the symptoms.
    std::vector<Cure> single_cures(FindingKey const& failure, ChangeSet const& values,
                                   int variation)
    {
        auto const helps = [&](ChangeSet const& part) {
            SettingTrial const* const trial = trials_.rerun(places_of(part), variation);
            return trial != nullptr ? !trial->failures.contains(failure) : trials_.has_budget();
        };
        auto const cures = [&](ChangeSet const& part) {
            return trials_.cures(failure, places_of(part)) && !only_postpones(failure, part) &&
                   trials_.confirmations(failure, places_of(part)) != 0;
        };
        auto const insists = [&] { return variation == 0 && trials_.has_budget(); };
        std::map<std::size_t, std::vector<Cure>> by_remaining_failures;
        for (std::size_t const value :
             SettingExperiment::single_cures(values, helps, cures, insists))
            by_remaining_failures[trials_.rerun(places_[value])->failures.size()].push_back(
                {{value}, trials_.confirmations(failure, places_[value])});
        return by_remaining_failures.empty() ? std::vector<Cure>{}
                                             : by_remaining_failures.begin()->second;
    }

    std::vector<Cure> search(FindingKey const& failure, bool deliberate)
    {
        ChangeSet values;
        for (std::size_t i = 0; i < places_.size(); ++i)
            if (settings_[places_[i].front()].is_deliberate == deliberate)
                values.push_back(i);
        int const variation = values.size() > 1 ? trials_.lower_failing_seed(failure) : 0;
        std::vector<Cure> cures = single_cures(failure, values, variation);
        if (cures.empty() && variation != 0)
            cures = single_cures(failure, values, 0);
        if (!cures.empty())
            return cures;
        // Each of several values can suffice to fail.
        values = SettingExperiment::smallest_cure(
            values, [&](ChangeSet const& part) { return trials_.cures(failure, places_of(part)); });
        if (values.empty() || only_postpones(failure, values))
            return {};
        if (int const count = trials_.confirmations(failure, places_of(values)))
            cures.push_back({values, count});
        return cures;
    }

    // The settings of the subject itself. If it has no topic, those of its workloads' topics count.
    ChangeSet own_places(ChangeSet places, NamedSubject const& subject) const
    {
        std::set<NamedSubject> own{{.topic = subject.topic}, {.group = subject.group}};
        for (Workload const& workload : scenario_.workloads)
            if (belongs_to_subject(workload, subject)) {
                own.insert({.workload = workload.name});
                for (auto const topics : {declared_inputs(workload), declared_outputs(workload)})
                    for (std::string const& topic : topics)
                        if (subject.topic.empty())
                            own.insert({.topic = topic});
            }
        own.erase(NamedSubject{});
        std::erase_if(places, [&](std::size_t i) { return !own.contains(settings_[i].subject); });
        return places;
    }

    // As few of the places as the budget can show to be a cure. The subject's own come first.
    ChangeSet necessary_places(SearchedFailure const& failure, ChangeSet places)
    {
        FindingKey const id = failure.key;
        auto const cures = [&](ChangeSet const& part) { return trials_.cures(id, part); };
        ChangeSet const own = own_places(places, failure.subject);
        if (!own.empty() && cures(own))
            places = own;
        if (trials_.has_budget())
            places = SettingExperiment::smallest_cure(places, cures);
        std::set<std::size_t> const first(own.begin(), own.end());
        std::stable_partition(places.begin(), places.end(),
                              [&](std::size_t i) { return first.contains(i); });
        return places;
    }

    void add_causes(SearchedFailure const& failure, Cure const& cure, std::vector<Cause>& causes)
    {
        ChangeSet const necessary = necessary_places(failure, places_of(cure.values));
        for (std::size_t const value : cure.values) {
            ChangeSet places = necessary;
            std::erase_if(places, [&](std::size_t i) {
                return !std::ranges::binary_search(places_[value], i);
            });
            if (places.empty())
                continue;
            UserSetting const& setting = settings_[places.front()];
            std::string where = setting.place;
            if (places.size() > 1)
                where += " or in " + (places.size() == 2 ? settings_[places[1]].place
                                                         : fmt::format("one of {} other places",
                                                                       places.size() - 1));
            causes.push_back(
                {.kind = Cause::Kind::setting,
                 .name = setting.key,
                 .summary = setting_summary(setting, where),
                 .evidence = fmt::format(
                     "it disappears when {} reverted, with this seed and with {} other seeds or "
                     "timings that fail",
                     cure.values.size() == 1 ? "this setting is" : "the named settings are",
                     cure.confirmations),
                 .settings = setting.key,
                 .reverted_for = "",
                 .pointer = setting.pointer});
        }
    }

    Scenario const& scenario_;
    std::vector<UserSetting> settings_;
    std::vector<ChangeSet> places_;
    SettingTrials trials_;
    std::map<std::tuple<ChangeSet, std::int64_t, std::optional<Stretch>>,
             std::optional<SettingTrial>>
        slow_trials_;
};

SearchedFailure searched_failure(Finding const& finding, RunResult const& result,
                                 Scenario const& scenario)
{
    SearchedFailure failure{{.invariant = finding.name,
                             .partition = finding.partition,
                             .group = finding.subject.group,
                             .count = finding.count,
                             .owner = finding.subject.workload,
                             .bound = finding.bound},
                            key_of(finding, Across::reruns),
                            finding.is_violation()};
    if (failure.bound)
        failure.subject.workload = scenario.expect.metrics[*failure.bound].workload;
    else if (!finding.is_expectation())
        failure.subject = failure_subject(finding, result, scenario);
    return failure;
}

// The limits of the exhausted resources, and for each key, the exhaustion.
std::pair<std::vector<UserSetting>, std::map<std::string, std::string>>
exhausted_limits(Scenario const& scenario, RunResult const& result)
{
    constexpr std::int64_t ample = 16;
    std::vector<UserSetting> limits;
    std::map<std::string, std::string> texts;
    for (auto const& [resource, text] : result.exhausted)
        if (auto limit = larger_hardware(scenario, resource, ample)) {
            texts[limit->key] = fmt::format("{}, with {}={}.", text, limit->key, limit->value);
            limits.push_back(*std::move(limit));
        }
    return {limits, texts};
}

// The new causes come before those that the failure has.
void add_attribution(Finding& finding, SearchedFailure const& searched, std::vector<Cause> causes)
{
    for (Cause& cause : causes) {
        if (finding.is_violation() || find_word(known_notices(), finding.name) != nullptr)
            cause.reverted_for = finding.name;
        cause.limit_entry_to(searched.subject);
        if (finding.is_notice())
            finding.what += fmt::format("; cause: {} (setting)", cause.name);
    }
    Attribution failure = finding.attribution ? *finding.attribution : Attribution(searched);
    if (finding.attribution)
        causes.append_range(failure.causes());
    failure.cause = causes.front();
    failure.other_causes.assign(causes.begin() + 1, causes.end());
    set_attribution(finding, std::move(failure));
}

}  // namespace

void find_setting_causes(FailedRun const& run, RunResult& result,
                         std::function<bool()> const& interrupted)
{
    if (run.scenario->external || run.until || !result.inconclusive_because.empty())
        return;
    std::vector<Finding*> findings;
    for (Finding& finding : std::views::filter(result.findings, can_depend_on_settings))
        if (!finding.is_notice() || finding.name != "nothing-checked")  // It states its reason.
            findings.push_back(&finding);
    auto const search = [&](std::vector<UserSetting> settings, auto const& describe) {
        std::vector<SearchedFailure> failures;
        for (Finding const* finding : findings)
            failures.push_back(searched_failure(*finding, result, *run.scenario));
        auto causes =
            SettingSearch(std::move(settings), run, result, interrupted).causes_of(failures);
        for (std::size_t i = 0; i < failures.size(); ++i) {
            std::ranges::for_each(causes[i], describe);
            if (!causes[i].empty())
                add_attribution(*findings[i], failures[i], causes[i]);
        }
    };
    // An overload triggers bugs, and makes safe settings look harmful. So it is tried first.
    if (auto const limits = exhausted_limits(*run.scenario, result);
        !limits.first.empty() && !findings.empty())
        search(limits.first, [&](Cause& cause) {
            cause.title = "a resource is exhausted";
            cause.summary = limits.second.at(cause.name);
            cause.evidence = "the failure disappears with 16 times as much of that resource, with "
                             "this seed and with other seeds or timings that fail";
        });
    std::erase_if(findings, [](Finding const* finding) { return finding->attribution != nullptr; });
    if (!findings.empty())
        search(user_settings(*run.scenario), [](Cause const&) {});
}

std::vector<Cause> settings_behind(std::function<bool(RunResult const&)> const& has_effect,
                                   FailedRun const& run, RunResult const& result,
                                   std::function<bool()> const& interrupted)
{
    return SettingSearch(user_settings(*run.scenario), run, result, interrupted, has_effect)
        .causes_of({SearchedFailure{}})
        .front();
}

}  // namespace odradek::kafka::explain
