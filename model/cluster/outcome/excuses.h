// Decides whether a fault or a bound excuses a failure of a workload. A fault does so only if it
// affects something that the workload depends on, at that time, and can cause that error.
//
// A workload depends on its clients and group, on the brokers with a replica of a topic that it
// uses, and on every possible controller. Programs depend on everything but unrelated clients and
// topics. A share group's record needs a fault in both its first and its last delivery.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/process/names.h"
#include "model/check/records/attempt.h"
#include "model/cluster/deed.h"
#include "model/cluster/faults/fault_periods.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

struct ProgramUsage;

struct ExcuseInputs {
    Scenario const& scenario;
    Names const& names;
    std::map<TopicId, std::set<BrokerId>> const& brokers;  // Those that have ever had a replica.
    std::vector<Deed> const& applied;
    sim::Instant heal_time;
    std::map<std::string, FaultPeriods> const& lost_messages;  // By workload.
};

// When the effect of an applied step ends.
sim::Instant end_of_fault(Deed const& step, std::vector<Deed> const& applied,
                          sim::Instant heal_time);

// For ClusterEnd::excuse_of. The function keeps the references in `run`.
std::function<check::Excuse(check::Attempt const&)> excuses_of(ExcuseInputs const& run);

// A program's errors have no known cause, so every effect of a fault counts. Without `usage`, the
// programs depend on everything.
FaultPeriods fault_periods_of_programs(Scenario const& scenario, std::vector<Deed> const& applied,
                                       sim::Instant heal_time, ProgramUsage const* usage = nullptr);

}  // namespace odradek::kafka
