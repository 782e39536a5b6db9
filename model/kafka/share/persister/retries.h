// The retry policy and connections of the state persister and the dead-letter writer.
// Source: ExponentialBackoffManager, NetworkUtils.buildNetworkClient.
#pragma once

#include <optional>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"

namespace odradek::kafka::share {

// Counts a failure. Returns about 2, 4, 8 and 16 s, and nothing after the fifth attempt.
inline std::optional<Duration> next_retry_delay(Env const& env, int& failures)
{
    constexpr int max_attempts = 5;
    constexpr sim::Site site("share.retry-backoff");
    if (++failures >= max_attempts)
        return std::nullopt;
    return exponential_backoff(env, site, Duration{1'000'000'000}, Duration{30'000'000'000},
                               failures);
}

inline NetworkClient inter_broker_client(Channel channel)
{
    return NetworkClient(
        {.channel = channel, .reconnect_backoff_max = Duration{50'000'000}, .max_in_flight = 1});
}

// Handles any event except a response. Returns the connections that have failed.
inline std::vector<NetworkClient::Lost> on_connection_event(NetworkClient& network, Env const& env,
                                                            ChannelEvent const& event, Out& out)
{
    if (event.kind == ChannelEvent::Kind::timer)
        return network.on_timer(env, out);
    if (event.kind == ChannelEvent::Kind::disconnected)
        return {network.on_disconnected(env, event.peer, out)};
    network.on_connected(env, event.peer, out);
    return {};
}

}  // namespace odradek::kafka::share
