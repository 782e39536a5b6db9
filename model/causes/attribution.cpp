#include "model/causes/attribution.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/catalog/vocabulary.h"
#include "model/base/external/setup.h"
#include "model/base/versions/metadata_version.h"
#include "model/causes/detection.h"
#include "model/causes/suspects.h"

namespace odradek::kafka::explain {

namespace {

// Whether the deciding setting is a feature that this version cannot enable.
bool needs_newer_feature(Cause const& cause, KafkaVersion version)
{
    return find_word(known_features(), cause.settings) != nullptr &&
           supported_feature_level(version, cause.settings).value_or(0) == 0;
}

std::vector<Change> fixes_of(std::vector<Suspect> const& suspects)
{
    std::vector<Change> fixes(suspects.size());
    std::ranges::transform(suspects, fixes.begin(), &Suspect::fix);
    return fixes;
}

class Attributor {
public:
    Attributor(FailedRun const& run, std::function<bool()> const& interrupted)
        : run_(run),
          interrupted_(interrupted),
          suspects_(suspects_of(*run.scenario)),
          replay_(run.detection ? *run.detection : detect_incidents(run, interrupted)),
          experiment_(*run.scenario, fixes_of(suspects_), std::bind_front(&Attributor::rerun, this))
    {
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
                    attributions.back().cause.injected = is_injected(*incident.cause);
                }
        return interrupted_() ? std::vector<Attribution>{} : attributions;
    }

private:
    using Causes = std::vector<Cause>;
    enum Variation { without_incidents, with_incidents };
    using Filter = std::function<bool(Suspect const&)>;

    bool is_injected(Cause const& cause) const
    {
        return std::ranges::any_of(suspects_, [&](Suspect const& suspect) {
            return suspect.cause.injected && suspect.cause.name == cause.name;
        });
    }

    Detection rerun(Scenario fixed, int variation) const
    {
        return (variation == with_incidents ? detect_incidents : detect_violations)(
            {std::make_shared<Scenario>(std::move(fixed)), run_.seed, run_.until}, interrupted_);
    }

    NamedSubject origin_of(Incident const& incident) const
    {
        bool const has_topic = incident.partition && incident.partition->topic != metadata_topic;
        return {has_topic ? replay_.names.topic(incident.partition->topic) : incident.lossy_topic,
                incident.group};
    }

    // A protection must prevent the loss itself. Otherwise it only changes the symptoms.
    bool is_relevant(std::size_t suspect, ExplainedCases const& part)
    {
        std::string_view const danger = suspects_[suspect].protects_from;
        if (danger.empty())
            return true;
        return part.has_pattern() && part.incident->cause->name == danger &&
               (run_.scenario->external ||
                std::ranges::count(
                    experiment_.outcome({suspect}, with_incidents).evidence.incidents,
                    origin_of(*part.incident).topic, &Incident::lossy_topic) == 0);
    }

    // Whether a rerun with the fixes removes the violation. With `only_unexplained`, the cases that
    // an incident with a known cause explains may remain.
    bool cures(LocatedViolation const& found, ChangeSet const& fixes, bool only_unexplained)
    {
        Detection const& fixed =
            experiment_.outcome(fixes, only_unexplained ? with_incidents : without_incidents);
        auto const remains = [&](std::string_view invariant) {
            LocatedViolation const* const left = fixed.find(invariant, found);
            return left != nullptr &&
                   !(only_unexplained &&
                     std::ranges::all_of(fixed.explain(*left), &ExplainedCases::has_pattern));
        };
        // Timing decides which invariant a missing record violates.
        if (has_trait(found.violation.name, Law::missing_record))
            for (Law const& loss : laws)
                if ((loss.traits & Law::missing_record) != 0 &&
                    replay_.find(loss.name, found) == nullptr && remains(loss.name))
                    return false;
        return !fixed.cut_short && !remains(found.violation.name);
    }

    LocatedHit const* hit_of(Suspect const& suspect, LocatedViolation const& found,
                             ExplainedCases const& part) const
    {
        HitLog const& hits = replay_.evidence.hits;
        check::Violation located{.name = found.violation.name,
                                 .time = found.violation.time,
                                 .subject = {found.subject.group}};
        for (TopicPartition const partition : found.used) {
            located.partition = partition;
            if (LocatedHit const* const hit = hits.find(suspect.cause.name, located))
                return hit;
        }
        if (found.used.empty())
            for (check::Violation const* one : part.cases)
                if (LocatedHit const* const hit = hits.find(suspect.cause.name, *one))
                    return hit;
        return nullptr;
    }

    // The causes that the user can avoid come first, and then the bug that acted last.
    ChangeSet candidates_for(LocatedViolation const& found, ExplainedCases const& part,
                             Filter const& filter)
    {
        std::multimap<sim::Instant, std::size_t, std::greater<>> by_time;
        for (std::size_t i = 0; i < suspects_.size(); ++i) {
            Suspect const& suspect = suspects_[i];
            if (!filter(suspect) || !is_relevant(i, part))
                continue;
            if (LocatedHit const* const hit = hit_of(suspect, found, part);
                (hit != nullptr || !suspect.needs_hit) && suspect.can_cause(part.example->name))
                by_time.emplace(suspect.needs_hit && suspect.cause.workaround.empty()
                                    ? hit->time
                                    : sim::Instant::never(),
                                i);
        }
        ChangeSet candidates;
        for (auto const& candidate : by_time)
            candidates.push_back(candidate.second);
        return candidates;
    }

