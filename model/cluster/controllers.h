// Queries about a cluster's controllers: the active one, the committed metadata and the number of
// tolerated failures. Hides the difference between KRaft and ZooKeeper mode from the rest of
// model/cluster.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/quorum/describe_quorum.h"
#include "model/cluster/engine.h"
#include "model/cluster/roster.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

// A temporary view that holds only references.
class Controllers {
public:
    Controllers(Engine const& engine, Roster const& roster, MetadataImage const& last_image)
        : engine_(engine), roster_(roster), last_image_(last_image)
    {
    }

    // If several nodes consider themselves active, returns the one with the highest epoch.
    // Returns nullopt if none does.
    std::optional<NodeId> active() const;
    // Whether an active controller is running and not paused. In ZooKeeper mode, it must also have
    // loaded the metadata and be connected to the ensemble.
    bool has_working_controller() const;
    // The committed metadata of the active controller, or else the most recent one.
    MetadataImage const& image() const;
    // Whether the metadata is in ZooKeeper, and not in the metadata log.
    bool has_zookeeper() const { return !roster_.zookeepers().empty() && !is_migrated(); }
    // Whether the metadata has been copied from ZooKeeper to the metadata log (KIP-866).
    bool is_migrated() const;
    // Whether a running controller's migration driver has reached the dual-write state.
    bool is_in_dual_write() const;
    // Whether the node considers itself the active controller.
    bool considers_itself_active(NodeId node) const;
    Epoch epoch_of(NodeId node) const;
    // The number of simultaneous failures that the quorum or ensemble tolerates.
    std::size_t tolerated_failures() const { return (roster_.quorum().size() - 1) / 2; }
    // -- KRaft only
    // The active controller's response, or NOT_LEADER_OR_FOLLOWER if there is none.
    DescribeQuorumResponse describe_quorum() const;
    // The finalized kraft.version, according to the active controller.
    std::int16_t kraft_version() const;
    // The node ID and directory ID that identify the node in the quorum.
    ReplicaKey key_of(NodeId node) const;
    // The error message if a standby controller does not support this feature level. Empty if all
    // support it, or if the active controller will reject the request itself.
    std::string unsupported_feature_error(std::string const& feature, std::int16_t level) const;
    // The committed metadata log of the node with the highest high watermark. Empty in ZooKeeper
    // mode.
    std::vector<BatchRef> committed_log() const;

private:
    // The nodes that can become the active controller.
    std::vector<NodeId> const& candidates() const
    {
        return has_zookeeper() ? roster_.brokers() : roster_.controllers();
    }

    Engine const& engine_;
    Roster const& roster_;
    MetadataImage const& last_image_;
};

}  // namespace odradek::kafka
