// The connections between servers for elections and pings. While a connection is being opened, only
// the newest message for it is kept. Source: QuorumCnxManager.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "model/base/process/out.h"

namespace odradek::zookeeper {

class EnsembleLinks {
public:
    void send(kafka::NodeId to, kafka::Message message, kafka::Out& out)
    {
        Link& link = links_[to];
        if (link.state == State::open)
            return out.send(peer(to), 0, std::move(message));
        link.pending = std::move(message);
        if (link.state == State::none)
            out.connect(peer(to));
        link.state = State::connecting;
    }
    void on_connected(kafka::NodeId to, kafka::Out& out)
    {
        Link& link = links_[to];
        link.state = State::open;
        if (link.pending)
            out.send(peer(to), 0, std::move(*link.pending));
        link.pending.reset();
    }
    void on_disconnected(kafka::NodeId to) { links_.erase(to); }
    // An outstanding request gets no response.
    void close(kafka::NodeId to, kafka::Out& out)
    {
        if (links_.erase(to) != 0)
            out.close(peer(to));
    }

private:
    enum class State : std::uint8_t { none, connecting, open };
    struct Link {
        State state{State::none};
        std::optional<kafka::Message> pending;
    };
    static kafka::Peer peer(kafka::NodeId to)
    {
        return {to, static_cast<std::uint8_t>(kafka::Channel::ensemble)};
    }

    std::map<kafka::NodeId, Link> links_;
};

}  // namespace odradek::zookeeper
