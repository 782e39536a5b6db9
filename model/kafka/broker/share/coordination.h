// Connects the share coordinator, and the share groups of the group coordinator, to their broker.
#pragma once

#include <cstdint>
#include <vector>

#include "model/kafka/broker/broker_service.h"
#include "model/kafka/group/share/share_groups.h"
#include "model/kafka/share/coordinator/share_coordinator.h"

namespace odradek::kafka::share {

class Coordination {
public:
    Coordinator* coordinator() { return &shares_; }

    void on_start(ServiceContext const& at);
    void on_metadata(ServiceContext const& at, MetadataDelta const& delta);
    // These two return false if the input is for another part of the broker.
    bool on_request(ServiceContext const& at, RequestId request, Message const& message);
    bool on_channel(ServiceContext const& at, ChannelEvent const& event);

    // Runs after every input. Applies pending log prunings, and returns the new persister calls.
    std::vector<ShareStateCall> take_calls(ServiceContext const& at);
    void on_result(ServiceContext const& at, std::uint64_t ticket,
                   ShareStatePartition const& result);

private:
    ShareCoordinator shares_;
};

}  // namespace odradek::kafka::share
