#include "model/explain/attribution.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/cluster/cluster.h"
#include "model/cluster/process.h"
#include "model/explain/deletion_incidents.h"
#include "model/explain/divergence_incidents.h"
#include "model/explain/group_incidents.h"
#include "model/explain/incidents.h"
#include "model/explain/invariant_sets.h"
#include "model/explain/share_incidents.h"
#include "model/explain/stale_coordinator.h"
#include "model/explain/suspects.h"
#include "model/explain/tiered_incidents.h"
#include "model/external/setup.h"
#include "model/observations/quorum.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::explain {

namespace {

// Voters of Kafka 3.9 reject pre-votes, so no rerun can switch this fix on.
class ElectionIncidents {
public:
    void see(check::Fact const& fact, Evidence& evidence)
    {
        if (holds_alternative<QuorumCandidacy>(fact.is))
            candidacy_ = fmt::format("{} started an election at {} in a quorum without pre-vote",
                                     *fact.process, to_string(fact.time));
        else if (holds_alternative<QuorumLeaderDeposed>(fact.is))
            evidence.incidents.push_back(
                {.cause =
                     Cause{
                         Cause::Kind::known_bug, "pre-vote",
                         "Without pre-vote, a voter that loses contact with the quorum leader "
                         "starts a new epoch and deposes a leader that the majority still follows.",
                         "KIP-996", "4.0"},
                 .evidence = candidacy_,
                 .time = fact.time,
                 .invariants = "healthy-leader-not-deposed",
                 .until = fact.time});
    }

private:
    std::string candidacy_;
};

class Attributor {
public:
    Attributor(FailedRun const& run, std::function<bool()> const& interrupted)
        : run_(run), interrupted_(interrupted), suspects_(suspects_of(*run.scenario))
    {
    }

    std::vector<Attribution> attribute(std::vector<std::string> const& invariants)
    {
        replay(std::any_of(invariants.begin(), invariants.end(), [&](std::string const& name) {
            return name.starts_with("group-") || lists_name("G1a fenced-for-a-reason", name) ||
                   (run_.scenario->cluster.zookeeper && lists_name(broken_by_wrong_marker, name));
        }));
        // These fixes shift the timing of every run, which can hide an unrelated violation. They
        // are tried only if the run shows the bug's first step.
        std::erase_if(suspects_, [&](Suspect const& suspect) {
            std::string const& name = suspect.cause.name;
            if (lists_name(ShareIncidents::detected_bugs, name))
                return true;
            return (name == "deposed-coordinator-is-silent" && !evidence_.stale_offset_fetched) ||
                   (name == "coordinator-loads-what-is-committed" &&
                    !evidence_.transaction_state_dropped);
        });
        std::vector<Attribution> attributions;
        for (Located const& found : violations_)
            if (std::find(invariants.begin(), invariants.end(), found.violation.name) !=
                invariants.end())
                if (std::optional<Cause> cause = cause_of(found))
                    attributions.push_back(
                        {found.violation.name, found.partition, std::move(*cause)});
        return interrupted_() ? std::vector<Attribution>{} : attributions;
    }

private:
    struct Located {
        check::Violation violation;
        std::string partition;  // Topic ids can differ in a rerun; names cannot.
    };
    using Violations = std::vector<Located>;
    using Fixes = std::vector<std::size_t>;  // Indexes of suspects.

    // Nothing: the run was cut short, so a missing violation proves nothing.
    std::optional<Violations> complete(Cluster& cluster) const
    {
        while (!interrupted_() && (!run_.until || cluster.next_event_time() <= *run_.until) &&
               cluster.step()) {
        }
        if (interrupted_())
            return std::nullopt;
        RunResult const result = cluster.over() ? cluster.run() : cluster.stop("--until");
        bool const is_rerun = &cluster.scenario() != run_.scenario.get();
        if (is_rerun && !run_.until && !result.inconclusive_because.empty())
            return std::nullopt;
        Violations found;
        for (check::Violation const& violation : result.violations)
            found.push_back({violation, violation.partition.topic == metadata_topic
                                            ? std::string{}
                                            : cluster.names().partition(violation.partition)});
        return found;
    }

