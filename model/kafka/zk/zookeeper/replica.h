// One server's data tree, transaction log and client connections. Source: ZooKeeperServer,
// ZKDatabase.
#pragma once

#include <deque>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/client_connections.h"
#include "model/kafka/zk/zookeeper/data_tree.h"
#include "model/kafka/zk/zookeeper/transaction_log.h"

namespace odradek::zookeeper {

struct Replica {
    DataTree tree;  // As of the last transaction known to be committed.
    TransactionLog log;
    ClientConnections clients;
    bool serves{false};  // Whether it accepts clients.

    // Applies a committed transaction, fires its watches, and responds to its client.
    void apply(Env const& env, TransactionRef const& transaction, bool as_leader, Out& out);
    // Tells the session's client whether the session is valid.
    void grant(SessionId session, bool is_valid, Out& out);
    // Applies uncommitted proposals to the tree. The next leader decides whether they survive.
    void apply_uncommitted(std::deque<TransactionRef>& proposed);
    // Disconnects all clients after the loss of the leader, so that they try other servers.
    void stop_serving(Out& out);
};

}  // namespace odradek::zookeeper