    // The fewest fixes that cure the cases; several bugs can break one invariant in one run.
    ChangeSet smallest_cure(LocatedViolation const& found, ChangeSet const& fixes,
                            bool only_unexplained)
    {
        // An injected bug can depend on another one, and either fix then cures it.
        ChangeSet necessary;
        for (std::size_t const index : fixes)
            if ((necessary.empty() || suspects_[index].cause.injected) &&
                cures(found, {index}, only_unexplained))
                necessary.push_back(index);
        if (!necessary.empty())
            return necessary;
        return Experiment<Detection>::smallest_cure(
            fixes, [&](ChangeSet const& fewer) { return cures(found, fewer, only_unexplained); });
    }

    Causes by_rerun(LocatedViolation const& found, ExplainedCases const& part, Filter const& filter)
    {
        // Recorded clients cannot react to a fix, so a rerun would prove nothing.
        if (run_.scenario->external)
            return {};
        ChangeSet const candidates = candidates_for(found, part, filter);
        ChangeSet fixes = smallest_cure(found, candidates, false);
        std::string rerun_text =
            fmt::format("{} disappears when the same seed runs with",
                        fixes.empty() ? "this part of the violation" : "the violation");
        if (fixes.empty() && !part.has_pattern())
            fixes = smallest_cure(found, candidates, true);
        for (std::size_t const index : fixes)
            rerun_text += " " + suspects_[index].fix.key;
        Causes causes;
        for (std::size_t const index : fixes) {
            LocatedHit const* const hit = hit_of(suspects_[index], found, part);
            causes.emplace_back(suspects_[index].cause).evidence =
                hit == nullptr ? rerun_text
                               : fmt::format("the bug occurred in {} at {}, and {}", hit->process,
                                             to_string(hit->time), rerun_text);
        }
        return causes;
    }

    Causes causes_of(LocatedViolation const& found, ExplainedCases const& part)
    {
        // Try injected bugs first, so that their effects are not blamed on the Kafka release.
        Causes causes =
            by_rerun(found, part, [](Suspect const& one) { return one.cause.injected; });
        if (!part.has_pattern())
            return causes.empty() ? by_rerun(found, part, [](Suspect const&) { return true; })
                                  : causes;
        Cause pattern = *part.incident->cause;
        pattern.evidence = part.incident->reason ? part.example->what : part.incident->evidence;
        pattern.origin = origin_of(*part.incident);
        auto const leaves_pattern = [&](Suspect const& suspect) {
            return suspect.cause.injected || !suspect.protects_from.empty() ||
                   lists_name(part.incident->suspects, suspect.cause.name);
        };
        if (run_.scenario->external)
            for (std::size_t const index : candidates_for(found, part, leaves_pattern))
                pattern.evidence += "; a recording cannot rule out " + suspects_[index].cause.name;
        // The only evidence for an injected bug is a rerun. That does not rule out the setting that
        // the incident names, so both are reported.
        bool const is_setting = pattern.kind == Cause::Kind::setting;
        if (is_setting && !causes.empty())
            causes.push_back(pattern);
        if (causes.empty())
            causes = by_rerun(found, part, leaves_pattern);
        if (!causes.empty())
            return causes;
        if (!is_setting)
            causes = by_rerun(found, part, [](Suspect const& one) { return !one.needs_hit; });
        causes.push_back(pattern);
        return causes;
    }

    // Returns nullopt if the first case, which the violation's message describes, has no known
    // cause.
    std::optional<Attribution> attribution_of(LocatedViolation const& found)
    {
        Causes all;
        bool partly_unexplained = false;
        for (ExplainedCases const& part : replay_.explain(found)) {
            Causes causes = causes_of(found, part);
            if (causes.empty() && all.empty())
                return std::nullopt;
            partly_unexplained = partly_unexplained || causes.empty();
            for (Cause& cause : causes)
                if (std::ranges::none_of(all, [&](Cause const& known) {
                        return known.name == cause.name && known.origin == cause.origin &&
                               known.special_case_of == cause.special_case_of;
                    })) {
                    cause.limit_entry_to(found.subject);
                    cause.injected = is_injected(cause);
                    if (needs_newer_feature(cause, run_.scenario->run.kafka))
                        cause.workaround.clear();
                    cause.example = std::make_shared<check::Violation>(*part.example);
                    all.push_back(std::move(cause));
                }
        }
        return Attribution{.invariant = found.violation.name,
                           .partition = found.partition,
                           .cause = all.front(),
                           .other_causes = {all.begin() + 1, all.end()},
                           .group = found.violation.subject.group,
                           .count = found.violation.count,
                           .time = found.violation.time,
                           .partly_unexplained = partly_unexplained,
                           .owner = found.violation.subject.workload,
                           .bound = found.bound,
                           .subject = found.subject};
    }

    FailedRun const& run_;
    std::function<bool()> const& interrupted_;
    std::vector<Suspect> suspects_;
    Detection replay_;
    Experiment<Detection> experiment_;  // Change i is the fix of suspect i.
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
    return Attributor(run, interrupted).attribute(of_kafka);
}

}  // namespace odradek::kafka::explain
