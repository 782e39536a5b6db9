// Turns requests into transactions, validating them against the tree plus all outstanding changes.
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
    // `txn` is the transaction's header. This function adds the changes or the error.
    TransactionRef prepare(DataTree const& tree, Transaction::Is txn,
                           std::vector<Operation> const& operations);
    // Builds the transaction that closes a session and deletes its ephemeral znodes.
    TransactionRef close_session(DataTree const& tree, Transaction::Is txn);
    // Discards the outstanding changes up to `zxid`, which the tree now contains.
    void applied(Zxid zxid);
    void clear();

private:
    // The state of a znode that validation needs.
    struct Record {
        bool exists{false};
        std::int32_t version{0};
        std::int32_t cversion{0};
        std::size_t children{0};
        SessionId owner{no_session};
        Zxid zxid{0};  // The transaction that made the change.
    };
    using Records = std::map<std::string, Record, std::less<>>;

    Record record_of(DataTree const& tree, std::string_view path) const;
    Code prepare_operation(DataTree const& tree, Transaction::Is& txn, Operation const& operation);
    Code create(DataTree const& tree, Transaction::Is& txn, Operation const& operation);
    Code remove(DataTree const& tree, Transaction::Is& txn, Operation const& operation);
    void stage(std::string_view path, Record const& record);
    void commit_staged(Zxid zxid);

    Records outstanding_;
    Records staged_;  // The changes of the request that is being prepared.
    std::deque<std::pair<Zxid, std::string>> order_;
};

}  // namespace odradek::zookeeper
