// Checks the invariant commit-past-unfetched: a program's commit must not pass readable records
// that were never sent to a workload of its group, neither before nor after the commit.
#pragma once

#include "model/serving/application/progress/consumption.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

void check_skipped_records(Consumption const& consumption, Names const& names, Findings& findings);

}  // namespace odradek::kafka::serving
