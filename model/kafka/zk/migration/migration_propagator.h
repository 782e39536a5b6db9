// Speaks to the brokers that are still in ZooKeeper mode as the controller among the brokers did:
// UpdateMetadata, LeaderAndIsr, StopReplica. Source: MigrationPropagator; KIP-866, KAFKA-14656.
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

    // Everything, to all: what they are not told of is to go. `epoch`: by ZooKeeper's count.
    void tell_all(Env const& env, MetadataImage const& image, Epoch epoch, Out& out);
    // What has changed, to those whom it concerns, and everything to those that have just come.
    void tell(Env const& env, MetadataImage const& before, MetadataImage const& after,
              MetadataDelta const& delta, Epoch epoch, Out& out);
    // It is not the controller any more.
    void clear(Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out)
    {
        channels_.on_channel(env, event, out);
    }
    std::size_t waiting() const { return channels_.waiting(); }  // Requests, for all brokers.

private:
    struct Telling;
    void connect(MetadataImage const& image, Out& out);

    BrokerId controller_;
    ProtocolSwitches switches_;
    ControllerChannelManager channels_;
    std::map<BrokerId, BrokerEpoch> connected_;
};

}  // namespace odradek::kafka
