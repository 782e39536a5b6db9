#include "tools/explore/search/exploration.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "model/config/server_config.h"
#include "model/observations/any.h"
#include "tools/explore/search/portable.h"
#include "tools/explore/search/remedies.h"
#include "tools/terminal/signals.h"
#include "tools/text/counted.h"

namespace odradek::cli::explore {

namespace {

constexpr unsigned max_confirmation_attempts = 8;

// No fault is aimed at an internal topic, so a weak one must not pass.
void check_internal_topic(Exploration& all, std::string const& topic, Replicas const& replicas)
{
    kafka::Scenario const& scenario = all.baseline.scenario;
    auto const config = kafka::resolve_broker_config(
        scenario.run.kafka, scenario.cluster.config_of_broker(replicas.front()));
    bool const combines = all.context.max_faults > 1;
    if (replicas.size() == 1 || (combines && replicas.size() == 2))
        all.gaps.push_back(fmt::format("{} has only {}, and is not searched; give it three", topic,
                                       counted(replicas.size(), "replica")));
    else if (combines && topic == "__transaction_state" && config.transaction_state_log_min_isr < 2)
        all.gaps.push_back(topic +
                           " is not searched, and is weak; set transaction.state.log.min.isr=2");
}

// Nor must a quorum that a single fault destroys.
void check_quorum_placement(Exploration& all)
{
    FaultSpace const& space = all.context.space;
    if (std::ranges::count(space.kinds, FaultKind::lost_disk) == 0)
        return;
    std::map<std::string, std::size_t> voters;
    for (Server const& server : space.servers) {
        std::string const place = server.rack.empty() ? server.selector : "rack " + server.rack;
        if (server.voter && ++voters[place] == space.quorum_majority())
            all.gaps.push_back(fmt::format(
                "one fault that is not searched can lose data: {} has a majority of the metadata "
                "quorum's disks; spread the quorum, or omit lost-disk from --kinds",
                place));
    }
}

// Runs the full scenario without faults, to learn its servers and its placement.
RunRecord survey_cluster(Exploration& all)
{
    RunRecord record;
    record.seed = *all.baseline.scenario.run.seed;
    kafka::Cluster cluster{std::make_shared<kafka::Scenario const>(all.baseline.scenario),
                           record.seed};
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
        if (events % 4096 == 0) {
            all.context.check_budget();
            all.context.progress("running the scenario without faults");
        }
    cluster.image().for_each_partition([&](kafka::TopicPartition id, auto const& partition) {
        std::string const topic = cluster.names().topic(id.topic);
        observed[id].replicas = broker_numbers(partition.replicas);
        if (topic != "__consumer_offsets" && topic != "__transaction_state" &&
            topic != "__share_group_state" && topic != "__remote_log_metadata")
            all.placement.topics[topic].push_back(observed[id]);
        else if (id.partition == 0)
            check_internal_topic(all, topic, observed[id].replicas);
    });
    all.placement.controller = active_controller(cluster);
    conclude(cluster, {}, record);
    return record;
}

void check_without_faults(Exploration& all, RunRecord const& run)
{
    if (std::string const reason = inconclusive_reason(run); !reason.empty())
        all.gaps.push_back("the run without faults is inconclusive: " + reason);
    if (all.classes.empty())
        all.gaps.emplace_back("the cluster has no topic to search");
    std::set<std::string> topics;
    for (auto const& [topic, partitions] : all.placement.topics)
        topics.insert(topic);
    for (Symptom const& symptom : symptoms_of(run, topics, all.context.outage))
        if (symptom.fails) {
            Finding& finding = all.findings.emplace_back();
            finding.symptom = symptom;
            finding.full = {all.baseline.scenario, run};
            finding.confirmed = true;
            finding.attempts = 1;
        }
}

void confirm_finding(Finding& finding, std::size_t origin, Faults const& faults,
                     Exploration const& all)
{
    PartitionClass const& group = all.classes[origin];
    Context const& context = all.context;
    context.progress("confirming a finding on the full scenario");
    finding.origin = origin;
    finding.faults = finding.reduced_faults = faults;
    finding.reduced = with_faults(group.reduced.scenario, faults, context.space);
    finding.faults = retime(faults, group.full, context);
    finding.full = reproduce(
        group.full, with_faults(group.full.scenario, finding.faults, context.space), context);
    ++finding.attempts;
    if (auto const symptom =
            find_symptom(finding.full.run, finding.symptom, group.topics, context.outage)) {
        finding.symptom = *symptom;
        finding.confirmed = true;
    }
}

// Classes with the same durability settings share a finding. True if that is confirmed.
bool add_candidate(Exploration& all, std::size_t origin, Faults const& faults,
                   Symptom const& symptom)
{
    auto known = std::ranges::find_if(all.findings, [&](Finding const& finding) {
        return finding.symptom.same_as(symptom) &&
               (finding.faults.empty() || symptom.category >= Category::invariant ||
                all.classes[finding.origin].settings == all.classes[origin].settings) &&
               (finding.faults.empty() || finding.faults.size() == faults.size() ||
                (finding.confirmed && finding.classes.contains(origin)));
    });
    if (known != all.findings.end() && known->faults.size() < faults.size())
        return true;
    Finding& finding = known == all.findings.end() ? all.findings.emplace_back() : *known;
    bool const is_new_class = finding.classes.insert(origin).second;
    if (!finding.confirmed && (is_new_class || finding.attempts < max_confirmation_attempts)) {
        finding.symptom = symptom;
        confirm_finding(finding, origin, faults, all);
    }
    return finding.confirmed;
}

// A class's search ends at its first loss, but single faults are cheap and are all run. The other
// classes continue up to two faults, which distinguishes weak settings from safe ones.
void search_classes(Exploration& all)
{
    std::vector<ClassSearch> searches;
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        searches.emplace_back(all.classes[i].reduced, all.context, all.coverage[i]);
    std::set<std::size_t> ended;
    for (unsigned count = 1; count <= all.context.max_faults && (count <= 2 || ended.empty());
         ++count)
        for (std::size_t i = 0; i < searches.size(); ++i) {
            if (ended.contains(i))
                continue;
            searches[i].deepen([&](Faults const& faults, std::vector<Symptom> const& symptoms) {
                for (Symptom const& symptom : symptoms)
                    if (add_candidate(all, i, faults, symptom) &&
                        symptom.category == Category::loss && !all.context.keep_going)
                        ended.insert(i);
                return !ended.contains(i) || count == 1;
            });
        }
}

void collect_gaps(Exploration& all)
{
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        Subject const& full = all.classes[i].full;
        Coverage const& coverage = all.coverage[i];
        if (!coverage.gap.empty())
            all.gaps.push_back(fmt::format("the search of {}-{} is incomplete: {}", full.topic,
                                           full.partition, coverage.gap));
        if (coverage.faults != 0 && !coverage.seen.contains(Category::loss) &&
            full.replicas.size() > 1 && durability_of(full).acks != "all")
            all.gaps.push_back(full.topic + " lost nothing with little traffic, but any failover "
                                            "can lose its records under load; use acks=all");
    }
    for (Finding const& finding : all.findings)
        if (!finding.confirmed && finding.symptom.fails) {
            std::string const reason = inconclusive_reason(finding.full.run);
            all.gaps.push_back(fmt::format(
                "a finding ({}, {}) was not confirmed on the full scenario{}",
                name_of(finding.symptom.category).key, counted(finding.faults.size(), "fault"),
                reason.empty() ? "" : ": " + reason));
        }
    all.gaps.erase(std::unique(all.gaps.begin(), all.gaps.end()), all.gaps.end());
}

// False if the budget or an interrupt ended the work.
bool within_budget(std::function<void()> const& work)
{
    try {
        work();
        return true;
    } catch (SearchStopped const&) {
        return false;
    }
}

}  // namespace

