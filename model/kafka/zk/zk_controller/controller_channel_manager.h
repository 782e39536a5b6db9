// The controller's connection to each broker: requests wait in a queue, one is under way, and it is
// sent again until it is answered or the broker is gone. Nothing orders what goes to two brokers.
// Source: ControllerChannelManager, RequestSendThread.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/kafka/zk/zk_controller/controller_event.h"

namespace odradek::kafka {

class ControllerChannelManager {
public:
    ControllerChannelManager();

    void add_broker(BrokerId broker, NodeId node);  // No effect if it is there.
    // What waits for it is forgotten.
    void remove_broker(BrokerId broker, Out& out);
    void shut_down(Out& out);
    // No effect if the broker is not there.
    void send(Env const& env, BrokerId broker, Message request, Out& out);
    // Once the broker has answered all that it was sent; at once if it is not there.
    void reply_after(BrokerId broker, RequestId request, Message response, Out& out);
    std::size_t waiting() const;  // Requests, for all brokers.

    // Something happened on Channel::control. An answer may be an event for the controller.
    std::optional<ControllerEvent> on_channel(Env const& env, ChannelEvent const& event, Out& out);

private:
    struct Item {
        Message request;
        std::vector<std::pair<RequestId, Message>> replies{};  // When it is answered.
    };
    struct Queue {
        NodeId node;
        std::deque<Item> requests;  // The first may be under way.
    };
    static void reply(Item& item, Out& out);
    void go_on(Env const& env, Queue& queue, Out& out);

    NetworkClient network_;
    std::map<BrokerId, Queue> brokers_;
};

}  // namespace odradek::kafka
