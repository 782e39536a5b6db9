// The clients that are connected to one server: what each has asked and waits for, in its order,
// and what it watches. Source: CommitProcessor, FinalRequestProcessor, NIOServerCnxn, WatchManager.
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
    // It is there, or is asked for.
    void open(kafka::RequestId request, SessionId session);
    // Whether the session is one, so that its client may go on with it.
    void grant(SessionId session, bool is_valid, sim::Duration timeout, kafka::Out& out);
    // A request with its turn. What has to be written is given back, for the leader.
    std::optional<ForwardedRequest> ask(kafka::RequestId request, kafka::Message const& message,
                                        DataTree const& tree, kafka::Out& out);
    // The tree has taken a step: who watches hears of it, then who asked for it.
    bool waits_for(Transaction const& transaction) const;
    void tell(std::vector<WatcherEvent> const& changed, kafka::Out& out);
    void answer(Transaction const& transaction, std::vector<Result> results, DataTree const& tree,
                kafka::Out& out);
    void lose(kafka::NodeId client);
    void hang_up(kafka::Out& out);  // On all of them.

    // Of that request's connection; none if it is no more.
    SessionId session_of(kafka::RequestId request) const;
    std::size_t size() const { return connections_.size(); }

private:
    struct Asked {
        kafka::RequestId request;
        kafka::Message message;
    };
    struct Connection {
        kafka::RequestId way;  // Some request that came over it.
        SessionId session{no_session};
        bool is_granted{false};
        std::deque<Asked> waiting;
    };
    using Watches = std::map<std::string, std::vector<kafka::NodeId>, std::less<>>;

    Connection* find(SessionId session);
    void go_on(kafka::NodeId client, Connection& connection, DataTree const& tree, kafka::Out& out);
    void read(kafka::NodeId client, Asked const& asked, DataTree const& tree, kafka::Out& out);
    Result read(kafka::NodeId client, Operation const& operation, DataTree const& tree);
    void watch_again(Connection const& connection, SetWatchesRequest const& before,
                     DataTree const& tree, kafka::Out& out);
    static void watch(Watches& watches, std::string const& path, kafka::NodeId client);
    void forget_watches(kafka::NodeId client);

    std::map<kafka::NodeId, Connection> connections_;  // A process has one client.
    std::map<SessionId, kafka::NodeId> clients_;
    Watches of_data_;
    Watches of_children_;
};

}  // namespace odradek::zookeeper
