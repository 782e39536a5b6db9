#include "model/causes/detection.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/external/setup.h"
#include "model/base/observations/quorum.h"
#include "model/causes/deletion_incidents.h"
#include "model/causes/divergence_incidents.h"
#include "model/causes/group_incidents.h"
#include "model/causes/incidents.h"
#include "model/causes/invariant_sets.h"
#include "model/causes/server_state_incidents.h"
#include "model/causes/share/detector.h"
#include "model/causes/stale_coordinator.h"
#include "model/causes/tiered/tier_detector.h"
#include "model/cluster/cluster.h"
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

void finish_detection(Cluster& cluster, FailedRun const& run,
                      std::function<bool()> const& interrupted, Detection& detection)
{
    while (!interrupted() && (!run.until || cluster.next_event_time() <= *run.until) &&
           cluster.step()) {
    }
    RunResult const result = cluster.over() ? cluster.run() : cluster.stop("--until");
    detection.cut_short = interrupted() || (!run.until && !result.inconclusive_because.empty());
    for (check::Violation const& violation : result.violations)
        detection.violations.push_back({violation, partition_name(violation, cluster.names()),
                                        cluster.verdicts().cases_of(violation)});
    // A rerun with a fix can explain a final state or a missing recovery in the same way.
    for (std::string const& name : unreached_states(result)) {
        LocatedViolation& unreached = detection.violations.emplace_back();
        unreached.violation.name = name;
        unreached.cases.emplace_back().time = result.end;
    }
}

bool incident_concerns(Incident const& incident, check::Violation const& violation,
                       Evidence const& evidence)
{
    if (!lists_name(incident.invariants, violation.name))
        return false;
    if (!incident.group.empty())
        return true;
    if (!incident.partition)  // A coordinator's failure loses only records of transactions.
        return !lists_name("lost-write unseen", violation.name) ||
               evidence.transactional.contains(violation.partition);
    auto const outputs = evidence.outputs.find(violation.partition);
    return *incident.partition == violation.partition ||
           (lists_name("lost-processing double-processing", violation.name) &&
            outputs != evidence.outputs.end() && outputs->second.contains(*incident.partition));
}

bool incident_explains(Incident const& incident, std::string const& invariant,
                       check::Violation const& one)
{
    // These two carry the time of the acknowledgement, which precedes the loss.
    bool const is_loss = lists_name("lost-write unseen", invariant);
    if ((!is_loss && one.time < incident.time) || one.time > incident.until)
        return false;
    if (incident.client && one.subject.client != incident.client)
        return false;
    return incident.group.empty() || one.subject.group == incident.group;
}

}  // namespace

std::vector<std::string> unreached_states(RunResult const& result)
{
    std::vector<std::string> names;
    for (ExpectationResult const& state : result.expectations)
        if (!state.held && !state.shortfalls.empty())
            names.push_back(state.name);
    for (Notice const& notice : result.notices)
        if (!notice.expected && !notice.shortfalls.empty())
            names.push_back(notice.name);
    return names;
}

LocatedViolation const* Detection::find(std::string_view invariant,
                                        std::string const& partition) const
{
    for (LocatedViolation const& each : violations)
        if (each.violation.name == invariant && each.partition == partition)
            return &each;
    return nullptr;
}

std::vector<Incident const*> Detection::incidents_of(LocatedViolation const& found) const
{
    std::vector<Incident const*> candidates;
    for (Incident const& incident : evidence.incidents)
        if (incident_concerns(incident, found.violation, evidence))
            candidates.push_back(&incident);
    std::vector<Incident const*> matching;
    auto const add = [&](Incident const* incident) {
        if (std::ranges::find(matching, incident) == matching.end())
            matching.push_back(incident);
    };
    std::uint64_t itemized = 0;
    for (check::Violation const& one : found.cases) {
        bool explained = false;
        for (Incident const* incident : candidates)
            if (incident_explains(*incident, found.violation.name, one)) {
                explained = true;
                add(incident);
            }
        if (!explained)
            add(nullptr);
        itemized += one.count;
    }
    if (itemized < found.violation.count)  // The remaining cases can belong to any incident.
        std::ranges::for_each(candidates, add);
    return matching;
}

Detection detect_violations(FailedRun const& run, std::function<bool()> const& interrupted)
{
    Cluster cluster(run.scenario, run.seed);
    Detection detection;
    finish_detection(cluster, run, interrupted, detection);
    return detection;
}

Detection detect_incidents(FailedRun const& run, std::vector<std::string> const& invariants,
                           std::function<bool()> const& interrupted)
{
    // Notes slow a replay down, and only a few detectors need them.
    bool const with_notes = std::ranges::any_of(invariants, [&](std::string const& name) {
        return name.starts_with("group-") || lists_name("G1a fenced-for-a-reason", name) ||
               (run.scenario->cluster.zookeeper && lists_name(broken_by_wrong_marker, name));
    });
    Cluster cluster(run.scenario, run.seed);
    cluster.verdicts().itemize();
    Detection detection;
    Evidence& evidence = detection.evidence;
    LogIncidents logs(cluster.names(), *run.scenario, evidence);
    DivergenceIncidents divergence(cluster.names(), evidence);
    ClientIncidents clients(cluster.names(), evidence);
    GroupIncidents groups(cluster.names(), evidence);
    ServerStateIncidents servers(cluster.names(), evidence);
    DeletionIncidents deletions(cluster.names(), evidence);
    StaleCoordinatorIncidents coordinators(cluster.names(), evidence);
    std::optional<ShareDetector> shares;
    if (uses_share_groups(*run.scenario) || run.scenario->external)
        shares.emplace(cluster.names(), *run.scenario, evidence);
    ElectionIncidents elections;
    std::optional<TierDetector> tiers;
    if (uses_tiered_storage(*run.scenario))
        tiers.emplace(cluster.names(), run.scenario->protocol, evidence);
    cluster.listen_to_facts([&](check::Fact const& fact) {
        coordinators.see(fact);
        logs.see(fact);
        divergence.see(fact);
        clients.see(fact);
        deletions.see(fact);
        groups.see(fact);
        servers.see(fact);
        if (shares)
            shares->see(fact);
        if (tiers)
            tiers->see(fact);
        if (run.scenario->run.kafka < KafkaVersion{4, 0})
            elections.see(fact, evidence);
    });
    if (with_notes)
        cluster.listen([&](sim::StoryEvent const& event) {
            if (!event.node.empty())
                for (sim::Note const& note : cluster.notes()) {
                    clients.see(event.time, event.node, note);
                    coordinators.see(event.time, event.node, note);
                }
        });
    finish_detection(cluster, run, interrupted, detection);
    check::ClusterEnd const end = cluster.state();
    logs.finish(end);
    servers.finish(end);
    groups.finish();
    if (shares)
        shares->finish();
    for (LocatedViolation const& found : detection.violations)
        if (tiers)
            tiers->attribute(found.violation);
    clients.finish(end, *run.scenario);
    // An incident in the violation's own partition is the closer explanation.
    std::stable_partition(evidence.incidents.begin(), evidence.incidents.end(),
                          [](Incident const& incident) { return incident.partition.has_value(); });
    return detection;
}

}  // namespace odradek::kafka::explain
