// Has the controller create a topic that somebody needs and that is not there: an internal one, or
// any that a client asks for (auto.create.topics.enable); once at a time. Whoever needs it asks
// again until the metadata has it. Source: kafka.server.DefaultAutoTopicCreationManager.
#pragma once

#include <deque>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/messages/create_topics.h"
#include "model/base/network/controller_channel.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

class AutoTopics {
public:
    explicit AutoTopics(Duration request_timeout);

    void set_controller(Env const& env, std::optional<NodeId> controller, Out& out);
    // With ZooKeeper a broker makes them itself: its process takes what is wanted.
    void hand_over(bool does) { hands_over_ = does; }
    std::vector<CreateTopicsRequest> take_handed() { return std::exchange(handed_, {}); }

    // With what `config` says of topics of that name.
    void create(Env const& env, std::string_view name, BrokerConfig const& config, Out& out);
    void create(Env const& env, CreateTopicsRequest request, Out& out);

    void on_channel(Env const& env, ChannelEvent const& event, Out& out);

private:
    struct Queued {
        CreateTopicsRequest request;
        Instant since;
    };
    void drop_expired(Env const& env, Out& out);

    bool hands_over_{false};
    std::vector<CreateTopicsRequest> handed_;
    void send(Env const& env, Out& out);

    ControllerChannel channel_;
    std::deque<Queued> wanted_;  // The first is under way, or about to be.
};

}  // namespace odradek::kafka
