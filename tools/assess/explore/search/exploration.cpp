#include "tools/assess/explore/search/exploration.h"

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/view/replicas.h"
#include "model/base/config/server_config.h"
#include "model/base/observations/any.h"
#include "tools/assess/explore/search/confirmation.h"
#include "tools/assess/explore/search/internal_topics.h"
#include "tools/assess/explore/search/operations.h"
#include "tools/assess/explore/search/own_timeline.h"
#include "tools/assess/explore/search/portable.h"
#include "tools/assess/explore/search/race_findings.h"
#include "tools/assess/explore/search/remedies.h"
#include "tools/assess/explore/search/setting_cause.h"
#include "tools/assess/explore/space/reduction.h"
#include "tools/assess/findings/conclusion.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

namespace {

// Our choices, which limit the runs of the full scenario. A failure that they leave unconfirmed is
// a gap. A finding that is only reported gets fewer.
constexpr unsigned max_confirmation_attempts = 24;
constexpr unsigned max_attempts_for_report = 8;

void check_without_faults(Exploration& all, RunRecord run)
{
    if (run.outcome == Outcome::inconclusive) {
        PhaseProgress const phase = all.context.begin_phase("searching the settings for a cause");
        name_causes(run, {std::make_shared<kafka::Scenario const>(all.baseline.scenario), run.seed},
                    all.context.stop_condition());
    }
    if (std::string const reason = inconclusive_reason(run); !reason.empty())
        all.gaps.push_back("the run without faults is inconclusive: " + reason);
    if (all.classes.empty())
        all.gaps.emplace_back("the cluster has no topic to search");
    all.add_failures({all.baseline.scenario, run}, {});
}

// Adds the symptom to a matching finding or to a new one, and tries to confirm it. Classes with the
// same durability settings share a finding. Returns whether the finding is confirmed.
bool add_candidate(Exploration& all, std::size_t origin, Faults const& faults,
                   kafka::Finding const& symptom)
{
    auto known = std::ranges::find_if(all.findings, [&](Finding const& finding) {
        if (!finding.is_searched())
            return finding.faults.empty() && is_same(finding.symptom, symptom);
        return (is_same(finding.symptom, symptom) || is_same(finding.reduced_symptom, symptom)) &&
               (category_of(symptom) >= Category::invariant ||
                all.classes[finding.origin].settings == all.classes[origin].settings) &&
               (finding.faults.size() == faults.size() ||
                (finding.confirmed && finding.classes.contains(origin)));
    });
    if (known != all.findings.end() && known->faults.size() < faults.size())
        return true;
    Finding& finding = known == all.findings.end() ? all.findings.emplace_back() : *known;
    bool const is_new_class = finding.classes.insert(origin).second;
    if (!finding.confirmed &&
        (is_new_class || finding.attempts < (fails_search(symptom) ? max_confirmation_attempts
                                                                   : max_attempts_for_report))) {
        finding.symptom = finding.reduced_symptom = symptom;
        confirm_finding(finding, origin, faults, all);
    }
    return finding.confirmed;
}

// Takes over the result of a class that includes this one, and that survives `count` faults.
bool cover_by_wider_class(Exploration& all, std::size_t index, unsigned count)
{
    FaultSpace const& space = all.context.space;
    Subject const& subject = all.classes[index].reduced;
    auto const survives = [&](std::size_t i) {
        return all.coverage[i].gap.empty() && !all.coverage[i].has_failure;
    };
    if (!all.context.shortcuts || !space.prune || count == 1 || !survives(index))
        return false;
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        Subject const& wider = all.classes[i].reduced;
        if (all.coverage[i].faults < count || !survives(i) ||
            placement_key(wider.replicas, space) != placement_key(subject.replicas, space) ||
            !includes_behaviour(wider, subject))
            continue;
        Coverage& coverage = all.coverage[index];
        coverage.faults = count;
        coverage.covered_by = all.coverage[i].covered_by.value_or(i);
        coverage.seen.insert(all.coverage[i].seen.begin(), all.coverage[i].seen.end());
        for (Finding& finding : all.findings)
            if (finding.classes.contains(i) && finding.faults.size() == count)
                finding.classes.insert(index);
        return true;
    }
    return false;
}

