#include "model/base/words/migration.h"

#include <array>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/name.h"

namespace odradek::kafka {

char const* to_string(MigrationDriverState state)
{
    constexpr std::array names{"UNINITIALIZED",
                               "INACTIVE",
                               "WAIT_FOR_CONTROLLER_QUORUM",
                               "WAIT_FOR_BROKERS",
                               "BECOME_CONTROLLER",
                               "ZK_MIGRATION",
                               "SYNC_KRAFT_TO_ZK",
                               "KRAFT_CONTROLLER_TO_BROKER_COMM",
                               "DUAL_WRITE"};
    return names[static_cast<std::size_t>(state)];
}

}  // namespace odradek::kafka

namespace odradek::kafka::words {

namespace {

sim::Note migration_note(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

// Describes a driver state for non-experts.
char const* driver_state_explanation(MigrationDriverState state)
{
    switch (state) {
    case MigrationDriverState::uninitialized:
    case MigrationDriverState::inactive:
        return "";
    case MigrationDriverState::wait_for_controller_quorum:
        return "waits until all controllers are ready to migrate from ZooKeeper to KRaft";
    case MigrationDriverState::wait_for_brokers:
        return "waits until every broker has also registered with the KRaft controllers";
    case MigrationDriverState::become_controller:
        return "takes over the cluster from the ZooKeeper controller";
    case MigrationDriverState::zk_migration:
        return "copies the metadata from ZooKeeper into the metadata log";
    case MigrationDriverState::sync_kraft_to_zk:
        return "compares ZooKeeper's data with the metadata log";
    case MigrationDriverState::kraft_controller_to_broker_comm:
        return "sends the full metadata to the brokers as their new controller";
    case MigrationDriverState::dual_write:
        return "is now the controller and also writes every metadata change to ZooKeeper";
    }
    return "";
}

}  // namespace

sim::Note words_of(MigrationEnters const& event, sim::Who const& /*node_names*/)
{
    return migration_note(
        fmt::format("migration: from {} to {}", to_string(event.from), to_string(event.to)),
        driver_state_explanation(event.to));
}

sim::Note words_of(MigrationWaitsForBrokers const& event, sim::Who const& node_names)
{
    if (event.brokers.empty())
        return migration_note("migration: no brokers are known to KRaft, waiting",
                              "waits for the first broker to register");
    std::string names;
    for (BrokerId const broker : event.brokers)
        names += (names.empty() ? "" : ", ") + name(broker, node_names);
    return migration_note(
        fmt::format("migration: still waiting for {} to register with KRaft", names),
        fmt::format("is still waiting for {} to register with KRaft", names));
}

sim::Note words_of(ZkControllerReplaced const& event, sim::Who const& /*node_names*/)
{
    return migration_note(
        fmt::format("claims /controller as a persistent znode: controller epoch {}",
                    event.epoch.value),
        fmt::format("has replaced the ZooKeeper controller in controller epoch {}; "
                    "brokers can no longer be elected controller",
                    event.epoch.value));
}

sim::Note words_of(ZkControllerKept const& event, sim::Who const& node_names)
{
    return migration_note(
        fmt::format("unable to claim /controller: {} owns it with the same or a newer KRaft epoch",
                    name(event.controller, node_names)),
        "");
}

sim::Note words_of(MetadataCopied const& event, sim::Who const& /*node_names*/)
{
    std::string const summary = fmt::format("{} topics with {} partitions, {} records",
                                            event.topics, event.partitions, event.records);
    return migration_note("metadata read from ZooKeeper: " + summary,
                          "has read the metadata from ZooKeeper: " + summary);
}

sim::Note words_of(ZkReconciled const& event, sim::Who const& /*node_names*/)
{
    if (event.writes == 0)
        return migration_note("ZooKeeper matches the metadata log", "");
    return migration_note(
        fmt::format("synchronized ZooKeeper with the metadata log in {} writes", event.writes),
        fmt::format("has brought ZooKeeper up to date in {} writes", event.writes));
}

sim::Note words_of(MigrationInterrupted const& event, sim::Who const& /*node_names*/)
{
    constexpr std::array reasons{"ZooKeeper rejected the write", "the ZooKeeper session expired",
                                 "another controller became the quorum leader"};
    std::string const reason = reasons[static_cast<std::size_t>(event.reason)];
    switch (event.reaction) {
    case MigrationInterrupted::Then::halts:
        return migration_note(
            "aborting the ZK migration: " + reason,
            reason + " during the metadata copy: this controller halts, and the next one "
                     "starts from scratch");
    case MigrationInterrupted::Then::begins_anew:
        return migration_note("migration: restarts because " + reason, "");
    case MigrationInterrupted::Then::tries_again:
        return migration_note("migration: will retry because " + reason, "");
    case MigrationInterrupted::Then::forgets:
        return migration_note("migration: drops the operation in progress because " + reason,
                              reason +
                                  ": its pending ZooKeeper writes and broker updates are dropped");
    }
    return {};
}

sim::Note words_of(CopyAborted const& /*event*/, sim::Who const& /*node_names*/)
{
    return migration_note("aborting in-progress metadata transaction: controller failover",
                          "rolls back the previous controller's incomplete metadata copy");
}

sim::Note words_of(MigrationCompleted const& /*event*/, sim::Who const& /*node_names*/)
{
    return migration_note(
        "completing the ZK migration since zookeeper.metadata.migration.enable is false",
        "finalizes the migration: the metadata log is now the only source of truth, and "
        "rollback is no longer possible");
}

}  // namespace odradek::kafka::words
