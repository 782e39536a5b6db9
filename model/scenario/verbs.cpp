#include "model/scenario/verbs.h"

#include <array>
#include <cstddef>

#include "sim/ensure.h"

namespace odradek::kafka {

namespace verb_table {

using enum Mechanism;
using enum VerbRow::Trait;
using Kind = VerbTargets::Kind;
using Field = VerbTargets::Field;

constexpr VerbTargets no_target{Kind::none, Field::forbidden};
constexpr VerbTargets servers{Kind::servers};
constexpr VerbTargets processes{Kind::processes};
constexpr VerbTargets clients{Kind::clients};
constexpr VerbTargets controllers{Kind::controllers};
constexpr VerbTargets optional_servers{Kind::servers, Field::optional};
constexpr VerbTargets optional_processes{Kind::processes, Field::optional};
constexpr VerbTargets optional_brokers{Kind::brokers, Field::optional};
constexpr VerbTargets sides{Kind::processes, Field::forbidden, Field::required};
constexpr VerbTargets target_or_sides{Kind::processes, Field::optional, Field::optional};

constexpr std::array rows{
    VerbRow{Verb::crash, "crash", process, servers, "crash",
            fault | undoable | persists | disables | needs_process | real,
            "kills a server or program without losing its page cache; with `for`, restarts it "
            "after that time",
            "{} crashes", "{} crash"},
    VerbRow{
        Verb::restart, "restart", host, servers, "restart", fault | needs_process | real,
        "starts a server or program; a running one is first killed without a controlled shutdown",
        "{} is restarted", "{} are restarted"},
    VerbRow{Verb::clean_restart, "clean-restart", rollout, servers, "restart", fault | real,
            "restarts a server after a controlled shutdown; with `kafka`, restarts it with that "
            "version",
            "{} is restarted gracefully", "{} are restarted gracefully"},
    VerbRow{Verb::rolling_restart, "rolling-restart", rollout, optional_servers, "restart",
            fault | real,
            "cleanly restarts servers one at a time, waiting for each to be back in sync; targets "
            "all brokers by default; with `kafka`, upgrades them",
            "{} is restarted gracefully", "{} are restarted gracefully, one by one"},
    VerbRow{Verb::shutdown, "shutdown", process, processes, "shutdown",
            fault | undoable | persists | disables | needs_process | real,
            "shuts a process down cleanly; with `for`, restarts it after that time",
            "{} is shut down gracefully", "{} are shut down gracefully"},
    VerbRow{Verb::pause, "pause", process, processes, "pause",
            fault | undoable | persists | disables | needs_process | real,
            "suspends a process, like a long garbage collection pause", "{} is paused",
            "{} are paused"},
    VerbRow{Verb::resume, "resume", process, processes, "pause", real, "resumes a paused process",
            "{} resumes", "{} resume"},
    VerbRow{Verb::power_loss, "power-loss", host, servers, "power",
            fault | undoable | persists | disables | loses_data,
            "cuts power to a host, which loses unflushed data", "{} loses power", "{} lose power"},
    VerbRow{Verb::partition, "partition", links, sides, "network",
            fault | undoable | persists | real,
            "partitions the network into groups that cannot reach each other",
            "the network is partitioned {}"},
    VerbRow{Verb::isolate, "isolate", links, processes, "network",
            fault | undoable | persists | disables | real,
            "isolates a process from the rest of the network", "the network is partitioned {}"},
    VerbRow{Verb::hold, "hold", links, target_or_sides, "network",
            fault | undoable | persists | real,
            "delays messages until the step ends, then delivers them in order",
            "messages are held back {}"},
    VerbRow{Verb::heal, "heal", special, optional_processes, "network", real,
            "removes network partitions, message holds and link faults", "the network is healed"},
    VerbRow{Verb::link, "link", links, target_or_sides, "network",
            fault | undoable | persists | slows | real,
            "adds latency or packet loss to network links", "the network is degraded {}"},
    VerbRow{Verb::disk, "disk", host, servers, "disk", fault | undoable | persists | slows,
            "makes a disk slow, or injects intermittent errors and silent failures",
            "the disk of {} is degraded"},
    VerbRow{Verb::disk_full, "disk-full", host, servers, "disk",
            fault | undoable | persists | disables, "leaves a disk with little or no free space",
            "the disk of {} is full"},
    VerbRow{Verb::disk_corrupt, "disk-corrupt", host, servers, "disk", fault,
            "flips bits on a disk", "the disk of {} is corrupted"},
    VerbRow{Verb::disk_fail, "disk-fail", host, servers, "disk",
            fault | undoable | persists | disables, "makes a disk or log directory fail",
            "the disk of {} fails"},
    VerbRow{Verb::disk_wipe, "disk-wipe", host, servers, "disk",
            fault | undoable | disables | loses_data, "restarts a host with an empty disk",
            "the disk of {} is wiped"},
    VerbRow{Verb::clock, "clock", host, processes, "clock", fault | undoable | persists,
            "skews a host's clock", "the clock of {} is skewed"},
    VerbRow{Verb::kill_client, "kill-client", process, clients, "crash",
            fault | undoable | needs_process | real, "kills a client process", "{} is killed",
            "{} are killed"},
    VerbRow{Verb::create_topic, "create-topic", admin, no_target, "admin", reconfigures | real,
            "creates a topic"},
    VerbRow{Verb::elect_leaders, "elect-leaders", admin, no_target, "admin", real,
            "triggers partition leader elections"},
    VerbRow{Verb::delete_topic, "delete-topic", admin, no_target, "admin", real, "deletes a topic"},
    VerbRow{Verb::delete_records, "delete-records", admin, no_target, "admin", real,
            "deletes records from the start of a partition"},
    VerbRow{Verb::add_partitions, "add-partitions", admin, no_target, "admin", reconfigures | real,
            "adds partitions to a topic"},
    VerbRow{Verb::config, "config", admin, no_target, "admin", reconfigures | real,
            "changes a dynamic configuration"},
    VerbRow{Verb::reassign, "reassign", admin, no_target, "admin", reconfigures | real,
            "reassigns partition replicas"},
    VerbRow{Verb::update_features, "update-features", admin, no_target, "admin",
            reconfigures | kraft_only | real, "changes a feature level"},
    VerbRow{Verb::unregister_broker, "unregister-broker", admin, no_target, "admin",
            reconfigures | kraft_only | real, "unregisters a broker from the controller"},
    VerbRow{Verb::add_controller, "add-controller", admin, controllers, "admin",
            reconfigures | kraft_only | real, "adds a controller to the voter set",
            "an operator makes {} a voter"},
    VerbRow{Verb::remove_controller, "remove-controller", admin, controllers, "admin",
            reconfigures | kraft_only | real, "removes a controller from the voter set",
            "an operator removes {} from the voters"},
    VerbRow{Verb::set_workload, "set-workload", special, no_target, "admin",
            undoable | persists | real, "changes a workload's rate or number of clients"},
    VerbRow{Verb::seek, "seek", process, clients, "admin", real,
            "moves a consumer to another offset", "{} seeks to another offset",
            "{} seek to another offset"},
    VerbRow{Verb::bounce, "bounce", special, clients, "restart", fault | needs_process | real,
            "closes and restarts clients one at a time", "{} is restarted",
            "{} are restarted, one by one"},
    VerbRow{Verb::reset_offsets, "reset-offsets", special, no_target, "admin", real,
            "resets a group's committed offsets"},
    VerbRow{Verb::delete_offsets, "delete-offsets", admin, no_target, "admin", real,
            "deletes a group's committed offsets"},
    VerbRow{Verb::delete_group, "delete-group", admin, no_target, "admin", real,
            "deletes a consumer group"},
    VerbRow{Verb::snapshot, "snapshot", annotation, no_target, "admin", real,
            "prints the partition leaders and ISRs in the story"},
    VerbRow{Verb::note, "note", annotation, no_target, "admin", real,
            "prints a message in the story"},
    VerbRow{Verb::migrate, "migrate", rollout, no_target, "admin", reconfigures | real,
            "migrates a cluster from ZooKeeper to KRaft, completely or by one phase"},
    VerbRow{Verb::drop_request, "drop-request", special, optional_processes, "network",
            fault | undoable,
            "drops a request of a client before it reaches the broker or service"},
    VerbRow{Verb::drop_response, "drop-response", special, optional_processes, "network",
            fault | undoable, "drops a response before it reaches a client"},
    VerbRow{Verb::remote_store, "remote-store", special, optional_brokers, "disk",
            fault | undoable | persists | real,
            "makes the remote store of tiered storage fail or slow down"},
    VerbRow{Verb::move_replica, "move-replica", admin, optional_brokers, "admin",
            reconfigures | real, "moves a replica to another log directory of its broker"},
    VerbRow{Verb::change_password, "change-password", special, no_target, "admin", undoable,
            "changes the password of a SASL user; open sessions continue until they expire"},
    VerbRow{Verb::grant_acl, "grant-acl", special, no_target, "admin", undoable, "creates ACLs"},
    VerbRow{Verb::revoke_acl, "revoke-acl", special, no_target, "admin", undoable, "deletes ACLs"},
    VerbRow{Verb::add_broker, "add-broker", scaling, optional_brokers, "admin", reconfigures | real,
            "starts spare brokers, by default all of them, and moves replicas to them"},
    VerbRow{Verb::decommission, "decommission", scaling, VerbTargets{Kind::brokers}, "admin",
            reconfigures | real,
            "moves all replicas off brokers, and then stops and unregisters them",
            "an operator decommissions {}"},
    VerbRow{Verb::unreachable_address, "unreachable-address", special, servers, "network",
            fault | undoable | persists,
            "makes new connections to a server fail, like a wrong advertised address or a DNS "
            "outage; open connections keep working",
            "the address of {} cannot be reached", "the addresses of {} cannot be reached"},
    VerbRow{Verb::call, "call", special, clients, "admin", 0,
            "makes a scripted client call a method, such as send() or poll()"},
};

constexpr bool is_in_order()
{
    for (std::size_t i = 0; i < rows.size(); ++i)
        if (static_cast<std::size_t>(rows[i].verb) != i)
            return false;
    return true;
}
static_assert(is_in_order(), "every Verb needs a row, in the order of the enum");

}  // namespace verb_table

std::span<VerbRow const> verb_rows() { return verb_table::rows; }

VerbRow const& verb_row(Verb verb)
{
    auto const index = static_cast<std::size_t>(verb);
    ENSURE(index < verb_table::rows.size(), "every Verb has a row");
    return verb_table::rows[index];
}

std::vector<Word> known_verbs()
{
    std::vector<Word> words;
    for (VerbRow const& row : verb_rows())
        words.push_back({row.name, row.description});
    words.push_back({"zk-expire-session", "expires a ZooKeeper session", false});
    return words;
}

std::string_view to_string(Verb verb) { return verb_row(verb).name; }

}  // namespace odradek::kafka
