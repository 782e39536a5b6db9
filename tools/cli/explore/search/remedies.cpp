#include "tools/cli/explore/search/remedies.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/cli/explore/search/internal_topics.h"
#include "tools/cli/explore/search/quorum_races.h"
#include "tools/cli/explore/space/features.h"

namespace odradek::cli::explore {

namespace {

// A complete search with more faults takes minutes.
constexpr std::size_t max_faults_to_recheck = 2;

struct SettingsChange {
    kafka::ConfigMap producer{};
    kafka::ConfigMap topic{};
    std::size_t replicas{0};  // Spread over the racks; 0 keeps the placement.
    bool dynamic_quorum{false};
};

// Kafka creates an internal topic from the broker's settings, unless the scenario declares it.
kafka::ConfigMap as_broker_settings(SettingsChange const& change, Subject const& full)
{
    if (full.client_topic.empty() ||
        std::ranges::count(full.scenario.topics, full.topic, &kafka::Topic::name) != 0)
        return {};
    bool const is_offsets = full.topic == "__consumer_offsets";
    kafka::ConfigMap settings;
    if (change.replicas != 0)
        settings[is_offsets ? "offsets.topic.replication.factor"
                            : "transaction.state.log.replication.factor"] =
            std::to_string(change.replicas);
    for (auto const& [key, value] : change.topic)
        if (key == "flush.messages")
            settings["log.flush.interval.messages"] = value;
        else
            settings[key == "min.insync.replicas" && !is_offsets ? "transaction.state.log.min.isr"
                                                                 : key] = value;
    return settings;
}

std::string settings_change_text(SettingsChange const& change, Subject const& subject)
{
    if (change.dynamic_quorum)
        return "kraft.version=1";
    std::vector<std::string> parts;
    for (auto const& [key, value] : as_broker_settings(change, subject))
        parts.push_back(fmt::format("{}={}", key, value));
    if (!parts.empty())
        return fmt::format("{} on the brokers", fmt::join(parts, ", "));
    if (change.replicas != 0)
        parts.push_back(change.replicas == subject.replicas.size()
                            ? "replicas spread evenly over the racks"
                            : fmt::format("replication factor {}", change.replicas));
    for (kafka::ConfigMap const* const config : {&change.topic, &change.producer})
        for (auto const& [key, value] : *config)
            parts.push_back(fmt::format("{}={}", key, value));
    return fmt::format("{}", fmt::join(parts, ", "));
}

// Keeps the leader, and as many of the other replicas as an even spread permits.
Replicas spread_replicas(Replicas candidates, std::size_t count, kafka::ClusterSpec const& cluster)
{
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
        if (!cluster.brokers.is_spare(cluster.brokers.first_id + i))
            candidates.push_back(cluster.brokers.first_id + i);
    Replicas chosen;
    std::map<std::string, int> used;
    while (chosen.size() < count && !candidates.empty()) {
        chosen.push_back(*std::ranges::min_element(
            candidates, {}, [&](std::int32_t id) { return used[cluster.rack_of_broker(id)]; }));
        ++used[cluster.rack_of_broker(chosen.back())];
        std::erase(candidates, chosen.back());
    }
    return chosen;
}

std::vector<SettingsChange> candidate_changes(Finding const& finding, Subject const& reduced)
{
    // No setting helps if a majority has lost its disks.
    if (finding.symptom.loses_metadata() && !reduced.scenario.cluster.zookeeper &&
        reduced.scenario.run.kafka >= kafka::KafkaVersion{3, 9} &&
        std::ranges::count(finding.faults, FaultKind::lost_disk, &Fault::kind) <
            std::ssize(finding.faults))
        return {{.dynamic_quorum = true}};
    Durability const now = durability_of(reduced);
    Category const category = finding.symptom.category;
    bool const is_outage = category == Category::unavailability || category == Category::bound;
    if ((category == Category::duplicates || finding.symptom.name == "nonmonotonic-send") &&
        !now.idempotent)
        return {{.producer = {{"acks", "all"}, {"enable.idempotence", "true"}}}};
    if (category == Category::failed_sends) {
        SettingsChange retries{.producer = {{"retries", "2147483647"}}};
        if (!now.idempotent)  // Retries alone would add duplicates.
            retries.producer.insert({{"acks", "all"}, {"enable.idempotence", "true"}});
        SettingsChange const timeouts{
            .producer = {{"delivery.timeout.ms", "120000"}, {"max.block.ms", "60000"}}};
        return {retries, timeouts};
    }
    Replicas const spread =
        spread_replicas(reduced.replicas, std::max<std::size_t>(reduced.replicas.size(), 3),
                        reduced.scenario.cluster);
    std::vector<SettingsChange> changes;
    if (!is_outage && now.acks != "all")
        changes.push_back({.producer = {{"acks", "all"}}});
    if (is_outage ? now.min_isr > 2 : now.min_isr < 2 && spread.size() > 1)
        changes.push_back({.topic = {{"min.insync.replicas", "2"}}});
    if (!is_outage && now.unclean_elections)
        changes.push_back({.topic = {{"unclean.leader.election.enable", "false"}}});
    if (!std::ranges::is_permutation(spread, reduced.replicas))
        changes.push_back({.replicas = spread.size()});
    if (changes.size() > 1) {
        SettingsChange combined{.replicas = changes.back().replicas};
        for (SettingsChange const& change : changes) {
            combined.producer.insert(change.producer.begin(), change.producer.end());
            combined.topic.insert(change.topic.begin(), change.topic.end());
        }
        changes.push_back(std::move(combined));
    }
    if (!is_outage && std::ranges::count(finding.faults, FaultKind::power_loss, &Fault::kind) != 0)
        changes.push_back({.topic = {{"flush.messages", "1"}}});
    return changes;
}

std::vector<Replicas> placement_of(std::string const& topic, Placement const& placement)
{
    if (is_kafka_topic(topic))
        return placement.internal.at(topic).partitions;
    std::vector<Replicas> partitions;
    for (Placement::Partition const& partition : placement.topics.at(topic))
        partitions.push_back(partition.replicas);
    return partitions;
}

Subject with_change(SettingsChange const& change, Finding const& finding, Exploration const& all)
{
    Subject subject = finding.reseeded.value_or(all.classes[finding.origin].full);
    kafka::Scenario& scenario = subject.scenario;
    if (change.dynamic_quorum)
        scenario.cluster.features["kraft.version"] = "1";
    for (auto const& [key, value] : as_broker_settings(change, subject))
        set_on_all_brokers(scenario.cluster, key, value);
    if (!subject.client_topic.empty() && change.replicas != 0)
        subject.replicas = spread_replicas(subject.replicas, change.replicas, scenario.cluster);
    std::set<std::string> const affected = all.topics_of(finding);
    for (std::string const& topic : affected)
        for (kafka::Workload& workload : scenario.workloads)
            if (kafka::ConfigMap* const config = producer_config(workload, topic))
                for (auto const& [key, value] : change.producer)
                    (*config)[key] = value;
    for (kafka::Topic& topic : scenario.topics) {
        if (!affected.contains(topic.name))
            continue;
        for (auto const& [key, value] : change.topic)
            topic.config[key] = value;
        if (change.replicas == 0)
            continue;
        topic.replication_factor =
            std::max(topic.replication_factor, static_cast<std::int32_t>(change.replicas));
        std::int32_t index = 0;
        for (Replicas const& replicas : placement_of(topic.name, all.placement))
            topic.assignment[index++] = spread_replicas(
                replicas, static_cast<std::size_t>(topic.replication_factor), scenario.cluster);
        if (topic.name == subject.topic)
            subject.replicas = topic.assignment.at(subject.partition);
    }
    return subject;
}

Faults adapt_faults(Faults faults, Subject const& changed, Context const& context)
{
    for (Fault& fault : faults)  // An added replica is on the other side of a replication cut.
        for (std::size_t i = 0; is_cut(fault.kind) && i < context.space.servers.size(); ++i)
            if (std::ranges::count(changed.replicas, context.space.servers[i].broker) != 0 &&
                std::ranges::count(fault.targets, i) + std::ranges::count(fault.cut_from, i) == 0)
                fault.cut_from.push_back(i);
    return faults;
}

// A change that fails this test needs no run of the full scenario.
bool helps_reduced_scenario(Subject const& changed, Finding const& finding, Context const& context)
{
    Faults const faults =
        retime(adapt_faults(finding.reduced_faults, changed, context), changed, context);
    RunRecord const run =
        Trial{changed, context.branch_scenario(changed, faults), context}.finish();
    // The same violation with another cause may be particular to this run.
    auto const left = find_symptom(run, finding.reduced_symptom, {changed.topic}, context.outage);
    return !left || !left->same_as(finding.reduced_symptom);
}

// Nothing if the faults still cause the finding, or cause a new violation.
std::optional<Remedy> run_if_prevented(Subject const& changed, Finding const& finding,
                                       Exploration const& all)
{
    Context const& context = all.context;
    Faults faults = adapt_faults(finding.faults, changed, context);
    Reproduction result = reproduce_faults(faults, {}, changed, context);
    if (!inconclusive_reason(result.run).empty())
        return {};
    if (find_symptom(result.run, finding.symptom, all.topics_of(finding), context.outage))
        return {};
    Remedy remedy{{}, std::move(result.scenario)};
    kafka::RunResult const& after = result.run.result;
    for (std::size_t i = 0; i < after.violations.size(); ++i)
        if (!after.expected[i])
            remedy.remaining.insert(after.violations[i].name);
    for (std::string const& name : remedy.remaining)
        if (std::ranges::count(finding.full.run.result.violations, name,
                               &kafka::check::Violation::name) == 0)
            return {};
    for (kafka::ExpectationResult const& expectation : after.expectations)
        if (!expectation.held)
            remedy.remaining.insert(expectation.name);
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
            !coverage.seen.contains(finding.symptom.category) &&
            (key(searched) == key(reduced) ||
             (all.context.shortcuts && includes_behaviour(searched, reduced) &&
              placement_key(searched.replicas, all.context.space) ==
                  placement_key(reduced.replicas, all.context.space))))
            return true;
    }
    return false;
}

