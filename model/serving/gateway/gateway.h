// The entry point of model/serving/wire, for ExternalSetup::make_gateway.
#pragma once

#include <memory>

#include "model/base/external/setup.h"
#include "model/cluster/external/gateway.h"

namespace odradek::kafka::wire {

std::unique_ptr<ExternalGateway> make_gateway(Situation const& cluster);

}  // namespace odradek::kafka::wire
