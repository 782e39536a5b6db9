// Trace events of a ZooKeeper ensemble and its clients: elections and sessions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/id.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Servers

// A server enters the state LOOKING.
struct EnsembleLeaderSought {
    enum class Why : std::uint8_t { starts, lost_leader, lost_majority } reason{};
    sim::NodeId leader;  // lost_leader
};
sim::Note words_of(EnsembleLeaderSought const& event, sim::Who const& node_names);

// A server enters the state LEADING.
struct EnsembleLed {
    std::int32_t epoch{0};
    std::vector<sim::NodeId> followers;
    std::size_t servers{0};  // The size of the ensemble.
};
sim::Note words_of(EnsembleLed const& event, sim::Who const& node_names);

// A server enters the state FOLLOWING.
struct EnsembleFollowed {
    sim::NodeId leader;
    std::int32_t epoch{0};
};
sim::Note words_of(EnsembleFollowed const& event, sim::Who const& node_names);

// The leader sends a follower its missing transactions or a snapshot.
struct FollowerSynchronized {
    sim::NodeId follower;
    std::size_t transactions{0};
    bool snapshot{false};
    bool truncated{false};  // The follower's log had diverged and is truncated.
};
sim::Note words_of(FollowerSynchronized const& event, sim::Who const& node_names);

struct SessionEnded {
    std::int64_t session{0};
    bool expired{false};  // Otherwise the client closed it.
    std::vector<std::string> ephemerals{};
};
sim::Note words_of(SessionEnded const& event, sim::Who const& node_names);

struct TransactionLogUnusable {};
sim::Note words_of(TransactionLogUnusable const& event, sim::Who const& node_names);

struct TransactionLogFailed {
    std::string error;
};
sim::Note words_of(TransactionLogFailed const& event, sim::Who const& node_names);

// -- Clients

// A client's session changes its state. `silent`: the server timed out, so another one is tried.
struct ZooKeeperSession {
    enum class Now : std::uint8_t { begun, resumed, disconnected, silent, expired } state{};
    sim::NodeId server;
    std::int64_t session{0};
    sim::Duration timeout{};  // Set when a session begins.
};
sim::Note words_of(ZooKeeperSession const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
