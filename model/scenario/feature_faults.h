// The faults that a chaos profile adds for tiered storage, share groups and separate disks.
#pragma once

#include <string>
#include <string_view>

#include "model/scenario/json.h"

namespace odradek::kafka {

// A JSON array, or an empty string if the scenario has none of these features.
std::string feature_faults(std::string_view profile, Node const& scenario);

}  // namespace odradek::kafka
