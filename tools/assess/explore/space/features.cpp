#include "tools/assess/explore/space/features.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/analysis/view/replicas.h"
#include "model/base/config/server_config.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/selection.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "model/scenario/selector.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

constexpr char const* remote_metadata_topic_name = "__remote_log_metadata";
constexpr char const* share_state_topic_name = "__share_group_state";

kafka::BrokerConfig first_broker_config(kafka::Scenario const& scenario)
{
    return kafka::resolve_broker_config(
        scenario.run.kafka, scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id));
}

sim::Ref<kafka::TopicConfig> effective_config(kafka::Topic const& topic,
                                              kafka::Scenario const& scenario)
{
    return kafka::resolve_topic_config(scenario.run.kafka, topic.config,
                                       first_broker_config(scenario));
}

bool uploads_segments(kafka::TopicConfig const& config)
{
    return config.remote_storage_enable && !config.remote_log_copy_disable;
}

bool keeps_less_locally(kafka::TopicConfig const& config)
{
    return uploads_segments(config) && (config.local_retention() < config.retention ||
                                        config.local_retention_size() != config.retention_bytes);
}

// The reduced traffic would never fill a segment that the real traffic does.
void accelerate_rolling(Baseline& baseline)
{
    // Our choice: an eighth of Kafka's default, so the user has asked for frequent rolls.
    constexpr std::int64_t small_segment_bytes = std::int64_t{128} << 20;
    kafka::Scenario& scenario = baseline.scenario;
    bool changed = false;
    for (kafka::Topic& topic : scenario.topics) {
        auto const config = effective_config(topic, scenario);
        if (!is_kafka_topic(topic.name) && config->segment > roll_interval &&
            (config->segment < scenario.run.duration ||
             config->segment_bytes <= small_segment_bytes || loses_writes_at_random(scenario))) {
            topic.config["segment.ms"] = std::to_string(roll_interval.ms());
            changed = true;
        }
    }
    if (changed)
        baseline.changes.emplace_back("segments roll within seconds");
}

// With production settings, a search would end long before the first upload.
void accelerate_tiering(Baseline& baseline)
{
    kafka::Scenario& scenario = baseline.scenario;
    for (kafka::Topic& topic : scenario.topics) {
        auto const config = effective_config(topic, scenario);
        if (!uploads_segments(*config))
            continue;
        topic.config["segment.ms"] = std::to_string(std::min(config->segment, roll_interval).ms());
        if (config->remote_copy_lag_ms != 0)
            topic.config["remote.copy.lag.ms"] = "0";
        if (keeps_less_locally(*config))
            topic.config["local.retention.ms"] =
                std::to_string(std::min(config->local_retention(), roll_interval).ms());
    }
    for (char const* const key : {"remote.log.manager.task.interval.ms",
                                  "log.retention.check.interval.ms", "log.initial.task.delay.ms"})
        set_on_all_brokers(scenario.cluster, key, "1000");
    baseline.start = baseline.start + 5_s;
    baseline.changes.emplace_back(
        "tiered topics roll, upload and apply their local retention within seconds");
}

void reduce_share_rules(kafka::Workload& workload, std::string const& topic)
{
    std::vector<kafka::ShareRule>& rules =
        std::get<kafka::ReaderWorkload>(workload.is).share->rules;
    std::erase_if(rules,
                  [&](auto const& rule) { return !rule.topic.empty() && rule.topic != topic; });
    for (kafka::ShareRule& rule : rules) {
        rule.partition.reset();
        if (rule.member)
            rule.member = std::min(*rule.member, workload.count - 1);
    }
}

void locate_role(std::string const& role, std::string const& selector,
                 kafka::Cluster const& cluster, std::map<std::string, std::int32_t>& roles)
{
    sim::Chance unused(0);
    if (auto const term = kafka::parse_selector_term(selector).value)
        for (kafka::NodeId const node :
             kafka::Selection().resolve({{*term}}, cluster.situation(), unused))
            roles[role] = cluster.broker_id(node).value;
}

}  // namespace

