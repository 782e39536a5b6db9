// The messages that Kafka sends with an error code when it has no specific one.
#pragma once

#include <string>

#include "model/base/protocol/errors.h"

namespace odradek::kafka::serving {

std::string default_message(Error error);

}  // namespace odradek::kafka::serving
