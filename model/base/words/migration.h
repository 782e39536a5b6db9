// What is said on the way from ZooKeeper to KRaft (KIP-866).
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka {

// Of the driver of a migration, beside each KRaft controller.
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
char const* to_string(MigrationDriverState state);  // As Kafka's log has it.

}  // namespace odradek::kafka

namespace odradek::kafka::words {

struct MigrationEnters {
    MigrationDriverState before{};
    MigrationDriverState now{};
};
sim::Note words_of(MigrationEnters const& is, sim::Who const& who);

// Before they are registered with the quorum, nothing is taken over.
struct MigrationWaitsForBrokers {
    std::vector<BrokerId> brokers;  // Empty: none is known at all.
};
sim::Note words_of(MigrationWaitsForBrokers const& is, sim::Who const& who);

struct ZkControllerReplaced {
    Epoch epoch;  // Of the controller, as ZooKeeper counts.
};
sim::Note words_of(ZkControllerReplaced const& is, sim::Who const& who);

// Another KRaft controller has /controller.
struct ZkControllerKept {
    BrokerId controller;
};
sim::Note words_of(ZkControllerKept const& is, sim::Who const& who);

struct MetadataCopied {
    std::size_t topics{0};
    std::size_t partitions{0};
    std::size_t records{0};
};
sim::Note words_of(MetadataCopied const& is, sim::Who const& who);

// What ZooKeeper had otherwise than the metadata log.
struct ZkReconciled {
    std::size_t writes{0};
};
sim::Note words_of(ZkReconciled const& is, sim::Who const& who);

// It cannot go on with what it was doing.
struct MigrationInterrupted {
    enum class Why : std::uint8_t { refused, session_over, deposed };
    enum class Then : std::uint8_t { halts, begins_anew, tries_again, forgets };
    Why why{};
    Then then{};
};
sim::Note words_of(MigrationInterrupted const& is, sim::Who const& who);

// What a predecessor had begun to copy counts no more.
struct CopyAborted {};
sim::Note words_of(CopyAborted const& is, sim::Who const& who);

struct MigrationCompleted {};
sim::Note words_of(MigrationCompleted const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
