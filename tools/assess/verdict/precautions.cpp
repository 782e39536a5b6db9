#include "tools/assess/verdict/precautions.h"

#include <algorithm>

#include "tools/assess/verdict/remedies.h"

namespace odradek::cli::assess {

namespace {

// The least intrusive comes first.
std::vector<SafeSetting> precaution_candidates(Round& round)
{
    std::vector<SafeSetting> candidates;
    std::ranges::copy_if(round.settings(), std::back_inserter(candidates), [](auto const& setting) {
        return setting.tier == SafeSetting::Tier::further &&
               setting.pointer.starts_with("/cluster/");
    });
    kafka::Scenario const& file = round.result().file;
    if (file.run.kafka < kafka::default_version && !file.cluster.zookeeper)
        candidates.insert(
            std::ranges::find(candidates, "log.flush.interval.messages", &SafeSetting::key),
            {{"kafka", to_string(file.run.kafka), to_string(kafka::default_version), "the cluster",
              "/run/kafka", [](kafka::Scenario& in) { in.run.kafka = kafka::default_version; }},
             SafeSetting::Tier::further,
             "",
             "a running cluster needs an upgrade, and then a feature upgrade"});
    return candidates;
}

// Nothing if a run loses any records, or if most runs do not count.
std::optional<Recurrence> runs_without_loss(Trials& changed, std::vector<RunKey> const& runs)
{
    Recurrence after;
    for (RunKey const& key : runs) {
        Sample const& sample = changed.sample(key);
        if (std::ranges::count(sample.harms, kafka::FindingKind::lost, &Harm::kind) != 0)
            return std::nullopt;
        after.runs += sample.counts ? 1U : 0U;
    }
    return 2 * after.runs > runs.size() ? std::optional{after} : std::nullopt;
}

}  // namespace

std::vector<Remedy> find_precautions(Round& round, Workers& workers)
{
    Assessment const& result = round.result();
    Finding const* loss = nullptr;
    for (Finding const& finding : result.findings)
        if (finding.status == Status::shared && finding.harm.kind == kafka::FindingKind::lost &&
            !finding.recurrence_in && (!loss || finding.recurrence.hits > loss->recurrence.hits))
            loss = &finding;
    if (loss == nullptr)
        return {};
    std::vector<RunKey> runs = result.plan.rows[loss->row].runs;
    auto const unharmed = std::stable_partition(runs.begin(), runs.end(), [&](RunKey const& key) {
        return loss->occurs_in(round.trials({}).sample(key));
    });
    auto const hits = static_cast<unsigned>(unharmed - runs.begin());
    if (hits < min_hits_for_remedy)
        return {};
    // No change helps once all copies are wiped, so each variant of the row is also tried alone.
    std::vector<std::vector<RunKey>> selections{runs};
    for (FailureVariant const& variant : result.rows[loss->row].failure->variants) {
        std::vector<RunKey>& own = selections.emplace_back(runs);
        std::erase_if(own, [&](auto& key) { return result.plan.case_of(key).variant != &variant; });
    }
    std::vector<std::pair<SafeSetting, std::unique_ptr<Trials>>> tried;
    for (SafeSetting const& change : precaution_candidates(round)) {
        kafka::Scenario changed = result.file;
        change.apply(changed);
        tried.emplace_back(change, std::make_unique<Trials>(changed, result.plan, workers));
    }
    for (std::vector<RunKey> const& selection : selections) {
        Remedy remedy{{}, {}, *loss};
        remedy.finding.recurrence = round.recurrence(*loss, {}, selection);
        for (auto const& [change, trials] : tried)
            if (auto const after =
                    remedy.finding.recurrence.hits >= min_hits_for_remedy && trials->is_valid()
                        ? runs_without_loss(*trials, selection)
                        : std::nullopt) {
                remedy.changes = {change};
                remedy.after = *after;
                remedy.is_partial = selection.size() != runs.size();
                if (!change.price.empty())
                    remedy.prices = {change.price};
                return {remedy};
            }
    }
    return {};
}

}  // namespace odradek::cli::assess
