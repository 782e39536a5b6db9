// Who the clients of a cluster are to its brokers. In Kafka each request says it in its header, and
// the connection is authenticated; here it is known beforehand.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/containers/ref.h"
#include "sim/id.h"

namespace odradek::kafka {

struct ClientDirectory : sim::Shared {
    struct Client {
        std::string user;
        std::string producer;  // The client.id with which it produces,
        std::string consumer;  // and the one with which it does all else.
    };
    sim::NodeId first;            // They are processes in a row:
    std::vector<Client> clients;  // this is the first.

    // Nothing: somebody else, such as a broker or an operator.
    Client const* find(sim::NodeId node) const
    {
        bool const is_client =
            node >= first && static_cast<std::size_t>(node.value - first.value) < clients.size();
        return is_client ? &clients[static_cast<std::size_t>(node.value - first.value)] : nullptr;
    }
};

}  // namespace odradek::kafka