    // Notes slow a replay down, and only a few detectors need them.
    void replay(bool with_notes)
    {
        Cluster cluster(run_.scenario, run_.seed);
        LogIncidents logs(cluster.names(), cluster.scenario(), evidence_);
        DivergenceIncidents divergence(cluster.names(), evidence_);
        ClientIncidents clients(cluster.names(), evidence_);
        GroupIncidents groups(cluster.names(), evidence_);
        DeletionIncidents deletions(cluster.names(), evidence_);
        StaleCoordinatorIncidents coordinators(cluster.names(), evidence_);
        std::unique_ptr<ShareIncidents> shares;
        if (uses_share_groups(*run_.scenario) || run_.scenario->external)
            shares = make_share_incidents(cluster.names(), *run_.scenario, evidence_);
        ElectionIncidents elections;
        std::unique_ptr<TieredIncidents> tiers;
        if (uses_tiered_storage(*run_.scenario))
            tiers = make_tiered_incidents(cluster.names(), run_.scenario->protocol, evidence_);
        cluster.listen_to_facts([&](check::Fact const& fact) {
            coordinators.see(fact);
            logs.see(fact);
            divergence.see(fact);
            clients.see(fact);
            deletions.see(fact);
            groups.see(fact);
            if (shares)
                shares->see(fact);
            if (tiers)
                tiers->see(fact);
            if (run_.scenario->run.kafka < KafkaVersion{4, 0})
                elections.see(fact, evidence_);
        });
        if (with_notes)
            cluster.listen([&](sim::StoryEvent const& event) {
                if (!event.node.empty())
                    for (sim::Note const& note : cluster.engine().notes()) {
                        clients.see(event.time, event.node, note);
                        coordinators.see(event.time, event.node, note);
                    }
            });
        violations_ = complete(cluster).value_or(Violations{});
        check::ClusterEnd const end = cluster.state();
        logs.finish(end);
        groups.finish();
        if (shares)
            shares->finish();
        for (Located const& found : violations_)
            if (tiers)
                tiers->attribute(found.violation);
        clients.finish(end, *run_.scenario);
        // An incident in the violation's own partition is the closer explanation.
        std::stable_partition(
            evidence_.incidents.begin(), evidence_.incidents.end(),
            [](Incident const& incident) { return incident.partition.has_value(); });
    }

    std::optional<Violations> const& rerun(Fixes const& fixes)
    {
        auto const [known, is_new] = reruns_.try_emplace(fixes);
        // Recorded clients cannot react to a fix, so such a rerun would prove nothing.
        if (is_new && !run_.scenario->external) {
            auto fixed = std::make_shared<Scenario>(*run_.scenario);
            for (std::size_t const index : fixes)
                suspects_[index].fix(*fixed);
            Cluster cluster(std::move(fixed), run_.seed);
            known->second = complete(cluster);
        }
        return known->second;
    }

    static Located const* counterpart(Violations const& all, Located const& found)
    {
        auto const same = std::find_if(all.begin(), all.end(), [&](Located const& other) {
            return other.violation.name == found.violation.name &&
                   other.partition == found.partition;
        });
        return same != all.end() ? &*same : nullptr;
    }

    bool disappears(Located const& found, Fixes const& fixes)
    {
        std::optional<Violations> const& left = rerun(fixes);
        return left && counterpart(*left, found) == nullptr;
    }

