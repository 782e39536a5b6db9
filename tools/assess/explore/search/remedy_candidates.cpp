#include "tools/assess/explore/search/remedy_candidates.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "tools/assess/explore/search/confirmation.h"

namespace odradek::cli::explore {

namespace {

constexpr char const* broker_flush_key = "log.flush.interval.messages";

bool is_server_setting(SafeSetting const& setting)
{
    return setting.pointer.starts_with("/cluster/config/") ||
           setting.pointer.starts_with("/cluster/nodeConfig/");
}

// Whether it is a setting of another topic, or of a workload that uses none of the `topics`.
bool is_unrelated(SafeSetting const& setting, std::set<std::string> const& topics,
                  std::vector<kafka::Workload> const& workloads)
{
    if (auto const owner =
            std::ranges::find(workloads, setting.subject.workload, &kafka::Workload::name);
        owner != workloads.end())
        return std::ranges::none_of(topics,
                                    [&](auto const& name) { return uses_topic(*owner, name); });
    return !setting.subject.topic.empty() && !topics.contains(setting.subject.topic);
}

bool can_be_remedy(SafeSetting const& setting, Finding const& finding)
{
    if (setting.key == "kraft.version")
        return loses_metadata(finding.symptom);
    if (setting.key == broker_flush_key && setting.tier == SafeSetting::Tier::further)
        return breaks_guarantee(finding.symptom) &&
               std::ranges::count(finding.faults, FaultKind::power_loss, &Fault::kind) != 0;
    // The faults name servers and racks, so those stay.
    return setting.tier != SafeSetting::Tier::application &&
           !kafka::lists_name("count racks initialVoters", setting.key);
}

// A default of the brokers would also change topics that cannot bear it.
void move_to_topics(SafeSetting& setting, std::set<std::string> const& topics)
{
    if (!is_server_setting(setting) || setting.replacement.empty() ||
        !kafka::lists_name("min.insync.replicas unclean.leader.election.enable", setting.key))
        return;
    setting.pointer = "/topics";
    setting.apply = [topics, key = setting.key,
                     value = setting.replacement](kafka::Scenario& scenario) {
        for (kafka::Topic& topic : scenario.topics)
            if (topics.contains(topic.name))
                topic.config[key] = value;
    };
}

// `placement` keeps the leaders where the faults hit them when replicas are added or moved.
SafeSetting merge_places(std::vector<SafeSetting> const& places, Placement const& placement)
{
    SafeSetting merged = merge_settings(places);
    if (kafka::lists_name("replicationFactor assignment", merged.key))
        merged.apply = [apply = merged.apply, placement](kafka::Scenario& in) {
            pin_replicas(in, placement);
            apply(in);
        };
    return merged;
}

}  // namespace

std::vector<SafeSetting> remedy_candidates(Finding const& finding, Exploration const& all)
{
    std::set<std::string> const topics = all.topics_of(finding);
    std::set<std::string> involved = topics;
    for (kafka::Topic const& topic : finding.reduced.topics)
        involved.insert(topic.name);
    Placement placement = all.placement;
    std::erase_if(placement.topics,
                  [&](auto const& topic) { return !topics.contains(topic.first); });
    kafka::Scenario scenario = all.baseline.scenario;
    pin_replicas(scenario, placement);
    bool const are_declared = std::ranges::count_if(scenario.topics, [&](auto const& topic) {
                                  return topics.contains(topic.name);
                              }) == std::ssize(topics);
    // The search accelerates rolls and tiering. Reverting that would only hide the finding.
    std::set<std::pair<std::string, std::string>> written;
    for (SafeSetting const& setting : safe_settings(all.baseline.original))
        written.emplace(setting.pointer, setting.value);

    std::map<std::pair<std::string, std::string>, std::vector<SafeSetting>> by_change;
    for (SafeSetting& setting : safe_settings(scenario)) {
        if (is_unrelated(setting, involved, scenario.workloads) ||
            !can_be_remedy(setting, finding) ||
            (setting.tier == SafeSetting::Tier::revert &&
             !written.contains({setting.pointer, setting.value})))
            continue;
        if (are_declared)
            move_to_topics(setting, topics);
        by_change[{setting.key, setting.replacement}].push_back(setting);
    }
    std::vector<SafeSetting> candidates;
    for (auto const& [change, places] : by_change)
        candidates.push_back(merge_places(places, placement));
    std::ranges::stable_sort(candidates, {}, [](SafeSetting const& setting) {
        bool const is_last_resort = setting.key.find("flush.") != std::string::npos;
        return std::tuple{setting.tier, is_last_resort, is_server_setting(setting),
                          !setting.operation.empty()};
    });
    return candidates;
}

std::string remedy_change_text(SafeSetting const& setting)
{
    if (setting.key == broker_flush_key && !setting.replacement.empty())
        return fmt::format("flush.messages=1 for all topics ({}=1)", setting.key);
    if (setting.key == "assignment")
        return "replicas spread evenly over the racks";
    if (setting.key == "replicationFactor")
        return "replication factor " + setting.replacement;
    return (setting.replacement.empty() ? "the default of " + setting.key
                                        : fmt::format("{}={}", setting.key, setting.replacement)) +
           (is_server_setting(setting) ? " on the brokers" : "");
}

}  // namespace odradek::cli::explore
