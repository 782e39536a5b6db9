// A relay stands before each server of a real cluster: whoever wants to talk to it talks to a port
// of ours. So the network between real processes can be cut, held up, slowed down and made lossy,
// by pair and direction, without any rights on this machine.
//
// Who is calling is read from the first request of a connection: clients are called as in the
// scenario, "shop[0]", and servers have names for their channels that tell their node id
// (relay_caller.h). All of it happens on 127.0.0.1, in one thread.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/terms.h"
#include "tools/real/relay/client_id_rewriter.h"

namespace odradek::cli {

// How messages get from one process to another. As built: at once, all of them.
struct Way {
    bool cut{false};   // Nothing passes.
    bool held{false};  // What is sent waits, and arrives in order when this ends.
    // Each one adds its latency, its loss and its resets; the smallest bandwidth counts.
    std::vector<kafka::LinkSettings> links{};

    bool operator==(Way const&) const = default;
};

class Relays {
public:
    Relays();
    ~Relays();
    Relays(Relays const&) = delete;
    Relays& operator=(Relays const&) = delete;

    // The port in front of what `server` listens at; one that is free. A server may have several.
    // `node` is its node.id, by which other servers are told apart when they call.
    std::uint16_t open(std::string const& server, std::int32_t node, std::uint16_t behind);
    // A door of one caller alone, whose words do not tell who it is: they are not Kafka's.
    std::uint16_t open_for(std::string const& caller, std::string const& server,
                           std::uint16_t behind);

    // How messages of one process reach another from now on, requests and answers alike. All of
    // `pairs` (from, to) change at the same moment.
    void set(std::map<std::pair<std::string, std::string>, Way> const& pairs);
    void set(std::string const& from, std::string const& to, Way const& way)
    {
        set({{{from, to}, way}});
    }

    // Servers see these client ids on later connections; by client name.
    void rewrite_client_ids(std::map<std::string, QuotaClientIds> const& ids);

    // The process was killed: its connections end, none of its begins, and nothing is heard of it.
    void hang_up(std::string const& process);
    void let_back(std::string const& process);

private:
    struct Running;
    std::unique_ptr<Running> running_;
};

}  // namespace odradek::cli
