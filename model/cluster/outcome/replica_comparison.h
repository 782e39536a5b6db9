// Compares the final logs of a partition for the `expect.final` check `replicas-identical`.
#pragma once

#include <optional>
#include <string>

#include "model/check/history.h"

namespace odradek::kafka {

// The first difference that retention and compaction, which each replica applies on its own
// schedule, cannot explain. `compacted`: the cleaner has run on some replica.
std::optional<std::string> replica_difference(check::ClusterEnd const& end,
                                              check::PartitionEnd const& partition, bool compacted);

}  // namespace odradek::kafka
