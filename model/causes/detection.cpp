#include "model/causes/detection.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/external/setup.h"
#include "model/base/observations/quorum.h"
#include "model/causes/deletion_incidents.h"
#include "model/causes/divergence_incidents.h"
#include "model/causes/group_incidents.h"
#include "model/causes/incidents.h"
#include "model/causes/server_state_incidents.h"
#include "model/causes/share/detector.h"
#include "model/causes/stale_coordinator.h"
#include "model/causes/tiered/tier_detector.h"
#include "model/cluster/cluster.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::explain {

namespace {

// Voters of Kafka 3.9 reject pre-votes, so no rerun can switch this fix on.
void see_election(check::Fact const& fact, std::string& last_candidacy, Evidence& evidence)
{
    if (holds_alternative<QuorumCandidacy>(fact.is))
        last_candidacy = fmt::format("{} started an election at {} in a quorum without pre-vote",
                                     *fact.process, to_string(fact.time));
    else if (holds_alternative<QuorumLeaderDeposed>(fact.is))
        evidence.incidents.push_back({.cause = named_cause("pre-vote"),
                                      .evidence = last_candidacy,
                                      .time = fact.time,
                                      .invariants = "healthy-leader-not-deposed",
                                      .until = fact.time});
}

void add_unreached(std::string const& name, std::string const& case_name,
                   std::vector<ExpectationResult::Shortfall> places, RunResult const& result,
                   Detection& detection)
{
    LocatedViolation& unreached = detection.violations.emplace_back();
    unreached.violation.name = name;
    places.resize(std::clamp<std::size_t>(places.size(), 1, 100));
    for (ExpectationResult::Shortfall const& place : places) {
        check::Violation& one = unreached.cases.emplace_back();
        one.name = case_name;
        one.time = result.end;
        one.subject.group = place.group;
        if (auto const known =
                std::ranges::find(result.partitions, place.partition, &PartitionResult::name);
            known != result.partitions.end())
            one.partition = known->controller.partition;
    }
}

bool is_unreached(ExpectationResult const& state)
{
    return !state.held && (state.bound || !state.shortfalls.empty());
}

void finish_detection(Cluster& cluster, FailedRun const& run,
                      std::function<bool()> const& interrupted, Detection& detection,
                      std::function<void()> const& after_event)
{
    while (!interrupted() && (!run.until || cluster.next_event_time() <= *run.until) &&
           cluster.step())
        after_event();
    RunResult const result = cluster.over() ? cluster.run() : cluster.stop("--until");
    after_event();  // The final metrics can have hits too.
    detection.cut_short = interrupted() || (!run.until && !result.inconclusive_because.empty());
    for (check::Violation const& violation : result.violations)
        detection.violations.push_back({violation, partition_name(violation, cluster.names()),
                                        cluster.verdicts().cases_of(violation)});
    for (ExpectationResult const& state : result.expectations)
        if (is_unreached(state))
            add_unreached(state.name,
                          state.bound ? run.scenario->expect.metrics[*state.bound].metric
                                      : state.name,
                          state.shortfalls, result, detection);
    for (Notice const& notice : result.notices)
        if (!notice.expected && !notice.shortfalls.empty())
            add_unreached(notice.name, notice.name, notice.shortfalls, result, detection);
}

LocatedHit locate(Hit hit, Cluster const& cluster)
{
    NodeId const node = cluster.last().node;
    LocatedHit located{std::move(hit), cluster.now(), "the cluster", {}};
    if (!cluster.last().to_process)
        return located;
    located.process = cluster.name(node);
    if (auto const client = std::ranges::find(cluster.clients(), node);
        client != cluster.clients().end())
        located.client = static_cast<std::uint32_t>(client - cluster.clients().begin());
    return located;
}

bool incident_concerns(Incident const& incident, check::Violation const& violation,
                       Evidence const& evidence)
{
    auto const invariant = std::ranges::find(laws, violation.name, &Law::name);
    bool const is_precursor = invariant != laws.end() && !invariant->precursor_of.empty();
    if (!lists_name(incident.invariants, is_precursor ? invariant->precursor_of : violation.name))
        return false;
    if (!incident.group.empty())
        return true;
    if (!incident.partition)  // A coordinator's failure loses only records of transactions.
        return !lists_name("lost-write unseen", violation.name) ||
               evidence.transactional.contains(violation.partition);
    return *incident.partition == violation.partition ||
           (lists_name("lost-processing double-processing", violation.name) &&
            evidence.hits.feeds(violation.partition, *incident.partition));
}

bool incident_explains(Incident const& incident, std::string const& invariant,
                       check::Violation const& one)
{
    // These two carry the time of the acknowledgement, which precedes the loss.
    bool const is_loss = lists_name("lost-write unseen", invariant);
    if ((!is_loss && one.time < incident.time) || one.time > incident.until)
        return false;
    if ((incident.client && one.subject.client != incident.client) ||
        (incident.reason && one.reason != incident.reason) ||
        (is_loss && one.subject.offset.value_or(incident.first_lost) < incident.first_lost))
        return false;
    return incident.group.empty() || one.subject.group == incident.group;
}

}  // namespace

