// Turns requests into transactions, by what the tree will be when all that is under way is done.
// Source: PrepRequestProcessor, and ZooKeeperServer.outstandingChanges.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/kafka/zk/zookeeper/data_tree.h"

namespace odradek::zookeeper {

class RequestPreparer {
public:
    // `is` says everything but what comes of it.
    TransactionRef prepare(DataTree const& tree, Transaction::Is is,
                           std::vector<Operation> const& operations);
    // A session that ends, and its ephemeral nodes with it.
    TransactionRef close_session(DataTree const& tree, Transaction::Is is);
    // The tree has come so far.
    void applied(Zxid zxid);
    void clear();

private:
    // What is known of a znode.
    struct Record {
        bool exists{false};
        std::int32_t version{0};
        std::int32_t cversion{0};
        std::size_t children{0};
        SessionId owner{no_session};
        Zxid by{0};
    };
    using Records = std::map<std::string, Record, std::less<>>;

    Record record_of(DataTree const& tree, std::string_view path) const;
    Code prepare_one(DataTree const& tree, Transaction::Is& is, Operation const& operation);
    Code create(DataTree const& tree, Transaction::Is& is, Operation const& operation);
    Code remove(DataTree const& tree, Transaction::Is& is, Operation const& operation);
    void change(std::string_view path, Record const& record);
    void keep(Zxid zxid);

    Records outstanding_;
    Records now_;  // Changed by the request that is looked at.
    std::deque<std::pair<Zxid, std::string>> order_;
};

}  // namespace odradek::zookeeper
