// The sender and the receiver of an external request.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/external/input.h"
#include "model/scenario/sections/security.h"

namespace odradek::kafka::serving {

struct Origin {
    ConnectionId connection{0};
    std::uint32_t client{0};  // An index into Cluster::clients(). Many programs may share it.
    BrokerId broker{no_broker};
    SecurityProtocol protocol{};
    std::string client_id{};
};

}  // namespace odradek::kafka::serving
