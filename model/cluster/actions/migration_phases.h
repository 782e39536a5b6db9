// Plans a migration from ZooKeeper to KRaft, or its rollback, as a series of rolling restarts.
// Source: KIP-866, and "ZooKeeper to KRaft Migration" in Kafka's documentation.
#pragma once

#include <optional>

#include "model/cluster/actions/process_lifecycle.h"

namespace odradek::kafka {

struct MigrationPhases {
    Roster const& roster;
    ProcessLifecycle& processes;
    MigrationDriver& driver;

    // Both return the next rolling restart, or nothing if the step is complete.
    std::optional<Restarts::Round> begin(MigrationStep phase, MigrateDetails const& details,
                                         Asked origin) const;
    std::optional<Restarts::Round> after(MigrationStep phase, MigrateDetails const& details,
                                         Asked origin) const;
    // Whether the change of controller that this phase waits for has happened.
    bool may_begin(MigrationStep phase, NodeId broker) const;
};

}  // namespace odradek::kafka
