#include "model/causes/attribution.h"

#include <algorithm>
#include <map>

#include "model/base/catalog/vocabulary.h"
#include "model/base/external/setup.h"
#include "model/causes/detection.h"
#include "model/causes/invariant_sets.h"
#include "model/causes/share/detector.h"
#include "model/causes/suspects.h"

namespace odradek::kafka::explain {

namespace {

class Attributor {
public:
    Attributor(FailedRun const& run, std::vector<std::string> const& invariants,
               std::function<bool()> const& interrupted)
        : run_(run),
          interrupted_(interrupted),
          suspects_(suspects_of(*run.scenario)),
          replay_(detect_incidents(run, invariants, interrupted))
    {
        for (Suspect const& suspect : suspects_)
            if (suspect.injected)
                injected_.insert(suspect.cause.name);
        // These fixes shift the timing of every run, which can hide an unrelated violation. They
        // are tried only if the run shows the bug's first step.
        std::erase_if(suspects_, [&](Suspect const& suspect) {
            std::string const& name = suspect.cause.name;
            if (lists_name(ShareDetector::detected_bugs, name))
                return true;
            return (name == "deposed-coordinator-is-silent" &&
                    !replay_.evidence.stale_offset_fetched) ||
                   (name == "coordinator-loads-what-is-committed" &&
                    !replay_.evidence.transaction_state_dropped);
        });
    }

    std::vector<Attribution> attribute(std::vector<std::string> const& invariants)
    {
        std::vector<Attribution> attributions;
        for (LocatedViolation const& found : replay_.violations)
            if (std::ranges::find(invariants, found.violation.name) != invariants.end())
                if (std::optional<Attribution> attribution = attribution_of(found))
                    attributions.push_back(std::move(*attribution));
        for (Incident const& incident : replay_.evidence.incidents)
            for (std::string const& name : invariants)
                if (incident.cause && !incident.group.empty() &&
                    lists_name(incident.invariants, name) &&
                    find_word(known_final_states(), name) != nullptr) {
                    attributions.push_back({.invariant = name,
                                            .partition = {},
                                            .cause = *incident.cause,
                                            .group = incident.group});
                    attributions.back().cause.evidence = incident.evidence;
                    attributions.back().cause.injected = injected_.contains(incident.cause->name);
                }
        return interrupted_() ? std::vector<Attribution>{} : attributions;
    }

private:
    using Causes = std::vector<Cause>;
    using Fixes = std::vector<std::size_t>;  // Indexes of suspects.
    using Filter = std::function<bool(Suspect const&)>;

    FailedRun with(Fixes const& fixes) const
    {
        auto fixed = std::make_shared<Scenario>(*run_.scenario);
        for (std::size_t const index : fixes)
            suspects_[index].fix(*fixed);
        return {std::move(fixed), run_.seed, run_.until};
    }

    Detection const& rerun(Fixes const& fixes)
    {
        auto const [known, is_new] = reruns_.try_emplace(fixes);
        if (is_new)
            known->second = detect_violations(with(fixes), interrupted_);
        return known->second;
    }

    bool disappears(LocatedViolation const& found, Fixes const& fixes)
    {
        Detection const& left = rerun(fixes);
        // Timing decides which of these two a missing record violates.
        if (lists_name("lost-write unseen", found.violation.name))
            for (char const* const loss : {"lost-write", "unseen"})
                if (left.find(loss, found.partition) != nullptr &&
                    replay_.find(loss, found.partition) == nullptr)
                    return false;
        return !left.cut_short && left.find(found.violation.name, found.partition) == nullptr;
    }

    Fixes candidates_for(LocatedViolation const& found, Filter const& filter = {}) const
    {
        Fixes candidates;
        // Recorded clients cannot react to a fix, so a rerun would prove nothing.
        if (run_.scenario->external)
            return candidates;
        for (std::size_t i = 0; i < suspects_.size(); ++i)
            if ((!filter || filter(suspects_[i])) &&
                lists_name(suspects_[i].invariants, found.violation.name))
                candidates.push_back(i);
        if (!replay_.evidence.replaced_at_startup.contains(found.violation.partition))
            std::erase_if(candidates, [&](std::size_t i) {
                return suspects_[i].cause.name == "startup-keeps-current-log";
            });
        return candidates;
    }

    Causes confirmed(Fixes const& fixes, std::string const& subject = "the violation") const
    {
        std::string evidence = subject + " disappears when the same seed runs with";
        for (std::size_t const index : fixes)
            evidence += " " + suspects_[index].fix_text;
        Causes causes;
        for (std::size_t const index : fixes)
            causes.emplace_back(suspects_[index].cause).evidence = evidence;
        return causes;
    }

    Causes by_rerun(LocatedViolation const& found, Filter const& filter = {})
    {
        Fixes const candidates = candidates_for(found, filter);
        for (std::size_t const index : candidates)
            if (disappears(found, {index}))
                return confirmed({index});
        // Two bugs can break one invariant in one run. The violation describes the earlier case.
        for (std::size_t const first : candidates) {
            auto const* const left = rerun({first}).find(found.violation.name, found.partition);
            if (left == nullptr || left->violation.time <= found.violation.time)
                continue;
            for (std::size_t const second : candidates)
                if (second != first && disappears(found, {first, second}))
                    return confirmed({first, second});
        }
        return {};
    }

