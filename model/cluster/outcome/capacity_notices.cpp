// Names the limit behind a rejected write, a full disk or a consumer that cannot keep up.
#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "model/base/protocol/internal_topics.h"
#include "model/base/words/name.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/outcome/deciding_settings.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

BrokerConfig const& config_of_broker_node(NodeId node, Situation const& cluster)
{
    return *cluster.engine.process(node).as<Broker>()->config().broker;
}

sim::Ref<TopicConfig> final_topic_config(TopicId topic, NodeId broker, Situation const& cluster)
{
    return resolve_topic_config(cluster.scenario.run.kafka,
                                cluster.image().topic_configs(cluster.names.topic(topic)),
                                config_of_broker_node(broker, cluster));
}

// -- Rejected writes

// Empty if no single setting decides the error.
std::string rejecting_setting(Error error, TopicConfig const& topic)
{
    switch (error) {
    case Error::message_too_large:
        return fmt::format("a batch exceeded its max.message.bytes={} (by default, the brokers' "
                           "message.max.bytes)",
                           topic.max_message_bytes);
    case Error::record_list_too_large:
        return fmt::format("a batch exceeded its segment.bytes={}", topic.segment_bytes);
    case Error::not_enough_replicas:
    case Error::not_enough_replicas_after_append:
        return fmt::format("fewer replicas were in sync than its min.insync.replicas={}",
                           topic.min_insync_replicas);
    case Error::invalid_timestamp:
        return "a timestamp was outside its message.timestamp.before.max.ms or "
               "message.timestamp.after.max.ms";
    case Error::invalid_record:
        return topic.cleanup_policy.compacts ? "its cleanup.policy=compact requires a key" : "";
    default:
        return {};
    }
}

void add_rejection_notices(TopicLimitFigures const& figures, Situation const& cluster,
                           std::vector<Notice>& notices)
{
    std::set<std::string> reasons;
    auto const add = [&](TopicId topic, std::string const& reason) {
        if (!reason.empty() && reasons.insert(reason).second)
            notices.push_back({"records-rejected", cluster.names.topic(topic),
                               fmt::format("writes to topic {} were rejected: {}",
                                           cluster.names.topic(topic), reason)});
    };
    // A producer retries some errors until its send times out.
    for (auto const& [error, topic] : figures.rejections)
        if (figures.failures.contains({error, topic}) ||
            figures.failures.contains({Error::request_timed_out, topic}))
            add(topic,
                rejecting_setting(
                    error, *final_topic_config(topic, cluster.roster.brokers().front(), cluster)));
    for (auto const& failure : figures.failures)
        if (failure.first == Error::message_too_large && !figures.rejections.contains(failure))
            add(failure.second,
                "a record exceeded the producer's max.request.size or buffer.memory");
}

// -- A full disk

struct SpaceEstimate {
    std::int64_t bytes{0};
    std::string limit{};  // Empty: nothing limits the size.
};

// A segment stays until all of its records are beyond the limit, a check has noticed that, and
// file.delete.delay.ms has passed.
SpaceEstimate steady_replica_size(TopicLimitFigures::Writes const& writes, TopicConfig const& topic,
                                  BrokerConfig const& broker)
{
    constexpr std::int64_t longest_s = 100LL * 365 * 86'400;
    std::int64_t const rate =
        writes.bytes * 1000 / std::max<std::int64_t>((writes.last - writes.first).ms(), 1000);
    auto const written_in = [&](sim::Duration time) {
        return std::min(time.ms() / 1000, longest_s) * std::min(rate, std::int64_t{1} << 30);
    };
    std::int64_t const overhead = std::min(topic.segment_bytes, written_in(topic.segment)) +
                                  written_in(broker.log_retention_check_interval) +
                                  written_in(topic.file_delete_delay);
    bool const has_age = topic.retention != sim::Duration::forever();
    if (!topic.cleanup_policy.deletes || (!has_age && topic.retention_bytes < 0))
        return {};
    if (topic.retention_bytes >= 0 &&
        (!has_age || topic.retention_bytes <= written_in(topic.retention)))
        return {topic.retention_bytes + overhead,
                fmt::format("retention.bytes={} applies to each partition", topic.retention_bytes)};
    return {written_in(topic.retention) + overhead,
            fmt::format("retention.ms={} limits their age", topic.retention.ms())};
}

void add_disk_notice(NodeId node, TopicLimitFigures const& figures, Situation const& cluster,
                     std::vector<Notice>& notices)
{
    constexpr std::int64_t most_bytes = std::numeric_limits<std::int64_t>::max() / 4;
    SpaceEstimate largest;
    std::int64_t total = 0;
    std::int64_t replicas = 0;
    std::string unlimited;
    for (auto const& [id, writes] : figures.writes) {
        PartitionRegistration const* const partition = cluster.image().partition(id);
        if (partition == nullptr || !partition->has_replica(cluster.roster.broker_id(node)) ||
            is_internal_topic_name(cluster.names.topic(id.topic)))
            continue;
        sim::Ref<TopicConfig> const topic = final_topic_config(id.topic, node, cluster);
        if (topic->remote_storage_enable)
            return;
        SpaceEstimate const estimate =
            steady_replica_size(writes, *topic, config_of_broker_node(node, cluster));
        if (estimate.limit.empty())
            unlimited = cluster.names.topic(id.topic);
        total = std::min(total + std::min(estimate.bytes, most_bytes), most_bytes);
        ++replicas;
        if (estimate.bytes > largest.bytes)
            largest = estimate;
    }
    if (replicas == 0)
        return;
    notices.push_back(
        {"disk-too-small", cluster.name(node),
         !unlimited.empty()
             ? fmt::format(
                   "the disk of {} is full, and no retention limits topic {} (cleanup.policy, "
                   "retention.ms, retention.bytes)",
                   cluster.name(node), unlimited)
             : fmt::format("{} needs about {} for its {} at this write rate: {}, and a segment "
                           "and the writes until its deletion come on top",
                           cluster.name(node), byte_text(total), count_text(replicas, "replica"),
                           largest.limit)});
}

