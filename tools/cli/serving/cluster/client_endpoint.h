// The interface through which a transport connects external clients to a served cluster.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/external/input.h"

namespace odradek::cli {

// The port at which one external client reaches one broker.
struct BrokerPort {
    std::uint32_t client{0};  // An index into Cluster::clients().
    std::string client_name;  // "external[0]"
    kafka::BrokerId broker;
    std::uint16_t port{0};
};

class ClientEndpoint {
public:
    virtual ~ClientEndpoint() = default;

    virtual bool is_listening(kafka::BrokerId broker) = 0;
    virtual kafka::ConnectionId open(BrokerPort const& port) = 0;
    // While this is false, the transport must hold back the connection's requests.
    virtual bool has_room(kafka::ConnectionId connection) = 0;
    // `frame` is a request without its size prefix.
    virtual void send(kafka::ConnectionId connection, std::string frame) = 0;
    virtual void close(kafka::ConnectionId connection) = 0;
    virtual std::vector<kafka::ExternalOutput> take_outputs() = 0;
};

}  // namespace odradek::cli
