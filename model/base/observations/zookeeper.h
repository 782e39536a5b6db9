// Observations of a ZooKeeper ensemble and its clients.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/containers/ref.h"
#include "sim/disk/extent.h"
#include "sim/id.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// A majority has synchronized with a new leader, which now serves clients.
struct EnsembleLeaderEstablished {
    sim::NodeId server;
    std::int32_t epoch{0};
    std::int64_t after{0};                     // The zxid that precedes `history`.
    std::vector<sim::Ref<sim::Blob>> history;  // zookeeper::Transaction
};
template <class Visit>
void describe_fields(EnsembleLeaderEstablished const& observation, Visit&& visit)
{
    visit("server", observation.server);
    visit("epoch", observation.epoch);
    visit("after", observation.after);
    visit("history", observation.history.size());
}
constexpr char const* describe_name(EnsembleLeaderEstablished const*)
{
    return "EnsembleLeaderEstablished";
}

// A running leader has stepped down because it lost its majority.
struct EnsembleLeaderLost {
    sim::NodeId server;
    std::int32_t epoch{0};
};
DESCRIBE(EnsembleLeaderLost, server, epoch)

// A server has applied a transaction that a majority has on disk.
struct ZnodesCommitted {
    sim::NodeId server;
    bool as_leader{false};
    std::int64_t zxid{0};
    sim::Ref<sim::Blob> transaction;  // zookeeper::Transaction
};
template <class Visit>
void describe_fields(ZnodesCommitted const& observation, Visit&& visit)
{
    visit("server", observation.server);
    visit("as_leader", observation.as_leader);
    visit("zxid", observation.zxid);
}
constexpr char const* describe_name(ZnodesCommitted const*) { return "ZnodesCommitted"; }

// A client has received a response from a server whose state was at `zxid`.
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

// Emitted when the client learns of the expiry, which may be much later.
struct ZooKeeperSessionExpired {
    sim::NodeId client;
    std::int64_t session{0};
};
DESCRIBE(ZooKeeperSessionExpired, client, session)

}  // namespace odradek::kafka