bool has_weak_settings(Subject const& subject)
{
    Durability const settings = durability_of(subject);
    return settings.min_isr < 2 || settings.acks != "all" || settings.unclean_elections ||
           subject.replicas.size() < 3;
}

// A class's search ends at its first loss, but single faults are cheap and are all run. The other
// classes continue up to two faults, which distinguishes weak settings from safe ones.
void search_classes(Exploration& all)
{
    std::vector<ClassSearch> searches;
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        searches.emplace_back(all.classes[i].reduced, all.context, all.coverage[i]);
    // Faults that are aimed at an internal topic confirm its failures most reliably.
    std::vector<std::size_t> order(searches.size());
    std::iota(order.begin(), order.end(), 0);
    // Weak settings lose data within a few runs, so they are reported even if the budget ends. A
    // class with more clients can cover those with fewer.
    std::ranges::stable_sort(order, std::greater{}, [&](std::size_t i) {
        Subject const& reduced = all.classes[i].reduced;
        return std::tuple{all.classes[i].is_internal(), has_weak_settings(reduced),
                          reduced.scenario.workloads.size()};
    });
    std::set<std::size_t> ended;
    for (unsigned count = 1; count <= all.context.max_faults && (count <= 2 || ended.empty());
         ++count)
        for (std::size_t const i : order) {
            if (ended.contains(i) || cover_by_wider_class(all, i, count))
                continue;
            auto const visit = [&](Faults const& faults, kafka::Findings const& symptoms) {
                for (kafka::Finding const& symptom : symptoms)
                    if (add_candidate(all, i, faults, symptom) &&
                        (category_of(symptom) == Category::loss ||
                         symptom.topic() == all.classes[i].full.topic) &&
                        !all.context.keep_going)
                        ended.insert(i);
                return !ended.contains(i) || count == 1;
            };
            all.coverage[i].covered_by.reset();
            while (searches[i].depth() < count && searches[i].deepen(visit)) {
            }
        }
}

// Whether `other` makes `finding` redundant: it is a confirmed failure with the same symptom or
// cause, in at least the same topics, and with no more faults.
bool is_covered_by(Finding const& finding, Finding const& other, Exploration const& all)
{
    kafka::Finding const& symptom = finding.symptom;
    if (&other == &finding || !other.is_failure() || other.faults.size() > finding.faults.size())
        return false;
    bool const is_side_effect =
        symptom.attribution && symptom.cause == other.symptom.cause &&
        (!finding.confirmed ||
         (category_of(symptom) == Category::invariant &&
          category_of(other.symptom) < category_of(symptom) && symptom.partition.empty()));
    if (!is_side_effect && !is_same(symptom, other.symptom))
        return false;
    std::set<std::string> topics = all.topics_of(finding);
    std::erase_if(topics, is_kafka_topic);
    // Only findings of the search get a remedy, so one from the file's timeline cannot replace
    // them.
    if (finding.confirmed && finding.is_searched() && !is_side_effect && symptom.partition.empty())
        return other.is_searched() && std::ranges::includes(other.classes, finding.classes);
    return std::ranges::includes(all.topics_of(other), topics);
}

// The full scenario can fail in a way that the reduced one does not.
void add_other_failures(Exploration& all)
{
    for (std::size_t i = 0; i < all.findings.size(); ++i)
        if (auto const other = std::exchange(all.findings[i].other_failure, std::nullopt);
            other && std::ranges::none_of(all.findings, [&](Finding const& known) {
                return known.is_failure() && known.faults.size() <= other->second.size() &&
                       (category_of(known.symptom) == Category::loss ||
                        !all.loses_records(other->first.run));
            }))
            all.add_failures(other->first, other->second);
}

