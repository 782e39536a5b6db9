// Observations of the requests of external clients.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/external/payload.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// Addressed to the ExternalGateway, which replaces it with the observations that follow from it.
struct WireEvent {
    enum class Kind : std::uint8_t {
        // At the client
        connected,
        disconnected,
        delivered,
        // At the broker. A service or program reports only `received`.
        received,
        dispatched,  // To a role, or to the controller.
        responded,
        finished,  // Without a response.
        rejected,
    };

    Kind kind{};
    std::uint16_t channel{0};  // At the client.
    sim::Ref<WirePayload> payload;

    bool is_at_client() const
    {
        return kind == Kind::connected || kind == Kind::disconnected || kind == Kind::delivered;
    }
};
DESCRIBE(WireEvent, kind, channel, payload)

// A broker has started to process the request, or has sent its response.
struct ExternalRequest {
    BrokerId broker;
    std::uint32_t client{0};
    std::string api;
    std::string client_id;
    bool responded{false};
};
DESCRIBE(ExternalRequest, broker, client, api, client_id, responded)

// A service or program has received bytes from a client, or has begun to respond to them.
struct ServiceRequest {
    std::uint32_t client{0};
    std::string service;  // The name of its workload.
    std::string text;     // The printable parts of the start of the request.
    bool responded{false};
};
DESCRIBE(ServiceRequest, client, service, text, responded)

}  // namespace odradek::kafka
