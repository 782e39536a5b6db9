// Asks the controller to move this broker's leaderships before it stops. After a limited number of
// attempts with backoff, the broker stops regardless. Source: KafkaServer.controlledShutdown.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/messages/zk/controlled_shutdown.h"
#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

class ControlledShutdown {
public:
    struct Config {
        Duration socket_timeout{30'000'000'000};  // controller.socket.timeout.ms
        int max_retries{3};                       // controlled.shutdown.max.retries
        Duration retry_backoff{5'000'000'000};    // controlled.shutdown.retry.backoff.ms
    };
    // The current controller's address, if known.
    using Controller = std::optional<NodeId>;

    explicit ControlledShutdown(Config config);

    void begin(ControlledShutdownRequest request, Out& out);
    // Call after begin(), and whenever the controlled_shutdown timer fires.
    void attempt(Env const& env, Controller controller, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);  // Channel::lifecycle

    bool begun() const { return state_ != State::idle; }
    bool finished() const { return state_ == State::finished; }

private:
    enum class State : std::uint8_t { idle, waiting, requesting, finished };
    void send(Env const& env, Out& out);
    void on_attempt_failed(Out& out);
    void end(Out& out);

    Config config_;
    NetworkClient client_;
    ControlledShutdownRequest request_;
    std::optional<NodeId> contacted_controller_;
    int attempts_left_{0};
    State state_{State::idle};
};

}  // namespace odradek::kafka
