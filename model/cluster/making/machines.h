// Assigns machine models to processes. Without one, computation takes no simulated time.
//
// The limits on open files assume one connection per client, and two for each other broker. An
// application's maximum send() rate on shared cores is computed at startup, assuming that the
// competing processes run continuously.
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

// The measured number of open files in a broker without segments or connections.
inline constexpr std::int64_t idle_files = 135;

// Call after all processes are added, and before any is started.
void assign_machines(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                     Roster const& roster);
// Adds the machine's limits on open files and memory maps to a broker's configuration.
sim::Ref<BrokerConfig> with_limits(sim::Ref<BrokerConfig> const& config, Scenario const& scenario,
                                   MachineSpec const* machine);
// The bytes that a producer workload can write to a broker that reads nothing.
std::uint64_t socket_capacity_of(KafkaVersion version, Workload const& workload);
// The duration of one send(); nullopt if the producer has neither a machine nor a processing time.
std::optional<sim::Duration> time_of_send(Scenario const& scenario, Workload const& workload,
                                          ProducerConfig const& config, ValueSpec const& value);

}  // namespace odradek::kafka
