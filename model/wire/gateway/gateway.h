// The entry point of model/wire, for ExternalSetup::make_gateway.
#pragma once

#include <memory>

#include "model/cluster/external/gateway.h"
#include "model/external/setup.h"

namespace odradek::kafka::wire {

std::unique_ptr<ExternalGateway> make_gateway(Situation const& cluster);

}  // namespace odradek::kafka::wire