    // Finds a fix that leaves only the cases which a pattern explains.
    Causes by_partial_rerun(LocatedViolation const& found)
    {
        std::string const& name = found.violation.name;
        for (std::size_t const index : candidates_for(found)) {
            auto const* left = rerun({index}).find(name, found.partition);
            if (left == nullptr || (left->violation.count == found.violation.count &&
                                    left->violation.time == found.violation.time))
                continue;
            Detection const fixed = detect_incidents(with({index}), {name}, interrupted_);
            left = fixed.find(name, found.partition);
            if (!fixed.cut_short && left != nullptr &&
                std::ranges::all_of(fixed.incidents_of(*left), has_pattern))
                return confirmed({index}, "a part of the violation");
        }
        return {};
    }

    // A bug that the scenario adds can have effects that its switch does not list. These must not
    // pass for bugs of the Kafka version.
    void add_injected_cause(LocatedViolation const& found, Causes& causes)
    {
        if (run_.scenario->external || !std::ranges::all_of(causes, [&](Cause const& cause) {
                return cause.kind == Cause::Kind::known_bug && !injected_.contains(cause.name);
            }))
            return;
        for (std::size_t i = 0; i < suspects_.size(); ++i)
            if (suspects_[i].injected && disappears(found, {i})) {
                causes.push_back(confirmed({i}).front());
                return;
            }
    }

    static bool has_pattern(Incident const* incident)
    {
        return incident != nullptr && incident->cause;
    }

    // The bugs that reruns would have ruled out before the incident is named as the cause.
    std::string untested_suspects(Incident const& incident, std::string const& invariant) const
    {
        std::string text;
        for (Suspect const& suspect : suspects_)
            if ((suspect.injected || lists_name(incident.suspects, suspect.cause.name)) &&
                lists_name(suspect.invariants, invariant))
                text +=
                    (text.empty() ? "; a recording cannot rule out " : ", ") + suspect.cause.name;
        return text;
    }

    // With the fix, a later fault can lose the same records. The election still identifies the bug.
    Causes by_election(Incident const& loss)
    {
        Causes bugs;
        for (LocatedViolation const& election : replay_.violations)
            if (election.violation.name == "leader-has-committed" &&
                election.violation.partition == loss.partition &&
                std::ranges::count(election.cases, loss.time, &check::Violation::time) != 0)
                bugs = by_rerun(election);
        for (Cause& bug : bugs)
            bug.evidence = "it follows from leader-has-committed, where " + bug.evidence;
        return bugs;
    }

    // The causes of the cases that one incident explains, or with null, that none explains.
    Causes causes_of(LocatedViolation const& found, Incident const* incident)
    {
        Causes causes = by_rerun(found, &Suspect::injected);
        if (!has_pattern(incident)) {
            if (causes.empty())
                causes = by_rerun(found);
            return causes.empty() && incident != nullptr ? by_election(*incident) : causes;
        }
        Cause pattern = *incident->cause;
        pattern.evidence = incident->evidence;
        if (run_.scenario->external)
            pattern.evidence += untested_suspects(*incident, found.violation.name);
        // A rerun can pass by its timing alone, so it clears a setting only with further evidence.
        bool const is_setting = pattern.kind == Cause::Kind::setting;
        if (is_setting && !causes.empty())
            causes.push_back(pattern);
        if (causes.empty())
            causes = by_rerun(found, [&](Suspect const& suspect) {
                return lists_name(incident->suspects, suspect.cause.name) &&
                       (!is_setting || suspect.cause.name == "startup-keeps-current-log");
            });
        if (!causes.empty())
            return causes;
        if (pattern.kind == Cause::Kind::known_bug)
            causes = by_rerun(found, [](Suspect const& suspect) {
                return suspect.cause.kind == Cause::Kind::setting;
            });
        causes.push_back(pattern);
        return causes;
    }

    // Nothing: the first case, which the violation describes, has no known cause.
    std::optional<Attribution> attribution_of(LocatedViolation const& found)
    {
        std::vector<Incident const*> const incidents = replay_.incidents_of(found);
        Causes all;
        bool partly_unexplained = false;
        for (Incident const* incident : incidents) {
            Causes causes = causes_of(found, incident);
            if (causes.empty() && std::ranges::any_of(incidents, has_pattern))
                causes = by_partial_rerun(found);
            add_injected_cause(found, causes);
            if (causes.empty() && all.empty())
                return std::nullopt;
            partly_unexplained = partly_unexplained || causes.empty();
            for (Cause const& cause : causes)
                if (std::ranges::count(all, cause.name, &Cause::name) == 0)
                    all.emplace_back(cause).injected = injected_.contains(cause.name);
        }
        return Attribution{.invariant = found.violation.name,
                           .partition = found.partition,
                           .cause = all.front(),
                           .other_causes = {all.begin() + 1, all.end()},
                           .count = found.violation.count,
                           .time = found.violation.time,
                           .partly_unexplained = partly_unexplained};
    }

    FailedRun const& run_;
    std::function<bool()> const& interrupted_;
    std::vector<Suspect> suspects_;
    std::set<std::string> injected_;
    Detection replay_;
    std::map<Fixes, Detection> reruns_;
};

}  // namespace

std::string partition_name(check::Violation const& violation, Names const& names)
{
    return violation.partition.topic == metadata_topic ? std::string{}
                                                       : names.partition(violation.partition);
}

bool is_repeatable(Scenario const& scenario)
{
    return !scenario.external || scenario.external->recording;
}

std::vector<Attribution> attribute_violations(FailedRun const& run,
                                              std::vector<std::string> const& invariants,
                                              std::function<bool()> const& interrupted)
{
    std::vector<std::string> of_kafka = invariants;
    std::erase_if(of_kafka, is_application_invariant);
    if (of_kafka.empty() || !is_repeatable(*run.scenario))
        return {};
    return Attributor(run, of_kafka, interrupted).attribute(of_kafka);
}

}  // namespace odradek::kafka::explain
