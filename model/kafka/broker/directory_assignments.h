// Tells the controller in which log directory each replica of this broker is (KIP-858): what is
// waiting goes in one request at a time, what failed goes again. Source:
// org.apache.kafka.server.AssignmentsManager.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/base/network/controller_channel.h"
#include "model/base/process/out.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

class DirectoryAssignments {
public:
    explicit DirectoryAssignments(BrokerId broker);

    void set_controller(Env const& env, std::optional<NodeId> controller,
                        MetadataImage const& image, Out& out);
    // The replica is in that directory, and the metadata says otherwise. A later call for the same
    // replica replaces an earlier one.
    void assign(TopicPartition partition, DirectoryId directory);
    // Sends what is waiting if nothing is under way; call it when something was assigned. `image`
    // tells which assignments still make sense, and this broker's epoch.
    void send(Env const& env, MetadataImage const& image, Out& out);

    void on_channel(Env const& env, ChannelEvent const& event, MetadataImage const& image,
                    Out& out);
    // assign_replicas: what failed goes again.
    void on_timer(Env const& env, MetadataImage const& image, Out& out);

    // From now on, take_accepted() returns the assignments that the controller has accepted.
    void report_accepted() { reports_ = true; }
    std::vector<AssignedReplica> take_accepted() { return std::exchange(accepted_, {}); }

    std::size_t waiting() const { return ready_.size() + in_flight_.size(); }

private:
    void failed(Env const& env, std::optional<Error> why, Out& out);
    void put_back();
    void on_response(Env const& env, AssignReplicasToDirsResponse const& response, Out& out);

    BrokerId broker_;
    ControllerChannel channel_;
    std::map<TopicPartition, DirectoryId> ready_;
    std::vector<AssignedReplica> in_flight_;
    std::vector<AssignedReplica> accepted_;
    bool reports_{false};
    int failures_{0};     // Of whole requests, in a row.
    bool paused_{false};  // Waits before it tries again.
};

}  // namespace odradek::kafka
