// Runs clean-restart, rolling-restart and migrate steps: shuts a server down, starts it, and waits
// until it has rejoined every ISR before moving to the next.
#pragma once

#include <cstddef>
#include <vector>

#include "model/cluster/actions/migration_phases.h"
#include "model/cluster/steps/script.h"

namespace odradek::kafka {

struct RollingRestarts {
    Restarts& rounds;
    Script& script;
    sim::Agenda& agenda;
    sim::Chance& random;
    ProcessLifecycle& processes;
    RestartDriver& driver;
    MigrationPhases migration;

    void begin(Action const& action, std::vector<NodeId> const& targets, Asked origin);
    // Moves a round to its next phase if it can, and schedules the next poll.
    void advance(std::size_t number);

private:
    bool has_rejoined(NodeId node, Offset metadata) const;
    void next_server(std::size_t number);
};

}  // namespace odradek::kafka
