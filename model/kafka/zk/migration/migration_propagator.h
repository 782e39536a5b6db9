// Sends UpdateMetadata, LeaderAndIsr and StopReplica from a KRaft controller to the brokers that
// are still in ZooKeeper mode. Source: MigrationPropagator; KIP-866, KAFKA-14656.
#pragma once

#include <cstddef>
#include <map>

#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/kafka/metadata/delta.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/zk/zk_controller/controller_channel_manager.h"

namespace odradek::kafka {

class MigrationPropagator {
public:
    MigrationPropagator(BrokerId controller, ProtocolSwitches const& switches)
        : controller_(controller), switches_(switches)
    {
    }

    // Sends full requests to all brokers, which remove any state that is not listed. `epoch` is the
    // controller epoch in ZooKeeper.
    void send_full_state(Env const& env, MetadataImage const& image, Epoch epoch, Out& out);
    // Sends the changes to the affected brokers, and the complete state to new brokers.
    void send_changes(Env const& env, MetadataImage const& before, MetadataImage const& after,
                      MetadataDelta const& delta, Epoch epoch, Out& out);
    // Call when this node stops being the controller.
    void clear(Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out)
    {
        channels_.on_channel(env, event, out);
    }
    // The number of queued requests for all brokers.
    std::size_t waiting() const { return channels_.waiting(); }

private:
    struct RequestSender;
    void connect(MetadataImage const& image, Out& out);

    BrokerId controller_;
    ProtocolSwitches switches_;
    ControllerChannelManager channels_;
    std::map<BrokerId, BrokerEpoch> connected_;
};

}  // namespace odradek::kafka
