#include "tools/cli/explore/search/setting_cause.h"

#include <algorithm>
#include <memory>

#include "model/causes/setting_search.h"
#include "tools/cli/runner/runs/cause_search.h"

namespace odradek::cli::explore {

// False if no setting is found. The reruns extend their settle phase by at most `extension`.
static bool name_settings_behind(Finding& finding, sim::Duration extension, Context const& context)
{
    Symptom& symptom = finding.symptom;
    RunRecord const& run = finding.full.run;
    kafka::check::Subject owner;
    for (std::size_t i = run.result.violations.size(); i-- != 0;)
        if (run.result.violations[i].name == symptom.name && !run.result.expected[i])
            owner = run.result.violations[i].subject;
    auto const is_same = [&](kafka::check::Violation const& violation) {
        return violation.name == symptom.name && violation.subject.has_owner_of(owner);
    };
    auto const has_symptom = [&](kafka::RunResult const& rerun) {
        return symptom.occurs_in != nullptr ? symptom.occurs_in(rerun)
                                            : std::ranges::any_of(rerun.violations, is_same);
    };
    auto const scenario = std::make_shared<kafka::Scenario>(finding.full.scenario);
    scenario->run.max_settle_extension = extension;
    auto causes = kafka::explain::settings_behind(has_symptom, {scenario, run.seed}, run.result,
                                                  context.stop_condition());
    context.check_budget();
    if (causes.empty())
        return false;
    for (kafka::explain::Cause& cause : causes) {
        cause.reverted_for = symptom.occurs_in != nullptr ? "" : symptom.name;
        cause.limit_entry_to(kafka::subject_of_owner(owner.workload, *scenario));
    }
    symptom.cause = kafka::explain::Attribution{
        symptom.name, {}, causes.front(), {causes.begin() + 1, causes.end()}};
    return true;
}

void find_setting_cause(Finding& finding, Exploration const& all)
{
    PhaseProgress const phase = all.context.begin_phase("searching the settings for a cause");
    RunRecord& run = finding.full.run;
    bool const is_effect = finding.symptom.occurs_in != nullptr;
    // A client that keeps failing prolongs every rerun, although its failures usually show early.
    if (run.result.settle_extension > finding.full.scenario.run.duration &&
        (is_effect || finding.symptom.name == "work-mostly-fails") &&
        name_settings_behind(finding, {}, all.context))
        return;
    if (is_effect) {
        name_settings_behind(finding, finding.full.scenario.run.max_settle_extension, all.context);
        return;
    }
    name_causes(run, {std::make_shared<kafka::Scenario const>(finding.full.scenario), run.seed},
                all.context.stop_condition());
    all.context.check_budget();
    if (auto const symptom =
            find_symptom(run, finding.symptom, all.topics_of(finding), all.context.outage))
        finding.symptom.cause = symptom->cause;
}

}  // namespace odradek::cli::explore