// -- A slow consumer

sim::Duration mean_duration(DurationSpec const& spec)
{
    constexpr sim::Site site("notices.mean");
    constexpr std::int64_t samples = 256;
    sim::Chance chance(0);
    sim::Distribution const distribution = spec.distribution();
    sim::Duration sum;
    for (std::int64_t i = 0; i < samples; ++i)
        sum += chance.sample(site, 0, distribution);
    return sum / samples;
}

// The longest time for which a producer wrote to one of the topics.
sim::Duration writing_time(std::vector<std::string> const& topics, RunResult const& result,
                           Scenario const& scenario)
{
    sim::Duration longest;
    for (ClientResult const& client : result.clients) {
        auto const workload =
            std::ranges::find(scenario.workloads, client.workload, &Workload::name);
        if (workload == scenario.workloads.end() || !client.producer)
            continue;
        auto const* const producer = std::get_if<ProducerWorkload>(&workload->is);
        if (producer == nullptr || topics.empty() ||
            std::ranges::find_first_of(producer->topics, topics) != producer->topics.end())
            longest = std::max(longest, client.sending);
    }
    return longest;
}

template <class Reader>
void add_consumer_notice(Workload const& workload, Reader const& reader, ConfigMap const& config,
                         RunResult const& result, Situation const& cluster,
                         std::vector<Notice>& notices)
{
    std::string const group = group_of(workload);
    auto const receipt = std::ranges::find(
        result.receipts, group.empty() ? workload.name + "[0]" : group, &ReceiptResult::name);
    if (!reader.processing || receipt == result.receipts.end())
        return;
    std::int64_t partitions = 0;
    for (std::string const& name : reader.topics)
        if (auto const topic = cluster.image().topic(std::string_view{name}))
            partitions += topic->partition_count();
    std::int64_t members = group.empty() ? 1 : 0;
    for (Workload const& other : cluster.scenario.workloads)
        members += !group.empty() && group_of(other) == group ? other.count + other.later : 0;
    bool const lacks_partitions = !receipt->unfinished && partitions != 0 && partitions <= members;
    std::int64_t const working = std::max<std::int64_t>(lacks_partitions ? partitions : members, 1);
    std::int64_t const per_poll =
        resolve_consumer_config(cluster.scenario.run.kafka, config).max_poll_records;
    sim::Duration const each = mean_duration(*reader.processing);
    auto const records = static_cast<std::int64_t>(receipt->acknowledged);
    sim::Duration const needed = sim::Duration{1000} * (each.ns / 1000 * records / working /
                                                        (reader.per_record ? 1 : per_poll));
    sim::Duration const available = writing_time(reader.topics, result, cluster.scenario);
    if (needed < available + available / 20 + sim::Duration{2'000'000'000})
        return;
    notices.push_back(
        {"consumer-too-slow", workload.name,
         fmt::format("{} cannot keep up: at {} per {}, {} needed {} for the {} of {}; {}",
                     workload.name, words::brief(each),
                     reader.per_record ? "record"
                                       : fmt::format("poll (max.poll.records={})", per_poll),
                     count_text(working, "working member"), words::brief(needed),
                     count_text(records, "record"), words::brief(available),
                     group.empty()      ? "use a group"
                     : lacks_partitions ? "add partitions and members"
                                        : "add members")});
}

}  // namespace

void add_capacity_notices(RunHistory const& past, RunResult const& result, Situation const& cluster,
                          std::vector<Notice>& notices)
{
    add_rejection_notices(past.limits, cluster, notices);
    auto const has_step = [&](auto const& matches) {
        return std::ranges::any_of(past.steps.applied,
                                   [&](Deed const& step) { return matches(step.action); });
    };
    if (!has_step([](Action const& action) { return action.verb == Verb::disk_full; }))
        for (NodeId const node : past.incidents.full_disks())
            if (cluster.roster.is_broker(node))
                add_disk_notice(node, past.limits, cluster, notices);
    for (Workload const& workload : cluster.scenario.workloads) {
        // The declared processing time no longer applies.
        if (has_step([&](Action const& action) {
                auto const* const change = std::get_if<SetWorkloadDetails>(&action.with);
                return change != nullptr && change->workload == workload.name && change->processing;
            }))
            continue;
        if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is))
            add_consumer_notice(workload, *reader, reader->config, result, cluster, notices);
        else if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
            add_consumer_notice(workload, *transform, transform->consumer_config, result, cluster,
                                notices);
    }
}

}  // namespace odradek::kafka
