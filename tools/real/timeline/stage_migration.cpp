// A real cluster is led from ZooKeeper to KRaft, or back again, in the steps of a simulated one
// (model/cluster/migrating.cpp): servers are restarted one by one, with other files.

#include <algorithm>
#include <utility>

#include "tools/real/timeline/stage.h"

namespace odradek::cli {

using kafka::MigrationStep;

void Stage::migrate(MigrationStep step, kafka::Asked by)
{
    auto const& details = std::get<kafka::MigrateDetails>(script_.action(by.step).with);
    bool const is_all = details.step == MigrationStep::all;
    kafka::Restarts::Round round{by, cast_.roster().brokers(), {details.down, std::nullopt}, step};
    switch (step) {
    case MigrationStep::all:
    case MigrationStep::controllers:
        for (kafka::NodeId const node : cast_.roster().controllers()) {
            if (!lives_.is_running(node))
                migrate_server(node, MigrationStep::controllers);
            lives_.let_in(node);
            start(node);
        }
        if (is_all)
            return migrate(MigrationStep::brokers, by);
        return script_.timeline().finished(agenda_, chance_, by.step);
    case MigrationStep::brokers:
        break;
    case MigrationStep::kraft:
        round.waits = is_all;
        break;
    case MigrationStep::finalize:
        round.left = cast_.roster().controllers();
        break;
    case MigrationStep::back:
        // Those that read the metadata log already read ZooKeeper again, first of all.
        std::erase_if(round.left,
                      [&](kafka::NodeId node) { return !in_kraft_mode_.contains(node); });
        round.migrates = MigrationStep::brokers;
        if (round.left.empty() && go_on_migrating(by, MigrationStep::brokers))
            return;
        break;
    }
    go_on_restarting(restarts_.add(std::move(round)));
}

// True: the step has more to do.
bool Stage::go_on_migrating(kafka::Asked by, MigrationStep done)
{
    auto const& details = std::get<kafka::MigrateDetails>(script_.action(by.step).with);
    if (details.step == MigrationStep::all && done != MigrationStep::finalize) {
        migrate(done == MigrationStep::brokers ? MigrationStep::kraft : MigrationStep::finalize,
                by);
        return true;
    }
    if (details.step != MigrationStep::back || done == MigrationStep::back)
        return false;
    kafka::Restarts::Round round{by, cast_.roster().controllers(), {details.down, std::nullopt}};
    round.migrates = MigrationStep::controllers;
    if (done == MigrationStep::controllers) {
        // Nobody has /controller any more, and one of the brokers is elected.
        std::vector<std::string> znodes{"/controller"};
        if (!details.leaves_migration)
            znodes.emplace_back("/migration");
        processes_.delete_znodes(znodes);
        round.left = cast_.roster().brokers();
        round.migrates = MigrationStep::back;
        round.waits = true;
    }
    go_on_restarting(restarts_.add(std::move(round)));
    return true;
}

bool Stage::may_migrate(MigrationStep step)
{
    if (step == MigrationStep::kraft)
        return processes_.is_in_dual_write();
    // One of the brokers was elected.
    auto const controller = cast_.controller(sight_.controller());
    return controller && cast_.roster().is_broker(*controller);
}

void Stage::migrate_server(kafka::NodeId node, MigrationStep step)
{
    bool const in_kraft_mode = step == MigrationStep::kraft || step == MigrationStep::finalize;
    if (in_kraft_mode)
        in_kraft_mode_.insert(node);
    else
        in_kraft_mode_.erase(node);
    processes_.migrate(cast_.name(node), in_kraft_mode                 ? MetadataFrom::log
                                         : step == MigrationStep::back ? MetadataFrom::zookeeper
                                                                       : MetadataFrom::both);
}

}  // namespace odradek::cli