unsigned Exploration::faults_covered() const
{
    return coverage.empty() ? 0 : std::ranges::min_element(coverage, {}, &Coverage::faults)->faults;
}

std::set<std::string> Exploration::topics_of(Finding const& finding) const
{
    std::set<std::string> topics;
    for (std::size_t const i : finding.classes)
        topics.insert(classes[i].topics.begin(), classes[i].topics.end());
    return topics;
}

std::size_t Exploration::partitions_of(Finding const& finding) const
{
    std::size_t count = 0;
    for (std::size_t const i : finding.classes)
        count += classes[i].partitions;
    return count;
}

ExitCode Exploration::exit_code() const
{
    if (interrupted_flag())
        return ExitCode::interrupted;
    for (Finding const& finding : findings)
        if (finding.confirmed && finding.symptom.fails)
            return ExitCode::violated;
    return gaps.empty() && faults_covered() == context.max_faults ? ExitCode::held
                                                                  : ExitCode::inconclusive;
}

void run_exploration(Exploration& all)
{
    all.gaps = all.baseline.gaps;
    bool const finished = within_budget([&] {
        RunRecord const run = survey_cluster(all);
        all.classes = classify(all.baseline, all.placement, all.context.space);
        all.coverage.resize(all.classes.size());
        check_without_faults(all, run);
        check_quorum_placement(all);
        search_classes(all);
    });
    if (!finished)
        all.gaps.emplace_back(interrupted_flag()
                                  ? "the search was interrupted"
                                  : "the budget ended first; raise --budget or lower --faults");
    collect_gaps(all);
    std::ranges::stable_sort(all.findings, {},
                             [](Finding const& finding) { return finding.symptom.category; });
    within_budget([&] {
        for (Finding& finding : all.findings)
            if (finding.confirmed && !finding.faults.empty()) {
                make_portable(finding, all);
                find_remedy(finding, all);
            }
    });
}

}  // namespace odradek::cli::explore
