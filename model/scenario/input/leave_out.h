// Removes unknown fields, switches and values from a scenario that another release saved in a run
// folder.
#pragma once

#include <string_view>

#include "model/scenario/json.h"
#include "model/scenario/reader.h"

namespace odradek::kafka {

// Removes and reports the invalid nodes of `file`, provided that the rest is a valid scenario.
// Otherwise leaves the tree unchanged.
void leave_out_unknown(Node& root, std::string_view file, ReadOptions const& options,
                       Diagnostics& diagnostics);

}  // namespace odradek::kafka