// Other seeds are worth their cost only if they can decide the verdict.
void confirm_remaining_failures(Exploration& all)
{
    if (std::ranges::any_of(all.findings, [](Finding const& finding) {
            return finding.is_failure() || finding.other_failure;
        }))
        return;
    for (Finding& finding : all.findings)
        if (fails_search(finding.symptom) && !finding.race &&
            confirm_with_other_seeds(finding, all))
            return;
}

void sort_findings(Exploration& all)
{
    std::ranges::stable_sort(all.findings, {}, [](Finding const& finding) {
        return std::tuple{category_of(finding.symptom), finding.faults.size(),
                          !finding.is_searched()};
    });
}

void remove_repeated_findings(Exploration& all)
{
    // Faults in a row can outlast any delivery timeout by a moment.
    std::erase_if(all.findings, [](Finding const& finding) {
        return category_of(finding.symptom) == Category::failed_sends &&
               !fails_search(finding.symptom) && !finding.confirmed && finding.faults.size() > 1;
    });
    sort_findings(all);
    for (std::size_t i = all.findings.size(); i-- > 0;)
        if (std::ranges::any_of(all.findings, [&](Finding const& other) {
                return is_covered_by(all.findings[i], other, all);
            }))
            all.findings.erase(all.findings.begin() + static_cast<std::ptrdiff_t>(i));
}

// Whether the search can miss a loss with an ISR of one replica. Cutting a combined broker and
// controller from its followers also cuts it from the quorum, so its ISR cannot shrink. In
// production, followers that merely lag do shrink it.
bool hides_single_replica_isr(Subject const& subject, FaultSpace const& space)
{
    auto const voters = std::ranges::count_if(space.servers, [&](Server const& server) {
        return server.voter && std::ranges::count(subject.replicas, server.broker) != 0;
    });
    return durability_of(subject).min_isr == 1 && voters > 1 &&
           std::ranges::any_of(space.kinds, destroys_data) &&
           std::ranges::none_of(subject.scenario.expect.allow_causes,
                                [&](kafka::Allow const& entry) {
                                    return entry.cause == "min-insync-replicas-1" &&
                                           kafka::covers_subject(entry, {subject.topic});
                                });
}

void collect_gaps(Exploration& all)
{
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        Subject const& full = all.classes[i].full;
        Coverage const& coverage = all.coverage[i];
        if (!coverage.gap.empty())
            all.gaps.push_back(fmt::format("the search of {}-{} is incomplete: {}", full.topic,
                                           full.partition, coverage.gap));
        std::string const acks = durability_of(full).acks;
        if (coverage.faults != 0 && !coverage.seen.contains(Category::loss) &&
            full.replicas.size() > 1 && acks != "all" &&
            !coverage.accepted.contains("acks-" + acks))
            all.gaps.push_back(full.topic + " lost nothing with little traffic, but any failover "
                                            "can lose its records under load; use acks=all");
        else if (coverage.faults >= 2 && !coverage.seen.contains(Category::loss) &&
                 !all.classes[i].is_internal() && hides_single_replica_isr(full, all.context.space))
            all.gaps.push_back(full.topic +
                               " can lose records if its followers lag and its leader then loses "
                               "data, which is not searched on combined nodes; use "
                               "min.insync.replicas=2, or allow the cause min-insync-replicas-1");
    }
    for (Finding const& finding : all.findings)
        if (!finding.confirmed && fails_search(finding.symptom)) {
            std::string const reason = inconclusive_reason(finding.full.run);
            all.gaps.push_back(fmt::format(
                "a finding ({}, {}) was not confirmed on the full scenario{}",
                name_of(category_of(finding.symptom)).key, counted(finding.faults.size(), "fault"),
                reason.empty() ? "" : ": " + reason));
        }
    all.gaps.erase(std::unique(all.gaps.begin(), all.gaps.end()), all.gaps.end());
}

