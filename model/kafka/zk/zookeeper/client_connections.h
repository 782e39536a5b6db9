// The client connections of one server, with their ordered pending requests and their watches.
// Source: CommitProcessor, FinalRequestProcessor, NIOServerCnxn, WatchManager.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/data_tree.h"

namespace odradek::zookeeper {

class ClientConnections {
public:
    // Registers a connection for an existing or newly requested session.
    void open(kafka::RequestId request, SessionId session);
    // Tells the client whether its session is valid.
    void grant(SessionId session, bool is_valid, sim::Duration timeout, kafka::Out& out);
    // Queues a request in connection order. Returns a write that must be forwarded to the leader.
    std::optional<ForwardedRequest> submit(kafka::RequestId request, kafka::Message const& message,
                                           DataTree const& tree, kafka::Out& out);
    // For an applied transaction: call fire_watches() first. respond() then responds to the client
    // if waits_for() is true.
    bool waits_for(Transaction const& transaction) const;
    void fire_watches(std::vector<WatcherEvent> const& events, kafka::Out& out);
    void respond(Transaction const& transaction, std::vector<Result> results, DataTree const& tree,
                 kafka::Out& out);
    void remove_client(kafka::NodeId client);
    void close_all(kafka::Out& out);

    // The session of the request's connection, or no_session if the connection is closed.
    SessionId session_of(kafka::RequestId request) const;
    std::size_t size() const { return connections_.size(); }

private:
    struct PendingRequest {
        kafka::RequestId request;
        kafka::Message message;
    };
    struct Connection {
        kafka::RequestId handle;  // Any request from this client; identifies its connection.
        SessionId session{no_session};
        bool is_granted{false};
        std::deque<PendingRequest> waiting;
    };
    using Watches = std::map<std::string, std::vector<kafka::NodeId>, std::less<>>;

    Connection* find(SessionId session);
    void process_pending(kafka::NodeId client, Connection& connection, DataTree const& tree,
                         kafka::Out& out);
    void read(kafka::NodeId client, PendingRequest const& pending, DataTree const& tree,
              kafka::Out& out);
    Result read(kafka::NodeId client, Operation const& operation, DataTree const& tree);
    void restore_watches(Connection const& connection, SetWatchesRequest const& set_watches,
                         DataTree const& tree, kafka::Out& out);
    static void watch(Watches& watches, std::string const& path, kafka::NodeId client);
    void forget_watches(kafka::NodeId client);

    std::map<kafka::NodeId, Connection> connections_;  // A process has one client.
    std::map<SessionId, kafka::NodeId> clients_;
    Watches data_watches_;
    Watches child_watches_;
};

}  // namespace odradek::zookeeper