std::vector<std::string> unreached_states(RunResult const& result)
{
    std::vector<std::string> names;
    for (ExpectationResult const& state : result.expectations)
        if (is_unreached(state))
            names.push_back(state.name);
    for (Notice const& notice : result.notices)
        if (!notice.expected && !notice.shortfalls.empty())
            names.push_back(notice.name);
    return names;
}

LocatedViolation const* Detection::find(std::string_view invariant,
                                        LocatedViolation const& like) const
{
    for (LocatedViolation const& each : violations)
        if (each.violation.name == invariant && each.partition == like.partition &&
            each.violation.subject.has_owner_of(like.violation.subject))
            return &each;
    return nullptr;
}

std::vector<ExplainedCases> Detection::explain(LocatedViolation const& found) const
{
    std::vector<Incident const*> candidates;
    for (Incident const& incident : evidence.incidents)
        if (incident_concerns(incident, found.violation, evidence))
            candidates.push_back(&incident);
    std::vector<ExplainedCases> parts;
    auto const add = [&](Incident const* incident, check::Violation const& one) -> ExplainedCases& {
        auto const known = std::ranges::find(parts, incident, &ExplainedCases::incident);
        ExplainedCases& part = known != parts.end() ? *known : parts.emplace_back();
        part.incident = incident;
        part.cases.push_back(&one);
        return part;
    };
    auto const cause_of = [](Incident const* incident) {
        return incident != nullptr && incident->cause ? std::string_view{incident->cause->name}
                                                      : "";
    };
    std::uint64_t itemized = 0;
    for (check::Violation const& one : found.cases) {
        std::vector<Incident const*> matching;
        for (Incident const* incident : candidates)
            if (incident_explains(*incident, found.violation.name, one))
                matching.push_back(incident);
        if (matching.empty())
            matching.push_back(nullptr);
        bool const has_one_cause = std::ranges::count(matching, cause_of(matching.front()),
                                                      cause_of) == std::ssize(matching);
        for (Incident const* incident : matching)
            if (ExplainedCases& part = add(incident, one); has_one_cause && part.example == nullptr)
                part.example = &one;
        itemized += one.count;
    }
    for (Incident const* incident : candidates)  // The remaining cases can belong to any incident.
        if (itemized < found.violation.count && !incident->reason)
            add(incident, found.cases.back());
    for (ExplainedCases& part : parts)
        if (part.example == nullptr)
            part.example =
                *std::ranges::min_element(part.cases, {}, [&](check::Violation const* one) {
                    return std::abs((one->time - part.incident->time).ns);
                });
    return parts;
}

Detection detect_violations(FailedRun const& run, std::function<bool()> const& interrupted)
{
    Cluster cluster(run.scenario, run.seed);
    Detection detection;
    finish_detection(cluster, run, interrupted, detection, [] {});
    return detection;
}

Detection detect_incidents(FailedRun const& run, std::function<bool()> const& interrupted)
{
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
    StaleCoordinatorIncidents coordinators(evidence);
    std::optional<ShareDetector> shares;
    if (uses_share_groups(*run.scenario) || run.scenario->external)
        shares.emplace(cluster.names(), *run.scenario, evidence);
    std::string last_candidacy;
    std::optional<TierDetector> tiers;
    if (uses_tiered_storage(*run.scenario))
        tiers.emplace(cluster.names(), run.scenario->protocol, evidence);
    cluster.listen_to_facts([&](check::Fact const& fact) {
        evidence.hits.see(fact);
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
            see_election(fact, last_candidacy, evidence);
    });
    HitCollector collector;
    finish_detection(cluster, run, interrupted, detection, [&] {
        for (Hit& each : collector.take()) {
            LocatedHit const hit = locate(std::move(each), cluster);
            if (!hit.subject.is_provisional)
                evidence.hits.add(hit);
            logs.see(hit);
            clients.see(hit);
            coordinators.see(hit);
        }
    });
    check::ClusterEnd const end = cluster.state();
    logs.finish(end);
    servers.finish(end, cluster.violations());
    groups.finish();
    if (shares)
        shares->finish();
    for (LocatedViolation const& found : detection.violations)
        if (tiers)
            tiers->attribute(found.violation);
    clients.finish(end, *run.scenario);
    // An incident in the violation's own partition is the closer explanation.
    std::stable_partition(
        evidence.incidents.begin(), evidence.incidents.end(),
        [](Incident const& incident) { return incident.partition || incident.reason; });
    return detection;
}

}  // namespace odradek::kafka::explain
