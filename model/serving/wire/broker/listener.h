// The broker's side of the wire protocol, for ExternalSetup::make_listener.
#pragma once

#include <memory>

#include "model/cluster/external/wire_listener.h"

namespace odradek::kafka::serving {

std::unique_ptr<WireListener> make_listener();

}  // namespace odradek::kafka::serving
