// The brokers as responses describe them to a client.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "model/kafka/metadata/image.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

inline bool has_live_endpoint(Call const& call, BrokerId id)
{
    BrokerRegistration const* const broker = call.image().broker(id);
    return broker != nullptr && !broker->fenced && call.port(id) >= 0;
}

// Every API has its own struct that begins with ID, host, port and rack.
template <class Endpoint>
Endpoint broker_endpoint(Call const& call, BrokerRegistration const& broker)
{
    return {broker.id.value, call.host(), call.port(broker.id),
            broker.rack.empty() ? std::nullopt : std::optional(broker.rack)};
}

// KIP-951: the address of a leader that the response names.
template <class Endpoint>
void add_leader_endpoint(Call const& call, BrokerId leader, std::vector<Endpoint>& endpoints)
{
    auto const is_leader = [&](Endpoint const& endpoint) {
        return endpoint.node_id == leader.value;
    };
    if (has_live_endpoint(call, leader) &&
        std::none_of(endpoints.begin(), endpoints.end(), is_leader))
        endpoints.push_back(broker_endpoint<Endpoint>(call, *call.image().broker(leader)));
}

}  // namespace odradek::kafka::serving
