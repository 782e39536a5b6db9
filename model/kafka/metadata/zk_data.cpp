#include "model/kafka/metadata/zk_data.h"

#include <iterator>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/base/record_bytes/schema_reader.h"

namespace odradek::kafka {

namespace {

std::string json_list(std::vector<BrokerId> const& brokers)
{
    std::string text = "[";
    for (BrokerId const broker : brokers)
        fmt::format_to(std::back_inserter(text), "{}{}", text.size() > 1 ? "," : "", broker.value);
    return text + ']';
}

std::int64_t milliseconds(sim::Instant time) { return sim::Duration{time.ns}.ms(); }

// Returns {"0":[1,2],"1":[2,3]}. Empty lists are omitted unless `all` is set.
std::string json_by_partition(std::vector<ReplicaAssignment> const& partitions,
                              std::vector<BrokerId> ReplicaAssignment::* which, bool all)
{
    std::string text = "{";
    for (std::size_t i = 0; i < partitions.size(); ++i)
        if (std::vector<BrokerId> const& list = partitions[i].*which; all || !list.empty())
            fmt::format_to(std::back_inserter(text), "{}\"{}\":{}", text.size() > 1 ? "," : "", i,
                           json_list(list));
    return text + '}';
}

}  // namespace

std::string ControllerZNode::json() const
{
    return fmt::format(
        R"({{"version":2,"brokerid":{},"timestamp":"{}","kraftControllerEpoch":{}}})", broker.value,
        milliseconds(timestamp), kraft_controller_epoch.value);
}

std::string ControllerEpochZNode::json() const { return std::to_string(epoch.value); }

std::string BrokerIdZNode::path(BrokerId broker)
{
    return fmt::format("/brokers/ids/{}", broker.value);
}
std::string BrokerIdZNode::json() const
{
    std::string levels;
    for (SupportedFeature const& feature : features)
        fmt::format_to(std::back_inserter(levels),
                       R"({}"{}":{{"min_version":{},"max_version":{}}})", levels.empty() ? "" : ",",
                       feature.name, feature.min, feature.max);
    std::string const rack_field =
        rack.empty() ? "" : fmt::format(R"("rack":"{}",)", json_escaped(rack));
    return fmt::format(R"({{"features":{{{}}},)"
                       R"("listener_security_protocol_map":{{"PLAINTEXT":"PLAINTEXT"}},)"
                       R"("endpoints":["PLAINTEXT://broker-{}:9092"],"jmx_port":-1,{})"
                       R"("port":9092,"host":"broker-{}","version":5,"timestamp":"{}"}})",
                       levels, broker.value, rack_field, broker.value, milliseconds(timestamp));
}

std::vector<BrokerId> ReplicaAssignment::target() const
{
    std::vector<BrokerId> remaining;
    for (BrokerId const replica : replicas)
        if (!contains(removing, replica))
            remaining.push_back(replica);
    return remaining;
}

std::string TopicZNode::path(std::string_view topic)
{
    return fmt::format("/brokers/topics/{}", topic);
}
std::string TopicZNode::partitions_path(std::string_view topic)
{
    return fmt::format("/brokers/topics/{}/partitions", topic);
}
std::string TopicZNode::partition_path(std::string_view topic, std::int32_t partition)
{
    return fmt::format("/brokers/topics/{}/partitions/{}", topic, partition);
}
std::string TopicZNode::json() const
{
    return fmt::format(R"({{"partitions":{},"topic_id":"{}","adding_replicas":{},)"
                       R"("removing_replicas":{},"version":3}})",
                       json_by_partition(partitions, &ReplicaAssignment::replicas, true),
                       to_string(uuid_of(topic)),
                       json_by_partition(partitions, &ReplicaAssignment::adding, false),
                       json_by_partition(partitions, &ReplicaAssignment::removing, false));
}

std::string TopicPartitionStateZNode::path(std::string_view topic, std::int32_t partition)
{
    return fmt::format("/brokers/topics/{}/partitions/{}/state", topic, partition);
}
std::string TopicPartitionStateZNode::json() const
{
    return fmt::format(
        R"({{"controller_epoch":{},"leader":{},"version":1,"leader_epoch":{},"isr":{}{}}})",
        controller_epoch.value, leader.value, leader_epoch.value, json_list(isr),
        recovery == LeaderRecoveryState::recovering ? R"(,"leader_recovery_state":1)" : "");
}

std::string ConfigEntityZNode::parent(std::string_view type)
{
    return fmt::format("/config/{}", type);
}
std::string ConfigEntityZNode::path(std::string_view type, std::string_view name)
{
    return fmt::format("/config/{}/{}", type, name);
}
std::string ConfigEntityZNode::json() const
{
    std::string entries;
    for (auto const& [key, value] : config)
        fmt::format_to(std::back_inserter(entries), R"({}"{}":"{}")", entries.empty() ? "" : ",",
                       json_escaped(key), json_escaped(value));
    return fmt::format(R"({{"version":1,"config":{{{}}}}})", entries);
}

std::string ConfigChangeZNode::json() const
{
    return fmt::format(R"({{"version":2,"entity_path":"{}"}})", json_escaped(entity));
}

std::string DeleteTopicZNode::path(std::string_view topic)
{
    return fmt::format("/admin/delete_topics/{}", topic);
}

std::string LogDirEventZNode::json() const
{
    return fmt::format(R"({{"version":1,"broker":{},"event":1}})", broker.value);
}

std::string ProducerIdBlockZNode::json() const
{
    return fmt::format(R"({{"version":1,"broker":{},"block_start":"{}","block_end":"{}"}})",
                       broker.value, first.value, last.value);
}

std::string FeatureZNode::json() const
{
    std::string finalized;
    for (auto const& [name, level] : levels)
        fmt::format_to(std::back_inserter(finalized), R"({}"{}":{{"max_version_level":{}}})",
                       finalized.empty() ? "" : ",", name, level);
    return fmt::format(R"({{"features":{{{}}},"version":2,"status":1}})", finalized);
}

std::string ClusterIdZNode::json() const
{
    return fmt::format(R"({{"version":"1","id":"{}"}})", json_escaped(id));
}

std::string MigrationZNode::json() const
{
    return fmt::format(R"({{"version":0,"kraft_controller_id":{},"kraft_controller_epoch":{},)"
                       R"("kraft_metadata_offset":{},"kraft_metadata_epoch":{}}})",
                       controller.value, controller_epoch.value, metadata_offset.value,
                       metadata_epoch.value);
}

std::vector<std::string> const& persistent_zk_paths()
{
    static std::vector<std::string> const paths = {
        "/consumers",
        "/brokers",
        "/brokers/ids",
        "/brokers/topics",
        "/config",
        "/config/changes",
        "/admin",
        "/admin/delete_topics",
        "/brokers/seqid",
        "/cluster",
        "/isr_change_notification",
        "/latest_producer_id_block",
        "/log_dir_event_notification",
        "/config/topics",
        "/config/clients",
        "/config/users",
        "/config/brokers",
        "/config/ips",
    };
    return paths;
}

}  // namespace odradek::kafka