std::string_view missing_feature(FaultKind kind, kafka::Scenario const& scenario)
{
    if (kind == FaultKind::store_outage && !kafka::uses_tiered_storage(scenario))
        return "tiered storage";
    if (hits_consumer(kind) && !kafka::uses_share_groups(scenario))
        return "a share-group workload";
    if (kind == FaultKind::failed_directory && scenario.storage.directories.empty())
        return "storage.directories";
    return {};
}

void set_on_all_brokers(kafka::ClusterSpec& cluster, std::string const& key,
                        std::string const& value)
{
    cluster.config[key] = value;
    for (auto& [broker, config] : cluster.broker_config)
        config.erase(key);
}

bool rolls_during_search(Subject const& subject)
{
    auto const topic =
        std::ranges::find(subject.scenario.topics, subject.topic, &kafka::Topic::name);
    return topic != subject.scenario.topics.end() &&
           effective_config(*topic, subject.scenario)->segment <= roll_interval;
}

bool loses_writes_at_random(kafka::Scenario const& scenario)
{
    auto const is_random = [](kafka::DiskSettings const& disk) {
        return disk.power_loss == kafka::PowerLoss::lose_random_unsynced ||
               disk.power_loss == kafka::PowerLoss::torn_tail;
    };
    kafka::Storage const& storage = scenario.storage;
    return is_random(storage.by_default) ||
           std::ranges::any_of(storage.brokers,
                               [&](auto const& disk) { return is_random(disk.second); }) ||
           std::ranges::any_of(storage.directories, is_random, &kafka::DirectoryDisk::is);
}

void prepare_features(Baseline& baseline, Traffic traffic)
{
    if (traffic == Traffic::reduced)
        accelerate_rolling(baseline);
    if (kafka::uses_tiered_storage(baseline.scenario))
        accelerate_tiering(baseline);
    if (!kafka::uses_share_groups(baseline.scenario))
        return;
    baseline.start = baseline.start + 10_s;  // An assignment can take two heartbeats.
    for (kafka::Workload& workload : baseline.scenario.workloads)
        if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
            reader != nullptr && reader->share &&
            (reader->share->records || reader->share->polls)) {
            reader->share->records = reader->share->polls = std::nullopt;
            baseline.changes.push_back(fmt::format("workload {} keeps polling", workload.name));
        }
}

void reduce_features(kafka::Scenario& reduced, Subject const& full)
{
    bool const shares = kafka::uses_share_groups(reduced);
    auto const keep_internal = [&](char const* name, char const* partitions_key) {
        auto const declared = std::ranges::find(full.scenario.topics, name, &kafka::Topic::name);
        if (declared != full.scenario.topics.end())
            reduced.topics.push_back(*declared);
        else
            set_on_all_brokers(reduced.cluster, partitions_key, "1");
    };
    if (kafka::uses_tiered_storage(reduced))
        keep_internal(remote_metadata_topic_name,
                      "rlmm.config.remote.log.metadata.topic.num.partitions");
    if (shares)
        keep_internal(share_state_topic_name, "share.coordinator.state.topic.num.partitions");
    for (kafka::Topic const& topic : full.scenario.topics)
        if (shares && topic.name != full.topic &&
            topic.config.contains("errors.deadletterqueue.group.enable"))
            reduced.topics.push_back(topic);
    std::ranges::sort(reduced.topics, {}, &kafka::Topic::name);
    for (kafka::Workload& workload : reduced.workloads)
        if (kafka::share_spec_of(workload) != nullptr)
            reduce_share_rules(workload, full.topic);
    std::erase_if(reduced.groups, [&](auto const& group) {
        return kafka::is_share_group(full.scenario, group.first) &&
               !kafka::is_share_group(reduced, group.first);
    });
    // The only replica would share the metadata log's directory, whose failure is just a crash.
    if (!reduced.storage.directories.empty() && !reduced.cluster.zookeeper)
        set_on_all_brokers(reduced.cluster, "metadata.log.dir", "/kraft-metadata");
}

bool expects_remote_records(Subject const& subject)
{
    auto const topic =
        std::ranges::find(subject.scenario.topics, subject.topic, &kafka::Topic::name);
    return topic != subject.scenario.topics.end() &&
           keeps_less_locally(*effective_config(*topic, subject.scenario));
}

