// One server's copy: its tree, what is on its disk, and the clients that are connected to it.
// Source: ZooKeeperServer, ZKDatabase.
#pragma once

#include <deque>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/client_connections.h"
#include "model/kafka/zk/zookeeper/data_tree.h"
#include "model/kafka/zk/zookeeper/transaction_log.h"

namespace odradek::zookeeper {

struct Replica {
    DataTree tree;  // After the last transaction that is committed, as far as it knows.
    TransactionLog log;
    ClientConnections clients;
    bool serves{false};  // Clients may come.

    // It is committed: who watches hears of it, and who asked for it.
    void apply(Env const& env, TransactionRef const& transaction, bool as_leader, Out& out);
    // Whether its client may go on with that session.
    void grant(SessionId session, bool is_valid, Out& out);
    // It was proposed, and is history without being committed: the next leader decides.
    void adopt(std::deque<TransactionRef>& proposed);
    // There is no leader, or it is another: clients look for a server that has one.
    void stop_serving(Out& out);
};

}  // namespace odradek::zookeeper