Remedy::Others search_other_combinations(Subject const& reduced, Finding const& finding,
                                         Exploration const& all)
{
    // The rerun with the change may only have had a luckier election.
    if (finding.symptom.loses_metadata())
        return run_race(reduced, finding.reduced_faults, all.context).failure
                   ? Remedy::Others::found
                   : Remedy::Others::not_searched;
    if (matches_unaffected_class(reduced, finding, all))
        return Remedy::Others::none_found;
    if (finding.faults.size() > (finding.symptom.fails ? max_faults_to_recheck : 1))
        return Remedy::Others::not_searched;
    // A search of the changed scenario would not aim at this topic either.
    if (all.context.shortcuts && !reduced.client_topic.empty() &&
        !is_weak_internal_topic(reduced, all))
        return Remedy::Others::not_searched;
    Context context = all.context;
    context.max_faults = static_cast<unsigned>(finding.faults.size());
    Coverage coverage;
    ClassSearch search{reduced, context, coverage};
    while (coverage.faults < context.max_faults)
        if (!search.deepen([&](Faults const&, std::vector<Symptom> const& symptoms) {
                return std::ranges::none_of(symptoms, [&](Symptom const& one) {
                    return one.same_as(finding.symptom) ||
                           (one.category == Category::loss &&
                            one.category == finding.symptom.category);
                });
            }))
            return Remedy::Others::found;
    return coverage.gap.empty() ? Remedy::Others::none_found : Remedy::Others::not_searched;
}

}  // namespace

void find_remedy(Finding& finding, Exploration const& all)
{
    Subject const& original = all.classes[finding.origin].reduced;
    for (SettingsChange const& change : candidate_changes(finding, original)) {
        std::string const text = settings_change_text(change, all.classes[finding.origin].full);
        Subject const full = with_change(change, finding, all);
        Subject const reduced = reduce(full);
        if (all.context.shortcuts && !helps_reduced_scenario(reduced, finding, all.context))
            continue;
        std::optional<Remedy> fixed = [&] {
            PhaseProgress const phase = all.context.begin_phase("trying " + text);
            return run_if_prevented(full, finding, all);
        }();
        if (!fixed)
            continue;
        Remedy& remedy = *fixed;
        remedy.change = text;
        bool const is_first = !finding.remedy;
        if (is_first)
            finding.remedy = remedy;  // Remains valid if the budget ends in the next search.
        remedy.others = search_other_combinations(reduced, finding, all);
        if (is_first || remedy.others == Remedy::Others::none_found)
            finding.remedy = remedy;
        if (remedy.others != Remedy::Others::found)
            break;
    }
    finding.remedies_tried = true;
}

}  // namespace odradek::cli::explore
