// Asks the controller to move what this broker leads before it stops: some tries, some time apart;
// then it stops all the same. Source: KafkaServer.controlledShutdown.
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
    // Who is asked, as it is known at the moment; nobody.
    using Controller = std::optional<NodeId>;

    explicit ControlledShutdown(Config config);

    void begin(ControlledShutdownRequest request, Out& out);
    // Right after it, and whenever its timer (controlled_shutdown) comes.
    void attempt(Env const& env, Controller controller, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);  // Channel::lifecycle

    // It has been begun, and the broker may go.
    bool begun() const { return state_ != State::idle; }
    bool over() const { return state_ == State::over; }

private:
    enum class State : std::uint8_t { idle, waiting, asking, over };
    void send(Env const& env, Out& out);
    void failed(Out& out);
    void end(Out& out);

    Config config_;
    NetworkClient client_;
    ControlledShutdownRequest request_;
    std::optional<NodeId> asked_;
    int left_{0};
    State state_{State::idle};
};

}  // namespace odradek::kafka
