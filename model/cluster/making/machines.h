// Which processes of a cluster have a machine, and what it is like: the rest computes in no time.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/cluster/engine.h"
#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::kafka {

// Of a broker that has no segment and no connection. Measured.
inline constexpr std::int64_t idle_files = 135;

// Every process is there, and none runs yet.
void give_machines(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                   Roster const& roster);
// What a broker on that machine reads: how many files it may have open, and map.
sim::Ref<BrokerConfig> with_limits(sim::Ref<BrokerConfig> const& config, Scenario const& scenario,
                                   MachineSpec const* machine);
// What one send() of that producer takes; nothing without a machine.
std::optional<sim::Duration> time_of_send(Scenario const& scenario, Workload const& workload,
                                          ProducerConfig const& config, ValueSpec const& value);

}  // namespace odradek::kafka
