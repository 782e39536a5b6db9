// Reads controller state changes from a real server's application log. Source:
// KRaftMigrationDriver.transitionTo() and KafkaController.onControllerFailover().
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/time.h"
#include "tools/cli/real/comparison/migration_history.h"

namespace odradek::cli {

struct DriverEntry {
    sim::Instant at;
    DriverStates states;
};

// Of a log that may not be there yet. `zero_ms`: when time 0 was, since 1970; the lines have the
// time of day of this machine.
std::vector<DriverEntry> driver_entries(std::string const& log_file, std::int64_t zero_ms);

// When a broker with ZooKeeper was first ready as the controller, from a moment on.
std::optional<sim::Instant> ready_as_controller(std::string const& log_file, std::int64_t zero_ms,
                                                sim::Instant from);

}  // namespace odradek::cli
