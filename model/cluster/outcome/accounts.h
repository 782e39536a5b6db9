// Collects the accounts of a run's workloads (model/check/records/account.h), and checks them.
#pragma once

#include "model/check/judges.h"
#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// Adds those of producers, groups and transforms to those of share groups and programs. `result`
// has its clients, groups and receipts, and gets the new violations.
void close_accounts(Scenario const& scenario, check::ClusterEnd const& end, check::Judges& checkers,
                    RunResult& result);

}  // namespace odradek::kafka
