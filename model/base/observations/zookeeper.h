// What a ZooKeeper ensemble and its clients do, as facts.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/containers/ref.h"
#include "sim/disk/extent.h"
#include "sim/id.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// A majority has the history of a new leader, which answers clients from here on.
struct EnsembleLeaderEstablished {
    sim::NodeId server;
    std::int32_t epoch{0};
    std::int64_t after{0};                     // The zxid that `history` goes on from.
    std::vector<sim::Ref<sim::Blob>> history;  // zookeeper::Transaction
};
template <class Visit>
void describe_fields(EnsembleLeaderEstablished const& is, Visit&& visit)
{
    visit("server", is.server);
    visit("epoch", is.epoch);
    visit("after", is.after);
    visit("history", is.history.size());
}
constexpr char const* describe_name(EnsembleLeaderEstablished const*)
{
    return "EnsembleLeaderEstablished";
}

// It leads no more, though it was not stopped: it has lost its majority.
struct EnsembleLeaderLost {
    sim::NodeId server;
    std::int32_t epoch{0};
};
DESCRIBE(EnsembleLeaderLost, server, epoch)

// A server's tree has taken a step that a majority has on disk.
struct ZnodesCommitted {
    sim::NodeId server;
    bool as_leader{false};
    std::int64_t zxid{0};
    sim::Ref<sim::Blob> transaction;  // zookeeper::Transaction
};
template <class Visit>
void describe_fields(ZnodesCommitted const& is, Visit&& visit)
{
    visit("server", is.server);
    visit("as_leader", is.as_leader);
    visit("zxid", is.zxid);
}
constexpr char const* describe_name(ZnodesCommitted const*) { return "ZnodesCommitted"; }

// A client has been answered by a server that had come so far.
struct ZnodesRead {
    sim::NodeId client;
    std::int64_t session{0};
    std::int64_t zxid{0};
};
DESCRIBE(ZnodesRead, client, session, zxid)

struct ZooKeeperSessionBegan {
    sim::NodeId client;
    std::int64_t session{0};
    sim::Duration timeout;
};
DESCRIBE(ZooKeeperSessionBegan, client, session, timeout)

// As the client learns it, which may be long after.
struct ZooKeeperSessionExpired {
    sim::NodeId client;
    std::int64_t session{0};
};
DESCRIBE(ZooKeeperSessionExpired, client, session)

}  // namespace odradek::kafka
