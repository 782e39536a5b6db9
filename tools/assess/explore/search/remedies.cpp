#include "tools/assess/explore/search/remedies.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/assess/explore/search/internal_topics.h"
#include "tools/assess/explore/search/remedy_candidates.h"
#include "tools/assess/explore/space/adaptation.h"
#include "tools/assess/findings/remedy_search.h"
#include "tools/assess/findings/scenario_edits.h"

namespace odradek::cli::explore {

namespace {

// Our choices: a complete search with more faults takes minutes, and each counterexample costs a
// search. The remedy states what was not searched.
constexpr std::size_t max_faults_to_recheck = 2;
constexpr std::size_t max_counterexamples = 3;

// Whether a symptom of the changed scenario shows that the change is not enough.
bool defeats_remedy(kafka::Finding const& symptom, Finding const& finding)
{
    Category const category = category_of(finding.symptom);
    return is_same(symptom, finding.symptom) || is_same(symptom, finding.reduced_symptom) ||
           (category == Category::loss && category_of(symptom) == category) ||
           // Retries without idempotence exchange one for the other.
           (category == Category::failed_sends && category_of(symptom) == Category::duplicates &&
            fails_search(symptom));
}

// Nothing if the faults still cause the finding, or cause a new violation.
std::optional<Remedy> run_if_prevented(Subject const& changed, Finding const& finding,
                                       Exploration const& all)
{
    Context const& context = all.context;
    Faults faults = adapt_faults(finding.faults, changed, context.space);
    Reproduction result = reproduce_faults(faults, {}, changed, context);
    if (!inconclusive_reason(result.run).empty())
        return {};
    if (find_symptom(result.run, finding.symptom, all.topics_of(finding), context.outage))
        return {};
    Remedy remedy{{}, std::move(result.scenario)};
    kafka::RunResult const& after = result.run.result;
    for (kafka::Finding const& left : after.findings) {
        bool const is_violated = left.is_violation() && !left.is_allowed();
        if (is_violated &&
            find_named(finding.full.run.result.findings, left.source, left.name) == nullptr)
            return {};
        if (is_violated || left.is_unmet())
            remedy.remaining.insert(left.name);
    }
    return remedy;
}

// The change may move the partition into a class that has already been searched.
bool matches_unaffected_class(Subject const& reduced, Finding const& finding,
                              Exploration const& all)
{
    auto const key = [&](Subject const& subject) {
        return settings_key(subject.scenario, subject.topic) +
               placement_key(subject.replicas, all.context.space);
    };
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        Coverage const& coverage = all.coverage[i];
        Subject const& searched = all.classes[i].reduced;
        if (coverage.faults >= finding.faults.size() && coverage.gap.empty() &&
            !coverage.seen.contains(category_of(finding.symptom)) &&
            searched.scenario.cluster.config == reduced.scenario.cluster.config &&
            searched.scenario.cluster.features == reduced.scenario.cluster.features &&
            (key(searched) == key(reduced) ||
             (all.context.shortcuts && includes_behaviour(searched, reduced) &&
              placement_key(searched.replicas, all.context.space) ==
                  placement_key(reduced.replicas, all.context.space))))
            return true;
    }
    return false;
}

// Looks for the smallest change that survives the finding's faults. If a search then defeats it
// with other faults, the next change must survive those too.
class RemedySearch {
public:
    RemedySearch(Finding& finding, Exploration const& all)
        : finding_(finding),
          all_(all),
          full_(finding.reseeded.value_or(all.classes[finding.origin].full)),
          candidates_(remedy_candidates(finding, all)),
          experiment_(full_.scenario, {candidates_.begin(), candidates_.end()},
                      [this](kafka::Scenario changed, int variation) {
                          return rerun(adapt_subject(full_, std::move(changed)), variation);
                      }),
          examples_{finding.reduced_faults}
    {
    }

    void run()
    {
        while (examples_.size() <= max_counterexamples) {
            ChangeSet const cure = find_cure();
            if (cure.empty())
                return;
            Remedy remedy = describe(cure);
            bool const is_first = !finding_.remedy;
            if (is_first)
                finding_.remedy = remedy;  // Remains valid if the budget ends in the next search.
            remedy.others =
                search_other_combinations(reduce(adapt_subject(full_, experiment_.changed(cure))));
            if (is_first || remedy.others != Remedy::Others::found)
                finding_.remedy = remedy;
            if (remedy.others != Remedy::Others::found)
                return;
        }
    }

private:
    using Experiment = kafka::explain::Experiment<std::optional<Remedy>>;  // Empty: no cure.
    static constexpr int on_full_scenario = -1;  // The other variations are indices of examples_.

