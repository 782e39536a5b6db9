// Trace events of the migration from ZooKeeper to KRaft (KIP-866).
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka {

// The state of the migration driver, which runs on each KRaft controller.
enum class MigrationDriverState : std::uint8_t {
    uninitialized,
    inactive,
    wait_for_controller_quorum,
    wait_for_brokers,
    become_controller,
    zk_migration,
    sync_kraft_to_zk,
    kraft_controller_to_broker_comm,
    dual_write,
};
char const* to_string(MigrationDriverState state);  // The name in Kafka's log.

}  // namespace odradek::kafka

namespace odradek::kafka::words {

struct MigrationEnters {
    MigrationDriverState from{};
    MigrationDriverState to{};
};
sim::Note words_of(MigrationEnters const& event, sim::Who const& node_names);

// The migration cannot start until these brokers have registered with the quorum.
struct MigrationWaitsForBrokers {
    std::vector<BrokerId> brokers;  // Empty if no broker is known yet.
};
sim::Note words_of(MigrationWaitsForBrokers const& event, sim::Who const& node_names);

struct ZkControllerReplaced {
    Epoch epoch;  // The controller epoch in ZooKeeper.
};
sim::Note words_of(ZkControllerReplaced const& event, sim::Who const& node_names);

// Another KRaft controller owns /controller.
struct ZkControllerKept {
    BrokerId controller;
};
sim::Note words_of(ZkControllerKept const& event, sim::Who const& node_names);

struct MetadataCopied {
    std::size_t topics{0};
    std::size_t partitions{0};
    std::size_t records{0};
};
sim::Note words_of(MetadataCopied const& event, sim::Who const& node_names);

// The driver has corrected ZooKeeper where it differed from the metadata log.
struct ZkReconciled {
    std::size_t writes{0};
};
sim::Note words_of(ZkReconciled const& event, sim::Who const& node_names);

// The driver's current operation has failed.
struct MigrationInterrupted {
    enum class Why : std::uint8_t { refused, session_over, deposed };
    // The controller halts, or the driver restarts, retries the operation or drops it.
    enum class Then : std::uint8_t { halts, begins_anew, tries_again, forgets };
    Why reason{};
    Then reaction{};
};
sim::Note words_of(MigrationInterrupted const& event, sim::Who const& node_names);

// A previous controller's incomplete metadata copy is aborted.
struct CopyAborted {};
sim::Note words_of(CopyAborted const& event, sim::Who const& node_names);

struct MigrationCompleted {};
sim::Note words_of(MigrationCompleted const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
