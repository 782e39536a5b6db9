// What a role has to say to other nodes, gathered by destination: one request a node is under way,
// and what comes meanwhile goes with the next. Source: org.apache.kafka.server.util.
// InterBrokerSendThread, as TransactionMarkerChannelManager and AddPartitionsToTxnManager use it.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "model/base/network/network_client.h"

namespace odradek::kafka {

// `Item`: one of the things that a request tells or asks.
template <class Item>
class BatchedSender {
public:
    BatchedSender(Channel channel, Duration request_timeout)
        : network_({.channel = channel,
                    .reconnect_backoff = Duration{50'000'000},
                    .reconnect_backoff_max = Duration{50'000'000},
                    .request_timeout = request_timeout,
                    .max_in_flight = 1})
    {
    }

    // What waits to be sent there.
    std::vector<Item>& queue(NodeId node) { return queues_[node]; }
    template <class Gone>
    void erase_waiting(Gone gone)
    {
        for (auto& [node, queue] : queues_)
            std::erase_if(queue, gone);
    }
    // `make`: the request of these.
    template <class Make>
    void send(Env const& env, Out& out, Make make)
    {
        for (auto& [node, queue] : queues_) {
            if (queue.empty() || under_way_.contains(node) || !network_.make_ready(env, node, out))
                continue;
            network_.send(env, node, make(std::as_const(queue)), 0, out);
            under_way_[node] = std::exchange(queue, {});
        }
    }

    void on_connected(Env const& env, Peer peer, Out& out)
    {
        network_.on_connected(env, peer, out);
    }
    // What that answer is about, in the order sent; empty: nothing that anybody waits for.
    std::vector<Item> on_response(Env const& env, Peer peer, std::int32_t correlation)
    {
        if (!network_.on_response(env, peer, correlation))
            return {};
        return take(under_way_, peer.node);
    }
    // What was under way to nodes that are gone, which may have come there or not, and what waited.
    std::vector<Item> on_disconnected(Env const& env, Peer peer, Out& out)
    {
        return lost(network_.on_disconnected(env, peer, out));
    }
    std::vector<Item> on_timer(Env const& env, Out& out)
    {
        std::vector<Item> items;
        for (NetworkClient::Lost const& gone : network_.on_timer(env, out))
            for (Item& item : lost(gone))
                items.push_back(std::move(item));
        return items;
    }

private:
    using Items = std::map<NodeId, std::vector<Item>>;
    static std::vector<Item> take(Items& from, NodeId node)
    {
        auto const at = from.find(node);
        if (at == from.end())
            return {};
        std::vector<Item> items = std::move(at->second);
        from.erase(at);
        return items;
    }
    std::vector<Item> lost(NetworkClient::Lost const& gone)
    {
        std::vector<Item> items = take(under_way_, gone.node);
        for (Item& item : take(queues_, gone.node))
            items.push_back(std::move(item));
        return items;
    }

    NetworkClient network_;
    Items queues_;
    Items under_way_;
};

}  // namespace odradek::kafka
