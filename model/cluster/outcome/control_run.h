// The control of a run: its scenario without the faults. A fault excuses a failure only if the
// control lacks that failure.
//
// The control for repeated processing also lacks seeks, changes of a group's offsets or members,
// added partitions, and a share consumer's rules that return records. Programs have no control run;
// their recovery inputs take its place.
#pragma once

#include <memory>
#include <vector>

#include "model/cluster/deed.h"
#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// A fault, an operation that restarts servers, or a step whose purpose is to deny requests.
bool is_disturbance(Action const& action);
bool has_disturbance(std::vector<Deed> const& steps);

// A disturbance, or an operation after which a consumer may have to process records again.
bool is_interruption(Action const& action);

// `duration` replaces the scenario's, because a served run ends at any time. The seed is fixed, so
// one control serves all seeds of a sweep. Each thread keeps its latest controls.
std::shared_ptr<RunResult const> run_control(Scenario scenario, sim::Duration duration,
                                             bool (*is_removed)(Action const&) = is_disturbance);

}  // namespace odradek::kafka