// Returns the cluster that the timeline's operations leave, if that remains to be searched.
std::optional<kafka::Scenario> search_cluster(Exploration& all)
{
    std::optional<kafka::Scenario> changed;
    all.gaps = all.baseline.gaps;
    bool const finished = within_budget([&] {
        RunRecord const run = survey_cluster(all);
        add_internal_topics(all);
        all.coverage.resize(all.classes.size());
        check_without_faults(all, run);
        check_quorum_placement(all);
        if (work_fails_without_faults(run) && !all.context.keep_going) {
            all.gaps.emplace_back("no fault was searched, because the clients fail without one; "
                                  "--keep-going searches anyway");
            return;
        }
        changed = run_operations(all);
        run_own_timeline(all);
        search_classes(all);
        search_races(all);
        confirm_remaining_failures(all);
    });
    if (!finished)
        all.gaps.emplace_back(
            interrupted_flag() ? "the search was interrupted"
                               : "the budget ended first; raise --time-budget or lower --faults");
    for (Coverage const& coverage : all.coverage)
        add_accepted(all.accepted, coverage.accepted);
    add_other_failures(all);
    remove_repeated_findings(all);
    collect_gaps(all);
    return finished ? changed : std::nullopt;
}

void analyze_findings(Exploration& all)
{
    within_budget([&] {
        for (Finding& finding : all.findings)
            if (finding.is_searched())
                all.measure(finding);
        for (Finding& finding : all.findings)
            if (finding.confirmed && finding.is_searched()) {
                make_portable(finding, all);
                find_remedy(finding, all);
            }
        for (Finding& finding : all.findings)
            // Several faults in a row make sends fail with any settings.
            if (finding.confirmed && !finding.symptom.attribution &&
                (fails_search(finding.symptom) ||
                 (is_effect(finding.symptom) && finding.faults.size() == 1)))
                find_setting_cause(finding, all);
    });
}

}  // namespace

RunRecord survey_cluster(Exploration& all)
{
    RunRecord record;
    record.seed = *all.baseline.scenario.run.seed;
    auto const scenario = std::make_shared<kafka::Scenario const>(all.baseline.scenario);
    kafka::Cluster cluster{scenario, record.seed};
    all.context.space.servers = servers_of(cluster);
    std::map<kafka::TopicPartition, Placement::Partition> observed;
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        if (auto const* const ack = get_if<kafka::RecordsAcknowledged>(&fact.is)) {
            ++observed[ack->partition].acknowledgements;
            if (ack->acks >= 0 && cluster.now() >= all.baseline.start)
                ++observed[ack->partition].weak_acknowledgements;
        }
    });
    for (unsigned events = 0; cluster.step(); ++events)
        if (events % 32 == 0) {
            all.context.check_budget();
            report_virtual_time(cluster.now());
            all.context.progress("running the scenario without faults" + virtual_time_text());
        }
    cluster.image().for_each_partition([&](kafka::TopicPartition id, auto const& partition) {
        std::string const topic = cluster.names().topic(id.topic);
        observed[id].replicas = broker_numbers(partition.replicas);
        if (!is_kafka_topic(topic)) {
            all.placement.topics[topic].push_back(observed[id]);
            return;
        }
        Placement::InternalTopic& internal = all.placement.internal[topic];
        internal.partitions.push_back(observed[id].replicas);
        if (auto const replica = kafka::view::replica(cluster, partition.replicas.front(), id))
            internal.min_isr = replica->min_insync_replicas;
    });
    all.context.count_events(cluster.events_handled());
    all.placement.controller = active_controller(cluster);
    all.context.conclude(cluster, scenario, record);
    all.classes = classify(all.baseline, all.placement, all.context.space);
    return record;
}

bool work_fails_without_faults(RunRecord const& run)
{
    return std::ranges::any_of(run.result.findings, [](kafka::Finding const& finding) {
        return !finding.is_allowed() &&
               ((finding.is_violation() && finding.name == "work-mostly-fails") ||
                (finding.is_notice() && finding.name == "not-recovered"));
    });
}

