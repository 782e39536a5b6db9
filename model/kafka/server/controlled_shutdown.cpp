#include "model/kafka/server/controlled_shutdown.h"

#include "model/base/words/kafka_server.h"

namespace odradek::kafka {

namespace {

NetworkClient::Config shutdown_network(ControlledShutdown::Config const& config)
{
    NetworkClient::Config network;
    network.channel = Channel::lifecycle;
    network.reconnect_backoff = network.reconnect_backoff_max = Duration{0};
    network.request_timeout = config.socket_timeout;
    network.max_in_flight = 1;
    return network;
}

constexpr Timer retry = timer(TimerKind::controlled_shutdown);

}  // namespace

ControlledShutdown::ControlledShutdown(Config config)
    : config_(config), client_(shutdown_network(config))
{
}

void ControlledShutdown::begin(ControlledShutdownRequest request, Out& out)
{
    if (state_ != State::idle)
        return;
    request_ = request;
    attempts_left_ = config_.max_retries;
    state_ = State::waiting;
    out.note(words::ServerStep::requests_controlled_shutdown);
}

void ControlledShutdown::attempt(Env const& env, Controller controller, Out& out)
{
    if (state_ != State::waiting)
        return;
    if (attempts_left_ == 0)
        return on_attempt_failed(out);
    --attempts_left_;
    // If the metadata names no controller, retry with the previous one.
    if (controller && controller != contacted_controller_) {
        if (contacted_controller_)
            client_.close(*contacted_controller_, out);
        contacted_controller_ = controller;
    }
    if (!contacted_controller_) {
        out.note(words::ServerStep::knows_no_controller);
        return on_attempt_failed(out);
    }
    state_ = State::requesting;
    send(env, out);
}

void ControlledShutdown::send(Env const& env, Out& out)
{
    if (state_ == State::requesting && client_.in_flight() == 0 &&
        client_.make_ready(env, *contacted_controller_, out))
        client_.send(env, *contacted_controller_, request_, 0, out);
}

void ControlledShutdown::on_attempt_failed(Out& out)
{
    if (attempts_left_ == 0) {
        out.note(words::ServerStep::stops_anyway);
        return end(out);
    }
    state_ = State::waiting;
    out.arm(retry, config_.retry_backoff);
}

void ControlledShutdown::end(Out& out)
{
    state_ = State::finished;
    client_.close_all(out);
    out.cancel(retry);
}

void ControlledShutdown::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    auto const on_connection_lost = [&] {
        if (state_ != State::requesting)
            return;
        out.note(words::ShutdownNotGranted{});
        on_attempt_failed(out);
    };
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        client_.on_connected(env, event.peer, out);
        return send(env, out);
    case ChannelEvent::Kind::disconnected:
        client_.on_disconnected(env, event.peer, out);
        return on_connection_lost();
    case ChannelEvent::Kind::timer:
        if (!client_.on_timer(env, out).empty())
            on_connection_lost();
        return;
    case ChannelEvent::Kind::response:
        break;
    }
    if (!client_.on_response(env, event.peer, event.correlation) || state_ != State::requesting)
        return;
    auto const& response = get<ControlledShutdownResponse>(*event.message);
    if (response.error == Error::none && response.remaining.empty()) {
        out.note(words::ServerStep::may_stop);
        return end(out);
    }
    if (response.error != Error::none)
        out.note(words::ShutdownNotGranted{response.error});
    else
        out.note(words::StillLeads{response.remaining.size()});
    on_attempt_failed(out);
}

}  // namespace odradek::kafka
