// The user and client IDs of each client process. Kafka takes them from authentication and from the
// request header; the model knows them in advance.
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
        std::string producer;  // The client.id of Produce requests.
        std::string consumer;  // The client.id of all other requests.
    };
    std::vector<Client> clients;
    // Their node IDs are consecutive from `first`, except for a gap before the scripted ones.
    sim::NodeId first;
    std::size_t unscripted{0};
    std::size_t gap{0};

    // The index in `clients`. It is out of range for other nodes, such as a broker or an operator.
    std::size_t number_of(sim::NodeId node) const
    {
        std::size_t const distance = std::size_t{node.value} - first.value;
        return distance < unscripted                           ? distance
               : node >= first && distance >= unscripted + gap ? distance - gap
                                                               : clients.size();
    }
    // Returns null for other nodes.
    Client const* find(sim::NodeId node) const
    {
        std::size_t const number = number_of(node);
        return number < clients.size() ? &clients[number] : nullptr;
    }
};

}  // namespace odradek::kafka