Finding Exploration::candidate(std::size_t origin, Faults const& faults,
                               kafka::Finding const& symptom,
                               std::optional<RaceTiming> const& race) const
{
    Finding finding;
    finding.origin = origin;
    finding.symptom = finding.reduced_symptom = symptom;
    finding.faults = finding.reduced_faults = faults;
    finding.race = race;
    finding.reduced = with_faults(classes[origin].reduced.scenario, faults, context.space);
    if (race)
        finding.reduced.run.seed = race->pattern.critical_seed;
    return finding;
}

void Exploration::measure(Finding& finding) const
{
    finding.recurrence = measure_recurrence(finding.reduced_symptom, finding.reduced_faults,
                                            classes[finding.origin].reduced, context);
}

void Exploration::add_failures(Reproduction const& full, Faults const& faults)
{
    add_accepted(accepted, accepted_in(full.run));
    for (kafka::Finding const& symptom : select_symptoms(full.run, user_topics(), context.outage))
        if (fails_search(symptom)) {
            Finding& finding = findings.emplace_back();
            finding.symptom = symptom;
            finding.faults = faults;
            finding.full = full;
            finding.confirmed = true;
            finding.attempts = 1;
            context.on_confirmed(finding);
        }
}

std::map<std::string, std::vector<std::size_t>> Exploration::findings_by_cause() const
{
    std::map<std::string, std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < findings.size(); ++i)
        if (auto const& cause = findings[i].symptom.attribution; cause && !cause->cause.allowed)
            groups[findings[i].symptom.cause].push_back(i);
    return groups;
}

unsigned Exploration::faults_covered() const
{
    return coverage.empty() ? 0 : std::ranges::min_element(coverage, {}, &Coverage::faults)->faults;
}

std::set<std::string> Exploration::user_topics() const
{
    std::set<std::string> topics;
    for (auto const& [topic, partitions] : placement.topics)
        topics.insert(topic);
    return topics;
}

bool Exploration::loses_records(RunRecord const& run) const
{
    return std::ranges::count(select_symptoms(run, user_topics(), context.outage), Category::loss,
                              category_of) != 0;
}

std::set<std::string> Exploration::topics_of(Finding const& finding) const
{
    if (!finding.symptom.partition.empty())
        return {finding.symptom.topic()};
    std::set<std::string> topics;
    if (!finding.is_searched())
        for (kafka::Shortfall const& place : finding.symptom.shortfalls)
            topics.insert(kafka::topic_of_partition(place.partition));
    for (std::size_t const i : finding.classes)
        topics.insert(classes[i].topics.begin(), classes[i].topics.end());
    return topics;
}

std::size_t Exploration::partitions_of(Finding const& finding) const
{
    if (auto const topic = placement.internal.find(finding.symptom.topic());
        topic != placement.internal.end())
        return topic->second.partitions.size();
    if (!finding.is_searched())
        return finding.symptom.shortfalls.size();
    std::size_t count = 0;
    for (std::size_t const i : finding.classes)
        count += classes[i].partitions;
    return count;
}

bool Exploration::is_complete() const
{
    return gaps.empty() && faults_covered() == context.max_faults;
}

ExitCode Exploration::exit_code() const
{
    return Conclusion{.is_interrupted = interrupted_flag(),
                      .has_failure = std::ranges::any_of(findings, &Finding::is_failure),
                      .is_complete = is_complete()}
        .exit_code();
}

void run_exploration(Exploration& all)
{
    std::optional<kafka::Scenario> changed = search_cluster(all);
    if (!changed || (all.exit_code() == ExitCode::violated && !all.context.keep_going))
        return analyze_findings(all);
    Exploration after;
    after.context = all.context;
    after.baseline = make_baseline(std::move(*changed));
    search_cluster(after);
    analyze_findings(after);
    analyze_findings(all);
    merge_search_after_operations(all, std::move(after));
    sort_findings(all);
}

}  // namespace odradek::cli::explore
