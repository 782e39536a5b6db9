// TCP proxies in front of the servers of a real cluster. They partition, hold, delay and drop
// traffic per pair of processes and per direction, without root privileges. The client id of the
// first request identifies the caller: "shop[0]" for a client, or a name containing the node id for
// a server (relay_caller.h). All relays share one thread and use only 127.0.0.1.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/terms.h"
#include "tools/cli/real/relay/client_id_rewriter.h"

namespace odradek::cli {

// The faults on the path from one process to another. The default is none.
struct PathFaults {
    bool cut{false};   // Nothing passes.
    bool held{false};  // Messages wait, and arrive in order when the hold ends.
    // Each one adds its latency, its loss and its resets; the smallest bandwidth counts.
    std::vector<kafka::LinkSettings> links{};

    bool operator==(PathFaults const&) const = default;
};

class Relays {
public:
    Relays();
    ~Relays();
    Relays(Relays const&) = delete;
    Relays& operator=(Relays const&) = delete;

    // Opens a relay to one listener of `server` and returns the relay's port. `node` is the
    // server's node.id, which identifies its outgoing connections.
    std::uint16_t open(std::string const& server, std::int32_t node, std::uint16_t server_port);
    // Opens a relay reserved for one caller, for protocols without a client id (ZooKeeper).
    std::uint16_t open_for(std::string const& caller, std::string const& server,
                           std::uint16_t server_port);

    // Sets the faults of each (from, to) pair, for requests and responses. All pairs change
    // atomically.
    void set(std::map<std::pair<std::string, std::string>, PathFaults> const& pairs);
    void set(std::string const& from, std::string const& to, PathFaults const& way)
    {
        set({{{from, to}, way}});
    }

    // Servers see these client ids on later connections; by client name.
    void rewrite_client_ids(std::map<std::string, QuotaClientIds> const& ids);

    // Closes the connections of a killed process, and resets new ones until allow_reconnect().
    void disconnect(std::string const& process);
    void allow_reconnect(std::string const& process);

private:
    struct EventLoop;
    std::unique_ptr<EventLoop> loop_;
};

}  // namespace odradek::cli
