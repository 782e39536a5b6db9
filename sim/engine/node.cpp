#include "sim/engine/node.h"

#include "sim/network/network.h"

namespace odradek::sim {

void Env::set_listening(bool is_listening, std::uint32_t other_port) const
{
    if (network != nullptr)
        network->set_listening(self, is_listening, other_port);
}

bool Env::is_open(RequestId request) const
{
    return network == nullptr || network->is_open(self, request);
}

bool Env::may_park(RequestId request) const
{
    return network != nullptr && !drifts && network->may_park(request);
}

std::optional<ParkedRound> Env::parked(RequestId request) const
{
    return network != nullptr ? network->round(world, *chance, request) : std::nullopt;
}

std::optional<ParkedRound> Env::parked(Peer server) const
{
    return network != nullptr ? network->round(world, *chance, self, server) : std::nullopt;
}

}  // namespace odradek::sim