    template <class Filter>
    std::optional<Cause> by_rerun(Located const& found, Filter const& filter)
    {
        auto const confirmed = [&](Fixes const& fixes) {
            Cause cause = suspects_[fixes.front()].cause;
            cause.evidence = "the violation disappears when the same seed runs with";
            for (std::size_t const index : fixes)
                cause.evidence += " " + suspects_[index].fix_text;
            return cause;
        };
        Fixes candidates;
        for (std::size_t i = 0; i < suspects_.size(); ++i)
            if (filter(suspects_[i]) && lists_name(suspects_[i].invariants, found.violation.name))
                candidates.push_back(i);
        if (!evidence_.replaced_at_startup.contains(found.violation.partition))
            std::erase_if(candidates, [&](std::size_t i) {
                return suspects_[i].cause.name == "startup-keeps-current-log";
            });
        for (std::size_t const index : candidates)
            if (disappears(found, {index}))
                return confirmed({index});
        // Two bugs can break one invariant in one run. The violation describes the earlier case.
        for (std::size_t const first : candidates) {
            std::optional<Violations> const& left = rerun({first});
            if (!left || counterpart(*left, found)->violation.time <= found.violation.time)
                continue;
            for (std::size_t const second : candidates)
                if (second != first && disappears(found, {first, second}))
                    return confirmed({first, second});
        }
        return std::nullopt;
    }

    bool explains(Incident const& incident, check::Violation const& violation) const
    {
        // These two carry the time of the acknowledgement, which precedes the loss.
        bool const is_loss = lists_name("lost-write unseen", violation.name);
        if (!lists_name(incident.invariants, violation.name) ||
            (!is_loss && violation.time < incident.time) || violation.time > incident.until)
            return false;
        if (incident.client &&
            (violation.records.empty() || violation.records.front().client != *incident.client))
            return false;
        if (!incident.group.empty())
            return violation.what.starts_with(fmt::format("group {}:", incident.group));
        if (!incident.partition)  // A coordinator's failure loses only records of transactions.
            return !is_loss || evidence_.transactional.contains(violation.partition);
        auto const outputs = evidence_.outputs.find(violation.partition);
        return *incident.partition == violation.partition ||
               (lists_name("lost-processing double-processing", violation.name) &&
                outputs != evidence_.outputs.end() &&
                outputs->second.contains(*incident.partition));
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
    std::optional<Cause> by_election(Incident const& loss)
    {
        for (Located const& election : violations_)
            if (election.violation.name == "leader-has-committed" &&
                election.violation.time == loss.time &&
                election.violation.partition == loss.partition)
                if (auto bug = by_rerun(election, [](Suspect const&) { return true; })) {
                    bug->evidence = "it follows from leader-has-committed, where " + bug->evidence;
                    return bug;
                }
        return std::nullopt;
    }

    std::optional<Cause> cause_of(Located const& found)
    {
        if (auto bug = by_rerun(found, [](Suspect const& suspect) { return suspect.injected; }))
            return bug;
        auto const incident =
            std::find_if(evidence_.incidents.begin(), evidence_.incidents.end(),
                         [&](Incident const& each) { return explains(each, found.violation); });
        if (incident == evidence_.incidents.end() || !incident->cause) {
            auto bug = by_rerun(found, [](Suspect const&) { return true; });
            return bug || incident == evidence_.incidents.end() ? bug : by_election(*incident);
        }
        if (auto bug = by_rerun(found, [&](Suspect const& suspect) {
                return lists_name(incident->suspects, suspect.cause.name);
            }))
            return bug;
        Cause cause = *incident->cause;
        cause.evidence = incident->evidence;
        if (run_.scenario->external)
            cause.evidence += untested_suspects(*incident, found.violation.name);
        return cause;
    }

    FailedRun const& run_;
    std::function<bool()> const& interrupted_;
    std::vector<Suspect> suspects_;
    Evidence evidence_;
    Violations violations_;
    std::map<Fixes, std::optional<Violations>> reruns_;
};

}  // namespace

std::vector<Attribution> attribute_violations(FailedRun const& run,
                                              std::vector<std::string> const& invariants,
                                              std::function<bool()> const& interrupted)
{
    std::vector<std::string> of_kafka = invariants;
    std::erase_if(of_kafka, is_application_invariant);
    // A served run cannot be repeated without its inputs.
    if (of_kafka.empty() || (run.scenario->external && !run.scenario->external->recording))
        return {};
    return Attributor(run, interrupted).attribute(of_kafka);
}

}  // namespace odradek::kafka::explain
