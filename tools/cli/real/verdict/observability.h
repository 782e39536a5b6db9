// The events and metrics that conditions can use in a real run.
#pragma once

#include <string>

#include "model/scenario/scenario.h"

namespace odradek::cli {

// The condition's first event or metric that is not observable on a real cluster; empty if none.
std::string first_unobservable(kafka::Condition const& condition, bool virtual_time = false);

}  // namespace odradek::cli
