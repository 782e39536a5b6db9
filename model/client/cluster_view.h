// What a client knows of the cluster: brokers and their addresses, topics, and who leads each
// partition in which epoch. Never goes back to an older leader epoch (KIP-320); learns new leaders
// from error responses too (KIP-951). Source: org.apache.kafka.clients.Metadata, MetadataSnapshot.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/messages/metadata.h"
#include "model/base/messages/produce.h"
#include "model/base/protocol/types.h"
#include "model/base/words/topic_names.h"

namespace odradek::kafka {

using sim::NodeId;

class ClusterView final : public words::TopicNames {
public:
    struct Partition {
        BrokerId leader{no_broker};        // None: nobody leads, or it is not known who.
        Epoch leader_epoch{no_epoch};      // The newest seen.
        std::vector<BrokerId> replicas{};  // Where somebody wants to know.

        bool operator==(Partition const&) const = default;
    };
    struct Topic {
        std::string name;
        TopicId id;
        std::vector<Partition> partitions;  // Index is the partition. Empty: there is no topic.
        // What it had before an answer said that there is no such topic, which may be old news.
        std::vector<Partition> last_seen{};
        TopicId former{};  // Of the topic of that name before this one.

        bool operator==(Topic const&) const = default;
    };
    // Who is near is asked for by leaders of groups only.
    void keep_replicas() { keeps_replicas_ = true; }
    // Where the replicas of a partition are, without those whose rack is not known.
    std::vector<std::string> racks_of(Partition const& partition) const;
    // What a leader of a group compares (PartitionRackInfo).
    struct ReplicaRack {
        BrokerId replica;
        std::string rack;  // Empty: it has none, or it is not there.
        bool there{false};
    };
    std::vector<ReplicaRack> rack_of_each(Partition const& partition) const;
    // What an answer brought.
    struct Update {
        bool progress{false};    // Something newer than what was known: no reason to back off.
        bool incomplete{false};  // A topic or partition had an error that another answer may mend.
    };

    ClusterView() = default;
    // The view of a client that has been told addresses only.
    explicit ClusterView(std::vector<NodeId> bootstrap) : nodes_(std::move(bootstrap)) {}

    Update update(MetadataResponse const& response);
    // The answer names every topic there is: others are gone.
    void forget_others(MetadataResponse const& response);
    // KIP-951: true if the hint has a newer epoch, and the leader's address is known or in the
    // hint. A leader that was unknown joins the brokers (Metadata.updatePartitionLeadership).
    bool update_leader(TopicPartition partition, LeaderHint hint);
    // Something else than metadata tells of a leader epoch. Who leads in a newer one is not known
    // until metadata name it: true (Metadata.updateLastSeenEpochIfNewer).
    bool see_epoch(TopicPartition partition, Epoch epoch);
    // Back to the addresses of the configuration (KIP-1102). Forgets leaders, but not epochs.
    void rebootstrap(std::vector<NodeId> const& bootstrap);

    // Who can be asked for metadata: the brokers of the last answer, at first the bootstrap
    // addresses.
    std::vector<NodeId> const& nodes() const { return nodes_; }
    // The address of a broker, until the next update; null when it is not known.
    NodeId const* node_of(BrokerId broker) const;
    BrokerId broker_at(NodeId node) const;  // None when it is not known to be a broker.
    std::vector<Topic> const& topics() const { return topics_; }
    Topic const* topic(std::string_view name) const;
    Topic const* topic(TopicId id) const;
    std::string_view topic_name(TopicId id) const override
    {
        Topic const* const known = topic(id);
        return known == nullptr ? std::string_view("?") : known->name;
    }
    // The topic that has the name of that one now; null: it is the same, or there is none.
    Topic const* successor(TopicId id) const;
    // No leader and no epoch when it is not known. Until the next update.
    Partition const& partition(TopicPartition partition) const;
    // The address of the leader, until the next update; null when there is no leader or its address
    // is not known.
    NodeId const* leader_node(TopicPartition partition) const;
    // Another one whenever any of that may be.
    std::uint32_t changes() const { return changes_; }

private:
    Partition* find(TopicPartition partition);

    std::vector<MetadataBroker> brokers_;  // By broker id, ascending.
    std::vector<NodeId> nodes_;
    std::vector<Topic> topics_;  // In the order first heard of.
    Partition unknown_;
    bool keeps_replicas_{false};
    std::uint32_t changes_{0};
};

}  // namespace odradek::kafka
