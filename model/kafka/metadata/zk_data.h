// The paths and contents of Kafka's znodes. The contents have Kafka's JSON as their text, and also
// keep the typed fields, so readers need no parser:
//
//   create(TopicZNode::path("orders"), znode(TopicZNode{id, assignments}))
//   TopicZNode const& topic = read<TopicZNode>(result.data);
//
// Source: kafka.zk.ZkData.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/messages/zk/zookeeper.h"
#include "model/base/metadata/records.h"
#include "model/base/protocol/types.h"
#include "sim/ensure.h"

namespace odradek::kafka {

template <class Fields>
class ZnodeContents final : public zookeeper::Contents {
public:
    explicit ZnodeContents(Fields value) : Contents(value.json()), fields(std::move(value)) {}
    Fields const fields;
};
template <class Fields>
zookeeper::ContentsRef znode(Fields fields)
{
    return zookeeper::ContentsRef(new ZnodeContents<Fields>(std::move(fields)));
}
// The reference is valid for the lifetime of the contents.
template <class Fields>
Fields const& read(zookeeper::ContentsRef const& contents)
{
    auto const* const known = dynamic_cast<ZnodeContents<Fields> const*>(contents.get());
    ENSURE(known != nullptr, "a znode's content type matches its path");
    return known->fields;
}

// An ephemeral znode that the active controller owns.
struct ControllerZNode {
    static std::string path() { return "/controller"; }
    BrokerId broker;
    sim::Instant timestamp;
    Epoch kraft_controller_epoch{no_epoch};  // Set after a KRaft takeover (KIP-866).
    std::string json() const;
};

// Its version is the fence: each write of a controller checks it (KAFKA-6082).
struct ControllerEpochZNode {
    static std::string path() { return "/controller_epoch"; }
    Epoch epoch{0};
    std::string json() const;
};

// Its czxid is the broker epoch (KIP-380).
struct BrokerIdZNode {
    static std::string parent() { return "/brokers/ids"; }
    static std::string path(BrokerId broker);
    BrokerId broker;
    sim::NodeId node;  // The broker's address.
    std::string rack{};
    std::vector<SupportedFeature> features{};
    sim::Instant timestamp{};
    std::string json() const;
};

// A partition's replicas. During a reassignment, both the old and the new ones (KIP-455).
struct ReplicaAssignment {
    std::vector<BrokerId> replicas;
    std::vector<BrokerId> adding{};
    std::vector<BrokerId> removing{};
    bool being_reassigned() const { return !adding.empty() || !removing.empty(); }
    // The replicas that are not being removed.
    std::vector<BrokerId> target() const;
    bool operator==(ReplicaAssignment const&) const = default;
};

struct TopicZNode {
    static std::string parent() { return "/brokers/topics"; }
    static std::string path(std::string_view topic);
    static std::string partitions_path(std::string_view topic);
    static std::string partition_path(std::string_view topic, std::int32_t partition);
    TopicId topic;
    std::vector<ReplicaAssignment> partitions;
    std::string json() const;
};

// Its version is the partition epoch.
struct TopicPartitionStateZNode {
    static std::string path(std::string_view topic, std::int32_t partition);
    BrokerId leader{no_broker};
    Epoch leader_epoch{0};
    std::vector<BrokerId> isr;
    Epoch controller_epoch{0};
    LeaderRecoveryState recovery{LeaderRecoveryState::recovered};
    std::string json() const;
};

// The dynamic configuration of an entity, such as a topic, a broker or "<default>".
struct ConfigEntityZNode {
    static std::string parent(std::string_view type);  // "topics", "brokers"
    static std::string path(std::string_view type, std::string_view name);
    ConfigMap config;
    std::string json() const;
};

// A notification that the configuration of an entity ("topics/orders") has changed.
struct ConfigChangeZNode {
    static std::string parent() { return "/config/changes"; }
    static std::string sequence_path() { return "/config/changes/config_change_"; }
    std::string entity;
    std::string json() const;
};

// An empty znode whose existence requests the deletion.
struct DeleteTopicZNode {
    static std::string parent() { return "/admin/delete_topics"; }
    static std::string path(std::string_view topic);
    std::string json() const { return {}; }
};

// A broker has lost a log directory.
struct LogDirEventZNode {
    static std::string parent() { return "/log_dir_event_notification"; }
    static std::string sequence_path() { return "/log_dir_event_notification/log_dir_event_"; }
    BrokerId broker;
    std::string json() const;
};

// Leaders reported ISR changes here before KIP-497.
struct IsrChangeZNode {
    static std::string parent() { return "/isr_change_notification"; }
};

struct ProducerIdBlockZNode {
    static std::string path() { return "/latest_producer_id_block"; }
    BrokerId broker;
    ProducerId first{0};
    ProducerId last{0};
    std::string json() const;
};

struct FeatureZNode {
    static std::string path() { return "/feature"; }
    std::map<std::string, std::int16_t, std::less<>> levels;  // Finalized.
    std::string json() const;
};

struct ClusterIdZNode {
    static std::string path() { return "/cluster/id"; }
    std::string id;
    std::string json() const;
};

// The position up to which the metadata log has been written to ZooKeeper (KIP-866).
struct MigrationZNode {
    static std::string path() { return "/migration"; }
    BrokerId controller{no_broker};
    Epoch controller_epoch{no_epoch};
    Offset metadata_offset{no_offset};
    Epoch metadata_epoch{no_epoch};
    std::string json() const;
};

// The paths that the first broker creates at startup, parents first (ZkData.PersistentZkPaths).
std::vector<std::string> const& persistent_zk_paths();

}  // namespace odradek::kafka
