// Collects and checks the accounts of a run's workloads. An account counts the inputs of one
// workload by outcome, such as done, rejected or lost (model/check/records/account.h).
#pragma once

#include "model/check/judges.h"
#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// Adds the accounts of producers, groups and transforms to `result`, checks all accounts, and
// updates its violations. `result` must already have its clients, groups and receipts, and the
// accounts of share groups and programs.
void close_accounts(Scenario const& scenario, check::ClusterEnd const& end, check::Judges& checkers,
                    RunResult& result);

}  // namespace odradek::kafka
