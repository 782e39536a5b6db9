// The optional features that a scenario needs.
#pragma once

#include <string_view>

namespace odradek::kafka {

struct Scenario;
struct ShareSpec;
struct Workload;

// Whether any broker has remote.log.storage.system.enable.
bool uses_tiered_storage(Scenario const& scenario);

// Whether the scenario has a `share-group` workload. External clients are not considered.
bool uses_share_groups(Scenario const& scenario);

// Whether a step or a chaos fault names a log directory for a replica.
bool uses_replica_moves(Scenario const& scenario);

// Whether brokers host share groups. External clients can use them at any time.
bool hosts_share_groups(Scenario const& scenario);

// Whether brokers can move replicas, and the run has metrics for each log directory.
bool tracks_log_directories(Scenario const& scenario);

// Null unless the workload has the type `share-group`.
ShareSpec const* share_spec_of(Workload const& workload);

// Whether a `share-group` workload has this group ID.
bool is_share_group(Scenario const& scenario, std::string_view group);

}  // namespace odradek::kafka
