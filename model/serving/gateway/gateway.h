// The entry point of model/serving.
#pragma once

#include "model/base/external/setup.h"
#include "model/cluster/external/gateway.h"

namespace odradek::kafka::wire {

// A cluster with this setup gets a gateway, and a listener on each broker.
void use_wire_protocol(ExternalSetup& setup);

}  // namespace odradek::kafka::wire
