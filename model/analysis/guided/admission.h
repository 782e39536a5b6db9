// Decides whether the search may add a move (a fault or operator action) to a run. It enforces the
// scenario's chaos budget, and excludes the faults that Kafka is not built to survive.
#pragma once

#include "model/analysis/guided/data_loss_limit.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::guided {

// Whether the move may follow the `earlier` ones. The cluster has run up to the time of the move.
bool is_admitted(Move const& move, std::vector<Move> const& earlier, Cluster const& cluster,
                 Scenario const& searched, DataLossLimit const& limit);

}  // namespace odradek::kafka::guided
