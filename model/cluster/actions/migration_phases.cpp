#include "model/cluster/actions/migration_phases.h"

namespace odradek::kafka {

std::optional<Restarts::Round>
MigrationPhases::begin(MigrationStep phase, MigrateDetails const& details, Asked origin) const
{
    bool const is_all = details.step == MigrationStep::all;
    Restarts::Round round{origin, roster.brokers(), {details.down, std::nullopt}, phase};
    switch (phase) {
    case MigrationStep::all:
    case MigrationStep::controllers:
        for (NodeId const node : roster.controllers()) {
            if (!processes.is_running(node))
                driver.reconfigure(node, MigrationStep::controllers);
            processes.set_excluded(node, false);
            processes.start(node);
        }
        return is_all ? begin(MigrationStep::brokers, details, origin) : std::nullopt;
    case MigrationStep::brokers:
        break;
    case MigrationStep::kraft:
        round.awaits_migration = is_all;
        break;
    case MigrationStep::finalize:
        round.left = roster.controllers();
        break;
    case MigrationStep::back:
        // Brokers in KRaft mode first return to ZooKeeper mode.
        std::erase_if(round.left, [&](NodeId node) { return !driver.is_in_kraft_mode(node); });
        if (round.left.empty())
            return after(MigrationStep::brokers, details, origin);
        round.migrates = MigrationStep::brokers;
        break;
    }
    return round;
}

std::optional<Restarts::Round>
MigrationPhases::after(MigrationStep phase, MigrateDetails const& details, Asked origin) const
{
    if (details.step == MigrationStep::all && phase != MigrationStep::finalize)
        return begin(phase == MigrationStep::brokers ? MigrationStep::kraft
                                                     : MigrationStep::finalize,
                     details, origin);
    if (details.step != MigrationStep::back || phase == MigrationStep::back)
        return std::nullopt;
    // A rollback stops the controllers, then restarts the brokers without migration settings.
    CleanRestartDetails const restart{details.down, std::nullopt};
    if (phase != MigrationStep::controllers)
        return Restarts::Round{origin, roster.controllers(), restart, MigrationStep::controllers};
    driver.delete_znodes(details);
    return Restarts::Round{origin, roster.brokers(), restart, MigrationStep::back, true};
}

bool MigrationPhases::may_begin(MigrationStep phase, NodeId broker) const
{
    return phase == MigrationStep::kraft ? driver.is_in_dual_write()
                                         : driver.has_zookeeper_controller(broker);
}

}  // namespace odradek::kafka