    std::optional<Remedy> rerun(Subject const& changed, int variation) const
    {
        if (variation == on_full_scenario) {
            PhaseProgress const phase = all_.context.begin_phase("trying a remedy");
            return is_valid_scenario(changed.scenario) ? run_if_prevented(changed, finding_, all_)
                                                       : std::nullopt;
        }
        return survives(reduce(changed), examples_[static_cast<std::size_t>(variation)])
                   ? std::optional{Remedy{}}
                   : std::nullopt;
    }

    bool survives(Subject const& reduced, Faults faults) const
    {
        Context const& context = all_.context;
        if (!is_valid_scenario(reduced.scenario))
            return false;
        if (finding_.race)  // One run with the change may only have a luckier timing.
            return !has_race(finding_.race->pattern, finding_.reduced_symptom, reduced, context);
        faults = retime(adapt_faults(std::move(faults), reduced, context.space), reduced, context);
        RunRecord const run =
            Trial{reduced, context.branch_scenario(reduced, faults), context}.finish();
        return !is_defeated_by(select_symptoms(run, {reduced.topic}, context.outage));
    }

    bool is_defeated_by(kafka::Findings const& symptoms) const
    {
        return std::ranges::any_of(
            symptoms, [&](kafka::Finding const& one) { return defeats_remedy(one, finding_); });
    }

    bool cures(ChangeSet const& changes)
    {
        for (int i = all_.context.shortcuts || finding_.race ? 0 : 1; i < std::ssize(examples_);
             ++i)
            if (!experiment_.outcome(changes, i))
                return false;
        return experiment_.outcome(changes, on_full_scenario).has_value();
    }

    // Tier by tier: each change alone, and then all changes so far.
    ChangeSet find_cure()
    {
        std::vector<ChangeSet> sets;
        ChangeSet so_far;
        for (std::size_t const i : experiment_.all_changes()) {
            sets.push_back({i});
            so_far.insert(so_far.begin(), i);
            if (i + 1 == candidates_.size() || candidates_[i + 1].tier != candidates_[i].tier)
                sets.push_back(so_far);
        }
        return first_cure(sets, [&](ChangeSet const& changes) { return cures(changes); });
    }

    Remedy describe(ChangeSet const& cure)
    {
        Remedy remedy = experiment_.outcome(cure, on_full_scenario).value();
        std::vector<std::string> parts;
        for (std::size_t const i : cure) {
            parts.insert(parts.begin(), remedy_change_text(candidates_[i]));
            if (!candidates_[i].operation.empty())
                remedy.operations.insert(candidates_[i].operation);
        }
        remedy.change = fmt::to_string(fmt::join(parts, ", "));
        return remedy;
    }

    Remedy::Others search_other_combinations(Subject const& reduced)
    {
        if (finding_.race)
            return Remedy::Others::not_searched;
        if (matches_unaffected_class(reduced, finding_, all_))
            return Remedy::Others::none_found;
        if (finding_.faults.size() > (fails_search(finding_.symptom) ? max_faults_to_recheck : 1))
            return Remedy::Others::not_searched;
        // A search of the changed scenario would not aim at this topic either.
        if (all_.context.shortcuts && !reduced.client_topic.empty() &&
            !is_weak_internal_topic(reduced, all_))
            return Remedy::Others::not_searched;
        Context context = all_.context;
        context.max_faults = static_cast<unsigned>(finding_.faults.size());
        Coverage coverage;
        ClassSearch search{reduced, context, coverage};
        auto const visit = [&](Faults const& faults, kafka::Findings const& symptoms) {
            if (!is_defeated_by(symptoms))
                return true;
            examples_.push_back(faults);
            return false;
        };
        while (coverage.faults < context.max_faults)
            if (!search.deepen(visit))
                return Remedy::Others::found;
        return coverage.gap.empty() ? Remedy::Others::none_found : Remedy::Others::not_searched;
    }

    Finding& finding_;
    Exploration const& all_;
    Subject full_;
    std::vector<SafeSetting> candidates_;
    Experiment experiment_;
    std::vector<Faults> examples_;  // For the reduced scenario.
};

}  // namespace

void find_remedy(Finding& finding, Exploration const& all)
{
    RemedySearch{finding, all}.run();
    finding.remedies_tried = true;
}

}  // namespace odradek::cli::explore
