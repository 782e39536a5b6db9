// The znodes and sessions as of one transaction. Copies are cheap, because they share unchanged
// znodes. Source: DataTree, DataNode, ZKDatabase.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/messages/zk/zab.h"

namespace odradek::zookeeper {

struct Znode : public sim::Shared {
    ContentsRef data;
    Stat stat;              // Its cversion counts only the creation of children.
    Zxid children_zxid{0};  // The last change to its children (pzxid).
    std::map<std::string, sim::Ref<Znode>, std::less<>> children;

    // The Stat that clients see, whose cversion also counts deleted children.
    Stat client_stat() const;
};

// The parent of "/a/b" is "/a", and that of "/a" is "/".
std::string_view parent_of(std::string_view path);
std::string_view name_in_parent(std::string_view path);

class DataTree {
public:
    struct Session {
        sim::Duration timeout;
        std::set<std::string, std::less<>> ephemerals;
    };

    DataTree();

    Zxid last() const { return last_; }
    Znode const* find(std::string_view path) const;  // Null if it does not exist.
    std::map<SessionId, Session> const& sessions() const { return sessions_; }
    std::size_t size() const { return size_; }      // The number of znodes without the root.
    std::uint64_t bytes() const { return bytes_; }  // The size of all paths and contents.

    // Adds the watch events to `events` in delivery order, and the client's results to `results`
    // unless it is null.
    void apply(Transaction const& transaction, std::vector<WatcherEvent>& events,
               std::vector<Result>* results);

private:
    Znode* mutable_node(std::string_view path);
    void create(Transaction::Is const& txn, ZnodeChange const& change);
    void remove(Transaction::Is const& txn, std::string_view path);
    void set_data(Transaction::Is const& txn, ZnodeChange const& change);

    sim::Ref<Znode> root_;
    std::map<SessionId, Session> sessions_;
    Zxid last_{0};
    std::size_t size_{0};
    std::uint64_t bytes_{0};
};

}  // namespace odradek::zookeeper
