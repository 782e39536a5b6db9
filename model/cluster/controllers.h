// What is asked of a cluster's controllers together: who is active, what is decided, how many
// servers may fail. They are a KRaft quorum; or one of the brokers is the controller, and an
// ensemble of ZooKeeper keeps what it decides. Nobody else in here needs to know.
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

// Made of references, for the length of a call.
class Controllers {
public:
    Controllers(Engine const& engine, Roster const& roster) : engine_(engine), roster_(roster) {}

    // The one of the latest epoch, if several believe to be it; nothing while there is none.
    std::optional<NodeId> active() const;
    // There is one, and it decides: it does not stand still, and with ZooKeeper it has read all
    // that there is, and reaches the ensemble.
    bool any_has_taken_over() const;
    // What the active one knows to be decided; while there is none, who knows most.
    MetadataImage const& image() const;
    // A cluster that began with ZooKeeper has its metadata in a log now (KIP-866).
    bool is_migrated() const;
    // And all that is in the log is in ZooKeeper, too, or need not be any more.
    bool is_in_dual_write() const;
    // It is the active one in its own eyes.
    bool believes_to_be(NodeId node) const;
    Epoch epoch_of(NodeId node) const;
    // Of those that keep the metadata so many may fail at a time, and it goes on.
    std::size_t expendable() const { return (roster_.quorum().size() - 1) / 2; }
    // -- Of a KRaft quorum
    // Of the active one. NOT_LEADER_OR_FOLLOWER while there is none.
    DescribeQuorumResponse describe_quorum() const;
    // The finalized kraft.version, as the active one has it.
    std::int16_t kraft_version() const;
    // As whom the others know that one.
    ReplicaKey key_of(NodeId node) const;
    // Why a feature cannot have that level: one of them does not support it. Empty: nobody objects.
    std::string objection_to(std::string const& feature, std::int16_t level) const;
    // What is committed of the metadata log, by who knows most; nothing with ZooKeeper.
    std::vector<BatchRef> committed_log() const;

private:
    // Who may be the controller.
    std::vector<NodeId> const& candidates() const
    {
        return has_zookeeper() ? roster_.brokers() : roster_.controllers();
    }
    bool has_zookeeper() const { return !roster_.zookeepers().empty() && !is_migrated(); }
    MetadataImage const& image_with_zookeeper() const;

    Engine const& engine_;
    Roster const& roster_;
};

}  // namespace odradek::kafka