FeatureState feature_state(Subject const& subject, kafka::Cluster const& cluster)
{
    FeatureState state;
    auto const topic = cluster.image().topic(std::string_view(subject.topic));
    for (std::int32_t const broker : subject.replicas)
        if (auto const replica = topic ? kafka::view::replica(cluster, kafka::BrokerId{broker},
                                                              {topic->id(), subject.partition})
                                       : std::nullopt) {
            state.directories[broker] = replica->directory;
            state.tiered = state.tiered || replica->tiered;
            state.has_remote_records = state.has_remote_records || replica->has_remote_records;
        }
    auto const add_role = [&](std::string const& role, std::string const& selector) {
        locate_role(role, selector, cluster, state.roles);
    };
    std::string const partition = fmt::format("{}-{}", subject.topic, subject.partition);
    if (state.tiered)
        add_role("remote metadata leader", "remote-metadata:" + partition);
    for (kafka::Workload const& workload : subject.scenario.workloads)
        if (kafka::ShareSpec const* const share = kafka::share_spec_of(workload);
            share != nullptr &&
            std::ranges::count(std::get<kafka::ReaderWorkload>(workload.is).topics,
                               subject.topic) != 0) {
            state.share_workloads.push_back(workload.name);
            add_role("share coordinator of " + share->group,
                     to_string(kafka::SelectorTerm{.kind = kafka::SelectorKind::share_coordinator,
                                                   .name = subject.topic,
                                                   .first = subject.partition,
                                                   .last = subject.partition,
                                                   .directory = {},
                                                   .count = {},
                                                   .group = share->group}));
            add_role("group coordinator of " + share->group,
                     to_string(named_term(kafka::SelectorKind::coordinator, share->group)));
        }
    for (char const* const name :
         {remote_metadata_topic_name, share_state_topic_name, "__consumer_offsets"})
        if (auto const internal = cluster.image().topic(std::string_view(name));
            internal && state.has_history())
            for (std::int32_t i = 0; i < internal->partition_count(); ++i)
                for (kafka::BrokerId const broker :
                     cluster.image().partition({internal->id(), i})->isr)
                    state.internal_replicas[broker.value] += fmt::format("{}{}", name, i);
    return state;
}

kafka::SelectorTerm named_term(kafka::SelectorKind kind, std::string name)
{
    kafka::SelectorTerm term;
    term.kind = kind;
    term.name = std::move(name);
    return term;
}

std::string first_transactional_id(kafka::Workload const& workload)
{
    return kafka::with_member_number(kafka::transactional_id_of(workload), 0);
}

void add_client_coordinators(FeatureState& state, kafka::Cluster const& cluster)
{
    for (kafka::Workload const& workload : cluster.scenario().workloads) {
        if (std::string const group = kafka::group_of(workload); !group.empty())
            locate_role("group coordinator of " + group,
                        to_string(named_term(kafka::SelectorKind::coordinator, group)), cluster,
                        state.roles);
        if (std::string const id = first_transactional_id(workload); !id.empty())
            locate_role("transaction coordinator of " + id,
                        to_string(named_term(kafka::SelectorKind::txn_coordinator, id)), cluster,
                        state.roles);
    }
}

std::vector<std::string> features_not_covered(kafka::Scenario const& scenario)
{
    std::vector<std::string> items;
    if (kafka::uses_tiered_storage(scenario))
        items.emplace_back("tiered storage: a slow or partly failing store, outages that fill a "
                           "disk, remote expiration at the real data volume, older leader epochs, "
                           "and other placements of __remote_log_metadata");
    if (kafka::uses_share_groups(scenario))
        items.emplace_back(
            "share groups: more than two members per workload, a full in-flight window, faults "
            "aimed at dead-letter topics, and other placements of the coordinators");
    if (!scenario.storage.directories.empty())
        items.emplace_back("separate disks: replica moves, full disks, and the speeds of disks "
                           "other than the one that the searched replica is on");
    return items;
}

}  // namespace odradek::cli::explore
