// With ZooKeeper, a broker that was the controller can return before its successor has looked for
// live brokers. It then keeps its leaderships, even if it has lost records.
#pragma once

#include "tools/cli/explore/search/exploration.h"

namespace odradek::cli::explore {

// The window lasts a few milliseconds and depends on the broker's logs, so this is searched on the
// full scenario, after a run that measures it.
void search_failover_race(Exploration& all);

}  // namespace odradek::cli::explore
